<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

/** The folder of the package, and data for its tests. */
final class Example
{
    public const FOLDER = __DIR__ . '/..';
    public const LOGO = __DIR__ . '/logo.png';
    public const PDF = "%PDF-1.7\n\xE2\xE3\xCF\xD3\n";

    /** Returns the README's PHP block that starts with these words. */
    public static function readmeBlock(string $start): string
    {
        preg_match("/```php\n *($start.*?)```/s", file_get_contents(self::FOLDER . '/README.md'), $block);
        return $block[1];
    }

    /** @param array<string, mixed> $row */
    public static function mime(array $row): string
    {
        return base64_decode($row['message']['mime']);
    }

    /**
     * @param array<string, mixed> $row
     * @return array<string, mixed> with the key less its hash, unless it is random
     */
    public static function labels(array $row): array
    {
        $row['key'] = preg_replace('/(^[0-9a-f]{32})?-[0-9a-f]{16}$/', '', $row['key']);
        return array_filter(array_diff_key($row, array_flip(['to', 'message', 'attachments'])));
    }

    /** Returns PHP's error log, and empties it. */
    public static function takeErrorLog(): string
    {
        $log = file_get_contents(ini_get('error_log'));
        file_put_contents(ini_get('error_log'), '');
        return $log;
    }

    public static function advanceTimers(int $seconds): void
    {
        clearstatcache();
        foreach (glob(sys_get_temp_dir() . '/kabar-timer-*') as $file) {
            touch($file, filemtime($file) - $seconds);
        }
    }

    public static function newAddress(): string
    {
        return 'php-' . bin2hex(random_bytes(6)) . '@customers.kabar.example';
    }
}
