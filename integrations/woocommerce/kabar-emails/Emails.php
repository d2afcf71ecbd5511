<?php

declare(strict_types=1);

namespace KabarEmails;

defined('ABSPATH') || exit;

/**
 * The record of each email and recipient. It keeps a copy of what Kabar reports, because Kabar deletes its rows.
 *
 * That copy is `delivery`: waiting, rejected, accepted, an outcome without its event id, or unknown if the row vanished
 * before it had one. It is empty while nothing is known, as for an email of version 2.0.0.
 */
final class Emails
{
    public const LATE_SECONDS = 300;

    /** Versions up to 2.2 stored this delivery for a row that Kabar 0.5.0 rejected. A retry of the row sends it. */
    public const TOO_OLD = 'rejected KABAR_TOO_OLD';

    private const LATE = 'e.created_at < unix_timestamp() - ' . self::LATE_SECONDS;

    /** The emails that need attention, by the code of their notice. */
    private const PROBLEMS = [
        'delayed' => "e.delivery in ('waiting', 'accepted') and " . self::LATE,
        'retry' => "e.delivery = '" . self::TOO_OLD . "'",
        'undelivered' => "e.delivery in ('rejected', 'failed', 'unknown') or left(e.delivery, 9) = 'attention'",
        'dropped' => "e.delivery = 'blocked'",
        'unsent' => "e.state = 'failed' and e.delivery <> 'blocked' or e.state = 'sending' and " . self::LATE,
        'wordpress' => "e.state = 'sent'",
    ];

    /** A table that was created anew repeats its ids, but a row is never younger than its record. */
    public const WITH_ROWS = "{prefix}kabar_emails e left join kabar_outbox o
        on o.id = e.outbox_id and e.has_row and o.created_at < timestampadd(second, e.created_at + 60, '1970-01-01')";

    /** After a rollback, 2.0.0 would crash on these states, so they are stored in `delivery`. */
    private const STORED_AS = ['blocked' => 'failed', 'other' => 'sent'];

    private const BATCH = 2000;

    public function __construct(private readonly Database $db, private readonly Site $site)
    {
    }

    public function register(): void
    {
        add_action(Sweep::HOOK, fn () => $this->site->isInstalled() && $this->db->attempt($this->refresh(...)), 5);
    }

    public function has(string $key): bool
    {
        $recorded = 'select 1 from {prefix}kabar_emails where email_key = %s';
        return (bool) $this->db->attempt(fn (): array => $this->db->select($recorded, $key));
    }

    /** @return ?int 1 if the key is new, 0 if it was recorded before, or null if it cannot be recorded */
    public function add(
        string $key,
        int $orderId,
        string $title,
        string $to,
        string $state,
        string $reason = '',
        int $row = 0,
    ): ?int {
        return $this->db->attempt(fn (): int => $this->db->execute(
            'insert ignore into {prefix}kabar_emails
                (email_key, order_id, title, recipient, state, reason, outbox_id, has_row, delivery, unseen, created_at)
                values (%s, %d, %s, %s, %s, %s, nullif(%d, 0), %d, %s, true, unix_timestamp())',
            $key,
            $orderId,
            wp_check_invalid_utf8($title, true),
            wp_check_invalid_utf8($to, true),
            self::STORED_AS[$state] ?? $state,
            wp_check_invalid_utf8($reason, true),
            $row,
            (int) ($row > 0),
            match (true) {
                $state === 'kabar' => $row ? 'waiting' : 'unknown',
                isset(self::STORED_AS[$state]) => $state,
                default => '',
            },
        ));
    }

    public function setState(string $key, string $state, bool $needsNotice): void
    {
        $update = 'update {prefix}kabar_emails set state = %s, unseen = %d where email_key = %s';
        $this->db->attempt(fn (): int => $this->db->execute($update, $state, (int) $needsNotice, $key));
    }

    /** @return list<object> oldest first */
    public function to(string $address, int $limit, int $offset): array
    {
        $page = "order by e.created_at, e.email_key limit $limit offset $offset";
        return $this->where("lower(e.recipient) = binary lower(%s) $page", $address);
    }

