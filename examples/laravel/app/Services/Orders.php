<?php

declare(strict_types=1);

namespace App\Services;

use App\Models\Order;
use App\Models\OrderItem;
use Illuminate\Support\Facades\DB;

/** Commits each change of an order together with its report to Kabar. Amounts are integers in minor units. */
final class Orders
{
    public function markPaid(Order $order): void
    {
        DB::transaction(function () use ($order): void {
            $order->forceFill(['paid_at' => now()])->save();
            $this->report('payment', [
                'orderNumber' => $order->number,
                'customerEmail' => $order->customer_email,
                'customerName' => $order->customer_name,
                'customerLocale' => $order->locale,
                'currency' => $order->currency,
                'totalAmount' => $order->total,
                'discountAmount' => $order->discount,
                'shippingAmount' => $order->shipping,
                'taxAmount' => $order->tax,
                'paidAt' => $order->paid_at->toIso8601String(),
                'items' => $order->items->map(fn (OrderItem $item): array => [
                    'name' => $item->name,
                    'quantity' => $item->quantity,
                    'unitAmount' => $item->price,
                ]),
            ]);
        });
    }

    public function refund(Order $order, string $reference, int $amount): void
    {
        DB::transaction(function () use ($order, $reference, $amount): void {
            $order->refunds()->create(['reference' => $reference, 'amount' => $amount]);
            $this->report('refund', ['orderNumber' => $order->number, 'reference' => $reference, 'amount' => $amount]);
        });
    }

    public function ship(Order $order, string $reference, string $trackingNumber): void
    {
        DB::transaction(function () use ($order, $reference, $trackingNumber): void {
            $order->shipments()->create(['reference' => $reference, 'tracking_number' => $trackingNumber]);
            $this->report('shipment', [
                'orderNumber' => $order->number,
                'reference' => $reference,
                'trackingNumber' => $trackingNumber,
            ]);
        });
    }

    /** @param array<string, mixed> $payload */
    private function report(string $type, array $payload): void
    {
        $json = json_encode($payload, JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);
        // Not DB::table(), which would add the connection's table prefix.
        DB::insert('insert into kabar_outbox (type, payload) values (?, ?)', [$type, $json]);
    }
}
