<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WC_Emails;
use WC_Order;
use WC_Order_Refund;
use WC_Payments;

/** What happens to an order, with one request for each step. */
final class Story
{
    /** The payment method, and the steps. */
    public const ALL = [
        'card' => ['card', 'checkout pay track completed'],
        'transfer' => ['bacs', 'on-hold checkout pay completed'],
        'pickup' => ['cod', 'processing checkout completed'],
        'Multibanco' => ['woocommerce_payments_multibanco', 'on-hold pay'],
        'download' => ['card', 'checkout pay'],
        'failed at first' => ['card', 'checkout failed pay refund-item refund-rest'],
        'paid late' => ['bacs', 'on-hold checkout cancelled pay'],
        'reopened' => ['card', 'pay completed processing completed note note invoice resend'],
        'two vendors' => ['card', 'checkout pay completed'],
        'renewal' => ['card', 'pay completed'],
        'chargeback lost' => ['woocommerce_payments', 'pay on-hold lost'],
        'chargeback won' => ['woocommerce_payments', 'pay on-hold won'],
        'refunded by hand' => ['card', 'pay refund-declined refund-manually refund-manually refunded'],
        'entered by staff' => ['bacs', 'on-hold processing cancelled'],
        'imported' => ['card', 'import'],
    ];

    /** These change no status and refund nothing, so the plugin does not recover their emails. */
    public const UNRECORDED = ['checkout', 'track', 'note', 'invoice', 'resend'];

    public static function step(string $step, WC_Order $order): void
    {
        WC()->payment_gateways();
        WC()->shipping();
        $id = $order->get_id();
        $oneItem = [array_key_first($order->get_items()) => ['qty' => 1, 'refund_total' => 3.33]];
        match ($step) {
            'checkout' => apply_filters('woocommerce_payment_successful_result', [], $id),
            'pay' => $order->payment_complete("payment-$id"),
            'track' => ast_insert_tracking_number($id, "TRACK$id", 'DHL', 1800000000),
            'note' => $order->add_order_note('Your parcel is on its way.', 1),
            'invoice' => WC()->mailer()->customer_invoice($order),
            'resend' => self::resend($order),
            'import' => self::import($order),
            'lost', 'won' => WC_Payments::get_order_service()->mark_payment_dispute_closed($order, "ch_$id", $step),
            'refund-item' => self::refund($id, 3.33, 'Returned', $oneItem),
            'refund-rest' => self::refund($id, (float) $order->get_remaining_refund_amount(), 'Returned'),
            'refund-declined' => self::refund($id, 2, 'Declined'),
            'refund-manually' => wc_create_refund(['order_id' => $id, 'amount' => 1, 'reason' => 'Goodwill']),
            default => $order->update_status($step),
        };
    }

    /** @return array<int|string, int|string> the status of the order and its parts by id, and its numbers of refunds */
    public static function state(int $id): array
    {
        $order = wc_get_order($id);
        $parts = wc_get_orders(['parent' => $id, 'type' => 'shop_order', 'orderby' => 'ID']);
        $confirmed = fn (WC_Order_Refund $it): bool => in_array($it->get_reason(), ['Returned', 'Declined'])
            ? (bool) $it->get_refunded_payment()
            : $it->get_amount() > 0 && (float) $it->get_total() === -(float) $it->get_amount();
        $refunds = $order->get_refunds();
        $state = ['refunds' => count(array_filter($refunds, $confirmed)), 'begun' => count($refunds)];
        foreach ([$order, ...$parts] as $part) {
            $state[$part->get_id()] = $part->get_status();
        }
        return $state;
    }

    /** Lets the time pass after which the sweep acts and PDF Invoices' locks expire. */
    public static function sweep(): void
    {
        global $wpdb;
        $wpdb->query("update {$wpdb->prefix}kabar_changes set due_at = 0");
        $wpdb->query("delete from $wpdb->options where option_name like 'wpo_ips_semaphore_lock%'");
        do_action('kabar_emails_sweep');
    }

    /** @param array<int, array<string, mixed>> $items */
    private static function refund(int $id, float $amount, string $reason, array $items = []): void
    {
        $refund = ['order_id' => $id, 'line_items' => $items, 'refund_payment' => true];
        wc_create_refund($refund + compact('amount', 'reason'));
    }

    private static function resend(WC_Order $order): void
    {
        add_filter('woocommerce_new_order_email_allows_resend', '__return_true');
        WC()->mailer()->emails['WC_Email_New_Order']->trigger($order->get_id(), $order);
    }

    private static function import(WC_Order $order): void
    {
        foreach (['completed', 'pending_to_completed'] as $action) {
            remove_action("woocommerce_order_status_$action", [WC_Emails::class, 'send_transactional_email']);
        }
        $order->update_status('completed');
    }
}
