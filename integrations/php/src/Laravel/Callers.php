<?php

declare(strict_types=1);

namespace Kabar\Mailer\Laravel;

use Illuminate\Auth\Notifications\ResetPassword;
use Illuminate\Mail\Mailable;
use Illuminate\Mail\Mailer;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\ChannelManager;
use Illuminate\Notifications\Channels\MailChannel;
use Illuminate\Notifications\NotificationSender;
use Illuminate\Notifications\SendQueuedNotifications;

/**
 * @internal Finds the job and the password reset that the current email belongs to, on the call stack.
 * The search ends at the first method that is not Laravel's own way to the mailer. A listener, a channel or an
 * overridden method may send several emails, of which Kabar would send only one if they shared the job's key.
 */
final class Callers
{
    /** A field of each job's payload. Horizon's retry replaces uuid, and its retry_of is only the previous one. */
    public const FIRST_UUID = 'kabar_first_uuid';

    private const WAY_TO_MAILER =
        [Mailer::class, Mailable::class, MailChannel::class, NotificationSender::class, ChannelManager::class];
    private const MAX_FRAMES = 40;
    private const MIN_MINUTES = 60;
    private const MAX_MINUTES = 365 * 24 * 60;

    /** @return array{key?: ?string, secret?: string, expiresAt?: string} */
    public static function labels(): array
    {
        $labels = [];
        $reachedMailer = false;
        foreach (debug_backtrace(limit: self::MAX_FRAMES) as $frame) {
            $class = $frame['class'] ?? null; // the class that declares the method
            $reachedMailer = $reachedMailer || $class === Mailer::class;
            if ($reachedMailer && !in_array($class, self::WAY_TO_MAILER, true)) {
                return $labels + ['key' => self::jobKey($class, $frame['object'] ?? null)];
            }
            if ($class === MailChannel::class && ($frame['args'][1] ?? null) instanceof ResetPassword) {
                $labels = ['secret' => 'true', 'expiresAt' => self::linkExpiry()];
            }
        }
        return $labels;
    }

    private static function jobKey(?string $class, ?object $caller): ?string
    {
        $sendsOneEmail = match ($class) {
            SendQueuedMailable::class => true,
            // Laravel queues a job per notifiable and channel, but an application can build a larger one.
            SendQueuedNotifications::class => count($caller->notifiables) === 1 && count($caller->channels ?? []) === 1,
            default => false,
        };
        $payload = $sendsOneEmail ? ($caller->job ?? null)?->payload() : null;
        $uuid = $payload[self::FIRST_UUID] ?? $payload['retry_of'] ?? $payload['uuid'] ?? null;
        return $uuid ? "job-$uuid" : null;
    }

    /** A notification does not name its broker, so the longest lifetime applies. */
    private static function linkExpiry(): string
    {
        $lifetimes = array_map(intval(...), array_column(config('auth.passwords') ?? [], 'expire'));
        $minutes = min(max([self::MIN_MINUTES, ...$lifetimes]), self::MAX_MINUTES);
        return gmdate('Y-m-d\TH:i:s\Z', time() + 60 * $minutes);
    }
}
