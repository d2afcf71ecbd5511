<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Illuminate\Console\Application as Artisan;
use Illuminate\Support\Facades\DB;
use Kabar\Mailer\Emails;
use PDO;
use Symfony\Component\Console\Command\Command;

/** Runs TableContract on the mailer's connection in Laravel. */
trait LaravelTable
{
    use TableContract;

    private function pdo(): PDO
    {
        return DB::connection(config('mail.mailers.kabar.connection'))->getPdo();
    }

    private function request(string $reference): void
    {
        DB::connection(config('mail.mailers.kabar.connection'))
            ->transaction(fn () => $this->send(headers: ['X-Kabar-Reference' => $reference]));
    }

    private function emails(): Emails
    {
        return app(Emails::class);
    }

    private function command(?string $salt = 'salt'): Command
    {
        config(['mail.mailers.kabar.key_salt' => $salt]);
        return (new Artisan(app(), app('events'), 'test'))->setContainerCommandLoader()->find('kabar:check');
    }
}
