<?php

declare(strict_types=1);

namespace KabarEmails;

use LengthException;
use Throwable;
use WC_Email;
use WC_Order;

/** Writes each order email to kabar_outbox once per recipient. If it cannot, WordPress sends the email. */
final class Handover
{
    private const MAX_ROW_BYTES = 10_485_760;

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Recorder $recorder,
    ) {
    }

    public function register(): void
    {
        add_filter('woocommerce_mail_callback', $this->callback(...), PHP_INT_MAX, 3);
    }

    /** EmailHooks runs this filter without sending, to learn whether another plugin replaces the mailer. */
    private function callback(mixed $callback, mixed $email = null, mixed $caller = null): mixed
    {
        $isOrderEmail = $email instanceof WC_Email && $email->object instanceof WC_Order;
        if (!$isOrderEmail || $caller === EmailHooks::class || !$this->site->usesKabar()) {
            return $callback;
        }
        $order = $email->object;
        if ($callback !== 'wp_mail') { // the other plugin may have suppressed the email
            $this->record(wp_generate_uuid4(), $email, $order, 'sent', reason: 'Another plugin replaced the mailer.');
            return $callback;
        }
        return function (mixed ...$arguments) use ($email, $order): bool {
            $email->sending = false; // otherwise WooCommerce adds this email's text to WordPress's next one
            if ($this->recorder->current($order->get_id())?->leavesThisEmailToTheSweep()) {
                return false;
            }
            $message = new Message($email, $arguments);
            $sendTo = fn (string $to): bool => $this->send($email, $order, $message, $to);
            $sent = array_map($sendTo, $message->recipients());
            return $sent && !in_array(false, $sent, true);
        };
    }

    /** Inserts before it records: a crash in between repeats the row, and Kabar ignores a repeated key. */
    private function send(WC_Email $email, WC_Order $order, Message $message, string $to): bool
    {
        $key = $this->key($email, $order, $to);
        $recorded = 'select 1 from {prefix}kabar_emails where email_key = %s';
        if ($this->db->attempt(fn (): array => $this->db->select($recorded, $key))) {
            return true;
        }
        try {
            $row = $this->insert($key, $email, $order, $message, $to);
        } catch (Throwable $failure) {
            if ($this->record($key, $email, $order, 'sending', reason: $failure->getMessage()) === 0) {
                return true; // another request has just recorded it
            }
            $sent = $message->sendWithWordPress($to);
            $update = 'update {prefix}kabar_emails set state = %s where email_key = %s';
            $this->db->attempt(fn (): int => $this->db->execute($update, $sent ? 'sent' : 'failed', $key));
            return $sent;
        }
        $this->record($key, $email, $order, 'kabar', $row);
        return true;
    }

    private function key(WC_Email $email, WC_Order $order, string $to): string
    {
        // The order's random key tells it from one that gets the same id after a restore of the database.
        $recipient = $this->site->hash($order->get_order_key() . strtolower($to));
        $key = "{$order->get_id()}/{$this->name($email)}/$recipient";
        $change = $this->recorder->current($order->get_id());
        return "$key/" . match (true) {
            !$change, $email->id === 'customer_note' => bin2hex(random_bytes(8)),
            // WooCommerce sends it once per order, but a crash or a concurrent request can miss its flag.
            $email->id === 'new_order' && !apply_filters('woocommerce_new_order_email_allows_resend', false) => '1',
            default => $change->nextOccurrenceOf($key),
        };
    }

    private function name(WC_Email $email): string
    {
        return substr(sanitize_key((string) $email->id), 0, 60);
    }

    /** @return int the row's id */
    private function insert(string $key, WC_Email $email, WC_Order $order, Message $message, string $to): int
    {
        $customer = $order->get_billing_email();
        $payload = json_encode(array_filter([
            'kind' => "wc-{$this->name($email)}",
            'key' => "{$this->site->id()}/$key",
            'to' => $to,
            'reference' => mb_substr((string) ($order->get_order_number() ?: $order->get_id()), 0, 100),
            'customerEmail' => is_email($customer) && strcasecmp($customer, $to) ? $customer : null,
        ] + $message->content()), JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);

        // For a larger statement, the server closes the connection, which ends the shop's locks and transaction.
        $packet = (int) $this->db->select('select @@max_allowed_packet as bytes')[0]->bytes;
        if (strlen($payload) > self::MAX_ROW_BYTES || strlen(addslashes($payload)) + 1024 > $packet) {
            throw new LengthException("Its row is larger than 10 MiB, or than the database's max_allowed_packet.");
        }
        return $this->db->insert("insert into kabar_outbox (type, payload) values ('email', %s)", $payload);
    }

    /** @return ?int 1 if the key is new, 0 if it was recorded before, or null if it cannot be recorded */
    private function record(
        string $key,
        WC_Email $email,
        WC_Order $order,
        string $state,
        int $row = 0,
        string $reason = '',
    ): ?int {
        return $this->db->attempt(fn (): int => $this->db->execute(
            'insert ignore into {prefix}kabar_emails
                (email_key, order_id, title, state, outbox_id, reason, unseen, created_at)
                values (%s, %d, %s, %s, nullif(%d, 0), %s, %d, unix_timestamp())',
            $key,
            $order->get_id(),
            (string) ($email->get_title() ?: $email->id),
            $state,
            $row,
            $reason,
            (int) ($state !== 'kabar'),
        ));
    }
}
