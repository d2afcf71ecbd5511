<?php

declare(strict_types=1);

namespace KabarEmails;

use RuntimeException;
use Throwable;

/** Runs SQL on WordPress's connection. `{prefix}` in a statement is the current site's table prefix. */
final class Database
{
    /** In place of an order's id, for work on the whole site. */
    public const SITE_LOCK = 0;
    public const ALERT_LOCK = -1;

    public function hasColumn(string $table, string $column): bool
    {
        return (bool) $this->select("show columns from $table like %s", $column);
    }

    /** Moving a site can drop a table's keys and AUTO_INCREMENT. Each new row then has the id 0. */
    public function hasLostItsKey(string $table): bool
    {
        $columns = $this->select("show columns from $table where `Key` = 'PRI' or Field = 'id'");
        $columns = array_column($columns, null, 'Field');
        unset($columns['my_row_id']); // MySQL's invisible substitute for a key
        $intact = isset($columns['id'])
            ? in_array($columns['id']->Key, ['PRI', 'UNI'], true) && $columns['id']->Extra === 'auto_increment'
            : (bool) $columns;
        return !$intact && !isset($this->select("show create table $table")[0]->View); // a view shows no keys
    }

    /** @return int the number of affected rows */
    public function execute(string $sql, int|string ...$values): int
    {
        global $wpdb;
        $sql = str_replace('{prefix}', $wpdb->prefix, $sql);
        $suppressed = $wpdb->suppress_errors(); // WordPress would log the statement, which may hold an email
        // phpcs:ignore WordPress.DB, PluginCheck.Security.DirectDB -- the plugin's own statements; values are prepared
        $result = $wpdb->query($values ? $wpdb->prepare($sql, $values) : $sql);
        $wpdb->suppress_errors($suppressed);
        return $result === false ? throw new RuntimeException(esc_html($wpdb->last_error)) : (int) $result;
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
            $text = html_entity_decode($failure->getMessage()) . " ({$failure->getFile()}:{$failure->getLine()})";
            // phpcs:ignore WordPress.PHP.DevelopmentFunctions -- the only log without WooCommerce
            function_exists('wc_get_logger') ? wc_get_logger()->error($text, ['source' => 'kabar']) : error_log($text);
            return null;
        }
    }

    private function lockName(int $orderId): string
    {
        return 'kabar-' . md5(DB_NAME . " {$GLOBALS['wpdb']->prefix} $orderId");
    }
}
