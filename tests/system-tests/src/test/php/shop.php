<?php

// Usage: SHOP_SEED=1 SHOP_ORDERS=20 php shop.php DATABASE_URL. The program of LaravelShop.java.

declare(strict_types=1);

use App\Models\Order;
use App\Services\Orders;
use Illuminate\Database\Events\TransactionCommitted;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Kabar\SystemTests\Sales;

require __DIR__ . '/bootstrap.php';
require __DIR__ . '/Sales.php';

// The pauses let kills hit inside transactions, and above all just after their commits.
DB::listen(fn () => usleep(3_000));
Event::listen(TransactionCommitted::class, fn () => usleep(random_int(0, 100_000)));

$sales = new Sales(new Orders(), (int) getenv('SHOP_SEED'));
$orders = (int) getenv('SHOP_ORDERS');
$delay = 3; // shipments and refunds follow this many orders later
for ($n = max(1, Order::count()); $n <= $orders + $delay; $n++) {
    if ($n <= $orders) {
        $sales->placeAndPay($n);
    }
    $sales->shipAndRefund($n - $delay);
}
echo "All orders are placed\n";
