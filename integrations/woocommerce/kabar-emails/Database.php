<?php

declare(strict_types=1);

namespace KabarEmails;

use RuntimeException;
use Throwable;

/** Runs SQL on WordPress's connection. `{prefix}` in a statement is the current site's table prefix. */
final class Database
{
    public function createTables(): void
    {
        $script = file_get_contents(__DIR__ . '/mysql.sql');
        $this->execute('create table if not exists ' . explode('create table ', $script)[1]);
        $this->execute("create table if not exists {prefix}kabar_changes (
            id          bigint unsigned not null auto_increment primary key,
            order_id    bigint unsigned not null,
            refund_id   bigint unsigned not null, -- 0 for a change of status
            from_status varchar(64) not null,
            to_status   varchar(64) not null,
            occurrence  bigint unsigned not null,
            state       varchar(11) not null, -- saving, refunding, stored, unconfirmed, expired or done
            pending     longtext not null, -- JSON: the email hooks of each action that has not finished
            created_at  bigint not null,
            due_at      bigint not null,
            index (order_id), index (state, due_at)) engine = InnoDB");
        $this->execute("create table if not exists {prefix}kabar_emails (
            email_key  varchar(190) character set ascii not null primary key,
            order_id   bigint unsigned not null,
            title      text not null,
            state      varchar(9) not null, -- kabar; or, if WordPress had to send it, sending, sent or failed
            outbox_id  bigint,
            reason     text, -- why WordPress had to send it
            unseen     boolean not null default false, -- whether a notice shows that reason
            created_at bigint not null,
            index (order_id), index (unseen)) engine = InnoDB default character set utf8mb4");
    }

    public function keepsOutcomes(): bool
    {
        return (bool) $this->select("show columns from kabar_outbox like 'outcome'");
    }

    /** Upgrades an older table. New rows wait while this waits for a lock, as during a backup, so it gives up soon. */
    public function addOutcomeColumn(): void
    {
        if ($this->keepsOutcomes()) {
            return;
        }
        $timeout = (int) $this->select('select @@lock_wait_timeout as seconds')[0]->seconds;
        $this->execute('set lock_wait_timeout = 3');
        try {
            $this->execute('alter table kabar_outbox add column outcome text');
        } finally {
            $this->execute('set lock_wait_timeout = %d', $timeout);
        }
    }

    /** @return int the number of affected rows */
    public function execute(string $sql, int|string ...$values): int
    {
        global $wpdb;
        $sql = str_replace('{prefix}', $wpdb->prefix, $sql);
        $suppressed = $wpdb->suppress_errors(); // WordPress would log the statement, which may hold an email
        $result = $wpdb->query($values ? $wpdb->prepare($sql, $values) : $sql);
        $wpdb->suppress_errors($suppressed);
        return $result === false ? throw new RuntimeException($wpdb->last_error) : (int) $result;
    }

    /** @return list<object> */
    public function select(string $sql, int|string ...$values): array
    {
        $this->execute($sql, ...$values);
        return $GLOBALS['wpdb']->last_result;
    }

    /** @return int the new row's id */
    public function insert(string $sql, int|string ...$values): int
    {
        $this->execute($sql, ...$values);
        return (int) $GLOBALS['wpdb']->insert_id;
    }

    /**
     * Takes a named lock, because starting a transaction would commit one that another plugin has open.
     * A request may take it repeatedly, and the server releases it when PHP dies.
     */
    public function lock(int $orderId, int $seconds): bool
    {
        $lock = fn (): array => $this->select('select get_lock(%s, %d) as taken', $this->lockName($orderId), $seconds);
        return (bool) $this->attempt(fn (): ?string => $lock()[0]->taken);
    }

    public function unlock(int $orderId): void
    {
        $this->attempt(fn (): int => $this->execute('do release_lock(%s)', $this->lockName($orderId)));
    }

    /** Logs a failure and returns null: the plugin's records must not fail a payment or stop an email. */
    public function attempt(callable $work): mixed
    {
        try {
            return $work();
        } catch (Throwable $failure) {
            $text = "{$failure->getMessage()} ({$failure->getFile()}:{$failure->getLine()})";
            function_exists('wc_get_logger') ? wc_get_logger()->error($text, ['source' => 'kabar']) : error_log($text);
            return null;
        }
    }

    private function lockName(int $orderId): string
    {
        return 'kabar-' . md5(DB_NAME . " {$GLOBALS['wpdb']->prefix} $orderId");
    }
}
