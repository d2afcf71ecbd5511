<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WC_Payment_Gateway;

/** A card gateway that returns the money, unless the refund's reason is "Declined". */
final class Gateway extends WC_Payment_Gateway
{
    public function __construct()
    {
        $this->id = 'card';
        $this->title = 'Card';
        $this->supports = ['products', 'refunds'];
    }

    // phpcs:ignore PSR1.Methods.CamelCapsMethodName
    public function process_refund(mixed $order_id, mixed $amount = null, mixed $reason = ''): bool
    {
        wc_get_order($order_id)->add_order_note('Called the gateway'); // a write, at which PHP can be killed
        return $reason !== 'Declined';
    }
}
