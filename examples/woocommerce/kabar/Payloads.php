<?php

declare(strict_types=1);

namespace Kabar;

use WC_DateTime;
use WC_Order;
use WC_Order_Item_Product;
use WC_Order_Refund;

/** Maps an order to the fields of Kabar's reports. */
final class Payloads
{
    // ISO 4217. The shop's own number of decimals is no substitute: it is usually 0 for IDR.
    private const NO_DECIMALS = 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF';
    private const THREE_DECIMALS = 'BHD IQD JOD KWD LYD OMR TND';

    public function __construct(private readonly WC_Order $order)
    {
    }

    /** @return array<string, mixed> */
    public function content(): array
    {
        $gross = get_option('woocommerce_tax_display_cart') === 'incl';
        return $this->summary($this->total()) + $this->amounts($this->order, $gross);
    }

    public function total(): int
    {
        return max(0, $this->minorUnits($this->order->get_total()));
    }

    /** @return array<string, mixed> */
    public function summary(int $total): array
    {
        return [
            'customerName' => self::text($this->order->get_formatted_billing_full_name()),
            'customerLocale' => preg_replace('/_(in)?formal$/', '', get_option('WPLANG') ?: 'en_US'),
            'currency' => $this->order->get_currency(),
            'totalAmount' => $total,
            'data' => ['paymentMethod' => self::text($this->order->get_payment_method_title())] + $this->address(),
        ];
    }

    /** @return list<string> what the gateway adds to WooCommerce's own email, such as the bank account */
    public function instructions(): array
    {
        $gateway = wc_get_payment_gateway_by_order($this->order);
        ob_start();
        if (is_callable([$gateway, 'email_instructions'])) {
            $gateway->email_instructions($this->order, false, false);
        }
        return self::lines(ob_get_clean());
    }

    /** @return list<array<string, mixed>> the items to ship; none if the customer collects them */
    public function parcel(): array
    {
        $items = [];
        foreach ($this->order->get_items() as $id => $item) {
            $quantity = $item->get_quantity() + $this->order->get_qty_refunded_for_item($id);
            if ($quantity > 0 && (!$item->get_product() || $item->get_product()->needs_shipping())) {
                $items[] = ['quantity' => $quantity] + self::item($item);
            }
        }
        return array_filter(['local_pickup', 'pickup_location'], $this->order->has_shipping_method(...)) ? [] : $items;
    }

    /** @return array<string, mixed> */
    public function shipment(): array
    {
        $time = $this->time($this->order->get_date_completed());
        return ['reference' => '1', 'shippedAt' => $time, 'items' => $this->parcel(), 'data' => $this->address()];
    }

    /** @return array<string, mixed> */
    public function refund(WC_Order_Refund $refund): array
    {
        $items = array_map(self::item(...), $refund->get_items());
        return [
            'reference' => (string) $refund->get_id(),
            'refundedAt' => $this->time($refund->get_date_created()),
            'amount' => $this->minorUnits($refund->get_amount()),
            'reason' => self::text($refund->get_reason()) ?: null,
            'items' => array_map(array_filter(...), array_values($items)), // an amount alone has the quantity 0
        ];
    }

    /** Defaults to the order's last change. */
    public function time(?WC_DateTime $time): ?string
    {
        return ($time ?? $this->order->get_date_modified())?->format(DATE_ATOM);
    }

    /** @return array<string, mixed> */
    private function amounts(WC_Order $order, bool $gross): array
    {
        $price = fn (float|string $amount): int => $this->minorUnits(round((float) $amount, wc_get_price_decimals()));
        $items = $fees = $taxes = [];
        foreach ($order->get_items() as $item) {
            $items[] = self::item($item) + ['lineAmount' => $price($order->get_line_subtotal($item, $gross))];
        }
        foreach ($order->get_fees() as $fee) {
            $fees[] = ['label' => self::text($fee['name']), 'amount' => $price($order->get_line_total($fee, $gross))];
        }
        foreach ($order->get_tax_totals() as $tax) {
            $taxes[] = ['label' => self::text($tax->label), 'amount' => $price($tax->amount), 'included' => $gross];
        }
        $shipping = (float) $order->get_shipping_total() + ($gross ? (float) $order->get_shipping_tax() : 0);
        $shippingAmount = max(0, $price($shipping));
        $discountAmount = max(0, $price($order->get_total_discount(!$gross)));
        $adjustments = [...$fees, ...$taxes];
        // Kabar rejects parts that do not add up, as after an edit without "Recalculate" or with some gift cards.
        $rest = $this->total() - array_sum(array_column($items, 'lineAmount')) - $shippingAmount + $discountAmount
            - array_sum(array_column($gross ? $fees : $adjustments, 'amount'));
        if ($items ? abs($rest) > count($items) : $rest < 0) {
            $adjustments[] = ['label' => __('Other', 'woocommerce'), 'amount' => $rest];
        }
        return compact('items', 'shippingAmount', 'discountAmount', 'adjustments');
    }

    private function minorUnits(float|string $amount): int
    {
        $in = fn (string $codes): bool => str_contains($codes, $this->order->get_currency());
        return (int) round((float) $amount * ($in(self::NO_DECIMALS) ? 1 : ($in(self::THREE_DECIMALS) ? 1000 : 100)));
    }

    /** @return array{deliveryAddress: list<string>} */
    private function address(): array
    {
        // Otherwise the shop's own country is shown only in some requests, which would count as an edit.
        add_filter('woocommerce_formatted_address_force_country_display', '__return_true', 99);
        $address = $this->order->get_formatted_shipping_address();
        remove_filter('woocommerce_formatted_address_force_country_display', '__return_true', 99);
        return ['deliveryAddress' => self::lines($address)];
    }

    /** @return array<string, mixed> */
    private static function item(WC_Order_Item_Product $item): array
    {
        $option = fn (object $meta): string => self::text("$meta->display_key: $meta->display_value");
        $description = implode(', ', array_map($option, $item->get_formatted_meta_data()));
        return ['name' => self::text($item->get_name()), 'quantity' => abs($item->get_quantity())]
            + array_filter(compact('description'));
    }

    /** @return list<string> */
    private static function lines(string $html): array
    {
        return array_values(array_filter(array_map(self::text(...), preg_split('~<br ?/?>|\n~', $html))));
    }

    private static function text(string $html): string
    {
        return trim(html_entity_decode(wp_kses($html, []), ENT_QUOTES | ENT_HTML5));
    }
}
