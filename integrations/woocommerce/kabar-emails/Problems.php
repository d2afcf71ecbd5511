<?php

declare(strict_types=1);

namespace KabarEmails;

use RuntimeException;

/** Finds what an administrator must know, because WordPress shows nothing when an email is not sent. */
final class Problems
{
    private const TEXTS = [
        'install' => 'The plugin cannot create its tables, so WordPress sends the emails. '
            . 'See WooCommerce\'s log "kabar".',
        'old' => 'This plugin is idle until you deactivate the older plugin "Kabar".',
        'copy' => "This site's address or table prefix has changed, or it is marked as a staging or development site, "
            . 'so it is treated as a copy. It hands nothing to Kabar, and WordPress sends its emails.',
        'tables' => '%s. If a table is missing, deactivate and activate the plugin.',
        'failed' => 'Emails that Kabar has rejected: %s. Run "kabar shop-outbox" to see why, and to retry them.',
        'waiting' => 'Emails that have waited more than 5 minutes for Kabar: %s. Run "kabar doctor".',
        'sweep' => 'Emails of these orders were interrupted and are still unsent: %s. '
            . 'Check that WP-Cron runs, and see WooCommerce\'s log "kabar".',
        'expired' => 'Emails of these orders were interrupted more than ' . Changes::MAX_AGE_DAYS . ' days ago, '
            . 'and will not be sent: %s. Check whether the customers still need them.',
        'refunds' => 'A refund of these orders was interrupted, so the customer got no email: %s. '
            . 'Check whether the money was returned. If so, add a note to the customer; if not, delete the refund.',
        'unsent' => 'Emails of these orders could not be handed to Kabar, and WordPress may not have sent them: %s. '
            . "Each order's page shows why.",
        'wordpress' => "Emails of these orders were sent without Kabar: %s. Each order's page shows why.",
        'disabled' => 'Kabar sends only the emails that WooCommerce writes, '
            . 'and these are disabled in WooCommerce > Settings > Emails: %s.',
    ];

    private const WARNINGS = ['old', 'wordpress', 'disabled'];

    private const BUTTONS = [
        'copy' => 'This is the live shop',
        'expired' => 'I have checked them',
        'refunds' => 'I have checked them',
        'unsent' => 'I have checked them',
        'wordpress' => 'Dismiss',
        'disabled' => 'They are disabled on purpose',
    ];

    private const CUSTOMER_EMAILS = [
        'customer_on_hold_order' => 'Order on-hold',
        'customer_processing_order' => 'Processing order',
        'customer_completed_order' => 'Completed order',
        'customer_refunded_order' => 'Refunded order',
    ];

    private const WAITING = "status = 'waiting' and created_at < utc_timestamp() - interval 5 minute";
    private const OVERDUE = Changes::UNFINISHED . ' and created_at < unix_timestamp() - 900';
    private const EXPIRED = "state = 'expired'";
    private const UNCONFIRMED = "state = 'unconfirmed'";
    private const SENT = "unseen = true and state = 'sent'";
    private const UNSENT = "unseen = true
        and (state = 'failed' or state = 'sending' and created_at < unix_timestamp() - 300)";

    public function __construct(private readonly Database $db, private readonly Site $site)
    {
    }

    /** @return array<string, array{text: string, critical: bool, button: ?string}> by code; the text is not HTML */
    public function all(): array
    {
        $problems = [];
        foreach (array_filter($this->findings()) as $code => $finding) {
            $problems[$code] = [
                'text' => sprintf(self::TEXTS[$code], $finding),
                'critical' => !in_array($code, self::WARNINGS, true),
                'button' => self::BUTTONS[$code] ?? null,
            ];
        }
        return $problems;
    }

    /** Does what the problem's button says. */
    public function resolve(string $code): void
    {
        $changes = 'update {prefix}kabar_changes set';
        $emails = 'update {prefix}kabar_emails set';
        match ($code) {
            'copy' => $this->site->confirmMove(),
            'expired' => $this->db->execute("$changes state = 'done', pending = '[]' where " . self::EXPIRED),
            'refunds' => $this->db->execute("$changes state = 'done', pending = '[]' where " . self::UNCONFIRMED),
            'unsent' => $this->db->execute("$emails unseen = false where " . self::UNSENT),
            'wordpress' => $this->db->execute("$emails unseen = false where " . self::SENT),
            'disabled' => update_option('kabar_emails_disabled_on_purpose', $this->disabled()),
            default => null,
        };
    }

    /** @return array<string, bool|int|string> by code: what its text shows, or an empty value if all is well */
    private function findings(): array
    {
        $disabled = implode(', ', array_diff($this->disabled(), get_option('kabar_emails_disabled_on_purpose', [])));
        try {
            return match (true) {
                !$this->site->isInstalled() => ['install' => true],
                $this->site->hasOldPlugin() => ['old' => true, 'disabled' => $disabled],
                $this->site->isCopy() => ['copy' => true],
                default => [
                    'failed' => $this->countRows("status = 'failed'"),
                    'waiting' => $this->countRows(self::WAITING),
                    'sweep' => $this->orders('kabar_changes', self::OVERDUE),
                    'expired' => $this->orders('kabar_changes', self::EXPIRED),
                    'refunds' => $this->orders('kabar_changes', self::UNCONFIRMED),
                    'unsent' => $this->orders('kabar_emails', self::UNSENT),
                    'wordpress' => $this->orders('kabar_emails', self::SENT),
                    'disabled' => $disabled,
                ],
            };
        } catch (RuntimeException $failure) {
            return ['tables' => $failure->getMessage()];
        }
    }

    /** @return list<string> titles */
    private function disabled(): array
    {
        $isDisabled = fn (string $id): bool => (get_option("woocommerce_{$id}_settings")['enabled'] ?? 'yes') !== 'yes';
        return array_values(array_filter(self::CUSTOMER_EMAILS, $isDisabled, ARRAY_FILTER_USE_KEY));
    }

    private function countRows(string $condition): int
    {
        return (int) $this->db->select("select count(*) as total from kabar_outbox where $condition")[0]->total;
    }

    /** @return string the numbers of the first 20 */
    private function orders(string $table, string $condition): string
    {
        $rows = $this->db->select("select distinct order_id from {prefix}$table where $condition order by 1 limit 21");
        $number = fn (string $id): string => (string) ((wc_get_order($id) ?: null)?->get_order_number() ?? $id);
        $numbers = array_map($number, array_column(array_slice($rows, 0, 20), 'order_id'));
        return implode(', ', $numbers) . (count($rows) > 20 ? ' and more' : '');
    }
}
