<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Psr\Log\AbstractLogger;
use Psr\Log\LoggerInterface;
use Throwable;

/** @internal The application may mail its log. A warning must then neither cause itself again nor fail an email. */
final class GuardedLogger extends AbstractLogger
{
    private static int $depth = 0;

    public function __construct(private readonly LoggerInterface $logger)
    {
    }

    /** @param array<string, mixed> $context */
    public function log(mixed $level, mixed $message, array $context = []): void
    {
        try {
            self::$depth++ === 0 ? $this->logger->log($level, $message, $context) : error_log("$message");
        } catch (Throwable $failure) {
            error_log("$message (Failed to log this: {$failure->getMessage()})");
        } finally {
            self::$depth--;
        }
    }
}
