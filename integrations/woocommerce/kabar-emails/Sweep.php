<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;
use WC_Order_Refund;

defined('ABSPATH') || exit;

// phpcs:disable WordPress.NamingConventions.PrefixAllGlobals -- it runs the hooks of WordPress and WooCommerce

/** Writes the recorded emails of changes that were stored, but whose request died before it finished. */
final class Sweep
{
    public const HOOK = 'kabar_emails_sweep';

    private const BATCH = 50;

    /** Once the order has left their status, these would tell the customer that a paid order is unpaid, for example. */
    private const SOON_OUTDATED = ['customer_on_hold_order', 'customer_failed_order', 'customer_cancelled_order'];

    /** An order with such a status must not be confirmed to the customer, or announced to the packer. */
    private const CALLED_OFF = ['cancelled', 'refunded'];

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Changes $changes,
        private readonly Recorder $recorder,
    ) {
    }

    public function register(string $file): void
    {
        $schedule = [self::HOOK => ['interval' => 60, 'display' => 'Kabar Emails']];
        add_filter('cron_schedules', fn (array $all): array => $all + $schedule);
        add_action('init', fn () => wp_next_scheduled(self::HOOK) || wp_schedule_event(time(), self::HOOK, self::HOOK));
        add_action(self::HOOK, $this->run(...));
        register_deactivation_hook($file, fn () => wp_clear_scheduled_hook(self::HOOK));
    }

    /** Whether emails of this order are still to be written, by a running request, a deferred job or the sweep. */
    public function hasPendingEmails(WC_Order $order): bool
    {
        $follows = fn (Change $it): bool => $it->pending && !$it->blocker && !$this->skips($it, $order)
            && match ($it->state) {
                'stored' => true,
                'saving', 'refunding' => $it->refundId
                    ? $this->isConfirmed(wc_get_order($it->refundId), $it->state === 'refunding')
                    : $order->has_status($it->to),
                default => false,
            };
        return !MailPlugins::blocker() && array_filter($this->changes->of($order->get_id()), $follows);
    }

    private function run(): void
    {
        if (!did_action('woocommerce_init') || !$this->site->usesKabar()) {
            return;
        }
        $this->db->attempt($this->changes->pruneTokens(...));
        foreach ($this->db->attempt(fn (): array => $this->changes->dueOrders(self::BATCH)) ?? [] as $orderId) {
            if ($this->db->lock($orderId, 0)) { // otherwise a request is still running
                $this->db->attempt(fn () => $this->finishOrder($orderId));
                $this->db->unlock($orderId);
            }
        }
    }

    private function finishOrder(int $orderId): void
    {
        WC()->payment_gateways(); // gateways and shipping methods add their instructions to the emails
        WC()->shipping();
        $this->changes->resolveInterruptedSave($orderId);
        foreach ($this->changes->claimDue($orderId) as $change) {
            $this->db->attempt(fn () => $this->finish($change));
        }
    }

    private function finish(Change $change): void
    {
        $order = wc_get_order($change->orderId);
        $refund = $change->refundId ? wc_get_order($change->refundId) : null;
        if (!$order instanceof WC_Order || $this->skips($change, $order)) {
            $this->changes->finishEarly($change);
            return;
        }
        if ($refund && $change->state !== 'stored') {
            if (!$this->isConfirmed($refund, $change->state === 'refunding')) {
                $this->changes->update($change, $change->pending, 'unconfirmed');
                return;
            }
            $action = $this->action($order, $refund);
            $this->changes->update($change, array_intersect_key($change->pending, [$action => true]));
        }
        $this->recorder->during($change, function () use ($change, $order): void {
            $outdated = $order->has_status($change->to) ? [] : self::SOON_OUTDATED;
            foreach ($change->pending as $action => $hooks) {
                $hooks->replay($action, $change->actions($order)[$action], $outdated);
            }
        });
        $this->changes->finishEarly($change);
    }

    private function skips(Change $change, WC_Order $order): bool
    {
        return $order->has_status('trash') || ($change->refundId
            ? !wc_get_order($change->refundId) // WooCommerce deletes a refund that was declined
            : $order->has_status(self::CALLED_OFF) && !in_array($change->to, self::CALLED_OFF, true));
    }

    /** WooCommerce saves a refund's total last, then calls the gateway, and then marks the payment as refunded. */
    private function isConfirmed(WC_Order_Refund $refund, bool $throughGateway): bool
    {
        return $throughGateway
            ? (bool) $refund->get_refunded_payment()
            : $this->rounded((float) $refund->get_total() + (float) $refund->get_amount()) === 0.0;
    }

    /** Leaves out later refunds, which may have returned the rest since. */
    private function action(WC_Order $order, WC_Order_Refund $refund): string
    {
        $rest = (float) $order->get_total();
        foreach ($order->get_refunds() as $other) {
            $rest -= $other->get_id() <= $refund->get_id() ? (float) $other->get_amount() : 0;
        }
        $partial = $this->rounded($rest) > 0
            || ($refund->get_items() && $order->has_free_item() && $order->get_remaining_refund_items() > 0);
        return apply_filters('woocommerce_order_is_partially_refunded', $partial, $order->get_id(), $refund->get_id())
            ? Change::PARTIAL_REFUND
            : Change::FULL_REFUND;
    }

    private function rounded(float $amount): float
    {
        return round($amount, wc_get_price_decimals());
    }
}
