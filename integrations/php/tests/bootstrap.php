<?php

// Gives the tests a folder and the table, and loads what they share.

declare(strict_types=1);

use Illuminate\Filesystem\Filesystem;
use Illuminate\Support\Facades\DB;

getenv('DATABASE_URL') ?: throw new RuntimeException(
    'Set DATABASE_URL to a scratch database: postgresql://USER:PASSWORD@HOST/NAME, or mysql://...',
);
mkdir($folder = sys_get_temp_dir() . uniqid('/kabar-tests-'));
putenv("SHOP_FOLDER=$folder");
touch("$folder/errors.log");
ini_set('error_log', "$folder/errors.log");
register_shutdown_function(fn (): bool => (new Filesystem())->deleteDirectory($folder));

$migrator = (require __DIR__ . '/laravel.php')['migrator'];
$migrator->repositoryExists() || $migrator->getRepository()->createRepository();
$migrator->run($migrator->paths());
DB::update('update kabar_outbox set created_at = default'); // the rows of an earlier run would be overdue

require_once __DIR__ . '/LaravelCase.php';
require_once __DIR__ . '/TableContract.php';
require_once __DIR__ . '/LaravelTable.php';
