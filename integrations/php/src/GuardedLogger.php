<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Psr\Log\AbstractLogger;
use Psr\Log\LoggerInterface;
use Throwable;

/** @internal The application may mail its log. A warning must then neither cause itself again nor fail an email. */
final class GuardedLogger extends AbstractLogger
{
    private static bool $isLogging = false;

    public function __construct(private readonly LoggerInterface $logger)
    {
    }

    /** @param array<string, mixed> $context */
    public function log(mixed $level, mixed $message, array $context = []): void
    {
        $text = trim("$message " . ($context['exception'] ?? null)?->getMessage());
        // A queue's worker may mail the record. The first words identify a warning, whose details can vary.
        $pause = new Timer('logged ' . substr("$message", 0, 16), seconds: 60);
        if (self::$isLogging || $pause->isRunning()) {
            error_log($text);
            return;
        }
        $pause->start();
        self::$isLogging = true;
        try {
            $this->logger->log($level, $message, $context);
        } catch (Throwable $failure) {
            error_log("$text (Failed to log this: {$failure->getMessage()})");
        } finally {
            self::$isLogging = false;
        }
    }
}
