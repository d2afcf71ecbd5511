<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use PHPMailer\PHPMailer\PHPMailer;
use RuntimeException;
use WP_Error;

/** Starts the prepared WordPress without cron and HTTP requests, and saves and restores its tables. */
final class Installation
{
    public const PLUGIN = 'kabar-emails/kabar-emails.php';

    public function __construct(
        public readonly string $folder,
        public readonly string $storage,
        public readonly Mailpit $mailpit,
    ) {
    }

    /** @param array<string, mixed> $constants */
    public function request(callable $work, array $constants = []): mixed
    {
        return Request::run(function () use ($work, $constants): mixed {
            $this->start($constants);
            return $work();
        });
    }

    public function database(callable $work): mixed
    {
        return $this->request(fn (): mixed => $work($GLOBALS['wpdb']), ['SHORTINIT' => true, 'WP_INSTALLING' => true]);
    }

    public function dropTables(): void
    {
        $this->database(function (\wpdb $db): void {
            $tables = $db->get_col('show tables');
            if ($tables && !in_array('kabar_check', $tables, true)) {
                throw new RuntimeException('The check deletes tables. Give wp-config.php an empty database.');
            }
            $db->query('create table if not exists kabar_check (name varchar(99) primary key, result longblob)');
            $db->query("delete from kabar_check where name like '$this->storage/%'");
            $this->drop($db, $db->prefix);
        });
    }

    public function saveTables(): void
    {
        $this->copyTables('', $this->storage);
    }

    /** The arguments are the names of copies; the shop itself has the empty name. */
    public function copyTables(string $from, string $to): void
    {
        $this->database(fn (\wpdb $db) => $this->copy($db, "$from$db->prefix", "$to$db->prefix"));
    }

    /** kabar_outbox stays, so Kabar may run all the time, or only for the comparison. */
    public function restoreTables(bool $withPlugin): void
    {
        $this->copyTables($this->storage, '');
        if ($withPlugin) {
            $link = "$this->folder/wp-content/plugins/kabar-emails";
            file_exists($link) || symlink(dirname(__DIR__) . '/kabar-emails', $link);
            $this->request(function (): void {
                self::activate(self::PLUGIN);
                self::skipTest();
            });
        }
    }

    /** As if Kabar had delivered the test email of a first installation. */
    public static function skipTest(): void
    {
        update_option('kabar_emails_site', ['awaits_test' => false] + get_option('kabar_emails_site'));
    }

    public static function activate(string $plugin): void
    {
        require_once ABSPATH . 'wp-admin/includes/admin.php';
        $error = activate_plugin($plugin);
        if ($error) {
            throw new RuntimeException("$plugin: {$error->get_error_message()}");
        }
    }

    /** @param array<string, mixed> $result */
    public function saveResult(string $name, array $result): void
    {
        $row = ['name' => "$this->storage/$name", 'result' => json_encode($result)];
        $this->database(fn (\wpdb $db): int => $db->replace('kabar_check', $row));
    }

    /** @return array<string, array<string, mixed>> by name */
    public function results(): array
    {
        $sql = "select substring_index(name, '/', -1) as name, result from kabar_check
            where name like '$this->storage/%'";
        $rows = $this->database(fn (\wpdb $db): array => $db->get_results($sql));
        return array_map(fn (string $json): array => json_decode($json, true), array_column($rows, 'result', 'name'));
    }

    /** @param array<string, mixed> $constants */
    private function start(array $constants): void
    {
        $_SERVER += ['HTTP_HOST' => 'shop.test', 'SERVER_NAME' => 'shop.test', 'REQUEST_URI' => '/'];
        $_SERVER += ['REQUEST_METHOD' => 'GET', 'REMOTE_ADDR' => '127.0.0.1'];
        $constants += ['DISABLE_WP_CRON' => true, 'WP_HTTP_BLOCK_EXTERNAL' => true, 'WP_MEMORY_LIMIT' => '512M'];
        array_map(define(...), array_keys($constants), $constants);
        // The tracking plugin downloads logos with file_get_contents, which WordPress cannot block.
        array_map(stream_wrapper_unregister(...), ['http', 'https', 'ftp', 'ftps']);
        require_once "$this->folder/wp-includes/plugin.php";
        add_filter('pre_http_request', fn (): WP_Error => new WP_Error('blocked', 'HTTP is off'), PHP_INT_MAX);
        add_filter('pre_option_woocommerce_allow_tracking', fn (): string => 'no');
        add_filter('action_scheduler_allow_async_request_runner', fn (): bool => false);
        add_action('phpmailer_init', function (PHPMailer $mailer): void {
            $mailer->isSMTP();
            [$mailer->Host, $mailer->Port] = ['127.0.0.1', $this->mailpit->smtpPort];
        });
        add_filter('woocommerce_defer_transactional_emails', fn (): bool => defined('DEFER_EMAILS'));
        Shop::customize();
        require "$this->folder/wp-load.php";
    }

    private function copy(\wpdb $db, string $from, string $to): void
    {
        $this->drop($db, $to);
        foreach ($this->tables($db, $from) as $table) {
            $copy = $to . substr($table, strlen($from));
            $db->query("create table $copy like $table");
            $db->query("insert into $copy select * from $table");
        }
    }

    private function drop(\wpdb $db, string $prefix): void
    {
        array_map(fn (string $table): bool => $db->query("drop table $table"), $this->tables($db, $prefix));
    }

    /** @return list<string> */
    private function tables(\wpdb $db, string $prefix): array
    {
        return $db->get_col($db->prepare('show tables like %s', $db->esc_like($prefix) . '%'));
    }
}
