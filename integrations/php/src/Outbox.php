<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Doctrine\DBAL\Connection as Doctrine;
use Doctrine\DBAL\DriverManager;
use Doctrine\DBAL\Exception\DeadlockException;
use Doctrine\DBAL\Platforms\AbstractMySQLPlatform;
use Doctrine\DBAL\Platforms\PostgreSQLPlatform;
use Illuminate\Database\Connection;
use Illuminate\Database\DatabaseManager as Laravel;
use PDO;
use Throwable;

/** @internal The table kabar_outbox, on the connection of either framework. */
final class Outbox
{
    private const INSERT = "insert into kabar_outbox (type, payload) values ('email', ?)";
    private const INSERT_WITH_DIGEST =
        "insert into kabar_outbox (type, payload, reference_digest) values ('email', ?, ?)";

    /** @param ?string $name Laravel's connection, or null for its current default */
    public function __construct(
        private readonly Laravel|Connection|Doctrine $database,
        private readonly ?string $name = null,
    ) {
    }

    /** Escapes all but ASCII, which every database encoding can store. */
    public static function json(mixed $value): string
    {
        return json_encode($value, JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);
    }

    /** Hashes the reference as a payload carries it. */
    public static function digest(string $reference): string
    {
        return hash('sha256', json_decode(self::json(trim($reference))));
    }

    /** @param array<array<string, mixed>> $payloads inserted together or not at all */
    public function insert(array $payloads, ?string $reference): void
    {
        try {
            $this->insertHere($payloads, $reference);
        } catch (Throwable $failure) {
            if (Fault::of($failure) !== Fault::ReadOnly) {
                throw $failure;
            }
            $second = $this->secondConnection(); // a read-only transaction cannot take the email
            try {
                (new self($second))->insertHere($payloads, $reference);
            } finally {
                $second instanceof Doctrine ? $second->close() : $second->disconnect();
            }
        }
    }

    /** Not persistent, or PDO would return the first connection's handle. */
    private function secondConnection(): Connection|Doctrine
    {
        $first = $this->connection();
        $own = [PDO::ATTR_PERSISTENT => false];
        if (!$first instanceof Doctrine) {
            return app('db.factory')->make(array_replace_recursive($first->getConfig(), ['options' => $own]));
        }
        $settings = array_replace_recursive($first->getParams(), ['persistent' => false, 'driverOptions' => $own]);
        return DriverManager::getConnection($settings, $first->getConfiguration());
    }

    /** @param array<array<string, mixed>> $payloads */
    private function insertHere(array $payloads, ?string $reference): void
    {
        $withoutColumn = $this->timer('no-reference', seconds: 60);
        if ($reference === null || $withoutColumn->isRunning()) {
            $this->insertEach(self::INSERT, $payloads);
            return;
        }
        try {
            $this->insertEach(self::INSERT_WITH_DIGEST, $payloads, self::digest($reference));
        } catch (Throwable $failure) {
            if (!in_array(Fault::of($failure), [Fault::NoColumn, Fault::NoRight], true)) {
                throw $failure;
            }
            $this->insertEach(self::INSERT, $payloads);
            $withoutColumn->start();
        }
    }

    /** @param array<array<string, mixed>> $payloads */
    private function insertEach(string $insert, array $payloads, string ...$more): void
    {
        $this->atomically(function () use ($insert, $payloads, $more): void {
            $connection = $this->connection();
            foreach ($payloads as $payload) {
                $connection instanceof Doctrine
                    ? $connection->executeStatement($insert, [self::json($payload), ...$more])
                    // Laravel's own methods would copy the email into query logs and exceptions.
                    : $connection->getPdo()->prepare($insert)->execute([self::json($payload), ...$more]);
            }
        });
    }

    /** @return list<array<string, mixed>> from the primary, because the query runs in a transaction */
    public function select(string $query, string ...$values): array
    {
        $connection = $this->connection();
        return $this->atomically(fn (): array => $connection instanceof Doctrine
            ? $connection->fetchAllAssociative($query, $values)
            : array_map(fn (object|array $row): array => (array) $row, $connection->select($query, $values)));
    }

    /** Nests a transaction, so that a failed statement does not abort the application's on PostgreSQL. */
    public function atomically(Closure $work): mixed
    {
        $connection = $this->connection();
        if (!$this->isInTransaction()) {
            $this->replaceLostConnection();
        }
        if (!$connection instanceof Doctrine) {
            return $connection->transaction($work);
        }
        if (!$connection->isTransactionActive()) {
            return $connection->transactional($work);
        }
        // By default, DBAL 3 nests without a savepoint, and a failure then prevents the application's commit.
        $connection->createSavepoint($savepoint = uniqid('kabar_'));
        try {
            $result = $work();
        } catch (Throwable $failure) {
            if (!$failure instanceof DeadlockException || $this->driver() !== 'mysql') { // MySQL has rolled back
                $connection->rollbackSavepoint($savepoint);
            }
            throw $failure;
        }
        $connection->releaseSavepoint($savepoint);
        return $result;
    }

    /** The database may have ended a worker's connection since its last job. Both queries go to the primary. */
    private function replaceLostConnection(): void
    {
        $connection = $this->connection();
        if (!$connection instanceof Doctrine) {
            $connection->selectFromWriteConnection('select 1'); // Laravel reconnects if this fails
        } elseif ($connection->isConnected()) {
            try {
                $connection->prepare('select 1')->executeQuery();
            } catch (Throwable) {
                $connection->close(); // the next statement connects again, or throws
            }
        }
    }

    public function isInTransaction(): bool
    {
        $connection = $this->connection();
        return $connection instanceof Doctrine
            ? $connection->isTransactionActive()
            : $connection->transactionLevel() > 0;
    }

    /** With Doctrine, which has no such hook, the work runs at once. */
    public function afterCommit(Closure $work): void
    {
        $this->database instanceof Doctrine ? $work() : $this->connection()->afterCommit($work);
    }

    /** Returns Laravel's name for the database product. */
    public function driver(): string
    {
        $connection = $this->connection();
        return match (true) {
            !$connection instanceof Doctrine => $connection->getDriverName(),
            $connection->getDatabasePlatform() instanceof PostgreSQLPlatform => 'pgsql',
            $connection->getDatabasePlatform() instanceof AbstractMySQLPlatform => 'mysql',
            default => 'sqlite',
        };
    }

    /** Each tenant's database has its own timers. */
    public function timer(string $purpose, int $seconds): Timer
    {
        $connection = $this->connection();
        $settings = $connection instanceof Doctrine ? $connection->getParams() : $connection->getConfig();
        $address = array_flip(['host', 'port', 'database', 'dbname', 'path', 'search_path']);
        return new Timer($purpose . self::json(array_intersect_key($settings, $address)), $seconds);
    }

    /** Not cached, because an application with tenants replaces Laravel's connections. */
    private function connection(): Connection|Doctrine
    {
        return $this->database instanceof Laravel ? $this->database->connection($this->name) : $this->database;
    }
}
