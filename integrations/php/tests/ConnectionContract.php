<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Doctrine\DBAL\Connection as Doctrine;
use Illuminate\Database\Connection;
use Illuminate\Support\Facades\DB;
use Kabar\Mailer\Outbox;
use PDO;

/** States of the application's connection that do not matter to SMTP, in both frameworks. */
trait ConnectionContract
{
    abstract private function pdo(): PDO;

    abstract private function transaction(Closure $work): void;

    abstract private function sendText(): void;

    /** A new connection whose handle PDO gives to every connection with the same settings. */
    abstract private function persistentConnection(): Connection|Doctrine;

    public function testWorkerSendsAfterTheDatabaseEndedItsIdleConnection(): void
    {
        $this->endConnection();

        $this->sendText();

        $this->assertCount(1, $this->rows());
        $this->assertStringNotContainsString('The labels function failed', $this->log());
    }

    public function testTransactionWhoseConnectionEndedLosesOnlyItsOwnEmail(): void
    {
        $this->failureOf(fn () => $this->transaction(function (): void {
            $this->endConnection();
            $this->sendText();
        }));
        $this->sendText(); // the worker's next job

        $this->assertCount(1, $this->rows());
    }

    public function testReadOnlyTransactionSendsAndContinues(): void
    {
        $this->setTransactions($this->pdo(), 'read only');
        try {
            $this->transaction(function (): void {
                $this->sendText();
                $this->assertEquals(1, $this->pdo()->query('select 1')->fetchColumn());
            });
        } finally {
            $this->setTransactions($this->pdo(), 'read write');
        }

        $this->assertCount(1, $this->rows());
    }

    public function testReadOnlyTransactionOnAPersistentConnectionSendsAndCommits(): void
    {
        $connection = $this->persistentConnection();
        $pdo = $connection instanceof Doctrine ? $connection->getNativeConnection() : $connection->getPdo();
        $this->setTransactions($pdo, 'read only');

        $connection->beginTransaction();
        (new Outbox($connection))->insert([['key' => 'persistent']], null);
        $connection->commit();

        $this->assertSame(1, $this->pdo()->exec('delete from kabar_outbox where payload = \'{"key":"persistent"}\''));
    }

    private function setTransactions(PDO $pdo, string $mode): void
    {
        $pdo->exec('set session ' . ($this->isPostgres() ? 'characteristics as ' : '') . "transaction $mode");
    }

    private function endConnection(): void
    {
        [$id, $end] = $this->isPostgres()
            ? ['pg_backend_pid()', 'select pg_terminate_backend(%d, 30000)']
            : ['connection_id()', 'kill %d'];
        $administrator = app('db.factory')->make(DB::getConfig());
        $administrator->statement(sprintf($end, $this->pdo()->query("select $id")->fetchColumn()));
    }

    private function isPostgres(): bool
    {
        return $this->pdo()->getAttribute(PDO::ATTR_DRIVER_NAME) === 'pgsql';
    }
}
