<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

/** Kabar has stored keys like these. Never change them, or a repeated email would be sent again. */
final class KeysTest extends LaravelCase
{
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
}
