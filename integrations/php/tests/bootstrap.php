<?php

// Removes the shell's settings, gives the tests a folder and the table, and loads what they share.

declare(strict_types=1);

use Illuminate\Filesystem\Filesystem;
use Illuminate\Support\Facades\DB;

// A variable such as PGHOSTADDR or FALLBACK_MAILER_DSN would direct the tests to another server.
$kept = '/^(PATH|HOME|TMPDIR|TERM|LANG|SHOP_VENDOR|(LC_|LD_|DYLD_|SSL_CERT_|PHP|XDEBUG_|KABAR_TEST_).*)$/';
foreach (preg_grep($kept, array_keys(getenv()), PREG_GREP_INVERT) as $name) {
    putenv((string) $name);
    unset($_ENV[$name], $_SERVER[$name]);
}

getenv('KABAR_TEST_DATABASE_URL') ?: throw new RuntimeException(
    'Set KABAR_TEST_DATABASE_URL to a scratch database: postgresql://USER:PASSWORD@HOST/NAME, or mysql://...',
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
require_once __DIR__ . '/ConnectionContract.php';
require_once __DIR__ . '/TableContract.php';
require_once __DIR__ . '/LaravelTable.php';
