<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Email;

defined('ABSPATH') || exit;

/** Stops WooCommerce from calling an email sent or failed unless WordPress has just tried to send it. */
final class Notes
{
    /** WooCommerce adds these notes whatever the mailer returns, and has no filter that identifies them. */
    private const MANUAL = [
        'Order details manually sent to customer.',
        'Order details sent to %s.',
        'Email template "%1$s" sent to %2$s.',
    ];

    private ?WC_Email $unlogged = null;
    private bool $wasSent = true;

    public function __construct(private readonly Site $site)
    {
    }

    public function register(): void
    {
        // This filter covers both the order's note and the log.
        add_filter('woocommerce_email_log_enabled', function (mixed $enabled, mixed $id, mixed $email): mixed {
            return $email === $this->unlogged ? false : $enabled;
        }, PHP_INT_MAX, 3);
        add_action('woocommerce_email_sent', function (mixed $result, mixed $id = '', mixed $email = null): void {
            $this->unlogged = $email === $this->unlogged ? null : $this->unlogged;
        }, PHP_INT_MAX, 3);
        foreach (['post_updated_messages', 'woocommerce_order_updated_messages'] as $filter) {
            add_filter($filter, function (mixed $messages): mixed {
                if ($this->site->usesKabar() && isset($messages['shop_order'][1])) {
                    $messages['shop_order'][11] = $messages['shop_order'][1]; // was "Order updated and sent."
                }
                return $messages;
            }, PHP_INT_MAX);
        }
    }

    /** @param list<string> $results for each recipient: the state of the new record, `repeat` or `later` */
    public function report(WC_Email $email, array $results): void
    {
        $results = array_values(array_unique($results));
        $this->wasSent = $results === ['sent'];
        $this->unlogged = in_array($results, [[], ['sent'], ['failed']], true) ? null : $email;
        add_filter('gettext_woocommerce', [$this, 'correct'], PHP_INT_MAX, 2);
    }

    public function correct(mixed $translation, mixed $text): mixed
    {
        return match (true) {
            $this->wasSent => $translation,
            in_array($text, self::MANUAL, true) =>
                __('An email to the customer was requested. The box "Kabar" shows its delivery.', 'kabar-emails'),
            $text === 'Test email sent to %s.' =>
                __('A test email was requested. The page WooCommerce > Kabar shows its delivery.', 'kabar-emails'),
            default => $translation,
        };
    }
}
