<?php

declare(strict_types=1);

namespace KabarEmails;

use WC_Order;
use WP_Post;

/** Shows notices, a Site Health result, an order's emails, and what to run for an erasure. */
final class Admin
{
    private const ACTION = 'kabar_emails_resolve';

    /** By the first word of the column `outcome`. */
    private const OUTCOMES = [
        'sent' => 'Sent by Kabar.',
        'failed' => 'Sent by Kabar, but it bounced or was not delivered.',
        'discarded' => 'Discarded in Kabar, or expired.',
        'erased' => "Not sent, because the customer's data was erased.",
    ];

    public function __construct(private readonly Database $db, private readonly Problems $problems)
    {
    }

    public function register(): void
    {
        add_action('woocommerce_loaded', function (): void {
            add_action('admin_notices', $this->showNotices(...));
            add_action('admin_post_' . self::ACTION, $this->resolve(...));
            add_filter('site_status_tests', function (array $tests): array {
                $tests['direct']['kabar_emails'] = ['label' => 'Kabar', 'test' => $this->siteHealth(...)];
                return $tests;
            });
            add_action('add_meta_boxes', function (): void {
                $screen = wc_get_page_screen_id('shop-order');
                add_meta_box('kabar-emails', 'Kabar', $this->showOrder(...), $screen, 'side');
            });
        });
        add_filter('wp_privacy_personal_data_erasers', fn (array $all): array => $all + [
            'kabar-emails' => ['eraser_friendly_name' => 'Kabar', 'callback' => $this->erase(...)],
        ], PHP_INT_MAX); // Germanized discards the erasers that were added before its own
    }

    private function showNotices(): void
    {
        foreach (current_user_can('manage_woocommerce') ? $this->problems->all() : [] as $code => $problem) {
            $level = $problem['critical'] ? 'error' : 'warning';
            $html = $this->html($code, $problem);
            echo "<div class=\"notice notice-$level\"><p><strong>Kabar Emails:</strong> $html</p></div>";
        }
    }

    /** @return array<string, mixed> */
    private function siteHealth(): array
    {
        $problems = $this->problems->all();
        $paragraphs = array_map($this->html(...), array_keys($problems), $problems);
        $isCritical = in_array(true, array_column($problems, 'critical'), true);
        return [
            'test' => 'kabar_emails',
            'label' => $problems ? 'Order emails need attention' : 'Order emails are handed to Kabar',
            'status' => $isCritical ? 'critical' : ($problems ? 'recommended' : 'good'),
            'badge' => ['label' => 'Kabar', 'color' => 'blue'],
            'description' => '<p>' . (implode('</p><p>', $paragraphs) ?: 'No email is rejected or overdue.') . '</p>',
            'actions' => '',
        ];
    }

    /** @param array{text: string, button: ?string} $problem */
    private function html(string $code, array $problem): string
    {
        if (!$problem['button'] || !$this->mayResolve($code)) {
            return esc_html($problem['text']);
        }
        $url = wp_nonce_url(admin_url('admin-post.php?action=' . self::ACTION . "&problem=$code"), self::ACTION);
        $link = '%s <a class="button" href="%s">%s</a>';
        return sprintf($link, esc_html($problem['text']), esc_url($url), esc_html($problem['button']));
    }

    private function mayResolve(string $code): bool
    {
        return current_user_can($code === 'copy' ? 'manage_options' : 'manage_woocommerce');
    }

    private function resolve(): void
    {
        check_admin_referer(self::ACTION);
        $code = sanitize_key($_GET['problem'] ?? '');
        if (!$this->mayResolve($code)) {
            wp_die('Your role is not allowed to do this.', 403);
        }
        $this->problems->resolve($code);
        wp_safe_redirect(wp_get_referer() ?: admin_url());
        exit;
    }

    private function showOrder(WC_Order|WP_Post $shown): void
    {
        $order = $shown instanceof WC_Order ? $shown : wc_get_order($shown);
        $emails = $this->db->attempt(fn (): array => $this->db->select(
            'select e.*, o.status, o.error' . ($this->db->keepsOutcomes() ? ', o.outcome' : '') . '
                from {prefix}kabar_emails e left join kabar_outbox o on o.id = e.outbox_id
                where e.order_id = %d order by e.created_at, e.outbox_id',
            $order->get_id(),
        ));
        foreach ($emails ?? [] as $email) {
            $time = wp_date(wc_date_format() . ' ' . wc_time_format(), (int) $email->created_at);
            $lines = array_map(esc_html(...), [$email->title, $time, $this->outcome($email)]);
            printf('<p><strong>%s</strong><br>%s<br>%s</p>', ...$lines);
        }
        if (!$emails) {
            echo $emails === null ? '<p>The tables cannot be read.</p>' : '<p>No email has been handed to Kabar.</p>';
        }
        if (defined('KABAR_SUPPORT_URL')) {
            $url = trailingslashit(KABAR_SUPPORT_URL) . '#' . rawurlencode((string) $order->get_order_number());
            printf('<p><a href="%s">Show their delivery on the support page</a></p>', esc_url($url));
        } else {
            echo '<p>For a link to the support page, define <code>KABAR_SUPPORT_URL</code> in wp-config.php.</p>';
        }
    }

    private function outcome(object $email): string
    {
        return match ($email->state) {
            'kabar' => self::OUTCOMES[explode(' ', $email->outcome ?? '')[0]] ?? match ($email->status) {
                'waiting' => 'Waiting for Kabar.',
                'failed' => "Rejected by Kabar: $email->error",
                default => 'Handed to Kabar.',
            },
            'sent' => "Sent without Kabar. $email->reason",
            'sending' => "WordPress began to send it, with an unknown outcome. $email->reason",
            'failed' => "WordPress failed to send it. $email->reason",
        };
    }

    /** @return array<string, mixed> */
    private function erase(string $address): array
    {
        $command = "kabar erase --address '" . str_replace("'", "'\\''", $address) . "'";
        return [
            'items_removed' => false,
            'items_retained' => true,
            'messages' => [esc_html("Kabar keeps this customer's emails. To erase them, run: $command")],
            'done' => true,
        ];
    }
}
