<?php

declare(strict_types=1);

// The defaults of mail.mailers.kabar
return [
    'transport' => 'kabar',
    'connection' => null,
    'fallback' => config('mail.mailers.smtp') ? 'smtp' : null,
    'key_salt' => env('KABAR_KEY_SALT'),
    'labels' => null,
];
