<?php

declare(strict_types=1);

namespace KabarEmails;

/** One notice: what it means for the customers, and what the owner should do. */
final class Problem
{
    /**
     * @param string $detail plain text
     * @param list<string> $orders ids
     * @param string $item what its button confirms
     */
    public function __construct(
        private readonly string $code,
        private readonly string $detail = '',
        private readonly array $orders = [],
        private readonly string $item = '',
    ) {
    }

    public function isCritical(): bool
    {
        return !in_array($this->code, ['setup', 'old', 'blocked', 'paused', 'wordpress', 'disabled', 'erased'], true);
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
        $actions = trim("{$this->buttons()} $link");
        return '<p>' . implode(' ', $sentences) . '</p>' . ($actions ? "<p>$actions</p>" : '');
    }

    /** @return non-empty-list<string> */
    private function sentences(): array
    {
        $stalled = __('Customers are not getting their order emails.', 'kabar-emails');
        $doctor = __('Ask the person who runs Kabar to run "kabar doctor".', 'kabar-emails');
        $log = __('The log "kabar" in WooCommerce > Status > Logs shows any error.', 'kabar-emails');
        $why = __("Each order's page shows why.", 'kabar-emails');
        return match ($this->code) {
            'setup' => [
                __('The setup is not finished.', 'kabar-emails'),
                __('WordPress keeps sending your order emails until Kabar has delivered a test email.', 'kabar-emails'),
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
            'old' => [__('This plugin is idle until you deactivate the older plugin "Kabar".', 'kabar-emails')],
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
            'delayed' => [
                $stalled,
                __('None is lost: Kabar has them, and sends them when the mail server accepts them.', 'kabar-emails'),
                $doctor,
            ],
            'undelivered' => [
                __('Some emails were not delivered, or may not have been.', 'kabar-emails'),
                $why,
                __("Resend them on Kabar's support page, or from the order if Kabar rejected them.", 'kabar-emails'),
                __('If an address is wrong, also correct it in the order.', 'kabar-emails'),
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
                __('Some emails could not be handed to Kabar, and WordPress may not have sent them.', 'kabar-emails'),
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
            'undelivered', 'expired', 'refunds', 'paused', 'unsent' =>
                $button(__('I have checked them', 'kabar-emails')),
            'wordpress' => $button(__('Dismiss', 'kabar-emails')),
            'disabled' => $button(__('They are disabled on purpose', 'kabar-emails')),
            'erased' => $button(__('The command has been run', 'kabar-emails')),
            default => '',
        };
    }
}
