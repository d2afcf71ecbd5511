<?php

/**
 * Plugin Name: Kabar
 * Description: Reports orders to Kabar, which sends their emails exactly once.
 * Version: 1.0.0
 * Requires PHP: 8.1
 * Requires Plugins: woocommerce
 * WC tested up to: 10.7
 */

declare(strict_types=1);

namespace Kabar;

use Automattic\WooCommerce\Utilities\FeaturesUtil;

defined('ABSPATH') || exit;

require __DIR__ . '/Payloads.php';
require __DIR__ . '/Plugin.php';
require __DIR__ . '/Reported.php';
require __DIR__ . '/Tables.php';

add_action('before_woocommerce_init', fn () => FeaturesUtil::declare_compatibility('custom_order_tables', __FILE__));
(new Plugin(new Tables($GLOBALS['wpdb'])))->register(__FILE__);
