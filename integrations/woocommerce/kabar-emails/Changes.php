<?php

declare(strict_types=1);

namespace KabarEmails;

use Automattic\WooCommerce\Utilities\OrderUtil;

/** Numbers and stores the changes of each order. */
final class Changes
{
    public const UNFINISHED = "state in ('saving', 'refunding', 'stored')";

    /** Once the table has lost its key, new rows have the id 0. */
    public const BY_AGE = 'id = 0, id, created_at, occurrence';

    /** Seconds. After a crash, PDF Invoices & Packing Slips attaches no invoice until its lock of 5 minutes expires. */
    private const SWEEP_DELAY = 360;

    /** An email that is later than this, as after a reactivation of the plugin, would confuse the customer. */
    public const MAX_AGE_DAYS = 7;

    public function __construct(private readonly Database $db)
    {
    }

    /**
     * The occurrence advances, unless another request has made the same change since this one loaded the order.
     * Without the order's lock, that request may still be saving, so its record is left as it is.
     */
    public function addStatusChange(Change $change, bool $locked): void
    {
        if ($locked) {
            $this->resolveInterruptedSave($change->orderId);
        }
        $replaced = array_map(fn (Change $it): array => [$it->id, $it->occurrence], $change->replaced);
        $counts = fn (Change $it): bool => !$it->refundId && !in_array([$it->id, $it->occurrence], $replaced, true);
        $earlier = array_reverse(array_filter($this->of($change->orderId), $counts));
        $change->overtaken = $change->replaced[0]->overtaken ?? $this->storedStatus($change->orderId) !== $change->from;
        $last = $earlier[0] ?? null;
        $isBeingSaved = [$last?->state, $last?->from, $last?->to] === ['saving', $change->from, $change->to];
        $same = $change->overtaken || $isBeingSaved ? $this->sameChange($change, $earlier) : null;
        $change->occurrence = $same->occurrence ?? ($last->occurrence ?? 0) + 1;
        $change->token = $same->token ?? $this->agreeOnToken($change);
        $change->followsCrash = $change->overtaken
            && array_filter($same->pending ?? [], fn (EmailHooks $it) => !$it->areDeferred());
        $this->add($change);
    }

    public function add(Change $change): void
    {
        $change->id = $this->db->insert(
            "insert into {prefix}kabar_changes
                (order_id, refund_id, from_status, to_status, occurrence, token, blocker, state, pending, late_jobs,
                    created_at, due_at)
                values (%d, %d, %s, %s, %d, %s, %s, %s, %s, '[]', unix_timestamp(), unix_timestamp() + %d)",
            $change->orderId,
            $change->refundId,
            $change->from,
            $change->to,
            $change->occurrence,
            $change->token,
            MailPlugins::blocker(),
            $change->state,
            json_encode($change->pending, JSON_THROW_ON_ERROR),
            self::SWEEP_DELAY,
        );
    }

    /** @param array<string, EmailHooks> $pending if it is empty, the change is done */
    public function update(Change $change, array $pending, string $state = 'stored'): void
    {
        $change->pending = $pending;
        $keepsState = in_array($change->state, ['paused', 'erased'], true) && ($pending || $change->lateJobs);
        $change->state = $keepsState ? $change->state : ($pending ? $state : 'done');
        // The id alone is not enough in a table that has lost its key.
        $this->db->execute(
            "update {prefix}kabar_changes set state = %s, pending = %s, late_jobs = nullif(%s, 'null'),
                due_at = unix_timestamp() + %d where id = %d and order_id = %d and refund_id = %d and occurrence = %d",
            $change->state,
            json_encode($pending, JSON_THROW_ON_ERROR),
            json_encode($change->lateJobs, JSON_THROW_ON_ERROR),
            self::SWEEP_DELAY,
            $change->id,
            $change->orderId,
            $change->refundId,
            $change->occurrence,
        );
    }

    /** Finishes a change whose jobs may still be in WooCommerce's queue. */
    public function finishEarly(Change $change): void
    {
        $change->lateJobs = [...$change->lateJobs ?? [], ...$change->deferredActions()];
        $this->update($change, []);
    }

    /**
     * Deletes the pending emails. The rows stay, because they number the order's later changes.
     *
     * @return int the number of changes that had any
     */
    public function erase(int $orderId): int
    {
        $this->db->lock($orderId, 15);
        try {
            // An unconfirmed refund is never mailed, and its notice is about money.
            $mayBeMailed = fn (Change $it): bool => $it->pending && $it->state !== 'unconfirmed';
            $changes = array_filter($this->of($orderId), $mayBeMailed);
            foreach ($changes as $change) {
                $change->state = 'erased';
                $this->finishEarly($change);
            }
            return count($changes);
        } finally {
            $this->db->unlock($orderId);
        }
    }

