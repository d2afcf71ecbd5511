<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\File;

return new class extends Migration
{
    public function up(): void
    {
        $driver = DB::getDriverName();
        DB::unprepared(match ($driver) {
            // Copies of the scripts in Kabar's examples/sql
            'mysql', 'mariadb' => File::get(database_path('sql/mysql.sql')),
            'pgsql' => File::get(database_path('sql/postgresql.sql')),
            // Only for the shop's own tests: Kabar cannot read SQLite.
            'sqlite' => 'create table kabar_outbox (id integer primary key, type text, payload text)',
            default => throw new RuntimeException("Kabar cannot read a $driver database. Report over HTTP instead."),
        });
    }

    public function down(): void
    {
        DB::statement('drop table kabar_outbox');
    }
};
