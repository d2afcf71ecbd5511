<?php

/**
 * Plugin Name: Kabar Emails
 * Description: Hands WooCommerce's order emails to Kabar, which sends each of them once.
 * Version: 2.4.0
 * Update URI: false
 * Author: Kabar
 * License: Apache-2.0
 * Text Domain: kabar-emails
 * Domain Path: /languages
 * Requires at least: 6.8
 * Requires PHP: 8.1
 * Requires Plugins: woocommerce
 * WC tested up to: 10.9
 */

declare(strict_types=1);

namespace KabarEmails;

use Automattic\WooCommerce\Utilities\FeaturesUtil;

defined('ABSPATH') || exit;

require __DIR__ . '/Actions.php';
require __DIR__ . '/Alert.php';
require __DIR__ . '/Change.php';
require __DIR__ . '/Changes.php';
require __DIR__ . '/Choices.php';
require __DIR__ . '/Database.php';
require __DIR__ . '/EmailHooks.php';
require __DIR__ . '/EmailText.php';
require __DIR__ . '/Emails.php';
require __DIR__ . '/Erasure.php';
require __DIR__ . '/Flow.php';
require __DIR__ . '/Handover.php';
require __DIR__ . '/Installer.php';
require __DIR__ . '/Links.php';
require __DIR__ . '/MailPlugins.php';
require __DIR__ . '/Message.php';
require __DIR__ . '/Notes.php';
require __DIR__ . '/Notices.php';
require __DIR__ . '/OrderBox.php';
require __DIR__ . '/Outbox.php';
require __DIR__ . '/Privacy.php';
require __DIR__ . '/Problem.php';
require __DIR__ . '/Problems.php';
require __DIR__ . '/Recorder.php';
require __DIR__ . '/References.php';
require __DIR__ . '/Schema.php';
require __DIR__ . '/Site.php';
require __DIR__ . '/StatusPage.php';
require __DIR__ . '/Sweep.php';

add_action('before_woocommerce_init', fn () => FeaturesUtil::declare_compatibility('custom_order_tables', __FILE__));

(function (): void {
    $db = new Database();
    $site = new Site();
    $changes = new Changes($db);
    $recorder = new Recorder($db, $site, $changes);
    $sweep = new Sweep($db, $site, $changes, $recorder);
    $flow = new Flow($db);
    $emails = new Emails($db, $site);
    $notes = new Notes($site);
    $choices = new Choices($db);
    $references = new References($db, $choices);
    $outbox = new Outbox($db, $site, $references);
    $handover = new Handover($db, $site, $recorder, $changes, $emails, $notes, $flow, $choices, $outbox);
    $erasure = new Erasure($db, $site, $changes);
    $problems = new Problems($db, $site, $emails, $erasure, $flow);
    $actions = new Actions($site, $emails, $problems, $erasure, $handover, $flow);

    (new Installer($db, $site, $changes, $references))->register(__FILE__);
    (new Alert($db, $site, $emails, $flow))->register();
    $sweep->register(__FILE__);
    $recorder->register();
    $emails->register();
    $notes->register();
    $handover->register();
    $erasure->register();

    add_action('woocommerce_loaded', (new Notices($site, $problems))->register(...));
    add_action('woocommerce_loaded', (new OrderBox($db, $site, $emails, $sweep, $references))->register(...));
    add_action('woocommerce_loaded', fn () => (new StatusPage($db, $site, $emails, $flow))->register(__FILE__));
    add_action('woocommerce_loaded', $actions->register(...));
    add_action('woocommerce_loaded', (new Privacy($db, $emails))->register(...));
})();
