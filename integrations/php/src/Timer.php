<?php

declare(strict_types=1);

namespace Kabar\Mailer;

/**
 * @internal A period that outlasts a request, as the time of an empty temporary file.
 * The application's cache would not do: it may be a table, and cost a query per email.
 */
final class Timer
{
    /** @var array<string, int> the start times of the files that this process could not write */
    private static array $unwritten = [];

    private readonly string $file;

    public function __construct(string $name, private readonly int $seconds)
    {
        $user = function_exists('posix_geteuid') ? posix_geteuid() : PHP_SAPI; // only its owner can touch the file
        $this->file = sys_get_temp_dir() . '/kabar-timer-' . hash('xxh128', __DIR__ . " $user $name");
    }

    public function isRunning(): bool
    {
        clearstatcache();
        $start = self::$unwritten[$this->file] ?? (@is_file($this->file) ? (int) @filemtime($this->file) : 0);
        return abs(time() - $start) < $this->seconds;
    }

    public function start(): void
    {
        if (isset(self::$unwritten[$this->file]) || !@touch($this->file)) {
            self::$unwritten[$this->file] = time();
        }
    }
}
