<?php

// Starts Debian's Laravel with the parts that the example needs, and returns the application.

declare(strict_types=1);

use Illuminate\Config\Repository;
use Illuminate\Database\DatabaseServiceProvider;
use Illuminate\Database\MigrationServiceProvider;
use Illuminate\Filesystem\FilesystemServiceProvider;
use Illuminate\Foundation\Application;
use Illuminate\Support\Facades\Facade;

require 'Illuminate/autoload.php';

$examples = dirname(__DIR__, 5) . '/examples';
require __DIR__ . '/models.php';
require "$examples/laravel/app/Services/Orders.php";

$app = new Application("$examples/laravel");
$app->useDatabasePath($examples); // the migration finds sql/mysql.sql here
$app->instance('config', new Repository(['database' => [
    'default' => 'mysql',
    'migrations' => 'migrations',
    'connections' => ['mysql' => [
        'driver' => 'mysql',
        'url' => $argv[1],
        'charset' => 'utf8mb4',
        'collation' => 'utf8mb4_unicode_ci',
        'prefix' => '',
        'strict' => true,
    ]],
]]));
Facade::setFacadeApplication($app);
$app->register(FilesystemServiceProvider::class);
$app->register(DatabaseServiceProvider::class);
$app->register(MigrationServiceProvider::class);
$app->boot();

return $app;
