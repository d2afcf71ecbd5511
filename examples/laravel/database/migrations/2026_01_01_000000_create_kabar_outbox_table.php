<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\File;
use Illuminate\Support\Facades\Schema;

return new class extends Migration
{
    public function up(): void
    {
        // A copy of Kabar's examples/sql/mysql.sql
        DB::unprepared(File::get(database_path('sql/mysql.sql')));
    }

    public function down(): void
    {
        Schema::drop('kabar_outbox');
    }
};
