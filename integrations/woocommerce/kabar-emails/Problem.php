<?php

declare(strict_types=1);

namespace KabarEmails;

/** One notice: what it means for the customers, and what the owner should do. */
final class Problem
{
    public const RETRY_COMMAND = 'kabar shop-outbox --retry-all';

    /**
     * @param string $detail plain text
     * @param list<string> $orders ids
     * @param string $item what its button confirms
     * @param bool $offersBypass whether it shows the switch that lets WordPress send new emails
     */
    public function __construct(
        private readonly string $code,
        private readonly string $detail = '',
        private readonly array $orders = [],
        private readonly string $item = '',
        private readonly bool $offersBypass = false,
    ) {
    }

    public static function bypassWarning(): string
    {
        return __('If WordPress sends new emails, those that wait for Kabar will arrive after them.', 'kabar-emails')
            . ' ' . __('WordPress does not retry: if its mail server is down, new emails are lost.', 'kabar-emails');
    }

    public static function lostKey(): string
    {
        return __('The table kabar_outbox has lost its primary key or AUTO_INCREMENT.', 'kabar-emails');
    }

    public function isOutage(): bool
    {
        return in_array($this->code, ['waiting', 'stalled', 'keyless'], true);
    }

    /** Whether the current user can act on it. */
    public function concernsUser(): bool
    {
        $forAdministrators = ['setup', 'confirm', 'install', 'tables', 'copy', 'bypassed', 'erased'];
        return !in_array($this->code, $forAdministrators, true) || current_user_can('manage_options');
    }

    public function text(): string
    {
        return implode(' ', $this->sentences());
    }

    /** @param string $link HTML that follows the buttons */
    public function html(string $link = ''): string
    {
        $sentences = array_map(esc_html(...), $this->sentences());
        $sentences[0] = "<strong>Kabar Emails: $sentences[0]</strong>";
        if ($this->detail) {
            $sentences[] = '<code>' . esc_html($this->detail) . '</code>';
        }
        if ($this->orders) {
            $links = array_map(Links::order(...), array_slice($this->orders, 0, Problems::MAX_ORDERS));
            $list = implode(', ', $links) . (count($this->orders) > count($links) ? ', …' : '');
            /* translators: %s: order numbers */
            $sentences[] = sprintf(esc_html(_n('Order: %s', 'Orders: %s', count($links), 'kabar-emails')), $list);
        }
        $bypass = $this->offersBypass ? Links::bypass() : '';
        if ($bypass) {
            $sentences[] = '<br>' . esc_html(self::bypassWarning());
        }
        $actions = trim("$bypass{$this->buttons()} $link");
        return '<p>' . implode(' ', $sentences) . '</p>' . ($actions ? "<p>$actions</p>" : '');
    }

