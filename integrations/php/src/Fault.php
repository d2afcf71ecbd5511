<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Doctrine\DBAL\Driver\Exception as DriverException;
use PDOException;
use Throwable;

/** @internal Why a statement on kabar_outbox failed. */
enum Fault
{
    case NoTable;
    case NoColumn;
    case NoRight;
    case Locked;
    case ReadOnly;
    case Other;

    public static function of(Throwable $failure): self
    {
        [$state, $code] = match (true) {
            $failure instanceof DriverException => [$failure->getSQLState(), $failure->getCode()],
            $failure instanceof PDOException => ($failure->errorInfo ?? []) + [null, null],
            default => [null, null],
        };
        // SQLite has one code for all of these.
        $sqlite = in_array($state, ['HY000', null], true) ? $failure->getMessage() : '';
        return match (true) {
            $state === '42P01', $state === '42S02', str_contains($sqlite, 'no such table') => self::NoTable,
            $state === '42703', $state === '42S22', preg_match('/no (such )?column/', $sqlite) === 1 => self::NoColumn,
            $state === '42501', $code === 1142, $code === 1143 => self::NoRight,
            $state === '55P03', $code === 1205 => self::Locked,
            $state === '25006' => self::ReadOnly,
            default => self::Other,
        };
    }

    /** Returns the cause and its fix, if they are known. */
    public function advice(): ?string
    {
        return match ($this) {
            self::NoTable => 'The table is missing. Create it with "php artisan migrate" or with the scripts in'
                . ' vendor/kabar/mailer/sql, or set the mailer\'s "connection" to the database that has it.'
                . ' If you set "connection" after migrating, run'
                . ' "php artisan migrate --database=CONNECTION --path=vendor/kabar/mailer/migrations".',
            self::NoColumn => 'A column is missing. Compare the table with the scripts in vendor/kabar/mailer/sql.',
            self::NoRight => "Grant the application's database user insert and select on the table.",
            self::Locked => 'A long transaction or a dump locks kabar_outbox. Try again once it has ended.',
            self::ReadOnly => 'The database is read-only. Set the mailer\'s "connection" to one that can write.',
            self::Other => null,
        };
    }
}
