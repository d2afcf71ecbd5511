<?php

declare(strict_types=1);

namespace Kabar\Mailer\Laravel;

/** Every Laravel application has a mailer named smtp, also if nobody has given it a server. */
final class SmtpMailer
{
    /** The servers in config/mail.php and .env.example of Laravel's skeletons. */
    private const PLACEHOLDERS = [
        '127.0.0.1:2525', 'mailpit:1025', 'mailhog:1025', 'smtp.mailtrap.io:2525', 'smtp.mailgun.org:587',
    ];

    /** @param array<string, mixed> $mailer its entry in mail.mailers */
    public static function isConfigured(array $mailer): bool
    {
        if (($mailer['transport'] ?? 'smtp') !== 'smtp' || filled($mailer['url'] ?? null)) {
            return true;
        }
        $host = $mailer['host'] ?? null;
        $isPlaceholder = in_array("$host:" . ($mailer['port'] ?? ''), self::PLACEHOLDERS, true);
        return filled($host) && (!$isPlaceholder || filled($mailer['username'] ?? null));
    }
}
