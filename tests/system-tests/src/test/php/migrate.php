<?php

// Usage: php migrate.php DATABASE_URL. Runs the example's migration and creates the shop's own tables.

declare(strict_types=1);

use Illuminate\Database\Schema\Blueprint;
use Illuminate\Support\Facades\Schema;

$app = require __DIR__ . '/bootstrap.php';

$migrations = [$app->basePath('database/migrations')];
$app['migration.repository']->createRepository();
$app['migrator']->run($migrations);
$app['migrator']->rollback($migrations);
$app['migrator']->run($migrations); // fails unless down() has dropped the table

Schema::create('orders', function (Blueprint $table): void {
    $table->id();
    foreach (['number', 'customer_email', 'customer_name', 'locale', 'currency'] as $text) {
        $table->string($text);
    }
    foreach (['discount', 'shipping', 'tax', 'total'] as $amount) {
        $table->bigInteger($amount);
    }
    $table->dateTime('paid_at')->nullable();
});
Schema::create('order_items', function (Blueprint $table): void {
    $table->id();
    $table->foreignId('order_id')->constrained();
    $table->string('name');
    $table->integer('quantity');
    $table->bigInteger('price');
});
Schema::create('refunds', function (Blueprint $table): void {
    $table->id();
    $table->foreignId('order_id')->constrained();
    $table->string('reference')->unique();
    $table->bigInteger('amount');
});
Schema::create('shipments', function (Blueprint $table): void {
    $table->id();
    $table->foreignId('order_id')->constrained();
    $table->string('reference')->unique();
    $table->string('tracking_number');
});
Schema::create('rollbacks', function (Blueprint $table): void {
    $table->string('name')->primary();
});
