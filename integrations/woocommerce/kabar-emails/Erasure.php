<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;
use WP_Error;

defined('ABSPATH') || exit;

/** Erases a customer from the plugin's tables, and keeps the command for Kabar until it is confirmed. */
final class Erasure
{
    private const OPTION = 'kabar_emails_erasures';

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Changes $changes,
    ) {
    }

    public function register(): void
    {
        // It runs first, because WooCommerce's eraser removes the address by which it finds the orders.
        add_filter('wp_privacy_personal_data_erasers', fn (array $all): array => [
            'kabar-emails' => ['eraser_friendly_name' => 'Kabar', 'callback' => $this->erase(...)],
        ] + $all, PHP_INT_MAX); // Germanized discards the erasers that were added before its own

        $remove = fn (mixed $id) => $this->db->attempt(fn () => $this->removeRecipients('order_id = %d', (int) $id));
        add_action('woocommerce_privacy_remove_order_personal_data', fn (WC_Order $order) => $remove($order->get_id()));
        add_action('woocommerce_delete_order', $remove);
        add_action('before_delete_post', fn (mixed $id) => get_post_type($id) === 'shop_order' && $remove($id));
    }

    /** @return array<string, string> the commands that are still to be run, by an id */
    public function commands(): array
    {
        return get_option(self::OPTION, []);
    }

    public function confirm(string $id): void
    {
        $this->setCommand($id, null);
    }

    /** @return array<string, mixed>|WP_Error */
    private function erase(string $address): array|WP_Error
    {
        $command = "kabar erase --address '" . str_replace("'", "'\\''", $address) . "'";
        // A confirmed copy shows no notice, so it would keep the address forever.
        $this->setCommand($this->site->hash(strtolower($address)), $this->site->isConfirmedCopy() ? null : $command);
        $removed = $this->db->attempt(fn (): int => $this->remove($address));
        if ($removed === null) {
            $error = __('Kabar Emails could not erase its data. See the log "kabar" in WooCommerce.', 'kabar-emails');
            return new WP_Error('kabar_emails', $error);
        }
        /* translators: %s: a shell command */
        $message = sprintf(__("Kabar keeps this customer's emails. To erase them, run: %s", 'kabar-emails'), $command);
        return [
            'items_removed' => $removed > 0,
            'items_retained' => true,
            'messages' => [esc_html($message)],
            'done' => true,
        ];
    }

    /** @return int the number of rows that it has changed or deleted */
    private function remove(string $address): int
    {
        $customer = array_filter([$address, email_exists($address)]);
        $orders = array_map(intval(...), wc_get_orders(['customer' => $customer, 'limit' => -1, 'return' => 'ids']));
        $removed = array_sum(array_map($this->changes->erase(...), $orders));
        $records = '(lower(recipient) = binary lower(%s) or order_id in (' . implode(', ', [-1, ...$orders]) . '))';
        // In a table that has lost its key, the rows of other customers have the same id.
        $delete = "delete from kabar_outbox where id = %d and status = 'waiting' and sha2(payload, 256) = %s";
        // A copy may share the live shop's outbox.
        foreach ($this->site->isCopy() ? [] : $this->waitingRows($records, $address) as $row) {
            if ($this->db->execute($delete, $row->id, (string) $row->digest)) {
                $this->db->execute("update {prefix}kabar_emails set delivery = 'erased', has_row = false, unseen = false
                    where outbox_id = %d and (has_row or delivery = 'unknown')", $row->id);
                $removed++;
            }
        }
        return $removed + $this->removeRecipients($records, $address);
    }

    /** @return list<object> A crash can leave a row without a record, so this also reads the payloads. */
    private function waitingRows(string $records, string $address): array
    {
        $field = fn (string $name): string => "lower(json_unquote(json_extract(payload, '$.$name')))";
        return $this->db->select(
            'select o.id, sha2(o.payload, 256) as digest from ' . Emails::WITH_ROWS . "
                where o.status = 'waiting' and $records
                union select id, sha2(payload, 256)
                from kabar_outbox where status = 'waiting' and case when json_valid(payload) then
                    substring_index({$field('key')}, '/', 1) = %s and %s in ({$field('to')}, {$field('customerEmail')})
                end",
            $address,
            $this->site->id(),
            strtolower($address),
        );
    }

    private function removeRecipients(string $condition, int|string $value): int
    {
        return $this->db->execute("update {prefix}kabar_emails set recipient = null where $condition", $value);
    }

    /** The page Erase Personal Data can run several erasures at once. */
    private function setCommand(string $id, ?string $command): void
    {
        $this->db->lock(Database::SITE_LOCK, 15);
        update_option(self::OPTION, array_filter([$id => $command] + $this->commands()), false);
        $this->db->unlock(Database::SITE_LOCK);
    }
}
