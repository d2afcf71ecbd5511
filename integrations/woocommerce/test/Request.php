<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use RuntimeException;
use Throwable;

/** Runs code in a forked process with its own database connection, so that it leaves no hook or cache behind. */
final class Request
{
    private readonly int $pid;
    private readonly string $file;

    public function __construct(callable $work)
    {
        global $wpdb;
        $this->file = tempnam(sys_get_temp_dir(), 'kabar-request');
        $wpdb?->close();
        $this->pid = pcntl_fork();
        $wpdb?->db_connect();
        if ($this->pid === 0) {
            try {
                $wpdb && wp_cache_flush();
                file_put_contents($this->file, serialize($work()));
                exit(0);
            } catch (Throwable $failure) {
                fwrite(STDERR, "$failure\n");
                exit(1);
            }
        }
    }

    public static function run(callable $work): mixed
    {
        return (new self($work))->result();
    }

    /** Kills this process just before one of its next writes to the database. */
    public static function dieAtWrite(int $number, string $pattern = ''): void
    {
        self::onWrite(function (string $sql) use (&$number, $pattern): void {
            if (preg_match("/$pattern/is", $sql) && --$number === 0) {
                posix_kill(getmypid(), SIGKILL);
            }
        });
    }

    public static function onWrite(callable $listener): void
    {
        add_filter('query', function (string $sql) use ($listener): string {
            preg_match('/^\s*(insert|update|delete|replace)/i', $sql) && $listener($sql);
            return $sql;
        });
    }

    /** @return mixed what the code returned, or 'killed' */
    public function result(): mixed
    {
        pcntl_waitpid($this->pid, $status);
        $result = file_get_contents($this->file);
        unlink($this->file);
        if (pcntl_wifsignaled($status) && pcntl_wtermsig($status) === SIGKILL) {
            return 'killed';
        }
        if ($status !== 0) {
            throw new RuntimeException('A request failed');
        }
        return $result === '' ? null : unserialize($result); // WordPress may end a request with exit
    }
}
