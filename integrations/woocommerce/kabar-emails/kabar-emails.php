<?php

/**
 * Plugin Name: Kabar Emails
 * Description: Hands WooCommerce's order emails to Kabar, which sends each of them once.
 * Version: 2.0.0
 * Requires PHP: 8.1
 * Requires Plugins: woocommerce
 * WC tested up to: 10.7
 */

declare(strict_types=1);

namespace KabarEmails;

use Automattic\WooCommerce\Utilities\FeaturesUtil;

defined('ABSPATH') || exit;

require __DIR__ . '/Admin.php';
require __DIR__ . '/Change.php';
require __DIR__ . '/Changes.php';
require __DIR__ . '/Database.php';
require __DIR__ . '/EmailHooks.php';
require __DIR__ . '/Handover.php';
require __DIR__ . '/Message.php';
require __DIR__ . '/Problems.php';
require __DIR__ . '/Recorder.php';
require __DIR__ . '/Site.php';
require __DIR__ . '/Sweep.php';

add_action('before_woocommerce_init', fn () => FeaturesUtil::declare_compatibility('custom_order_tables', __FILE__));

(function (): void {
    $db = new Database();
    $site = new Site($db);
    $changes = new Changes($db);
    $recorder = new Recorder($db, $site, $changes);

    $site->register(__FILE__);
    $recorder->register();
    (new Handover($db, $site, $recorder))->register();
    (new Sweep($db, $site, $changes, $recorder))->register(__FILE__);
    (new Admin($db, new Problems($db, $site)))->register();
})();