    /**
     * While the plugin was idle, WordPress may have run deferred jobs, so the sweep must not repeat their emails.
     * A job that is still queued finishes its change; the other changes get a notice.
     */
    public function pauseDeferred(): void
    {
        // Their jobs were lost in a crash. They must not be taken for the job of a change that was not recorded.
        $this->db->execute("update {prefix}kabar_changes set late_jobs = '[]'
            where not late_jobs <=> '[]' and due_at < unix_timestamp() - %d", DAY_IN_SECONDS);
        foreach ($this->where("state = 'stored' or state = 'done' and late_jobs <> '[]'") as $change) {
            if ($change->deferredActions() || $change->lateJobs) {
                $change->state = 'paused';
                $this->update($change, $change->pending);
            }
        }
    }

    /**
     * @param array<mixed> $arguments those of the deferred action
     * @return ?Change null if the change was made while the plugin was idle
     */
    public function ofJob(string $action, array $arguments): ?Change
    {
        $candidates = array_filter(
            is_numeric($arguments[0] ?? null) ? $this->of((int) $arguments[0]) : [],
            fn (Change $it): bool => isset($it->actions()[$action])
                && (!$it->refundId || $it->refundId === (int) $arguments[1]),
        );
        $waiting = array_filter($candidates, fn (Change $it): bool => isset($it->pending[$action]));
        // If the sweep was faster, the same keys prevent duplicates.
        $late = array_filter($candidates, fn (Change $it): bool => in_array($action, $it->lateJobs ?? [$action], true));
        $active = array_filter($waiting, fn (Change $it): bool => $it->state !== 'paused');
        return [...$active, ...$waiting, ...array_reverse($late)][0] ?? null;
    }

    /** That of the first change that can cause "New order", whichever change writes that email. */
    public function tokenOfNewOrder(Change $writer): string
    {
        $causes = "order_id = %d and (id = %d or to_status in ('on-hold', 'processing', 'completed'))";
        $first = 'order by ' . self::BY_AGE . ' limit 1';
        return $this->where("$causes $first", $writer->orderId, $writer->id)[0]->token ?? '';
    }

    /** Each change has a copy of its token, so only requests that are still running need this table. */
    public function pruneTokens(): void
    {
        $this->db->execute('delete from {prefix}kabar_tokens where created_at < unix_timestamp() - 600');
    }

    /** Requires the order's lock. If a request died while it saved, only the current status shows how far it got. */
    public function resolveInterruptedSave(int $orderId): void
    {
        $interrupted = "where order_id = %d and refund_id = 0 and state = 'saving'";
        $status = $this->storedStatus($orderId);
        $this->db->execute("delete from {prefix}kabar_changes $interrupted and to_status <> %s", $orderId, $status);
        $this->db->execute("update {prefix}kabar_changes set state = 'stored' $interrupted", $orderId);
    }

    /** @return list<Change> oldest first */
    public function of(int $orderId): array
    {
        return $this->where('order_id = %d order by ' . self::BY_AGE, $orderId);
    }

    /** @return list<int> the orders with a change that should have finished by now */
    public function dueOrders(int $limit): array
    {
        $due = $this->where(self::UNFINISHED . ' and due_at <= unix_timestamp() order by id limit %d', $limit);
        return array_values(array_unique(array_column($due, 'orderId')));
    }

    /**
     * Postpones the changes that it returns, so that one which always crashes PHP blocks no others.
     *
     * @return list<Change>
     */
    public function claimDue(int $orderId): array
    {
        $due = 'order_id = %d and ' . self::UNFINISHED . ' and due_at <= unix_timestamp()';
        $expire = "update {prefix}kabar_changes set state = 'expired'
            where $due and created_at < unix_timestamp() - %d";
        $this->db->execute($expire, $orderId, self::MAX_AGE_DAYS * DAY_IN_SECONDS);
        $changes = $this->where("$due order by " . self::BY_AGE, $orderId);
        $postpone = "update {prefix}kabar_changes set due_at = unix_timestamp() + %d where $due";
        $this->db->execute($postpone, self::SWEEP_DELAY, $orderId);
        return $changes;
    }

    /** The primary key chooses one token for requests that have neither the lock nor each other's record. */
    private function agreeOnToken(Change $change): string
    {
        $insert = 'insert ignore into {prefix}kabar_tokens (order_id, occurrence, token, created_at)
            values (%d, %d, %s, unix_timestamp())';
        $this->db->execute($insert, $change->orderId, $change->occurrence, $own = Change::newToken());
        // A locking read also sees the winner from inside another plugin's transaction.
        $select = 'select token from {prefix}kabar_tokens where order_id = %d and occurrence = %d lock in share mode';
        return $this->db->select($select, $change->orderId, $change->occurrence)[0]->token ?? $own;
    }

    /**
     * Looks for the change among those that other requests have made since the order had its first status.
     *
     * @param list<Change> $earlier newest first
     */
    private function sameChange(Change $change, array $earlier): ?Change
    {
        foreach ($earlier as $other) {
            if ($other->to === $change->to) {
                return $other;
            }
            if ($other->from === $change->from) {
                break;
            }
        }
        return null;
    }

    /** Bypasses the caches, which do not show another request's save. */
    private function storedStatus(int $orderId): string
    {
        $sql = OrderUtil::custom_orders_table_usage_is_enabled()
            ? 'select status from {prefix}wc_orders where id = %d'
            : 'select post_status as status from {prefix}posts where ID = %d';
        return OrderUtil::remove_status_prefix($this->db->select($sql, $orderId)[0]->status ?? '');
    }

    /** @return list<Change> */
    private function where(string $condition, int ...$values): array
    {
        return array_map(function (object $row): Change {
            $change = new Change((int) $row->order_id, $row->from_status, $row->to_status, (int) $row->refund_id);
            $change->id = (int) $row->id;
            $change->occurrence = (int) $row->occurrence;
            $change->token = $row->token;
            $change->blocker = $row->blocker;
            $change->lateJobs = json_decode($row->late_jobs ?? 'null', flags: JSON_THROW_ON_ERROR);
            $change->state = $row->state;
            $pending = json_decode($row->pending, true, flags: JSON_THROW_ON_ERROR);
            $change->pending = array_map(fn (array $hooks): EmailHooks => new EmailHooks(...$hooks), $pending);
            return $change;
        }, $this->db->select("select * from {prefix}kabar_changes where $condition", ...$values));
    }
}
