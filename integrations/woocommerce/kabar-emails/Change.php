<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;

/** An order's change of status, or a refund: a row of kabar_changes. */
final class Change
{
    public const FULL_REFUND = 'woocommerce_order_fully_refunded';
    public const PARTIAL_REFUND = 'woocommerce_order_partially_refunded';

    public int $id = 0;

    /** Requests that make the same change share it. For a refund, it is the refund's id. */
    public int $occurrence = 0;

    /** Random, because a restore of the database repeats occurrences. It is empty if 2.0.0 recorded the change. */
    public string $token = '';

    /** The plugin that blocked all emails at the time, if any. */
    public string $blocker = '';

    /** @var ?list<string> finished actions whose deferred job may still run; null if 2.0.0 recorded the change */
    public ?array $lateJobs = [];

    public string $state = 'saving';

    /** @var array<string, EmailHooks> by action, for those whose emails may not have been written yet */
    public array $pending = [];

    /** Whether another request has changed the status since this one loaded the order. */
    public bool $overtaken = false;

    /** @var list<Change> those that WooCommerce merged into it, because a plugin set the status during their save */
    public array $replaced = [];

    /** Whether another request has made the same change, and died before it finished. */
    public bool $followsCrash = false;

    /** @var array<string, int> */
    private array $written = [];

    public function __construct(
        public readonly int $orderId,
        public readonly string $from = '',
        public readonly string $to = '',
        public readonly int $refundId = 0,
    ) {
    }

    public static function newToken(): string
    {
        return bin2hex(random_bytes(8));
    }

    /** @return list<string> the pending actions whose emails WooCommerce writes in a job */
    public function deferredActions(): array
    {
        return array_keys(array_filter($this->pending, fn (EmailHooks $hooks): bool => $hooks->areDeferred()));
    }

    /** @return array<string, list<mixed>> the actions that WooCommerce runs for it, with their arguments */
    public function actions(?WC_Order $order = null): array
    {
        if ($this->refundId) {
            return array_fill_keys([self::FULL_REFUND, self::PARTIAL_REFUND], [$this->orderId, $this->refundId]);
        }
        $transition = ['from' => $this->from, 'to' => $this->to, 'note' => '', 'manual' => false];
        return [
            "woocommerce_order_status_$this->to" => [$this->orderId, $order, $transition],
            "woocommerce_order_status_{$this->from}_to_$this->to" => [$this->orderId, $order],
            'woocommerce_order_status_changed' => [$this->orderId, $this->from, $this->to, $order],
        ];
    }

    /** An email that is written just after the crash may lack its invoice; see Changes::SWEEP_DELAY. */
    public function leavesThisEmailToTheSweep(): bool
    {
        $isNotifying = fn (EmailHooks $hooks): bool => $hooks->areNotifying();
        return $this->followsCrash && array_filter($this->pending, $isNotifying);
    }

    /** Ends an email's key. Plugins may write one email several times to a recipient, as for each vendor. */
    public function nextOccurrenceOf(string $email): string
    {
        $times = $this->written[$email] = ($this->written[$email] ?? 0) + 1;
        return ($this->refundId ? 'refund-' : '') . $this->occurrence . ($times > 1 ? ".$times" : '');
    }
}
