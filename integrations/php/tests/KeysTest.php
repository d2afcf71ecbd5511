<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Dotenv\Dotenv;
use Illuminate\Support\Facades\DB;
use PHPUnit\Framework\Attributes\TestWith;

/** Kabar has stored keys like these. Never change them, or a repeated email would be sent again. */
final class KeysTest extends LaravelCase
{
    private const APP_KEY = 'base64:+/8AAQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0=';
    private const QUOTED = '\'a $b #c ${d} \\n "e" 0123456789abc\'';

    public function testKeyAndLabelsAreThoseOfEveryRelease(): void
    {
        $cases = [
            ['upgrade-1', 'Php-Keys@customers.kabar.example', 'upgrade-1-1f8debd6986778eb'],
            [' 注文  2 ', 'sari@BÜcher.example', '注文  2-09190050601f239f'],
            ['0', 'php-zero@customers.kabar.example', '0-aecca11ef313e059'],
        ];
        foreach ($cases as [$given, $this->to, $key]) {
            $this->send(headers: ['x-kabar-key' => $given, 'X-Kabar-Kind' => 'note', 'X-Kabar-Reference' => '0']);

            [$row] = array_slice($this->rows(), -1);
            unset($row['message']);
            $this->assertEquals(['key' => $key, 'to' => $this->to, 'kind' => 'note', 'reference' => '0'], $row);
        }
    }

    #[TestWith(['APP_KEY=' . self::APP_KEY, '4b17326762b7dadd'])]
    #[TestWith(["KABAR_KEY_SALT=\nAPP_KEY=" . self::APP_KEY, '4b17326762b7dadd'])]
    #[TestWith(["APP_KEY=rotated\nKABAR_KEY_SALT=" . self::APP_KEY, '4b17326762b7dadd'])]
    #[TestWith(['APP_KEY=' . self::QUOTED, 'f4d27b7668188717'])]
    #[TestWith(["APP_KEY=rotated\nKABAR_KEY_SALT=" . self::QUOTED, 'f4d27b7668188717'])]
    #[TestWith(['APP_KEY=', '2c41d9de64d6b8d4'])]
    #[TestWith(['', '2c41d9de64d6b8d4'])]
    public function testSecretAndItsCopyInTheSaltGiveTheReleasedKey(string $envFile, string $hash): void
    {
        [$environment, $secret] = [$_ENV, config('app.key')];
        $this->to = 'sari@customers.kabar.example';
        DB::beginTransaction();
        try {
            $_ENV = Dotenv::parse($envFile) + $_ENV;
            config(['app.key' => env('APP_KEY')]);
            config(['mail.mailers.kabar' => require Example::FOLDER . '/config/laravel.php']);
            $_ENV = $environment; // as after config:cache

            $this->send(headers: ['X-Kabar-Key' => 'upgrade']);

            $this->assertSame(["upgrade-$hash"], array_column($this->rows(), 'key'));
        } finally {
            DB::rollBack();
            config(['app.key' => $secret]);
        }
    }
}
