<?php

declare(strict_types=1);

namespace Kabar;

use Throwable;
use WC_Abstract_Order;
use WC_Data_Store;
use WC_Order;
use WC_Order_Refund;

/** Decides when an order is reported: by the request that changes it, and again by the sweep, in case that one died. */
final class Plugin
{
    private const EMAILS = ['on_hold', 'processing', 'completed', 'cancelled', 'refunded', 'partially_refunded'];

    /** @var array<int, int> The ids of the orders that this request has changed. */
    private array $changed = [];

    public function __construct(private readonly Tables $tables)
    {
    }

    public function register(string $file): void
    {
        register_activation_hook($file, $this->activate(...));
        register_deactivation_hook($file, $this->deactivate(...));
        add_filter('cron_schedules', fn (array $all) => $all + ['kabar' => ['interval' => 60, 'display' => 'Kabar']]);
        add_action('init', $this->init(...));
        add_action('kabar_sweep', $this->sweep(...));

        add_action('woocommerce_before_order_object_save', $this->onSave(...));
        add_action('woocommerce_after_order_object_save', $this->onSave(...)); // a new order had no id before
        add_action('woocommerce_before_order_refund_object_save', $this->onSave(...));
        add_action('woocommerce_order_status_changed', fn (int $id) => $this->report($id));
        add_action('woocommerce_order_refunded', $this->report(...), 10, 2);
        add_action('shutdown', fn () => array_map($this->report(...), $this->changed)); // an edit takes several saves

        foreach (self::EMAILS as $email) {
            $filter = fn (mixed $enabled, mixed $order = null): bool
                => $enabled && $order instanceof WC_Order && $this->keeps($email, $order);
            add_filter("woocommerce_email_enabled_customer_{$email}_order", $filter, 10, 2);
        }
    }

    private function init(): void
    {
        if (!get_option('kabar_activated_at')) { // a network runs the activation hook only for its main site
            $this->activate();
        }
        if (!wp_next_scheduled('kabar_sweep')) {
            wp_schedule_event(time(), 'kabar', 'kabar_sweep');
        }
    }

    private function activate(): void
    {
        $this->tables->create();
        update_option('kabar_activated_at', time());
        update_option('kabar_swept_at', time(), false);
    }

    /** The next activation treats everything earlier as mailed, so nothing may be left to the sweep. */
    private function deactivate(): void
    {
        wp_clear_scheduled_hook('kabar_sweep');
        if (did_action('woocommerce_init')) {
            $this->tables->create();
            $this->tables->makeAllDue();
            array_map($this->report(...), $this->tables->due(PHP_INT_MAX));
        }
    }

    /** Whether WooCommerce's email has something that Kabar's lack. */
    private function keeps(string $email, WC_Order $order): bool
    {
        $reported = $this->tables->reported($order->get_id());
        return $reported->ignores($order) || match ($email) {
            'processing' => $order->has_downloadable_item(),
            'completed' => $order->has_downloadable_item() || !(new Payloads($order))->parcel(),
            'refunded', 'partially_refunded' => !$reported->has('payment'),
            default => false,
        };
    }

    private function onSave(WC_Abstract_Order $order): void
    {
        $id = $order instanceof WC_Order_Refund ? $order->get_parent_id() : $order->get_id();
        if ($id === 0 || $order->has_status(['auto-draft', 'checkout-draft'])) {
            return;
        }
        $this->logFailure($id, fn () => $this->tables->schedule($id));
        if (!isset($this->changed[$id])) {
            $this->changed[$id] = $id;
            $this->report($id); // this save may overwrite a status that is unreported, or older than the activation
        }
    }

    private function sweep(): void
    {
        array_map($this->report(...), $this->tables->due(500));
        // Finds a new order whose request died before any hook had its id.
        $now = time();
        $query = ['type' => 'shop_order', 'date_modified' => '>=' . ((int) get_option('kabar_swept_at') - 10)];
        array_map($this->tables->schedule(...), wc_get_orders($query + ['limit' => -1, 'return' => 'ids']));
        update_option('kabar_swept_at', $now);
    }

    private function report(int $id, int $finishedRefund = 0): void
    {
        $compare = function (Reported $reported, bool $due) use ($id, $finishedRefund): array {
            // Another request may have changed the order since this one cached it.
            clean_post_cache($id);
            wp_cache_delete("order-items-$id", 'orders');
            $store = WC_Data_Store::load('order');
            $store->clear_cached_data([$id]);
            if ($store->get_order_type($id) !== 'shop_order') {
                return [];
            }
            // WooCommerce saves a refund before it calls the gateway, and deletes it if the gateway declines.
            $isFinal = fn (int $refund): bool => $due || $refund === $finishedRefund;
            return $reported->update(new WC_Order($id), $isFinal, (int) get_option('kabar_activated_at'));
        };
        $this->logFailure($id, fn () => $this->tables->report($id, $compare));
    }

    /** A failed report must not fail a checkout. The order stays scheduled, so the sweep retries it. */
    private function logFailure(int $id, callable $work): void
    {
        try {
            $work();
        } catch (Throwable $failure) {
            wc_get_logger()->error("Failed to report order $id: {$failure->getMessage()}", ['source' => 'kabar']);
        }
    }
}
