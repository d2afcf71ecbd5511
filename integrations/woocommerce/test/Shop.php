<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WC_Order;
use WC_Order_Item_Shipping;
use WC_Product_Simple;

/** Installs a shop with five plugins and 50 unpaid orders. */
final class Shop
{
    private const PLUGINS = [
        'woocommerce-pdf-invoices-packing-slips/woocommerce-pdf-invoices-packingslips.php',
        'woocommerce-germanized/woocommerce-germanized.php',
        'woo-advanced-shipment-tracking/woocommerce-advanced-shipment-tracking.php',
        'woocommerce-payments/woocommerce-payments.php',
        'dokan-lite/dokan.php',
    ];

    private const NAMES = [['Ani', 'Wijaya'], ['Jörg', 'Müller'], ['太郎', '山田'], ['Seán', "O'Neil, Jr."]];

    public static function prepare(Installation $site): bool
    {
        $site->dropTables();
        $site->request(function (): void {
            require_once ABSPATH . 'wp-admin/includes/upgrade.php';
            wp_install('Tea & Co.', 'admin', 'staff@example.com', false, language: (string) getenv('SITE_LOCALE'));
        }, ['WP_INSTALLING' => true, 'WP_SITEURL' => 'http://shop.test']);
        $site->request(fn () => Installation::activate('woocommerce/woocommerce.php'));
        $site->request(fn () => self::configure($site->storage));
        foreach (self::PLUGINS as $plugin) {
            $site->request(fn () => Installation::activate($plugin));
        }
        $site->request(self::configurePlugins(...));
        // PDF Invoices sets itself up with its first invoice, which fails.
        $site->request(function (): void {
            $order = wc_create_order();
            $order->set_billing_email('first@example.com');
            WC()->mailer()->customer_invoice(wc_get_order($order->save()));
        });
        $versions = $site->request(self::createOrders(...));
        $site->saveTables();
        echo "$site->storage: prepared $versions\n";
        return true;
    }

    /** What a shop's theme would do in each request. */
    public static function customize(): void
    {
        add_filter('woocommerce_payment_gateways', fn (array $all): array => [...$all, Gateway::class]);
        add_filter('wcpay_is_wcpay_subscriptions_enabled', fn (): bool => true);
        // Germanized confirms an order at the checkout, in place of WooCommerce's first emails.
        $isGerman = fn (bool $default, mixed $order): bool => !$order || $order->get_billing_country() === 'DE';
        add_filter('woocommerce_gzd_instant_order_confirmation', $isGerman, 10, 2);
        // Emails list the refunds of one second in any order.
        add_action('woocommerce_create_refund', fn (object $it) => $it->set_date_created(1700000000 + $it->get_id()));
        // Dokan's bookkeeping crashes on a subscription, also without the plugin.
        add_action('wp_loaded', function (): void {
            [$class, $method] = ['WeDevs\Dokan\Order\VendorBalanceUpdateHandler', 'update_dokan_order_table'];
            if (function_exists('dokan')) {
                dokan_remove_hook_for_anonymous_class('woocommerce_update_order', $class, $method, 80);
            }
        });
    }

    private static function configure(string $storage): void
    {
        $options = [
            'custom_orders_table_enabled' => $storage === 'hpos' ? 'yes' : 'no',
            'feature_email_improvements_enabled' => 'yes',
            'email_from_address' => 'shop@example.com',
            'bacs_settings' => ['enabled' => 'yes', 'instructions' => 'Please transfer within 7 days.'],
            'bacs_accounts' => [['account_name' => 'Tea & Co.', 'iban' => 'DE02120300000000202051']
                + array_fill_keys(['account_number', 'bank_name', 'sort_code', 'bic'], '')],
            'cod_settings' => ['enabled' => 'yes', 'instructions' => 'Please have the cash ready.'],
            'new_order_settings' => ['recipient' => 'staff@example.com, store@example.com', 'email_type' => 'plain'],
            'customer_processing_order_settings' => ['email_type' => 'multipart'],
            'customer_on_hold_order_settings' => ['email_type' => 'multipart'],
            'customer_cancelled_order_settings' => ['enabled' => 'yes'],
            'customer_refunded_order_settings' => ['cc' => 'books@example.com', 'bcc' => 'archive@example.com'],
        ];
        wc_get_container()->get('Automattic\WooCommerce\Internal\DataStores\Orders\DataSynchronizer')
            ->create_database_tables();
        delete_option('woocommerce_newly_installed'); // otherwise WooCommerce chooses the storage
        foreach ($options as $name => $value) {
            update_option("woocommerce_$name", $value);
        }
    }

    private static function configurePlugins(): void
    {
        $attachTo = array_fill_keys(['customer_processing_order', 'customer_invoice'], '1');
        update_option('wpo_wcpdf_documents_settings_invoice', ['enabled' => '1', 'attach_to_email_ids' => $attachTo]);
        $terms = ['post_type' => 'page', 'post_status' => 'publish', 'post_title' => 'Widerrufsbelehrung'];
        $terms['post_content'] = 'Sie haben 14 Tage.';
        update_option('woocommerce_revocation_page_id', wp_insert_post($terms));
        update_option('woocommerce_gzd_mail_attach_revocation', ['customer_processing_order']);
        \WCS_Staging::set_duplicate_site_url_lock();
    }