    /** @return non-empty-list<string> */
    private function sentences(): array
    {
        $stalled = __('Customers are not getting their order emails.', 'kabar-emails');
        $doctor = __('Ask the person who runs Kabar to run "kabar doctor".', 'kabar-emails');
        $log = __('The log "kabar" in WooCommerce > Status > Logs shows any error.', 'kabar-emails');
        $why = __("Each order's page shows why.", 'kabar-emails');
        $retry = sprintf(
            /* translators: %s: a shell command */
            __('Do not resend the rejected emails: after the upgrade, "%s" sends them.', 'kabar-emails'),
            self::RETRY_COMMAND,
        );
        return match ($this->code) {
            'setup' => [
                __('The setup is not finished.', 'kabar-emails'),
                __('WordPress keeps sending your order emails until a test email has arrived.', 'kabar-emails'),
            ],
            'confirm' => [
                __('The setup is not finished.', 'kabar-emails'),
                __('Kabar has sent the test email. Confirm on the status page that it has arrived.', 'kabar-emails'),
            ],
            'install' => [
                __('WordPress sends the order emails, without Kabar.', 'kabar-emails'),
                __('The plugin cannot create or alter its tables. Ask your host to allow that.', 'kabar-emails'),
                $log,
            ],
            'tables' => [
                __("The plugin's tables cannot be read.", 'kabar-emails'),
                __('WordPress sends the emails that cannot be handed to Kabar.', 'kabar-emails'),
                __('If a table is missing, deactivate and activate the plugin.', 'kabar-emails'),
            ],
            'keyless' => [
                self::lostKey(),
                __('Moving a site can cause that. WordPress sends new emails until it is repaired.', 'kabar-emails'),
                __('Ask the person who runs Kabar to run its script examples/sql/repair-mysql.sql.', 'kabar-emails'),
                __('Another repair can send emails twice.', 'kabar-emails'),
            ],
            'damaged' => [
                __("Some of the plugin's tables have lost their primary key or AUTO_INCREMENT.", 'kabar-emails'),
                __('An administrator must deactivate and activate the plugin, which repairs them:', 'kabar-emails'),
            ],
            'copy' => [
                __('This site is treated as a copy of your shop.', 'kabar-emails'),
                __('Its address or table prefix has changed, or it is marked as a staging site.', 'kabar-emails'),
                __('It hands nothing to Kabar, and WordPress sends its emails.', 'kabar-emails'),
            ],
            'blocked' => [
                $stalled,
                __('Blocked emails are not sent later. This plugin is set to block all emails:', 'kabar-emails'),
            ],
            'waiting' => [
                $stalled,
                __("None is lost: they wait in the shop's database until Kabar reads them.", 'kabar-emails'),
                $doctor,
            ],
            'stalled' => [
                $stalled,
                __('None is lost: Kabar has them, and sends them when the mail server accepts them.', 'kabar-emails'),
                $doctor,
            ],
            'delayed' => [
                __('Some emails are delayed.', 'kabar-emails'),
                __('A mailbox may be full. Kabar keeps trying, so do not resend them.', 'kabar-emails'),
                __('A test from the status page shows whether other emails go out.', 'kabar-emails'),
            ],
            'bypassed' => [
                __('WordPress sends the new order emails.', 'kabar-emails'),
                __('Any that wait for Kabar will arrive after them. Switch back once Kabar works.', 'kabar-emails'),
            ],
            'retry' => [__('Some emails are still unsent, because Kabar was too old.', 'kabar-emails'), $retry],
            'undelivered' => [
                __('Some emails were not delivered, or may not have been.', 'kabar-emails'),
                __("Each order's page shows why, and what to do.", 'kabar-emails'),
            ],
            'dropped' => [
                __('Some emails were dropped, because a plugin was set to block all emails.', 'kabar-emails'),
                __('They will not be sent. Check whether the customers still need them.', 'kabar-emails'),
            ],
            'sweep' => [
                __('Some emails were interrupted, and are still unsent.', 'kabar-emails'),
                __('None is lost yet. Ask your host to check that WP-Cron runs every minute.', 'kabar-emails'),
                $log,
            ],
            'expired' => [
                /* translators: %d: a number of days */
                sprintf(__('Emails were interrupted more than %d days ago.', 'kabar-emails'), Changes::MAX_AGE_DAYS),
                __('They will not be sent. Check whether the customers still need them.', 'kabar-emails'),
            ],
            'refunds' => [
                __('A refund was interrupted, so the customer got no email.', 'kabar-emails'),
                __('Check whether the money was returned.', 'kabar-emails'),
                __('If so, add a note to the customer; if not, delete the refund.', 'kabar-emails'),
            ],
            'paused' => [
                __('Some emails were queued while this plugin was inactive.', 'kabar-emails'),
                __('WordPress has probably sent them, so the plugin does not send them again.', 'kabar-emails'),
                __("Check each order's notes.", 'kabar-emails'),
            ],
            'unsent' => [
                __('Some emails were not handed to Kabar, and WordPress may not have sent them.', 'kabar-emails'),
                $why,
            ],
            'wordpress' => [__('Some emails did not go through Kabar.', 'kabar-emails'), $why],
            'disabled' => [
                __('Customers do not get the emails that are disabled.', 'kabar-emails'),
                __('You can enable these in WooCommerce > Settings > Emails:', 'kabar-emails'),
            ],
            'erased' => [
                __('An erasure is not finished.', 'kabar-emails'),
                __("Kabar keeps this customer's emails. Ask the person who runs Kabar to run:", 'kabar-emails'),
            ],
        };
    }

    private function buttons(): string
    {
        $button = fn (string $label): string => Links::button($label, $this->code, $this->item);
        return match ($this->code) {
            'copy' => $button(__('This is a copy', 'kabar-emails'))
                . ' ' . Links::button(__('This is the live shop', 'kabar-emails'), 'live'),
            'undelivered', 'expired', 'refunds', 'paused', 'unsent', 'dropped' =>
                $button(__('I have checked them', 'kabar-emails')),
            'bypassed' => Links::button(__('Switch back to Kabar', 'kabar-emails'), 'resume'),
            'wordpress', 'delayed' => $button(__('Dismiss', 'kabar-emails')),
            'disabled' => $button(__('They are disabled on purpose', 'kabar-emails')),
            'erased' => $button(__('The command has been run', 'kabar-emails')),
            default => '',
        };
    }
}
