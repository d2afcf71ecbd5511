<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Doctrine\DBAL\Connection as Doctrine;
use Illuminate\Database\DatabaseManager as Laravel;

/** @internal The table kabar_outbox, on the connection of either framework. */
final class Outbox
{
    private const INSERT = "insert into kabar_outbox (type, payload) values ('email', ?)";

    public function __construct(private readonly Laravel|Doctrine $database)
    {
    }

    /** Escapes all but ASCII, which every database encoding can store. */
    public static function json(mixed $value): string
    {
        return json_encode($value, JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);
    }

    /** @param iterable<array<string, mixed>> $payloads inserted together or not at all */
    public function insert(iterable $payloads): void
    {
        $this->atomically(function () use ($payloads): void {
            foreach ($payloads as $payload) {
                $this->database instanceof Doctrine
                    ? $this->database->executeStatement(self::INSERT, [self::json($payload)])
                    // Laravel's own methods would copy the email into query logs and exceptions.
                    : $this->database->getPdo()->prepare(self::INSERT)->execute([self::json($payload)]);
            }
        });
    }

    /** Nests a transaction, so that a failed statement does not abort the application's on PostgreSQL. */
    public function atomically(Closure $work): mixed
    {
        return $this->database instanceof Doctrine
            ? $this->database->transactional($work)
            : $this->database->transaction($work);
    }

    public function isInTransaction(): bool
    {
        return $this->database instanceof Doctrine
            ? $this->database->isTransactionActive()
            : $this->database->transactionLevel() > 0;
    }

    /** With Doctrine, which has no such hook, the work runs at once. */
    public function afterCommit(Closure $work): void
    {
        $this->database instanceof Doctrine ? $work() : $this->database->afterCommit($work);
    }
}
