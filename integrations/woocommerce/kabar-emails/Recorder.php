<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;
use WC_Order_Refund;
use WeakMap;

defined('ABSPATH') || exit;

/** Records each change before WooCommerce stores it, and clears the record once its emails have been written. */
final class Recorder
{
    /** Seconds. Requests take turns, because a concurrent one gets no invoice from PDF Invoices & Packing Slips. */
    private const LOCK_TIMEOUT = 15;

    /** @var array<int, Change> the changes whose actions are running or about to, innermost last */
    private array $open = [];

    /** @var array<int, Change> by refund id, until the gateway has responded */
    private array $refunds = [];

    /** @var WeakMap<WC_Order, Change> the latest change of status of each object */
    private readonly WeakMap $latest;

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Changes $changes,
    ) {
        $this->latest = new WeakMap();
    }

    public function register(): void
    {
        $this->on('woocommerce_before_order_object_save', PHP_INT_MAX, $this->beforeSave(...));
        $this->on('woocommerce_after_order_object_save', PHP_INT_MIN, $this->afterSave(...));
        $this->on('woocommerce_order_status_changed', PHP_INT_MAX, $this->afterTransition(...));

        $this->on('woocommerce_create_refund', PHP_INT_MAX, $this->beforeRefund(...));
        foreach ([Change::FULL_REFUND, Change::PARTIAL_REFUND] as $action) {
            $this->on($action, PHP_INT_MIN, $this->beforeRefundEmails(...));
            $this->on($action, PHP_INT_MAX, $this->afterRefundEmails(...));
        }

        add_filter('woocommerce_allow_send_queued_transactional_email', function (mixed ...$job): mixed {
            $allowed = array_shift($job);
            // Also while WordPress sends, so that no later sweep repeats the job. The sweep has opened its own change.
            if ($this->site->isInstalled() && !doing_action(Sweep::HOOK)) {
                return $this->db->attempt(fn (): bool => $this->beforeDeferred((bool) $allowed, ...$job)) ?? $allowed;
            }
            return $allowed;
        }, PHP_INT_MAX, 3);
    }

    /** The change that causes an email about this order now. */
    public function current(int $orderId): ?Change
    {
        return $this->innermost(fn (Change $change): bool => $change->orderId === $orderId);
    }

    public function during(Change $change, callable $work): void
    {
        $this->open[spl_object_id($change)] = $change;
        try {
            $work();
        } finally {
            unset($this->open[spl_object_id($change)]);
        }
    }

    private function on(string $action, int $priority, callable $callback): void
    {
        add_action($action, function (mixed ...$arguments) use ($callback): void {
            $this->site->usesKabar() && $this->db->attempt(fn () => $callback(...$arguments));
        }, $priority, 3);
    }

    private function beforeSave(WC_Order $order): ?Change
    {
        $transition = (fn (): mixed => $this->status_transition)->call($order); // WooCommerce has no getter
        if (!$transition || !$order->get_id()) {
            return null;
        }
        $change = $this->transition($order->get_id(), (string) $transition['from'], $transition['to']);
        if (!$change) {
            $change = new Change($order->get_id(), (string) $transition['from'], $transition['to']);
            $change->pending = EmailHooks::of($change, $order);
            $previous = $this->latest[$order] ?? null;
            if ($previous?->from === $change->from && $this->isOpen($previous)) {
                $change->replaced = [...$previous->replaced, $previous];
            }
            $locked = $this->db->lock($change->orderId, self::LOCK_TIMEOUT);
            try {
                $this->changes->addStatusChange($change, $locked);
                $this->open[spl_object_id($change)] = $this->latest[$order] = $change;
            } finally {
                $this->isOpen($change) || $this->db->unlock($change->orderId);
            }
        }
        return $change;
    }

    private function afterSave(WC_Order $order): void
    {
        $change = $this->beforeSave($order); // a new order had no id before
        if ($change) {
            $this->changes->update($change, $change->pending);
            foreach (array_filter($change->replaced, $this->isOpen(...)) as $replaced) {
                $this->close($replaced, []); // WooCommerce runs none of its actions
            }
        }
    }

    private function afterTransition(mixed $orderId, string $from, string $to): void
    {
        $this->afterActions($this->transition((int) $orderId, $from, $to));
    }

    /** @param array<string, mixed> $arguments those of wc_create_refund */
    private function beforeRefund(WC_Order_Refund $refund, array $arguments): void
    {
        $change = new Change($refund->get_parent_id(), refundId: $refund->get_id());
        $change->occurrence = $change->refundId;
        $change->token = Change::newToken();
        $change->state = $arguments['refund_payment'] ? 'refunding' : 'saving';
        $change->pending = EmailHooks::of($change, wc_get_order($change->orderId), $refund);
        $this->changes->add($change);
        $this->refunds[$change->refundId] = $change;
    }

    private function beforeRefundEmails(mixed $orderId, mixed $refundId): void
    {
        if ($change = $this->refunds[(int) $refundId] ?? null) {
            unset($this->refunds[$change->refundId]);
            $this->db->lock($change->orderId, self::LOCK_TIMEOUT);
            $this->open[spl_object_id($change)] = $change;
            $this->changes->update($change, array_intersect_key($change->pending, [current_action() => true]));
        }
    }

    private function afterRefundEmails(mixed $orderId, mixed $refundId): void
    {
        $isThisRefund = fn (Change $change): bool => $change->refundId && $change->refundId === (int) $refundId;
        $this->afterActions($this->innermost($isThisRefund));
    }

    /**
     * @param array<mixed> $arguments
     * @return bool whether the job may write its emails
     */
    private function beforeDeferred(bool $allowed, string $action, array $arguments): bool
    {
        $change = $this->changes->ofJob($action, $arguments);
        if (!$change) {
            return $allowed;
        }
        $this->db->lock($change->orderId, self::LOCK_TIMEOUT);
        // An erasure or another job may have held the lock.
        $change = $this->db->attempt(fn (): ?Change => $this->changes->ofJob($action, $arguments)) ?? $change;
        $allowed = $allowed && $change->state !== 'erased';
        if ($change->lateJobs) {
            $change->lateJobs = array_values(array_diff($change->lateJobs, [$action]));
        }
        $this->open[spl_object_id($change)] = $change;
        $close = function () use ($change, $action, &$close): void {
            remove_action("{$action}_notification", $close, PHP_INT_MAX);
            $this->db->attempt(fn () => $this->close($change, array_diff_key($change->pending, [$action => true])));
        };
        $allowed ? add_action("{$action}_notification", $close, PHP_INT_MAX) : $close();
        return $allowed;
    }

    private function afterActions(?Change $change): void
    {
        if ($change) {
            $comeLater = fn (EmailHooks $hooks): bool => $hooks->areDeferred() || $change->followsCrash;
            $this->close($change, array_filter($change->pending, $comeLater));
        }
    }

    /** @param array<string, EmailHooks> $pending */
    private function close(Change $change, array $pending): void
    {
        unset($this->open[spl_object_id($change)]);
        try {
            $this->changes->update($change, $pending);
        } finally {
            $this->db->unlock($change->orderId);
        }
    }

    private function isOpen(Change $change): bool
    {
        return isset($this->open[spl_object_id($change)]);
    }

    private function transition(int $orderId, string $from, string $to): ?Change
    {
        return $this->innermost(fn (Change $it): bool => [$it->orderId, $it->from, $it->to] === [$orderId, $from, $to]);
    }

    /** @param callable(Change): bool $matches */
    private function innermost(callable $matches): ?Change
    {
        return current(array_reverse(array_filter($this->open, $matches))) ?: null;
    }
}
