<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;

/** What support searches for: the order's number, which follows the site's id on a network's further sites. */
final class References
{
    public function __construct(private readonly Database $db, private readonly Choices $choices)
    {
    }

    public function of(WC_Order $order): string
    {
        $prefix = self::needPrefix() ? $this->prefix($order->get_id()) : '';
        return mb_substr($prefix . ($order->get_order_number() ?: $order->get_id()), 0, 100);
    }

    /** An older version may have written a row of an interrupted change, and died before it recorded the email. */
    public function keepThoseOfInterruptedOrders(): void
    {
        self::needPrefix() && $this->db->execute("insert ignore into {prefix}kabar_choices (name, choice)
            select concat(order_id, '/prefix'), '' from {prefix}kabar_changes where state <> 'done'");
    }

    private static function needPrefix(): bool
    {
        return !is_main_site(null, get_main_network_id());
    }

    /** Kabar rejects a repeated key with another reference, so an order keeps that of its first email. */
    private function prefix(int $orderId): string
    {
        $emails = "select 1 from {prefix}kabar_emails where order_id = %d and state = 'kabar' limit 1";
        $hasEmail = $this->db->attempt(fn (): array => $this->db->select($emails, $orderId));
        $prefix = $hasEmail ? '' : 'site' . get_current_blog_id() . '-';
        return $this->choices->propose("$orderId/prefix", $prefix) ?? $prefix;
    }
}
