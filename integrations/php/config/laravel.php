<?php

declare(strict_types=1);

use Kabar\Mailer\Laravel\SmtpMailer;

// The defaults of mail.mailers.kabar
return [
    'transport' => 'kabar',
    'connection' => null,
    'fallback' => SmtpMailer::isConfigured(config('mail.mailers.smtp') ?? []) ? 'smtp' : null,
    'key_salt' => env('KABAR_KEY_SALT'),
    'labels' => null,
];
