<?php

declare(strict_types=1);

namespace KabarEmails;

defined('ABSPATH') || exit;

/** WooCommerce > Kabar: who sends the emails, which need attention, and how to connect and test Kabar. */
final class StatusPage
{
    public const SLUG = 'kabar-emails';

    private const MAX_EMAILS = 100;

    private ?object $test = null;

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Emails $emails,
        private readonly Flow $flow,
    ) {
    }

    public static function url(): string
    {
        return admin_url('admin.php?page=' . self::SLUG);
    }

    public function register(string $file): void
    {
        add_action('admin_menu', function (): void {
            $show = $this->show(...);
            $page = add_submenu_page('woocommerce', 'Kabar Emails', 'Kabar', 'manage_woocommerce', self::SLUG, $show);
            add_action("load-$page", fn () => $this->db->attempt($this->load(...)));
        }, 60);
        add_filter('plugin_action_links_' . plugin_basename($file), fn (array $links): array => [
            Links::to(self::url(), __('Status', 'kabar-emails')),
            ...$links,
        ]);
    }

    /** The page reloads while a new test is on its way. */
    private function load(): void
    {
        $this->emails->refresh();
        $this->test = array_slice($this->emails->of(0), -1)[0] ?? null;
        if ($this->isTesting() && $this->test->created_at > time() - 30 && !headers_sent()) {
            header('Refresh: 3');
        }
    }

    private function isTesting(): bool
    {
        return in_array($this->test?->delivery, ['waiting', 'accepted'], true);
    }

    private function show(): void
    {
        echo '<div class="wrap" style="max-width: 1000px"><h1>Kabar Emails</h1><hr class="wp-header-end">';
        $this->showState();
        if ($this->site->isInstalled() && !$this->site->isCopy()) {
            $this->site->awaitsTest() || $this->db->attempt($this->showEmails(...));
            if (Actions::isAllowed('test')) {
                $this->showConnection();
                $this->showTest();
                $this->showSupport();
                $this->site->usesKabar() && $this->showOutages();
            } else {
                $this->text(__('An administrator can connect and test Kabar on this page.', 'kabar-emails'));
            }
        }
        echo '</div>';
    }

    private function showState(): void
    {
        printf('<p><strong>%s</strong></p>', esc_html(match (true) {
            MailPlugins::blocker() !== '' => __('Another plugin blocks all order emails.', 'kabar-emails'),
            $this->site->usesKabar() && !$this->flow->isBypassed() =>
                __('Order emails are handed to Kabar.', 'kabar-emails'),
            default => __('WordPress sends the order emails, without Kabar.', 'kabar-emails'),
        }));
        if ($this->site->isConfirmedCopy()) {
            $this->text(__('This site is confirmed as a copy of your shop.', 'kabar-emails'));
            echo wp_kses_post(Links::button(__('This is the live shop', 'kabar-emails'), 'live'));
        }
        if (wp_next_scheduled(Sweep::HOOK) < time() - 5 * MINUTE_IN_SECONDS) {
            $this->text(__('WP-Cron is not running, so interrupted emails are not recovered.', 'kabar-emails'));
        }
        if ($plugins = MailPlugins::bypassed()) {
            /* translators: %s: the names of plugins */
            $text = __('These hook pre_wp_mail, so they cannot send or block the emails for Kabar: %s', 'kabar-emails');
            $this->text(sprintf($text, implode(', ', $plugins)));
        }
    }

    private function showEmails(): void
    {
        $emails = $this->emails->needingAttention(self::MAX_EMAILS);
        printf('<h2>%s</h2>', esc_html__('Emails that need attention', 'kabar-emails'));
        $emails ? $this->showTable($emails) : $this->text(__('No email needs attention.', 'kabar-emails'));
        if (count($emails) === self::MAX_EMAILS) {
            $this->text(__('Only the newest are listed.', 'kabar-emails'));
        }
        // These include hidden emails, and the rows of older plugins and of a network's other sites.
        $rows = $this->db->select("select sum(status = 'waiting') as waiting, sum(status = 'failed') as failed
            from kabar_outbox where status in ('waiting', 'failed')")[0];
        if (($rows->waiting || $rows->failed) && $this->maySeeDatabase()) {
            /* translators: 1, 2: numbers of rows */
            $text = __('Rows in the outbox: %1$d waiting, %2$d rejected. See "kabar shop-outbox".', 'kabar-emails');
            $this->text(sprintf($text, $rows->waiting, $rows->failed));
        }
    }

    /** @param list<object> $emails */
    private function showTable(array $emails): void
    {
        printf(
            '<table class="widefat striped"><thead><tr><th>%s</th><th>%s</th><th colspan="2">%s</th></tr></thead>',
            esc_html__('Order', 'kabar-emails'),
            esc_html__('Email', 'kabar-emails'),
            esc_html__('Delivery', 'kabar-emails'),
        );
        foreach ($emails as $email) {
            printf(
                '<tr><td>%s</td><td>%s<br>%s</td><td>%s</td><td>%s</td></tr>',
                wp_kses_post(Links::order($email->order_id)),
                esc_html($email->title),
                esc_html((string) $email->recipient),
                esc_html(EmailText::state($email) . ' ' . EmailText::nextStep($email)),
                wp_kses_post(Links::hide($email)),
            );
        }
        echo '</table>';
    }

    private function showConnection(): void
    {
        printf('<h2>%s</h2>', esc_html__('Connect Kabar', 'kabar-emails'));
        echo $this->site->awaitsTest() ? '<details open>' : '<details>';
        printf('<summary>%s</summary><ol>', esc_html__('Statements and settings to copy', 'kabar-emails'));
        if ($this->maySeeDatabase()) {
            $this->showDatabaseSteps();
        } else {
            $ask = __("Ask the network's administrator to connect Kabar to the database.", 'kabar-emails');
            printf('<li>%s</li>', esc_html($ask));
        }
        $this->step([
            __('Add this to notification-service.env.', 'kabar-emails'),
            __('The first line keeps your From address; omit it unless your provider may use it.', 'kabar-emails'),
            __('Enable the second to keep To and Cc, if your SMTP server mails only the envelope.', 'kabar-emails'),
        ], [
            'EMAIL_ALLOWED_SENDERS=' . Message::sender((string) WC()->mailer()->get_from_address()),
            '# EMAIL_SMTP_ENVELOPE_ONLY=true',
        ]);
        $this->step(
            [__("Run this in Kabar's server folder.", 'kabar-emails')],
            ['docker compose up -d --wait && kabar doctor'],
        );
        $this->step(
            [__("Add this to the crontab of the web server's user.", 'kabar-emails')],
            ["* * * * * curl -fsS -o /dev/null '" . site_url('wp-cron.php') . "'"],
        );
        echo '</ol></details>';
    }

    /** The sites of a network share the database and its outbox. */
    private function maySeeDatabase(): bool
    {
        return !is_multisite() || current_user_can('manage_network_options');
    }

    private function showDatabaseSteps(): void
    {
        [$host, $port, , $isIpv6] = $GLOBALS['wpdb']->parse_db_host(DB_HOST) ?: [DB_HOST, null, null, false];
        $isLocal = in_array($host, ['', 'localhost', '127.0.0.1', '::1'], true);
        $server = ($isLocal ? 'localhost' : ($isIpv6 ? "[$host]" : $host)) . ':' . ($port ?: 3306);
        $database = '`' . str_replace('`', '``', DB_NAME) . '`';

        $this->step([
            __("As the database's administrator, run secrets/shop.sql from Kabar's server folder.", 'kabar-emails'),
            __('Without that file, run this. Replace NEW_PASSWORD with a password in single quotes.', 'kabar-emails'),
        ], [
            "create user kabar@'%' identified by NEW_PASSWORD, kabar@localhost identified by NEW_PASSWORD;",
            "grant select, insert, update, delete on $database.kabar_outbox to kabar@'%', kabar@localhost;",
        ]);
        $this->step([
            __("Without that file, also add this to Kabar's order-service.env.", 'kabar-emails'),
            __("Set ORDERS_SHOP_OUTBOX_PASSWORD there to the user's password.", 'kabar-emails'),
            __('Change the host if Kabar reaches the database by another name.', 'kabar-emails'),
        ], [
            "ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://$server/" . DB_NAME,
            'ORDERS_SHOP_OUTBOX_USERNAME=kabar',
        ]);
    }

    private function showTest(): void
    {
        printf('<h2>%s</h2>', esc_html__('Test email', 'kabar-emails'));
        if ($this->site->awaitsTest()) {
            $this->text(__('Kabar takes over once you confirm that this test has arrived.', 'kabar-emails'));
        }
        $this->text(__("Use an address outside your shop's domain, as your customers do.", 'kabar-emails'));
        $to = $this->test?->recipient ?: wp_get_current_user()->user_email;
        $this->form('test', 'email', __('Recipient', 'kabar-emails'), $to, __('Send a test email', 'kabar-emails'));
        if ($this->test) {
            /* translators: 1: a date and time, 2: a sentence such as "Sent by Kabar." */
            $text = __('Last test, %1$s: %2$s', 'kabar-emails');
            $this->text(sprintf($text, EmailText::time($this->test), EmailText::state($this->test)));
        }
        if ($this->isTesting()) {
            $this->text(__('If this takes over 30 seconds, run "kabar doctor" and reload this page.', 'kabar-emails'));
        } elseif ($this->test?->delivery === 'rejected') {
            $this->text(__('Check the address.', 'kabar-emails'));
        } elseif ($this->site->awaitsTest() && $this->test?->delivery === 'sent') {
            /* translators: %s: an email address */
            $this->text(sprintf(__('Look for it in the mailbox of %s.', 'kabar-emails'), $to));
            $this->text(__("If it went to another address, remove Kabar's email.redirect-to.", 'kabar-emails'));
            echo wp_kses_post(Links::button(__('The test has arrived at this address', 'kabar-emails'), 'arrived'));
        }
    }

    private function showOutages(): void
    {
        printf('<h2>%s</h2>', esc_html__('Outages', 'kabar-emails'));
        /* translators: %s: an email address */
        $text = __('WordPress mails %s when an outage has lasted for 15 minutes, and when it ends.', 'kabar-emails');
        $this->text(sprintf($text, get_option('admin_email')));
        if (!$this->flow->isBypassed()) {
            $this->text(Problem::bypassWarning());
            echo wp_kses_post(Links::bypass());
        }
    }

    private function showSupport(): void
    {
        printf('<h2>%s</h2>', esc_html__('Support page', 'kabar-emails'));
        $this->text(__("Each order links to Kabar's support page, where staff can resend its emails.", 'kabar-emails'));
        $url = $this->site->supportUrl();
        $this->form('support', 'url', __('Address', 'kabar-emails'), $url, __('Save', 'kabar-emails'));
    }

    /**
     * @param list<string> $sentences
     * @param list<string> $lines
     */
    private function step(array $sentences, array $lines): void
    {
        printf(
            '<li><label>%s<textarea class="large-text code" rows="%d" readonly>%s</textarea></label></li>',
            esc_html(implode(' ', $sentences)),
            count($lines),
            esc_textarea(implode("\n", $lines)),
        );
    }

    private function form(string $command, string $type, string $label, string $value, string $button): void
    {
        printf(
            '<form method="post" action="%s"><label>%s <input class="regular-text" type="%s" name="item" value="%s">'
                . '</label> <button class="button">%s</button></form>',
            esc_url(Actions::url($command)),
            esc_html($label),
            esc_attr($type),
            esc_attr($value),
            esc_html($button),
        );
    }

    private function text(string $text): void
    {
        printf('<p>%s</p>', esc_html($text));
    }
}
