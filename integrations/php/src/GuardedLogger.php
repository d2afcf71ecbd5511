<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Psr\Log\AbstractLogger;
use Psr\Log\LoggerInterface;
use Throwable;

/** @internal The application may mail its log. A warning must then neither cause itself again nor fail an email. */
final class GuardedLogger extends AbstractLogger
{
    public function __construct(private readonly LoggerInterface $logger)
    {
    }

    /** @param array<string, mixed> $context */
    public function log(mixed $level, mixed $message, array $context = []): void
    {
        $text = trim("$message " . ($context['exception'] ?? null)?->getMessage());
        $pause = new Timer("logged $message", seconds: 60); // a queue's worker may mail the record
        if ($pause->isRunning()) {
            error_log($text);
            return;
        }
        $pause->start();
        try {
            $this->logger->log($level, $message, $context);
        } catch (Throwable $failure) {
            error_log("$text (Failed to log this: {$failure->getMessage()})");
        }
    }
}
