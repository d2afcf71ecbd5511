<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Illuminate\Mail\Message;
use Symfony\Component\Mime\Part\DataPart;

/** The package takes apart an email that has no usable MIME form. */
final class FieldsTest extends LaravelCase
{
    public function testEmailAtEveryLimitIsTakenApart(): void
    {
        $this->send(function (Message $m): void {
            $m->subject('Hi')->html($html = '<img src="cid:logo@shop">')->replyTo('help@shop.example', 'Müller, "Jo"');
            $m->text(str_repeat("\xE9", intdiv(self::MIB - strlen("Hi$html"), 2)), 'iso-8859-1');
            $file = str_repeat('x', self::MIB / 4);
            $m->addPart((new DataPart($file, 'logo', 'image/webp'))->setContentId('logo@shop'));
            array_map(fn (int $n) => $m->attachData($file, "$n.txt"), range(2, 20));
            $m->attachData('', 'empty.csv');
            $m->getHeaders()->addIdHeader('References', ['a@shop.example', 'b@shop.example']);
        });

        [$row, $again] = parent::rows();
        $this->assertTrue(['key' => null] + $row === ['key' => null] + $again, 'Only the keys differ');
        $this->assertTrue($row['message'] === [
            'subject' => 'Hi',
            'text' => str_repeat('é', 524_274),
            'html' => '<img src="cid:logo@shop">',
            'fromName' => 'Toko Sari',
            'replyTo' => '"Müller, \"Jo\"" <help@shop.example>',
            'headers' => ['References' => '<a@shop.example> <b@shop.example>'],
        ], 'The message has all its fields');
        $content = ['content' => base64_encode(str_repeat('x', self::MIB / 4))];
        $file = fn (int $n): array => ['name' => "$n.txt", 'contentType' => 'application/octet-stream'] + $content;
        $logo = ['name' => 'logo', 'contentType' => 'image/webp', 'contentId' => 'logo@shop'] + $content;
        $this->assertTrue($row['attachments'] === [$logo, ...array_map($file, range(2, 20))], 'All files are intact');
    }

    public function testHeadersThatKabarWouldRejectCostNoEmail(): void
    {
        $this->send();

        $this->assertSame(
            ['subject' => 'Hello', 'text' => 'Some text', 'fromName' => 'Toko Sari'],
            $this->rows()[0]['message'],
        );
    }

    public function testTextBecomesValidUtf8(): void
    {
        $stream = fopen('php://memory', 'w+');
        fwrite($stream, "<p>\xA3\xF3d\x9F</p>");
        $this->send(fn (Message $m) =>
            $m->text(iconv('UTF-8', 'ISO-2022-JP', 'ご注文'), 'iso-2022-jp')->html($stream, 'windows-1250'));
        $this->send(fn (Message $m) => $m->subject("Caf\xE9")->text("Caf\xE9 au lait")->html('é', 'no-such-charset'));

        [$converted, $repaired] = array_column($this->rows(), 'message');
        $this->assertSame(['ご注文', '<p>Łódź</p>'], [$converted['text'], $converted['html']]);
        $this->assertSame(['Caf�', 'Caf� au lait', 'é'], [$repaired['subject'], $repaired['text'], $repaired['html']]);
    }

    public function testEmptyBodyCostsNoEmail(): void
    {
        parent::send(fn (Message $m) => $m->text(''));

        $this->assertStringContainsString('Subject: Hello', Example::mime(parent::rows()[0]));
    }

    public function testImagesAreFoundByNameOrContentId(): void
    {
        $this->send(function (Message $m): void {
            $m->embedData('first', 'qr code', 'image/webp');
            $m->embedData('first', 'qr code', 'image/webp');
            $m->attachData('not embedded', 'qr', ['mime' => 'image/webp']);
            $m->addPart((new DataPart('second', null, 'image/webp'))->setContentId('own@shop')->asInline());
            $m->html('<img src="cid:qr code"><img src="cid:qr code"><td style="background:url(cid:own@shop)">');
        });

        [$row] = $this->rows();
        [$first, $plain, $second] = $row['attachments'];
        $id = $first['contentId'];
        $this->assertMatchesRegularExpression('/^[\w@]+$/', $id);
        $this->assertSame(
            "<img src=\"cid:$id\"><img src=\"cid:$id\"><td style=\"background:url(cid:own@shop)\">",
            $row['message']['html'],
        );
        $this->assertSame(['qr', null], [$plain['name'], $plain['contentId'] ?? null]);
        $this->assertSame('own@shop', $second['contentId']);
    }

    public function testEmptyAttachmentIsOmittedWithAWarning(): void
    {
        $this->send(fn (Message $m) => $m->attachData('', 'export.csv'));

        $this->assertArrayNotHasKey('attachments', $this->rows()[0]);
        $this->assertStringContainsString('empty attachment', $this->log());
    }

    /** Sends it as it is, and then with a header that is too large for Kabar. */
    protected function send(?Closure $change = null, array $headers = []): void
    {
        $before = count(parent::rows());
        parent::send($change, $headers);
        parent::send($change, $headers + ['X-Note' => str_repeat(str_repeat('x', 63) . ' ', 4096)]);
        $this->assertCount($before + 2, parent::rows());
    }

    /** Returns only the second row of each email. */
    protected function rows(): array
    {
        return array_column(array_chunk(parent::rows(), 2), 1);
    }
}
