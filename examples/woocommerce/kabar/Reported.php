<?php

declare(strict_types=1);

namespace Kabar;

use Generator;
use WC_DateTime;
use WC_Order;
use WC_Order_Refund;

/** What has been reported of one order. Comparing it with the order yields the missing reports. */
final class Reported
{
    /**
     * @param array<int|string, int> $mailed the events that need no further email; a refund's key is its id
     * @param ?string $number null until the first report
     * @param ?int $oldTotal what was paid before the activation
     */
    public function __construct(
        public int $activatedAt = 0,
        public array $mailed = [],
        public ?string $number = null,
        public int $revision = 0,
        public bool $confirmed = false,
        public bool $paid = false,
        public ?int $oldTotal = null,
        public string $addressHash = '',
        public string $contentHash = '',
    ) {
    }

    public function has(int|string $event): bool
    {
        return isset($this->mailed[$event]);
    }

    /** The second address is that of an anonymized order. The point of sale has its own emails. */
    public function ignores(WC_Order $order): bool
    {
        return in_array($order->get_billing_email(), ['', 'deleted@site.invalid'], true)
            || $order->is_created_via('pos-rest-api')
            || ($this->number === null && !$order->get_items() && $order->get_total() <= 0); // still being created
    }

    /**
     * @param callable(int): bool $isFinal whether the refund with this id can no longer be declined
     * @return list<array{string, array<string, mixed>}> the missing reports, which now count as reported
     */
    public function update(WC_Order $order, callable $isFinal, int $activatedAt): array
    {
        $events = $this->events($order);
        $paid = $this->has('payment') || isset($events['payment']);
        if ($this->activatedAt !== $activatedAt) { // WooCommerce has mailed what happened before the activation
            $this->mailed += array_filter($events, fn (int $time): bool => $time <= $activatedAt);
            $this->oldTotal = $this->has('payment') ? (new Payloads($order))->total() : null;
            $this->activatedAt = $activatedAt;
        }
        if (!$paid) { // Kabar accepts no refund without a payment, so WooCommerce mails it
            $this->mailed += array_filter($events, is_int(...), ARRAY_FILTER_USE_KEY);
        }
        if (!$order->has_status(['cancelled', 'trash'])) {
            unset($this->mailed['cancellation']);
        }
        $isNew = fn (int|string $event): bool => !$this->has($event) && (is_string($event) || $isFinal($event));
        $new = array_filter($events, $isNew, ARRAY_FILTER_USE_KEY);
        if ($this->ignores($order) || (!$new && $this->number === null)) {
            return [];
        }
        $this->mailed += $new;
        $reports = iterator_to_array($this->reports($order, $new));
        $number = ['orderNumber' => $this->number ??= (string) $order->get_order_number()];
        return array_map(fn (array $report): array => [$report[0], $number + $report[1]], $reports);
    }

    /** @return array<int|string, int> what has happened, with the earliest time at which it can have */
    private function events(WC_Order $order): array
    {
        WC()->payment_gateways(); // they define which status means paid
        $copy = clone $order;
        $copy->maybe_set_date_paid(); // a request can die after it has saved the status, and before the date
        $placed = $copy->get_date_paid() || $order->has_status(['on-hold', 'processing']);
        $time = fn (?WC_DateTime $date = null): int => max($date, $order->get_date_created())?->getTimestamp() ?? 1;
        $events = array_filter([
            'order' => $placed ? $time() : null,
            'payment' => $copy->get_date_paid() ? $time($order->get_date_paid()) : null,
            'shipment' => $order->has_status('completed') ? $time($order->get_date_completed()) : null,
            'cancellation' => $order->has_status('cancelled') && ($placed || $this->has('order')) ? $time() : null,
        ]);
        $query = ['type' => 'shop_order_refund', 'parent' => $order->get_id(), 'orderby' => 'ID', 'order' => 'ASC'];
        foreach (wc_get_orders($query + ['limit' => -1]) as $refund) {
            if ($refund->get_amount() > 0) {
                $events[$refund->get_id()] = $time($refund->get_date_created());
            }
        }
        return $events;
    }

    /** @param array<int|string, int> $new */
    private function reports(WC_Order $order, array $new): Generator
    {
        $payloads = new Payloads($order);
        $content = $payloads->content();
        $customer = ['customerEmail' => $order->get_billing_email()];
        $addressHash = md5($order->get_billing_email());
        $contentHash = md5(serialize($content));

        if ($this->number !== null && $addressHash !== $this->addressHash) {
            yield ['correction', $customer + ['reason' => 'Changed in WooCommerce']];
        }
        if ($this->has('payment') && !$this->paid) {
            $fields = ['paidAt' => $payloads->time($order->get_date_paid()), 'notify' => isset($new['payment'])];
            $edited = $this->oldTotal !== null && $this->oldTotal !== $payloads->total();
            yield ['payment', $this->nextRevision() + $fields + $customer
                + ($edited ? $payloads->summary($this->oldTotal) : $content)];
            [$this->paid, $this->contentHash] = [true, $edited ? '' : $contentHash];
        }
        // This report would reopen an order that was cancelled as unpaid.
        if ($contentHash !== $this->contentHash && ($this->paid || $new || !$this->has('cancellation'))) {
            // An edit requests the confirmation again, in case the first report has failed.
            $this->confirmed = !$this->paid && ($this->confirmed || isset($new['order']));
            $fields = ['orderedAt' => $payloads->time($order->get_date_created()), 'notify' => $this->confirmed];
            $content['data'] += array_filter(['paymentInstructions' => $payloads->instructions()]);
            yield ['order', $this->nextRevision() + $fields + ['payLater' => true] + $customer + $content];
        }
        if (isset($new['shipment']) && $payloads->parcel()) {
            yield ['shipment', $customer + $payloads->shipment()];
        }
        if (isset($new['cancellation'])) {
            yield ['cancellation', $this->nextRevision() + ['cancelledAt' => $payloads->time(null)] + $customer];
        }
        foreach (array_filter(array_keys($new), is_int(...)) as $id) {
            yield ['refund', $customer + $payloads->refund(new WC_Order_Refund($id))];
        }
        [$this->addressHash, $this->contentHash] = [$addressHash, $contentHash];
    }

    /** @return array{revision: int} not the modification time, which the posts storage leaves unchanged in an edit */
    private function nextRevision(): array
    {
        return ['revision' => $this->revision = max($this->revision + 1, time())];
    }
}
