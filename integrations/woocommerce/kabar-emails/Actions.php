<?php

declare(strict_types=1);

namespace KabarEmails;

use Exception;
use InvalidArgumentException;

defined('ABSPATH') || exit;

/** Runs the commands of the plugin's buttons and forms. */
final class Actions
{
    private const ACTION = 'kabar_emails';
    private const FOR_ADMINISTRATORS = ['live', 'copy', 'erased', 'test', 'arrived', 'support', 'bypass', 'resume'];

    public function __construct(
        private readonly Site $site,
        private readonly Emails $emails,
        private readonly Problems $problems,
        private readonly Erasure $erasure,
        private readonly Handover $handover,
        private readonly Flow $flow,
    ) {
    }

    public static function isAllowed(string $command): bool
    {
        $capability = in_array($command, self::FOR_ADMINISTRATORS, true) ? 'manage_options' : 'manage_woocommerce';
        return current_user_can($capability);
    }

    public static function url(string $command, string $item = ''): string
    {
        $query = ['action' => self::ACTION, 'command' => $command, 'item' => rawurlencode($item)];
        return wp_nonce_url(add_query_arg(array_filter($query), admin_url('admin-post.php')), self::ACTION);
    }

    public function register(): void
    {
        add_action('admin_post_' . self::ACTION, $this->run(...));
    }

    private function run(): void
    {
        check_admin_referer(self::ACTION);
        $command = sanitize_key($_GET['command'] ?? '');
        // Unlike sanitize_text_field, this keeps the percent signs of a URL or an address.
        $item = is_string($_REQUEST['item'] ?? null) ? wp_strip_all_tags(wp_unslash($_REQUEST['item'])) : '';
        if (!self::isAllowed($command)) {
            wp_die(esc_html__('Your role is not allowed to do this.', 'kabar-emails'), 403);
        }
        try {
            match ($command) {
                'live' => $this->site->confirmMove(),
                'copy' => $this->site->confirmCopy(),
                'erased' => $this->erasure->confirm($item),
                'hide' => $this->emails->hide($item),
                'test' => $this->handover->sendTest($item),
                'arrived' => $this->confirmTest(),
                'bypass', 'resume' => $this->flow->bypass($command === 'bypass'),
                'support' => $this->setSupportUrl($item),
                default => $this->problems->dismiss($command, wp_parse_id_list($item)),
            };
        } catch (Exception $failure) {
            wp_die(esc_html($failure->getMessage()), '', ['response' => 400, 'back_link' => true]);
        }
        wp_safe_redirect(wp_get_referer() ?: StatusPage::url());
        exit;
    }

    /** Kabar also reports an email as sent if its setting email.redirect-to has sent it to another address. */
    private function confirmTest(): void
    {
        if (!$this->flow->testedAt()) {
            throw new InvalidArgumentException(esc_html__('Kabar has not sent a test email yet.', 'kabar-emails'));
        }
        $this->site->markTested();
    }

    private function setSupportUrl(string $url): void
    {
        if ($url !== '' && !preg_match('~^https?://[^\s/#?]\S*$~i', $url)) {
            throw new InvalidArgumentException(esc_html__('Enter a full address, with https://.', 'kabar-emails'));
        }
        $this->site->setSupportUrl(sanitize_url(preg_replace('/[?#].*/', '', $url)));
    }
}
