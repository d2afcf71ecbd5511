<?php

declare(strict_types=1);

namespace KabarEmails;

use InvalidArgumentException;
use Throwable;
use WC_Email;
use WC_Order;

defined('ABSPATH') || exit;

// phpcs:disable WordPress.NamingConventions.PrefixAllGlobals -- it runs the hooks of WordPress and WooCommerce

/** Writes each order email to kabar_outbox once per recipient. If it cannot, WordPress sends the email. */
final class Handover
{
    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Recorder $recorder,
        private readonly Changes $changes,
        private readonly Emails $emails,
        private readonly Notes $notes,
        private readonly Flow $flow,
        private readonly Choices $choices,
        private readonly Outbox $outbox,
    ) {
    }

    public function register(): void
    {
        add_filter('woocommerce_mail_callback', $this->callback(...), PHP_INT_MAX, 3);
    }

    /** Never falls back to WordPress, because it must prove that Kabar works. */
    public function sendTest(string $address): void
    {
        if ($this->site->isCopy()) {
            throw new InvalidArgumentException(esc_html__('A copy hands nothing to Kabar.', 'kabar-emails'));
        }
        $from = sprintf('From: %s <%s>', WC()->mailer()->get_from_name(), WC()->mailer()->get_from_address());
        $title = __('Test email from Kabar Emails', 'kabar-emails');
        $text = __('Kabar has read this email from your shop, and has delivered it.', 'kabar-emails');
        $message = new Message(new WC_Email(), [$address, $title, "$text\n\n" . home_url(), [$from]]);
        $to = $message->recipients()[0]
            ?? throw new InvalidArgumentException(esc_html__('Enter a valid email address.', 'kabar-emails'));
        $key = '0/test/' . Change::newToken();
        $blocker = MailPlugins::blocker();
        $row = $blocker ? 0 : $this->outbox->insert($key, 'test', $to, $message);
        $this->emails->add($key, 0, $title, $to, $blocker ? 'blocked' : 'kabar', $blocker, $row);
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
            $to = (string) $email->get_recipient();
            $this->emails->add(wp_generate_uuid4(), $order->get_id(), $this->title($email), $to, 'other');
            return $callback;
        }
        return function (mixed ...$arguments) use ($email, $order): bool {
            $email->sending = false; // otherwise WooCommerce adds this email's text to WordPress's next one
            if ($this->recorder->current($order->get_id())?->leavesThisEmailToTheSweep()) {
                $results = ['later'];
            } else {
                $message = new Message($email, $arguments);
                $sendTo = fn (string $to): string => $this->send($email, $order, $message, $to);
                $results = array_map($sendTo, $message->recipients());
            }
            $this->notes->report($email, $results);
            return $results && !array_diff($results, ['kabar', 'sent', 'repeat']);
        };
    }

    /**
     * Inserts before it records: a crash in between repeats the row, and Kabar ignores a repeated key.
     * The first attempt chooses between Kabar and WordPress, because the switch may change before the second.
     *
     * @return string the state of its record, or `repeat`
     */
    private function send(WC_Email $email, WC_Order $order, Message $message, string $to): string
    {
        $change = $this->recorder->current($order->get_id());
        [$key, $token] = $this->key($email, $order, $change, $to);
        if ($this->emails->has($key)) {
            return 'repeat';
        }
        $record = fn (string $state, string $reason = '', int $row = 0): ?int
            => $this->emails->add($key, $order->get_id(), $this->title($email), $to, $state, $reason, $row);
        if ($blocker = MailPlugins::blocker() ?: (doing_action(Sweep::HOOK) ? $change?->blocker : '')) {
            $record('blocked', $blocker);
            return 'blocked';
        }
        $reason = $this->flow->isBypassed() ? __('New emails were switched to WordPress.', 'kabar-emails') : '';
        $earlier = $change ? $this->choices->propose($key, $reason) : null;
        $reason = $earlier ?? $reason;
        $rowKey = $token ? "$key/$token" : $key;
        $row = $failure = null;
        try {
            $row = $reason ? null : $this->outbox->insert($rowKey, $this->name($email), $to, $message, $order);
        } catch (Throwable $failure) {
            $reason = $failure->getMessage();
        }
        // An earlier attempt may have left a row. If an older version made it, there is no choice to show that.
        if ($row === null && ($earlier === '' || doing_action(Sweep::HOOK))) {
            $row = $this->outbox->find($rowKey, $order->get_id());
        }
        if ($row === 0) {
            $this->outbox->withdraw($rowKey);
            [$row, $reason] = [null, Problem::lostKey()];
        }
        if ($row !== null) {
            $record('kabar', row: $row);
            return 'kabar';
        }
        if ($record('sending', $reason) === 0) {
            return 'repeat'; // another request has just recorded it
        }
        $state = $message->sendWithWordPress($to) ? 'sent' : 'failed';
        $this->emails->setState($key, $state, needsNotice: $failure || $state === 'failed');
        return $state;
    }

    /**
     * Only Kabar's key needs the change's token, because a restore also turns back the plugin's records.
     *
     * @return array{string, ?string} the record's key, and the token
     */
    private function key(WC_Email $email, WC_Order $order, ?Change $change, string $to): array
    {
        // The order's random key tells it from one that gets the same id after a restore of the database.
        $recipient = $this->site->hash($order->get_order_key() . strtolower($to));
        $key = "{$order->get_id()}/{$this->name($email)}/$recipient";
        return match (true) {
            !$change, $email->id === 'customer_note' => ["$key/" . Change::newToken(), null],
            // WooCommerce sends it once per order, but a crash or a concurrent request can miss its flag.
            $email->id === 'new_order' && !apply_filters('woocommerce_new_order_email_allows_resend', false) =>
                ["$key/1", $this->db->attempt(fn (): string => $this->changes->tokenOfNewOrder($change))],
            default => ["$key/{$change->nextOccurrenceOf($key)}", $change->token],
        };
    }

    private function name(WC_Email $email): string
    {
        return substr(sanitize_key((string) $email->id), 0, 60);
    }

    private function title(WC_Email $email): string
    {
        return (string) ($email->get_title() ?: $email->id);
    }
}
