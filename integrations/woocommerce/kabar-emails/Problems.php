<?php

declare(strict_types=1);

namespace KabarEmails;

use RuntimeException;

/** Finds what the shop's owner must know, because WordPress shows nothing when an email is not sent. */
final class Problems
{
    public const MAX_ORDERS = 20;

    private const ON_PURPOSE = 'kabar_emails_disabled_on_purpose';

    /** The option ON_PURPOSE stores these English names. */
    private const CUSTOMER_EMAILS = [
        'customer_on_hold_order' => 'Order on-hold',
        'customer_processing_order' => 'Processing order',
        'customer_completed_order' => 'Completed order',
        'customer_refunded_order' => 'Refunded order',
    ];

    private const CHANGES = [
        'sweep' => Changes::UNFINISHED . ' and created_at < unix_timestamp() - 900',
        'expired' => "state = 'expired'",
        'refunds' => "state = 'unconfirmed'",
        'paused' => "state = 'paused' and due_at <= unix_timestamp()",
    ];

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Emails $emails,
        private readonly Erasure $erasure,
        private readonly Flow $flow,
    ) {
    }

    /** @return list<Problem> */
    public function all(): array
    {
        try {
            $problems = $this->site->isInstalled() ? $this->find() : [new Problem('install')];
        } catch (RuntimeException $failure) {
            $problems = [new Problem('tables', $failure->getMessage())];
        }
        foreach ($this->site->isConfirmedCopy() ? [] : $this->erasure->commands() as $id => $command) {
            $problems[] = new Problem('erased', $command, item: (string) $id);
        }
        return $problems;
    }

    /** @param array<int> $orders those that the notice named; nobody has checked the others */
    public function dismiss(string $code, array $orders): void
    {
        $named = 'order_id in (' . implode(', ', [-1, ...$orders]) . ')';
        $finish = "update {prefix}kabar_changes set state = 'done', pending = '[]' where $named and ";
        match ($code) {
            'expired', 'refunds', 'paused' => $this->db->execute($finish . self::CHANGES[$code]),
            'undelivered', 'unsent', 'delayed', 'dropped' => $this->emails->hideAll($code, $named),
            'wordpress' => $this->emails->hideAll($code),
            'disabled' => update_option(self::ON_PURPOSE, array_values($this->disabled())),
            default => null,
        };
    }

    /** @return list<Problem> */
    private function find(): array
    {
        if ($this->site->isCopy()) {
            return $this->site->isConfirmedCopy() ? [] : [new Problem('copy')];
        }
        $this->emails->refreshUnsent();
        $limit = self::MAX_ORDERS + 1;
        $orders = $this->emails->ordersByProblem($limit);
        foreach (self::CHANGES as $code => $condition) {
            $sql = "select distinct order_id from {prefix}kabar_changes where $condition order by 1 limit $limit";
            $orders[$code] = array_column($this->db->select($sql), 'order_id');
        }
        $problems = $this->db->hasLostItsKey('kabar_outbox') ? [new Problem('keyless')] : [];
        if ($damaged = (new Schema($this->db))->damaged()) {
            $problems[] = new Problem('damaged', implode(', ', $damaged));
        }
        if ($outage = $this->flow->outage(Emails::LATE_SECONDS)) {
            // WordPress may use the mail server that has stalled Kabar, and would lose each email.
            $offersBypass = $outage[0] !== 'stalled' && !$this->flow->isBypassed();
            $problems[] = new Problem($outage[0], orders: $orders['delayed'], offersBypass: $offersBypass);
            unset($orders['delayed']);
        }
        foreach (array_filter($orders) as $code => $ids) {
            $problems[] = new Problem($code, orders: $ids, item: implode(',', array_slice($ids, 0, self::MAX_ORDERS)));
        }
        $disabled = array_diff($this->disabled(), get_option(self::ON_PURPOSE, []));
        $titles = $disabled ? array_column(WC()->mailer()->get_emails(), 'title', 'id') + $disabled : [];
        return [...$problems, ...array_filter([
            $this->site->awaitsTest() ? new Problem($this->flow->testedAt() ? 'confirm' : 'setup') : null,
            $this->flow->isBypassed() ? new Problem('bypassed') : null,
            MailPlugins::blocker() ? new Problem('blocked', MailPlugins::blocker()) : null,
            $disabled ? new Problem('disabled', implode(', ', array_intersect_key($titles, $disabled))) : null,
        ])];
    }

    /** @return array<string, string> a part of CUSTOMER_EMAILS */
    private function disabled(): array
    {
        $isDisabled = fn (string $id): bool => (get_option("woocommerce_{$id}_settings")['enabled'] ?? 'yes') !== 'yes';
        return array_filter(self::CUSTOMER_EMAILS, $isDisabled, ARRAY_FILTER_USE_KEY);
    }
}
