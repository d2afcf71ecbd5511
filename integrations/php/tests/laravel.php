<?php

// Boots a Laravel application on KABAR_TEST_DATABASE_URL.

declare(strict_types=1);

use Illuminate\Config\Repository;
use Illuminate\Filesystem\Filesystem;
use Illuminate\Foundation\Application;
use Illuminate\Foundation\PackageManifest;
use Illuminate\Http\Request;
use Illuminate\Support\Facades\Facade;
use Illuminate\Support\Facades\Route;
use Illuminate\Support\ServiceProvider;
use Kabar\Mailer\Laravel\KabarServiceProvider;
use Kabar\Mailer\Tests\User;
use Monolog\Handler\TestHandler;

require_once __DIR__ . '/autoload.php';
class_exists(Application::class) || require_once 'Illuminate/autoload.php'; // Debian's package
require_once __DIR__ . '/application.php';

$app = new Application(getenv('SHOP_FOLDER'));
// Blade reads the application's namespace here.
file_put_contents($app->basePath('composer.json'), json_encode(['autoload' => ['psr-4' => ['App\\' => 'app/']]]));
$app->instance('env', 'production');
$app->instance('request', Request::create('https://shop.example'));
$app->instance('config', new Repository([
    'app' => ['name' => 'Toko Sari', 'key' => str_repeat('k', 32), 'url' => 'https://shop.example', 'locale' => 'en'],
    'auth' => [
        'defaults' => ['passwords' => 'users'],
        'providers' => ['users' => ['driver' => 'eloquent', 'model' => User::class]],
        'passwords' => ['users' => ['provider' => 'users', 'table' => 'password_reset_tokens', 'expire' => 60]],
    ],
    'database' => [
        'default' => 'shop',
        'migrations' => 'migrations',
        'connections' => [
            'shop' => ['url' => getenv('KABAR_TEST_DATABASE_URL'), 'prefix' => ''],
            'sqlite' => ['driver' => 'sqlite', 'database' => ':memory:', 'prefix' => 'shop_'],
        ],
    ],
    'hashing' => ['driver' => 'bcrypt', 'bcrypt' => ['rounds' => 4]],
    'logging' => [
        'default' => 'memory',
        'channels' => ['memory' => ['driver' => 'monolog', 'handler' => TestHandler::class]],
    ],
    'mail' => [
        'default' => 'kabar',
        'from' => ['address' => 'shop@shop.example', 'name' => 'Toko Sari'],
        'mailers' => ['smtp' => ['transport' => 'array']],
    ],
    'queue' => ['default' => 'sync', 'connections' => ['sync' => ['driver' => 'sync']]],
    'view' => ['paths' => [__DIR__ . '/views'], 'compiled' => getenv('SHOP_FOLDER')],
]));
Facade::setFacadeApplication($app);
$providers = ($vendor = getenv('SHOP_VENDOR'))
    ? (new PackageManifest(new Filesystem(), dirname($vendor), $app->basePath('packages.php')))->providers()
    : [KabarServiceProvider::class];
foreach (ServiceProvider::defaultProviders()->merge($providers)->toArray() as $provider) {
    $app->register($provider);
}
$app->boot();
Route::get('/reset/{token}', ['as' => 'password.reset', fn (): string => 'the form']);

return $app;
