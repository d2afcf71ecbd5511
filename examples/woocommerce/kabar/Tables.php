<?php

declare(strict_types=1);

namespace Kabar;

use RuntimeException;
use wpdb;

/** Writes kabar_outbox, and the plugin's record of what it has reported and what the sweep must check. */
final class Tables
{
    /** Seconds after an order's last save, by which that request has finished or died. */
    private const SWEEP_DELAY = 120;

    private readonly string $orders;

    public function __construct(private readonly wpdb $db)
    {
        $this->orders = "{$db->prefix}kabar_orders";
    }

    public function create(): void
    {
        $script = file_get_contents(__DIR__ . '/mysql.sql');
        $this->query('create table if not exists ' . explode('create table ', $script)[1]);
        $this->query("create table if not exists $this->orders (
            id bigint unsigned primary key, reported text, due_at bigint, index (due_at)) engine = InnoDB");
    }

    public function schedule(int $id): void
    {
        $this->query("insert into $this->orders (id, due_at) values (%d, unix_timestamp() + %d)
            on duplicate key update due_at = values(due_at)", $id, self::SWEEP_DELAY);
    }

    public function makeAllDue(): void
    {
        $this->query("update $this->orders set due_at = unix_timestamp() where due_at is not null");
    }

    /** @return list<int> in random order, so that orders that always fail block no others */
    public function due(int $limit): array
    {
        $sql = "select id from $this->orders where due_at <= unix_timestamp() order by rand() limit %d";
        return array_map(intval(...), array_column($this->query($sql, $limit), 'id'));
    }

    public function reported(int $id): Reported
    {
        $json = $this->query("select reported from $this->orders where id = %d", $id)[0]->reported ?? '{}';
        return new Reported(...json_decode($json, true));
    }

    /**
     * Inserts before it records: a crash in between repeats reports, which Kabar ignores. Takes a named lock, because
     * starting a transaction would commit one that another plugin has open.
     *
     * @param callable(Reported, bool): list<array{string, array<string, mixed>}> $compare returns types and payloads
     */
    public function report(int $id, callable $compare): void
    {
        $lock = 'kabar-' . md5(DB_NAME . ".$this->orders.$id");
        if (!$this->query('select get_lock(%s, 5) as locked', $lock)[0]->locked) {
            throw new RuntimeException('Another request has locked it for 5 seconds');
        }
        try {
            $due = $this->query("select due_at from $this->orders where id = %d and due_at <= unix_timestamp()", $id);
            $reported = $this->reported($id);
            foreach ($compare($reported, $due !== []) as [$type, $payload]) {
                $json = json_encode($payload, JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);
                $this->query('insert into kabar_outbox (type, payload) values (%s, %s)', $type, $json);
            }
            $record = "update $this->orders set reported = %s, due_at = nullif(due_at, %d) where id = %d";
            $this->query($record, json_encode($reported, JSON_THROW_ON_ERROR), $due[0]->due_at ?? 0, $id);
        } finally {
            $this->query('select release_lock(%s)', $lock);
        }
    }

    /** @return list<object> */
    private function query(string $sql, int|string ...$values): array
    {
        if ($this->db->query($values ? $this->db->prepare($sql, $values) : $sql) === false) {
            throw new RuntimeException($this->db->last_error);
        }
        return $this->db->last_result;
    }
}
