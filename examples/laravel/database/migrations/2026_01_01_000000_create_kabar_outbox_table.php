<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\File;

return new class extends Migration
{
    public function up(): void
    {
        // A copy of Kabar's examples/sql/mysql.sql
        DB::unprepared(File::get(database_path('sql/mysql.sql')));
    }

    public function down(): void
    {
        DB::statement('drop table kabar_outbox');
    }
};
