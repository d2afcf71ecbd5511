<?php

declare(strict_types=1);

namespace KabarEmails;

use DomainException;
use LengthException;
use WC_Order;

/** Writes and finds this site's rows of kabar_outbox. */
final class Outbox
{
    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly References $references,
    ) {
    }

    /** @return int the row's id; 0 if the table has lost its key during this call */
    public function insert(string $key, string $name, string $to, Message $message, ?WC_Order $order = null): int
    {
        if ($this->db->hasLostItsKey('kabar_outbox')) {
            throw new DomainException(esc_html(Problem::lostKey()));
        }
        // WooCommerce's test email invents an order without an id, whose number a real one may have.
        $fields = ['kind' => "wc-$name", 'to' => $to] + ($order?->get_id() ? $this->fieldsOf($order, $to) : []);
        $fields += ['key' => "{$this->site->id()}/$key", 'message' => ['mime' => base64_encode($message->mime())]];
        $payload = json_encode($fields, JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);

        // For a larger statement, the server closes the connection, which ends the shop's locks and transaction.
        $packet = (int) $this->db->select('select @@max_allowed_packet as bytes')[0]->bytes;
        if (strlen(addslashes($payload)) + 1024 > $packet) {
            throw new LengthException(esc_html__("It exceeds the database's max_allowed_packet.", 'kabar-emails'));
        }
        return $this->db->insert("insert into kabar_outbox (type, payload) values ('email', %s)", $payload);
    }

    /** Reads every payload since the order's first change, so it is only for the rare attempt after a crash. */
    public function find(string $key, int $orderId): ?int
    {
        $rows = $this->db->attempt(fn (): array => $this->db->select(
            "select id from kabar_outbox where created_at >= (select timestampadd(second, min(created_at), '1970-01-01')
                from {prefix}kabar_changes where order_id = %d) and instr(left(payload, 4096), %s) limit 1",
            $orderId,
            $this->keyField($key),
        ));
        return $rows ? (int) $rows[0]->id : null;
    }

    /** Deletes a row with the id 0. That may fail, because Kabar does not read the row, and the repair discards it. */
    public function withdraw(string $key): void
    {
        $delete = 'delete from kabar_outbox where id = 0 and instr(left(payload, 4096), %s)';
        $this->db->attempt(fn (): int => $this->db->execute($delete, $this->keyField($key)));
    }

    private function keyField(string $key): string
    {
        return "\"key\":\"{$this->site->id()}/$key\"";
    }

    /** @return array<string, string> */
    private function fieldsOf(WC_Order $order, string $to): array
    {
        $customer = $order->get_billing_email();
        return array_filter([
            'reference' => $this->references->of($order),
            'customerEmail' => is_email($customer) && strcasecmp($customer, $to) ? $customer : null,
        ]);
    }
}
