<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;
use WP_Post;

defined('ABSPATH') || exit;

/** Shows each email and recipient on the order's page. */
final class OrderBox
{
    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Emails $emails,
        private readonly Sweep $sweep,
        private readonly References $references,
    ) {
    }

    public function register(): void
    {
        add_action('add_meta_boxes', $this->add(...), 31); // after WooCommerce's boxes
    }

    /** The box follows "Order actions", unless the user has arranged the boxes. */
    private function add(): void
    {
        $screen = wc_get_page_screen_id('shop-order');
        add_meta_box('kabar-emails', 'Kabar', $this->show(...), $screen, 'side', 'high');
        if ($boxes = $GLOBALS['wp_meta_boxes'][$screen]['side']['high'] ?? []) {
            $first = array_intersect_key($boxes, array_flip(['woocommerce-order-actions', 'kabar-emails']));
            $GLOBALS['wp_meta_boxes'][$screen]['side']['high'] = $first + $boxes;
        }
    }

    private function show(WC_Order|WP_Post $shown): void
    {
        $order = $shown instanceof WC_Order ? $shown : wc_get_order($shown);
        $emails = $this->db->attempt(fn (): array => $order->get_id() ? $this->emails->of($order->get_id()) : []);
        $emails && usort($emails, fn (object $a, object $b): int => $b->needs_attention <=> $a->needs_attention);
        foreach ($emails ?? [] as $email) {
            $state = esc_html(EmailText::state($email));
            $this->paragraph(
                '<strong>' . esc_html($email->title) . '</strong>',
                esc_html((string) $email->recipient),
                esc_html(EmailText::time($email)),
                $email->needs_attention ? "<mark style=\"background: #fcf0c3\">$state</mark>" : $state,
                $email->needs_attention ? esc_html(EmailText::nextStep($email)) : '',
                $email->needs_attention ? Links::hide($email) : '',
            );
        }
        if (!$this->site->usesKabar()) {
            $this->paragraph(esc_html__('WordPress sends the order emails, without Kabar.', 'kabar-emails'));
        } elseif ($emails === null) {
            $this->paragraph(esc_html__("The plugin's tables cannot be read.", 'kabar-emails'));
        } elseif ($this->db->attempt(fn (): bool => $this->sweep->hasPendingEmails($order))) {
            $this->paragraph(
                '<strong>' . esc_html__('Pending emails follow within a few minutes.', 'kabar-emails') . '</strong>',
                esc_html__('Do not resend them.', 'kabar-emails'),
            );
        } elseif (!$emails) {
            $this->paragraph(esc_html__('No email is recorded for this order.', 'kabar-emails'));
        }
        $support = trailingslashit($this->site->supportUrl()) . '#' . rawurlencode($this->references->of($order));
        $this->paragraph($this->site->supportUrl()
            ? Links::to($support, __('Open this order on the support page', 'kabar-emails'))
            : Links::to(StatusPage::url(), __("Set the support page's address", 'kabar-emails')));
    }

    private function paragraph(string ...$lines): void
    {
        echo '<p style="overflow-wrap: anywhere">', wp_kses_post(implode('<br>', array_filter($lines))), '</p>';
    }
}
