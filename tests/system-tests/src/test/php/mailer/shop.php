<?php

// The Laravel program of MailingShop.java.

declare(strict_types=1);

use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Mail;
use Kabar\Mailer\Tests\Receipt;

$app = require dirname(__DIR__, 6) . '/integrations/php/tests/laravel.php';
echo "Laravel {$app->version()} on PHP " . PHP_VERSION . "\n";

// The pauses let kills hit just before and just after the commit.
$pause = fn () => usleep(random_int(0, 200_000));
$send = function (string $number, int $n) use ($pause): void {
    Mail::to("laravel-mail-$n@customers.kabar.example")
        ->bcc(getenv('SHOP_STAFF'))
        ->send(new Receipt($number, $n, key: $n % 2 === 0 ? "receipt-$number" : null));
    $pause();
};

for ($n = DB::table('orders')->count() + 1; $n <= (int) getenv('SHOP_ORDERS'); $n++) {
    $number = "L-$n";
    if ($n % 3 === 0) {
        DB::beginTransaction();
        $send("$number-declined", $n);
        DB::rollBack();
        DB::table('rollbacks')->insert(['number' => $number]);
    }
    DB::transaction(function () use ($send, $number, $n): void {
        DB::table('orders')->insert(['number' => $number, 'total' => $n]);
        $send($number, $n);
    });
    $pause();
    if ($n % 2 === 0) {
        DB::transaction(fn () => $send($number, $n));
    }
}
echo "All orders are placed\n";
