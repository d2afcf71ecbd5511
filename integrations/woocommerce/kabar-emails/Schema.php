<?php

declare(strict_types=1);

namespace KabarEmails;

/** Creates the tables, and alters those of older versions in a way that lets these versions still use them. */
final class Schema
{
    public const VERSION = 3;

    public function __construct(private readonly Database $db)
    {
    }

    /** @return list<string> the tables of one site */
    public static function tables(string $prefix): array
    {
        return ["{$prefix}kabar_changes", "{$prefix}kabar_tokens", "{$prefix}kabar_emails", "{$prefix}kabar_choices"];
    }

    public function install(): void
    {
        $script = file_get_contents(__DIR__ . '/mysql.sql');
        $this->db->execute('create table if not exists ' . explode('create table ', $script)[1]);
        $this->createTables('{prefix}');
    }

    /** @return list<string> this site's tables that have lost their keys, without the prefix */
    public function damaged(): array
    {
        $isDamaged = fn (string $table): bool => $this->db->hasLostItsKey("{prefix}$table");
        return array_values(array_filter(self::tables(''), $isDamaged));
    }

    /**
     * Copies each damaged table into a new one, which numbers the rows with the id 0 and drops repeated keys.
     * Only for the activation, when no other request writes to them.
     */
    public function repair(): void
    {
        [$new, $old] = ['{prefix}kabar_new_', '{prefix}kabar_old_'];
        $dropCopies = 'drop table if exists ' . implode(', ', [...self::tables($new), ...self::tables($old)]);
        foreach ($this->damaged() as $table) {
            $this->db->execute($dropCopies);
            $this->createTables($new);
            $columns = implode(', ', array_column($this->db->select("show columns from $new$table"), 'Field'));
            $order = $table === 'kabar_changes' ? 'order by ' . Changes::BY_AGE : '';
            $values = preg_replace('/^id,/', 'nullif(id, 0),', $columns);
            $this->db->execute("insert ignore into $new$table ($columns) select $values from {prefix}$table $order");
            $this->db->execute("rename table {prefix}$table to $old$table, $new$table to {prefix}$table");
            $this->db->execute($dropCopies);
        }
    }

    private function createTables(string $prefix): void
    {
        $this->db->execute("create table if not exists {$prefix}kabar_changes (
            id          bigint unsigned not null auto_increment primary key,
            order_id    bigint unsigned not null,
            refund_id   bigint unsigned not null, -- 0 for a change of status
            from_status varchar(64) not null,
            to_status   varchar(64) not null,
            occurrence  bigint unsigned not null,
            state       varchar(11) not null, -- saving, refunding, stored, unconfirmed, paused, expired, erased or done
            pending     longtext not null, -- JSON: the email hooks of each action that has not finished
            created_at  bigint not null,
            due_at      bigint not null,
            index (order_id), index (state, due_at)) engine = InnoDB");
        $this->db->execute("create table if not exists {$prefix}kabar_tokens (
            order_id   bigint unsigned not null,
            occurrence bigint unsigned not null,
            token      char(16) not null,
            created_at bigint not null,
            primary key (order_id, occurrence)) engine = InnoDB");
        $this->db->execute("create table if not exists {$prefix}kabar_emails (
            email_key  varchar(190) not null primary key,
            order_id   bigint unsigned not null, -- 0 for a test
            title      text not null,
            state      varchar(9) not null, -- kabar; or, without it, sending, sent or failed
            outbox_id  bigint,
            reason     text, -- why Kabar did not get it, or that it failed there at first
            unseen     boolean not null default false, -- whether a notice may show it
            created_at bigint not null,
            index (order_id), index (unseen)) engine = InnoDB default character set utf8mb4");
        $this->db->execute("create table if not exists {$prefix}kabar_choices (
            name   varchar(190) not null primary key, -- the key of an email, or ORDER/prefix
            choice text not null -- why WordPress sends that email, if it does; or the prefix of the reference
            ) engine = InnoDB default character set utf8mb4");

        $this->alterUnlessItHas("{$prefix}kabar_changes", 'token', "
            add column token varchar(16) not null default '',
            add column blocker varchar(64) not null default '',
            add column late_jobs text");
        // If one column is ASCII and another is not, wpdb rejects every statement that is not ASCII.
        $this->alterUnlessItHas("{$prefix}kabar_emails", 'delivery', "
            modify email_key varchar(190) not null,
            add column recipient text,
            add column delivery varchar(99) not null default '',
            add column has_row boolean not null default true,
            add index (has_row, delivery)");
    }

    public function addOutcomeColumn(): void
    {
        $this->alterUnlessItHas('kabar_outbox', 'outcome', 'add column outcome text');
    }

    /** New rows wait while this waits for a lock, as during a backup, so it gives up soon. */
    private function alterUnlessItHas(string $table, string $column, string $changes): void
    {
        if ($this->db->hasColumn($table, $column)) {
            return;
        }
        $timeout = (int) $this->db->select('select @@lock_wait_timeout as seconds')[0]->seconds;
        $this->db->execute('set lock_wait_timeout = 3');
        try {
            $this->db->execute("alter table $table $changes");
        } finally {
            $this->db->execute('set lock_wait_timeout = %d', $timeout);
        }
    }
}
