<?php

declare(strict_types=1);

namespace KabarEmails;

use WP_Error;

defined('ABSPATH') || exit;

/** Exports the records of an address, and suggests a text for the privacy policy. */
final class Privacy
{
    private const PAGE_SIZE = 200;

    public function __construct(private readonly Database $db, private readonly Emails $emails)
    {
    }

    public function register(): void
    {
        add_filter('wp_privacy_personal_data_exporters', fn (array $all): array => $all + [
            'kabar-emails' => ['exporter_friendly_name' => 'Kabar', 'callback' => $this->export(...)],
        ], PHP_INT_MAX);
        add_action('admin_init', fn () => wp_add_privacy_policy_content('Kabar Emails', $this->policy()));
    }

    /** @return array<string, mixed>|WP_Error */
    private function export(string $address, int $page = 1): array|WP_Error
    {
        $offset = ($page - 1) * self::PAGE_SIZE;
        $emails = $this->db->attempt(fn (): array => $this->emails->to($address, self::PAGE_SIZE, $offset));
        return $emails === null
            ? new WP_Error('kabar_emails', 'Kabar Emails: ' . __("The plugin's tables cannot be read.", 'kabar-emails'))
            : ['data' => array_map($this->item(...), $emails), 'done' => count($emails) < self::PAGE_SIZE];
    }

    /** @return array<string, mixed> */
    private function item(object $email): array
    {
        $order = wc_get_order($email->order_id);
        return [
            'group_id' => 'kabar-emails',
            'group_label' => __('Order emails', 'kabar-emails'),
            'item_id' => 'kabar-email-' . md5($email->email_key),
            'data' => [
                ['name' => __('Order', 'kabar-emails'), 'value' => $order ? $order->get_order_number() : ''],
                ['name' => __('Email', 'kabar-emails'), 'value' => $email->title],
                ['name' => __('Recipient', 'kabar-emails'), 'value' => $email->recipient],
                ['name' => __('Date', 'kabar-emails'), 'value' => EmailText::time($email)],
                ['name' => __('Delivery', 'kabar-emails'), 'value' => EmailText::state($email)],
            ],
        ];
    }

    private function policy(): string
    {
        $advice = __('Add who runs Kabar, your email provider, and how long each keeps emails.', 'kabar-emails');
        return sprintf('<p class="privacy-policy-tutorial">%s</p><p>%s</p>', esc_html($advice), esc_html(implode(' ', [
            __('We temporarily store each email about your order, with its attachments.', 'kabar-emails'),
            __('Our delivery service, Kabar, keeps a copy and passes the email to our email provider.', 'kabar-emails'),
            __("We record each email's recipient, kind, time and delivery with the order.", 'kabar-emails'),
            __('We remove your address from that record when we delete or anonymize the order.', 'kabar-emails'),
            __('You can ask us to export or erase this data.', 'kabar-emails'),
        ])));
    }
}
