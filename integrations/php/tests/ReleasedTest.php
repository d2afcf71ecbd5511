<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use App\Mail\KabarTransport as Released;
use Closure;
use Illuminate\Mail\Message;
use Illuminate\Support\Facades\Mail;
use Symfony\Component\Mime\Part\DataPart;

/** The package must accept every email that the file of 0.5.0 accepts, under the same keys. */
final class ReleasedTest extends LaravelCase
{
    public function testPackageRepeatsTheKeysAndLabels(): void
    {
        $recipients = ['upgrade-1' => ucfirst($this->to), ' 注文  2 ' => 'sari@BÜcher.example', 0 => $this->to];
        foreach ($recipients as $key => $to) {
            $this->to = $to;
            $this->send(headers: ['x-kabar-key' => "$key", 'X-Kabar-Kind' => 'note', 'X-Kabar-Reference' => '0']);

            [$released, $package] = array_slice(parent::rows(), -2);
            $this->assertEquals(['message' => null] + $released, ['message' => null] + $package);
        }
    }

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

        [$released, $package] = parent::rows();
        $this->assertCount(20, $package['attachments']);
        $this->assertTrue(['key' => null] + $released === ['key' => null] + $package, 'Only the keys differ');
    }

    public function testHeadersThatKabarWouldRejectCostNoEmail(): void
    {
        $this->send(headers: ['X-Note' => str_repeat(str_repeat('x', 63) . ' ', 4096)]);

        $this->assertCount(2, array_column(array_column(parent::rows(), 'message'), 'text'));
    }

    public function testTextBecomesValidUtf8(): void
    {
        $stream = fopen('php://memory', 'w+');
        fwrite($stream, "<p>\xA3\xF3d\x9F</p>");
        $this->send(fn (Message $m) =>
            $m->text(iconv('UTF-8', 'ISO-2022-JP', 'ご注文'), 'iso-2022-jp')->html($stream, 'windows-1250'));
        $this->send(fn (Message $m) => $m->subject("Caf\xE9")->text("Caf\xE9 au lait")->html('é', 'no-such-charset'));
        $this->send(fn (Message $m) => $m->text(''));

        [$converted, $repaired, $empty] = array_column($this->rows(), 'message');
        $this->assertSame(['ご注文', '<p>Łódź</p>'], [$converted['text'], $converted['html']]);
        $this->assertSame(['Caf�', 'Caf� au lait', 'é'], [$repaired['subject'], $repaired['text'], $repaired['html']]);
        $this->assertSame($empty['subject'], $empty['text']);
    }

    public function testImagesAreFoundByNameOrContentId(): void
    {
        $this->send(function (Message $m): void {
            $m->embedData('first', 'qr code', 'image/webp');
            $m->embedData('first', 'qr code', 'image/webp');
            $m->attachData('not embedded', 'qr', ['mime' => 'image/webp']);
            $m->addPart((new DataPart('second', null, 'image/webp'))->setContentId('own@shop')->asInline());
            $m->html('<img src="cid:qr code"><img src="cid:qr%20code"><td style="background:url(cid:own@shop)">');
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

    /** Sends it with the file, and then with the package. */
    protected function send(?Closure $change = null, array $headers = []): void
    {
        require_once Example::RELEASED;
        $before = count(parent::rows());
        Mail::setSymfonyTransport(new Released(app('db'), config('app.key'), null, logger()));
        parent::send($change, $headers);
        Mail::forgetMailers();
        parent::send($change, $headers);
        $this->assertCount($before + 2, parent::rows());
    }

    /** Returns only the file's rows. */
    protected function rows(): array
    {
        return array_column(array_chunk(parent::rows(), 2), 0);
    }
}
