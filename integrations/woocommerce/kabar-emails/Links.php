<?php

declare(strict_types=1);

namespace KabarEmails;

/** The links of the plugin's pages, as HTML. */
final class Links
{
    public static function order(int|string $id): string
    {
        $order = wc_get_order($id);
        return $order instanceof \WC_Order
            ? self::to($order->get_edit_order_url() . '#kabar-emails', "#{$order->get_order_number()}")
            : esc_html("#$id");
    }

    /** Is empty if the user may not run that command of Actions. */
    public static function button(string $label, string $command, string $item = ''): string
    {
        $button = self::to(Actions::url($command, $item), $label, 'button button-small');
        return Actions::isAllowed($command) ? $button : '';
    }

    public static function bypass(): string
    {
        return self::button(__('Let WordPress send new emails', 'kabar-emails'), 'bypass');
    }

    public static function hide(object $email): string
    {
        return self::button(__('Hide from notices', 'kabar-emails'), 'hide', $email->email_key);
    }

    public static function to(string $url, string $label, string $class = ''): string
    {
        return sprintf('<a class="%s" href="%s">%s</a>', esc_attr($class), esc_url($url), esc_html($label));
    }
}