    private static function createOrders(): string
    {
        $vendors = array_map(fn (string $name): int => wp_insert_user([
            'user_login' => $name,
            'user_email' => "$name@example.com",
            'user_pass' => wp_generate_password(),
            'role' => 'seller',
        ]), ['vendor1', 'vendor2']);
        $file = ['name' => 'Brewing guide', 'file' => wp_upload_bits('guide.txt', null, 'Steep for 3 minutes.')['url']];
        $download = ['virtual' => true, 'downloadable' => true, 'downloads' => [$file]];
        $products = [
            'tea' => self::product($vendors[0], 'Green tea 緑茶 🍵', '3.33'),
            'pot' => self::product($vendors[0], 'Pot "Anna" & lid', '24.90', ['purchase_note' => 'Rinse it first.']),
            'cup' => self::product($vendors[1], 'Cup', '7'),
            'guide' => self::product($vendors[0], 'Guide', '5', $download),
        ];
        $orders = [];
        for ($number = 0; $number < 50; $number++) {
            $story = array_keys(Story::ALL)[$number % count(Story::ALL)];
            $orders[self::order($number, $story, $products)->get_id()] = $story;
        }
        update_option('check_orders', $orders);

        require_once ABSPATH . 'wp-admin/includes/plugin.php';
        $plugins = array_intersect_key(get_plugins(), array_flip(get_option('active_plugins')));
        return implode(', ', [
            'WordPress ' . get_bloginfo('version'),
            sprintf('%s ("%s")', get_locale(), __('Completed order', 'woocommerce')),
            ...array_map(fn (array $it): string => "{$it['Name']} {$it['Version']}", array_values($plugins)),
            \WC_Data_Store::load('order')->get_current_class_name(),
        ]);
    }

    /** @param array<string, mixed> $properties */
    private static function product(int $vendor, string $name, string $price, array $properties = []): WC_Product_Simple
    {
        wp_set_current_user(1); // may approve the download's folder
        $product = new WC_Product_Simple();
        $product->set_props(['name' => $name, 'regular_price' => $price] + $properties);
        wp_update_post(['ID' => $product->save(), 'post_author' => $vendor]);
        return $product;
    }

    /** @param array<string, WC_Product_Simple> $products */
    private static function order(int $number, string $story, array $products): WC_Order
    {
        $order = wc_create_order(['created_via' => $story === 'entered by staff' ? 'admin' : 'checkout']);
        $german = $story === 'entered by staff' || ($number % 4 === 1 && !in_array($story, ['Multibanco', 'renewal']));
        [$first, $last] = self::NAMES[$number % 4];
        $address = ['first_name' => $first, 'last_name' => $last, 'address_1' => "Street $number", 'city' => 'Town'];
        $address += ['postcode' => '80331', 'country' => $german ? 'DE' : ['ID', 'PT', 'JP', 'IE'][$number % 4]];
        $order->set_billing_address($address + ['email' => "customer$number@example.com"]);
        $order->set_shipping_address($address);
        $order->set_currency(['EUR', 'USD', 'JPY'][$number % 3]);
        $order->set_customer_note($number % 5 ? '' : 'Ring twice <please> & wait; 100% {{sure}}');
        $order->set_payment_method(Story::ALL[$story][0]);
        $order->set_payment_method_title(ucfirst(Story::ALL[$story][0]));
        $usual = $number % 2 ? ['tea', 'pot'] : ['tea'];
        $bought = ['download' => ['guide'], 'two vendors' => ['tea', 'cup']][$story] ?? $usual;
        foreach ($bought as $name) {
            $order->add_product($products[$name], 1 + $number % 7);
        }
        $shipping = new WC_Order_Item_Shipping();
        $shipping->set_props(['method_title' => 'Parcel', 'method_id' => 'flat_rate', 'total' => '4.90']);
        if ($story === 'pickup') {
            $shipping->set_props(['method_title' => 'Pickup', 'method_id' => 'pickup_location', 'total' => '0']);
            $shipping->add_meta_data('pickup_location', 'Main store');
            $shipping->add_meta_data('pickup_address', 'Market Square 1,Town');
        }
        $story === 'download' || $order->add_item($shipping);
        $order->calculate_totals();
        if ($story === 'Multibanco') {
            $voucher = ["1234567$number", '11249', 'http://shop.test/voucher', 1900000000];
            \WC_Payments::get_order_service()->attach_multibanco_info_to_order($order, ...$voucher);
            $order->save();
        }
        if ($story === 'renewal') {
            $monthly = ['billing_period' => 'month', 'billing_interval' => 1];
            $subscription = wcs_create_subscription(['customer_id' => 1, 'status' => 'on-hold'] + $monthly);
            \WCS_Related_Order_Store::instance()->add_relation($order, $subscription, 'renewal');
        }
        do_action('woocommerce_checkout_update_order_meta', $order->get_id(), []); // Dokan splits the order
        return $order;
    }
}