    /** @return list<object> oldest first */
    public function of(int $orderId): array
    {
        $this->refresh("e.order_id = $orderId");
        return $this->where("e.order_id = $orderId order by e.created_at, e.outbox_id");
    }

    /** @return list<object> newest first */
    public function needingAttention(int $limit): array
    {
        return $this->where(self::problem() . " order by e.created_at desc, e.outbox_id desc limit $limit");
    }

    /** @return array<string, list<string>> order ids, by the code of their notice */
    public function ordersByProblem(int $limit): array
    {
        return array_map(fn (string $condition): array => array_column($this->db->select(
            'select distinct order_id from {prefix}kabar_emails e where ' . self::problem($condition)
                . " order by 1 limit $limit",
        ), 'order_id'), self::PROBLEMS);
    }

    /** Removes an email from the notices until Kabar reports something else. */
    public function hide(string $key): void
    {
        $this->db->execute('update {prefix}kabar_emails set unseen = false where email_key = %s', $key);
    }

    public function hideAll(string $code, string $condition = 'true'): void
    {
        $problem = self::problem(self::PROBLEMS[$code]);
        $this->db->execute("update {prefix}kabar_emails e set unseen = false where $problem and $condition");
    }

    /** For every admin page. It leaves the many sent emails, which may still bounce, to WP-Cron. */
    public function refreshUnsent(): void
    {
        $this->refresh("e.delivery <> 'sent'");
    }

    /** Reads first, because an update with a join would wait for the rows that Kabar has locked. */
    public function refresh(string $condition = 'true'): void
    {
        $keepsOutcomes = $this->db->hasColumn('kabar_outbox', 'outcome');
        [$outcome, $accepted] = $keepsOutcomes ? ['o.outcome', 'accepted'] : ['null', ''];
        $changed = $this->db->select("select e.email_key, e.delivery, o.id is not null as found, case
                when o.id is null then if(e.delivery in ('waiting', 'accepted'), 'unknown', e.delivery)
                when o.status = 'waiting' then 'waiting'
                when o.status = 'failed' and e.delivery = '" . self::TOO_OLD . "' then e.delivery
                when o.status = 'failed' then 'rejected'
                when left($outcome, 10) = 'attention ' then concat('attention ', substring_index($outcome, ' ', -1))
                when $outcome is not null then substring_index($outcome, ' ', 1)
                when o.error = 'erased' then 'erased'
                else '$accepted' end as reported
            from " . self::WITH_ROWS . " where e.has_row = true and $condition
            having not found or reported <> e.delivery
            order by found desc limit " . self::BATCH);
        $groups = [];
        foreach ($changed as $email) {
            $groups["$email->found/$email->delivery/$email->reported"][] = $email;
        }
        array_map($this->store(...), $groups);
    }

    /** @param non-empty-list<object> $emails that have changed in the same way */
    private function store(array $emails): void
    {
        [$before, $now, $found] = [$emails[0]->delivery, $emails[0]->reported, (int) $emails[0]->found];
        $unseen = match (true) {
            str_starts_with($now, 'rejected') && !$found => 'false', // an operator has dismissed the row
            $now === $before => 'unseen',
            in_array($now, ['', 'sent', 'discarded', 'erased'], true) => 'false',
            default => 'true',
        };
        $reason = $before === 'failed' || str_starts_with($before, 'attention') ? "'failed'" : 'reason';
        $keys = implode(', ', array_fill(0, count($emails), '%s'));
        $this->db->execute(
            "update {prefix}kabar_emails set delivery = %s, has_row = %d, unseen = $unseen, reason = $reason
                where delivery = %s and email_key in ($keys)",
            $now,
            $found,
            $before,
            ...array_column($emails, 'email_key'),
        );
    }

    /** @return list<object> */
    private function where(string $condition, string ...$values): array
    {
        $columns = 'e.*, o.error, ' . self::LATE . ' as is_late, ' . self::problem() . ' as needs_attention';
        return $this->db->select("select $columns from " . self::WITH_ROWS . " where $condition", ...$values);
    }

    private static function problem(?string $condition = null): string
    {
        return 'e.unseen = true and e.order_id > 0 and (' . ($condition ?? implode(' or ', self::PROBLEMS)) . ')';
    }
}
