<?php

declare(strict_types=1);

namespace KabarEmails;

use RuntimeException;

defined('ABSPATH') || exit;

/** Mails the site's administrator, without Kabar, when an outage has lasted for 15 minutes and when it has ended. */
final class Alert
{
    /** `since` is the start of the outage that has been reported, and `retry_at` follows an unfinished attempt. */
    private const OPTION = 'kabar_emails_alert';

    private const AFTER_SECONDS = 900;
    private const RETRY_SECONDS = 300;

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Emails $emails,
        private readonly Flow $flow,
    ) {
    }

    public function register(): void
    {
        // It follows the sweep, because wp_mail may wait for the mail server that has caused the outage.
        add_action(Sweep::HOOK, function (): void {
            if ($this->site->usesKabar() && !MailPlugins::blocker() && $this->db->lock(Database::ALERT_LOCK, 0)) {
                $this->db->attempt($this->check(...));
                $this->db->unlock(Database::ALERT_LOCK);
            }
        }, 20);
    }

    private function check(): void
    {
        $state = get_option(self::OPTION, []) + ['since' => 0, 'retry_at' => 0];
        if ($state['retry_at'] > time()) {
            return;
        }
        $this->emails->refreshUnsent();
        [$code, $since] = $this->flow->outage(self::AFTER_SECONDS) ?? ['', 0];
        if ($since && !$state['since']) {
            $this->send(0, $since, __('Order emails are not going out', 'kabar-emails'), $this->outageText($code));
        } elseif (!$since && $state['since'] && $this->flow->hasDeliveredSince($state['since'])) {
            $this->send($state['since'], 0, __('Order emails are going out again', 'kabar-emails'), $this->endText());
        }
    }

    /** @return list<string> */
    private function outageText(string $code): array
    {
        return [
            (new Problem($code))->text(),
            __('"New order" emails are affected too, so look for new orders in WooCommerce > Orders.', 'kabar-emails'),
            $code === 'stalled' || $this->flow->isBypassed()
                ? __('This page lists the affected emails:', 'kabar-emails')
                : __('On this page, you can let WordPress send new emails meanwhile:', 'kabar-emails'),
        ];
    }

    /** @return list<string> */
    private function endText(): array
    {
        return [
            __('Kabar is sending order emails again. Those that waited may arrive out of sequence.', 'kabar-emails'),
            $this->flow->isBypassed()
                ? __('WordPress still sends the new emails. Switch back to Kabar on this page:', 'kabar-emails')
                : __('This page lists any email that still needs attention:', 'kabar-emails'),
        ];
    }

    /**
     * Sends before it changes `since`: a crash in between repeats the alert, and the other order would lose it.
     *
     * @param list<string> $paragraphs
     */
    private function send(int $before, int $after, string $subject, array $paragraphs): void
    {
        if (!update_option(self::OPTION, ['since' => $before, 'retry_at' => time() + self::RETRY_SECONDS], false)) {
            throw new RuntimeException('Failed to store the alert, so it was not sent; retrying');
        }
        $shop = wp_specialchars_decode((string) get_option('blogname'), ENT_QUOTES);
        $text = implode("\n\n", [...$paragraphs, StatusPage::url()]);
        if (!wp_mail(get_option('admin_email'), "[$shop] $subject", $text)) {
            throw new RuntimeException("WordPress failed to send the alert to the site's administrator; retrying");
        }
        update_option(self::OPTION, ['since' => $after], false);
    }
}
