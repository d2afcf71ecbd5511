<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;

// Has no down(), because the table may have unsent emails.
return new class extends Migration
{
    public function up(): void
    {
        // Schema::hasTable would add the connection's prefix, which this table does not have.
        [$script, $findTable] = match ($driver = DB::getDriverName()) {
            'pgsql' => ['postgresql', "select 1 where to_regclass('kabar_outbox') is not null"],
            'mysql', 'mariadb' => ['mysql', "show tables like 'kabar\\_outbox'"],
            'sqlite' => ['sqlite', "select 1 from sqlite_master where name = 'kabar_outbox'"],
            default => throw new RuntimeException("Kabar cannot read $driver. Use PostgreSQL, MySQL or MariaDB."),
        };
        if (!DB::selectFromWriteConnection($findTable)) {
            DB::unprepared(file_get_contents(__DIR__ . "/../sql/$script.sql"));
        }
    }
};
