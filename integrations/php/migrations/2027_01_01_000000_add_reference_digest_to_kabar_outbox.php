<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;
use Kabar\Mailer\Fault;

// Has no down(), because earlier versions ignore the column.
return new class extends Migration
{
    private const LOCK_TIMEOUT = '55P03';

    /** @var bool PostgreSQL cannot build an index concurrently in a transaction. */
    public $withinTransaction = false;

    public function getConnection(): ?string
    {
        return config('mail.mailers.kabar.connection');
    }

    public function up(): void
    {
        // The first migration does not know the mailer's connection, which is the default one during this method.
        (require __DIR__ . '/2026_01_01_000000_create_kabar_outbox_table.php')->up();
        try {
            $this->addColumn();
        } catch (PDOException $failure) {
            if (Fault::of($failure) !== Fault::NoRight) {
                throw $failure;
            }
            // An optional column must not stop the application's deployment.
            logger()->warning('This database user may not add reference_digest and its index to kabar_outbox.'
                . " Sending works. For statuses(), let the table's owner run your database's *-reference.sql"
                . ' from vendor/kabar/mailer/sql.');
        }
    }

    private function addColumn(): void
    {
        match (DB::getDriverName()) {
            'pgsql' => $this->addWithoutBlockingInserts(),
            'mysql', 'mariadb' => $this->add('mysql', "show columns from kabar_outbox like 'reference\\_digest'"),
            'sqlite' =>
                $this->add('sqlite', "select 1 from pragma_table_info('kabar_outbox') where name = 'reference_digest'"),
        };
    }

    private function add(string $script, string $findColumn): void
    {
        if (!DB::selectFromWriteConnection($findColumn)) {
            DB::unprepared(file_get_contents(__DIR__ . "/../sql/$script-reference.sql"));
        }
    }

    private function addWithoutBlockingInserts(): void
    {
        $findIndex = "select 1 from pg_index where indexrelid = to_regclass('kabar_outbox_reference') and indisvalid";
        if (DB::selectFromWriteConnection($findIndex)) {
            return;
        }
        [$addColumn, $addIndex] = explode(';', file_get_contents(__DIR__ . '/../sql/postgresql-reference.sql'));
        // Inserts queue behind a statement that waits for the table. An interrupted build leaves an invalid index.
        $alter = "set local lock_timeout = '200ms'; $addColumn; drop index if exists kabar_outbox_reference";
        retry(
            times: 60,
            callback: fn (): bool => DB::transaction(fn (): bool => DB::unprepared($alter)),
            sleepMilliseconds: 800,
            when: fn (Throwable $failure): bool => $failure->getCode() === self::LOCK_TIMEOUT,
        );
        DB::unprepared(DB::transactionLevel() ? str_replace(' concurrently', '', $addIndex) : $addIndex);
    }
};
