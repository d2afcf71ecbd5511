<?php

declare(strict_types=1);

namespace Kabar\SystemTests;

/** The folder of the example, and data for its tests. */
final class Example
{
    public const FOLDER = __DIR__ . '/../../../../../../examples/symfony-mailer';
    public const LOGO = self::FOLDER . '/../../docs/images/receipt.png';
    public const PDF = "%PDF-1.7\n\xE2\xE3\xCF\xD3\n";

    /** Returns the README's first code block in this language. */
    public static function readmeBlock(string $language): string
    {
        preg_match("/```$language\n(.*?)```/s", file_get_contents(self::FOLDER . '/README.md'), $block);
        return $block[1];
    }

    public static function newAddress(): string
    {
        return 'php-' . bin2hex(random_bytes(6)) . '@customers.kabar.example';
    }
}
