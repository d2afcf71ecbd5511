<?php

declare(strict_types=1);

namespace Kabar\SystemTests;

use App\Models\Order;
use App\Services\Orders;
use Closure;
use DomainException;
use Illuminate\Database\Events\QueryExecuted;
use Illuminate\Support\Facades\DB;
use Random\Engine\Mt19937;
use Random\Randomizer;

/** Sells through the example. Each step can be repeated after a crash, because it skips what is committed. */
final class Sales
{
    private const NAMES = ['Ani Wijaya', '山田 太郎', 'ليلى الأحمد', "Zoë O'Brien 🌸", 'Дарья Иванова', 'สมชาย ใจดี'];
    private const PRODUCTS = ['Kopi Gayo 250 g', '抹茶 🍵', 'قهوة عربية', 'Mug "XL" \\ <blue>', 'Crème brûlée 🍮'];

    /** The minor units of the smallest price step. */
    private const CURRENCIES = ['JPY' => 1, 'EUR' => 1, 'KWD' => 5, 'IDR' => 10_000, 'USD' => 1];

    private bool $failAfterReport = false;

    public function __construct(private readonly Orders $orders, private readonly int $seed)
    {
        DB::listen(function (QueryExecuted $query): void {
            if ($this->failAfterReport && str_starts_with($query->sql, 'insert into kabar_outbox')) {
                $this->failAfterReport = false;
                throw new DomainException('The transaction fails after its report');
            }
        });
    }

    public function placeAndPay(int $n): void
    {
        $order = self::find($n) ?? DB::transaction(fn (): Order => $this->place($n));
        if ($order->paid_at !== null) {
            return;
        }
        if ($this->isEvery(4, $n)) {
            $this->rollBack("payment $n", fn () => $this->orders->markPaid(self::find($n)));
        }
        if (!$this->isEvery(8, $n)) { // half of the failed payments are never repeated
            $this->orders->markPaid($order);
        }
    }

    public function shipAndRefund(int $n): void
    {
        $order = self::find($n);
        if ($order?->paid_at === null) {
            return;
        }
        if ($this->isEvery(7, $n)) {
            $this->rollBack("shipment $n", fn () => $this->orders->ship($order, "PKG-$n-X", "X$n"));
            $this->rollBack("refund $n", fn () => $this->orders->refund($order, "RF-$n-X", 1));
        }
        if (!$this->isEvery(2, $n) && $order->shipments()->doesntExist()) {
            $this->orders->ship($order, "PKG-$n", "JP00$n");
        }
        if ($this->isEvery(3, $n) && $order->refunds()->doesntExist()) {
            $this->orders->refund($order, "RF-$n-1", intdiv($order->total, 3));
        }
        if ($this->isEvery(9, $n) && $order->refunds()->count() === 1) {
            $this->orders->refund($order, "RF-$n-2", $order->total - intdiv($order->total, 3));
        }
    }

    private function place(int $n): Order
    {
        $random = new Randomizer(new Mt19937(crc32("$this->seed/$n")));
        $currency = array_keys(self::CURRENCIES)[$n % count(self::CURRENCIES)];
        $step = self::CURRENCIES[$currency];
        $items = array_map(fn (): array => [
            'name' => self::PRODUCTS[$random->getInt(0, count(self::PRODUCTS) - 1)],
            'quantity' => $random->getInt(1, 4),
            'price' => $random->getInt(100, 9_999) * $step,
        ], range(1, $random->getInt(1, 4)));
        $subtotal = array_sum(array_map(fn (array $item): int => $item['quantity'] * $item['price'], $items));
        $discount = intdiv($subtotal * $random->getInt(0, 2), 10);
        $shipping = $random->getInt(0, 2) * 450 * $step;
        $tax = intdiv(($subtotal - $discount) * $random->getInt(0, 2) * 11, 100);
        $pricesAreNet = $random->getInt(0, 1) === 1;
        $order = Order::create([
            'number' => "LV/2026/$n",
            'customer_email' => "laravel-$n@customers.kabar.example",
            'customer_name' => self::NAMES[$n % count(self::NAMES)],
            'locale' => 'en_US',
            'currency' => $currency,
            'discount' => $discount,
            'shipping' => $shipping,
            'tax' => $tax,
            'total' => $subtotal - $discount + $shipping + ($pricesAreNet ? $tax : 0),
        ]);
        $order->items()->createMany($items);

        return $order;
    }

    /** Fails the example's own transaction: one around it would hide an insert outside the example's. */
    private function rollBack(string $name, Closure $change): void
    {
        $this->failAfterReport = true;
        try {
            $change();
        } catch (DomainException) {
            DB::table('rollbacks')->insertOrIgnore(['name' => $name]);
        }
    }

    private function isEvery(int $period, int $n): bool
    {
        return ($n + $this->seed % 1_000) % $period === 0;
    }

    private static function find(int $n): ?Order
    {
        return Order::firstWhere('number', "LV/2026/$n");
    }
}
