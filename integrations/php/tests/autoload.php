<?php

// Loads the package from the installation in SHOP_VENDOR, or else from its sources.

declare(strict_types=1);

$composer = (getenv('SHOP_VENDOR') ?: __DIR__ . '/../vendor') . '/autoload.php';
if (getenv('SHOP_VENDOR') || is_file($composer)) {
    require_once $composer;
} else {
    spl_autoload_register(function (string $class): void {
        $file = strtr($class, ['Kabar\\Mailer\\' => __DIR__ . '/../src/', '\\' => '/']) . '.php';
        is_file($file) && require $file;
    });
}
require_once __DIR__ . '/Example.php';
