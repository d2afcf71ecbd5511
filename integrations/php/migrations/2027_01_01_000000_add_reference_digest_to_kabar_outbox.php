<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;
use Kabar\Mailer\Fault;

// Has no down(), because earlier versions ignore the column.
return new class extends Migration
{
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
            if (Fault::of($failure) === Fault::Locked) {
                throw new RuntimeException(Fault::Locked->advice(), previous: $failure);
            }
            if (Fault::of($failure) !== Fault::NoRight) {
                throw $failure;
            }
            // An optional column must not stop the application's deployment.
            logger()->warning('This database user may not add reference_digest and its index to kabar_outbox.'
                . " Sending works. For statuses(), let the table's owner run your database's add-digest-*.sql"
                . ' from vendor/kabar/mailer/sql.');
        }
    }

    private function addColumn(): void
    {
        $run = fn (string $script): bool => DB::unprepared(file_get_contents(__DIR__ . "/../sql/$script.sql"));
        match (DB::getDriverName()) {
            // Nested, so that a missing right does not abort the migration's transaction.
            'pgsql' => DB::transaction(fn (): bool => $run('add-digest-postgresql')),
            'mysql', 'mariadb' => $this->addOnMySql(),
            'sqlite' => $this->finds("select 1 from pragma_table_info('kabar_outbox') where name = 'reference_digest'")
                || $run('sqlite-reference'),
        };
    }

    /** Inserts queue behind a statement that waits for the table. Unlike the script, this always resets the timeout. */
    private function addOnMySql(): void
    {
        DB::unprepared('set @kabar_timeout = @@lock_wait_timeout, lock_wait_timeout = 3');
        try {
            if (!$this->finds("show columns from kabar_outbox where Field = 'reference_digest'")) {
                DB::unprepared('alter table kabar_outbox add column reference_digest varchar(64)');
            }
            if (!$this->finds("show index from kabar_outbox where Key_name = 'kabar_outbox_reference'")) {
                DB::unprepared('alter table kabar_outbox add index kabar_outbox_reference (reference_digest)');
            }
        } finally {
            DB::unprepared('set lock_wait_timeout = @kabar_timeout');
        }
    }

    private function finds(string $query): bool
    {
        return (bool) DB::selectFromWriteConnection($query);
    }
};
