<?php

declare(strict_types=1);

namespace Kabar\SystemTests;

use App\Mail\KabarTransport;
use Closure;
use Illuminate\Database\Schema\Blueprint;
use Illuminate\Mail\Message;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Facades\Mail;
use Illuminate\Support\Facades\Password;
use Illuminate\Support\Facades\Schema;
use PDOException;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\TestCase;
use Symfony\Component\Mailer\Exception\TransportException;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\Part\DataPart;

/** Leaves its rows in the table, where MailTransportsIT lets Kabar deliver them. */
final class LaravelTest extends TestCase
{
    private const MIB = 1024 * 1024;

    private int $lastId;
    private string $to;

    public static function setUpBeforeClass(): void
    {
        require __DIR__ . '/laravel.php';
    }

    protected function setUp(): void
    {
        $this->lastId = (int) DB::table('kabar_outbox')->max('id');
        $this->to = Example::newAddress();
        Log::getLogger()->getHandlers()[0]->clear();
        Mail::forgetMailers();
    }

    public function testMarkdownMailableKeepsItsLogoAndInvoice(): void
    {
        Mail::to($this->to)->send(new Receipt('1042'));

        [$row] = $this->rows();
        $this->assertSame([$this->to, '1042'], [$row['to'], $row['reference']]);
        $this->assertSame(['Your order 1042', 'Toko Sari'], [$row['message']['subject'], $row['message']['fromName']]);
        $this->assertStringContainsString('Dear Sari 🌸,', $row['message']['text']);
        $files = array_column($row['attachments'], null, 'contentType');
        $this->assertCount(2, $row['attachments']);
        $this->assertStringContainsString("src=\"cid:{$files['image/png']['contentId']}\"", $row['message']['html']);
        $this->assertSame(file_get_contents(Example::LOGO), base64_decode($files['image/png']['content']));
        $this->assertSame(
            ['name' => 'invoice.pdf', 'contentType' => 'application/pdf', 'content' => base64_encode(Example::PDF)],
            $files['application/pdf'],
        );
    }

    public function testPasswordResetNotificationIsPrivate(): void
    {
        Schema::create('users', fn (Blueprint $table): array => [$table->id(), $table->string('email')]);
        Schema::create('password_reset_tokens', fn (Blueprint $table): array =>
            [$table->string('email'), $table->string('token'), $table->dateTime('created_at')]);
        User::create(['email' => $this->to]);

        $this->assertSame(Password::RESET_LINK_SENT, Password::sendResetLink(['email' => $this->to]));

        [$row] = $this->rows();
        $this->assertSame(['key', 'to', 'message'], array_keys($row));
        $this->assertMatchesRegularExpression('~href="https://shop.example/reset/\w{64}~', $row['message']['html']);
    }

    public function testEachRecipientGetsOneRowWithOnlyTheirAddress(): void
    {
        [$cc, $bcc] = [Example::newAddress(), Example::newAddress()];

        $this->send(fn (Message $m) => $m->cc($cc, 'Wijaya, Ani')->bcc([$bcc, strtoupper($this->to)]));

        $rows = $this->rows();
        $this->assertSame([$this->to, $cc, $bcc], array_column($rows, 'to'));
        foreach ($rows as $row) {
            $this->assertSame(1, substr_count(json_encode($row), '@'));
        }
    }

    public function testKeyIsTheSameOnlyForTheSameHeaderAndRecipient(): void
    {
        foreach ([$this->to, strtoupper($this->to), Example::newAddress()] as $to) {
            Mail::to($to)->send(new Receipt('7', key: 'receipt-7'));
        }
        foreach ([[], [], ['X-Kabar-Key' => ' '], ['X-Kabar-Key' => ' ']] as $headers) {
            $this->send(headers: $headers);
        }

        $keys = array_column($this->rows(), 'key');
        $this->assertMatchesRegularExpression('/^receipt-7-[0-9a-f]{16}$/', $keys[0]);
        $this->assertSame($keys[0], $keys[1]);
        $this->assertCount(6, array_unique($keys));
    }

    public function testHeadersBecomeFields(): void
    {
        $this->send(
            function (Message $m): void {
                $m->replyTo('help@shop.example', 'Müller, "Jo"')->replyTo('second@shop.example');
                $m->getHeaders()->addIdHeader('References', ['a@shop.example', 'b@shop.example']);
            },
            [
                'x-kabar-kind' => 'staff-note',
                'X-Kabar-Key' => $key = str_repeat('k', 183),
                'X-Kabar-Reference' => '注文-7',
                'X-Kabar-Customer' => 'ani@customers.kabar.example',
                'list-unsubscribe' => '<https://shop.example/leave>',
                'X-Mailer' => 'dropped',
            ],
        );
        $this->send(headers: ['X-Kabar-Secret' => 'true']);
        $this->send(headers: ['X-Kabar-Secret' => 'false']);

        [$row, $secret, $ordinary] = $this->rows();
        $this->assertStringStartsWith($key, $row['key']);
        $this->assertSame(['staff-note', '注文-7'], [$row['kind'], $row['reference']]);
        $this->assertSame('ani@customers.kabar.example', $row['customerEmail']);
        $this->assertSame('"Müller, \"Jo\"" <help@shop.example>', $row['message']['replyTo']);
        $this->assertSame(
            ['List-Unsubscribe' => '<https://shop.example/leave>', 'References' => '<a@shop.example> <b@shop.example>'],
            $row['message']['headers'],
        );
        $this->assertTrue($secret['secret']);
        $this->assertArrayNotHasKey('secret', $ordinary);
    }

    public function testInvalidKindIsLeftForKabarToReport(): void
    {
        $this->send(headers: ['X-Kabar-Kind' => 'Order Receipt', 'X-Kabar-Brand' => 'toko-sari']);

        $this->assertSame(['Order Receipt', 'toko-sari'], [$this->rows()[0]['kind'], $this->rows()[0]['brand']]);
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

    public function testEmailAtEveryLimitIsInserted(): void
    {
        $this->send(function (Message $m): void {
            $m->subject('Hi')->text(str_repeat('é', self::MIB / 2 - 1));
            array_map(fn (int $n) => $m->attachData(str_repeat('x', self::MIB / 4), "$n.txt"), range(1, 20));
        });

        $this->assertCount(20, $this->rows()[0]['attachments']);
    }

    public function testMemoryDoesNotGrowWithTheRecipients(): void
    {
        $bcc = array_map(Example::newAddress(...), range(1, 40));
        memory_reset_peak_usage();
        $before = memory_get_usage();

        DB::beginTransaction();
        $this->send(fn (Message $m) => $m->bcc($bcc)->attachData(str_repeat('x', self::MIB / 4), 'terms.txt'));
        DB::rollBack();

        $this->assertLessThan(5 * self::MIB, memory_get_peak_usage() - $before);
    }

    /** @return iterable<string, array{Closure}> */
    public static function tooLarge(): iterable
    {
        yield 'text' => [fn (Message $m) => $m->subject('Hi!')->text(str_repeat('é', self::MIB / 2 - 1))];
        yield 'bytes' => [fn (Message $m) => $m->attachData('x', 'a')->attachData(str_repeat('x', 5 * self::MIB), 'b')];
        yield 'files' => [fn (Message $m) => array_map(fn (int $n) => $m->attachData('x', "$n.txt"), range(1, 21))];
        yield 'row' => [
            fn (Message $m) => $m->text(str_repeat("\1", 999_999))->attachData(str_repeat('x', 5 * self::MIB), 'b'),
        ];
    }

    #[DataProvider('tooLarge')]
    public function testTooLargeEmailGoesToTheFallbackAfterTheCommitOnly(Closure $enlarge): void
    {
        $sent = Mail::mailer('smtp')->getSymfonyTransport()->messages();

        DB::beginTransaction();
        $this->send($enlarge);
        DB::rollBack();
        DB::transaction(function () use ($enlarge, $sent): void {
            $this->send($enlarge);
            $this->assertCount(0, $sent);
        });

        $this->assertCount(1, $sent);
        $this->assertSame([], $this->rows());
        $this->assertStringContainsString('Using the fallback mailer', $this->log());
    }

    public function testFailureOfTheFallbackIsThrownOnlyOutsideATransaction(): void
    {
        $fallback = $this->createStub(TransportInterface::class);
        $fallback->method('send')->willThrowException(new TransportException('Connection refused'));
        Mail::setSymfonyTransport(new KabarTransport(app('db'), 'secret', $fallback, logger()));
        $send = fn () => $this->send(fn (Message $m) => $m->text(str_repeat('x', self::MIB)));

        DB::transaction($send);

        $this->assertStringContainsString('The fallback mailer failed', $this->log());
        $this->expectExceptionMessage('Connection refused');
        $send();
    }

    public function testTooLargeEmailThrowsWithoutAFallback(): void
    {
        Mail::setSymfonyTransport(new KabarTransport(app('db'), 'secret', null, logger()));

        $this->expectExceptionMessage('more than 1048576 bytes of text. Configure a fallback mailer.');
        $this->send(fn (Message $m) => $m->text(str_repeat('x', self::MIB)));
    }

    public function testFailedInsertLeavesNoRowAndAUsableTransaction(): void
    {
        DB::statement("alter table kabar_outbox add constraint no_bcc check (payload not like '%rejected@%')");
        try {
            DB::transaction(function (): void {
                try {
                    $this->send(fn (Message $m) => $m->bcc('rejected@shop.example'));
                    $this->fail('The insert must fail');
                } catch (PDOException $failure) {
                    $this->assertStringContainsString('no_bcc', $failure->getMessage());
                }
                $this->send(fn (Message $m) => $m->text('Second'));
            });
        } finally {
            DB::statement('alter table kabar_outbox drop constraint no_bcc');
        }

        $this->assertSame(['Second'], array_column(array_column($this->rows(), 'message'), 'text'));
    }

    /** @param array<string, string> $headers */
    private function send(?Closure $change = null, array $headers = []): void
    {
        Mail::send([], [], function (Message $message) use ($change, $headers): void {
            $message->to($this->to, 'Sari')->subject('Hello')->text('Some text');
            foreach ($headers as $name => $value) {
                $message->getHeaders()->addTextHeader($name, $value);
            }
            $change?->__invoke($message);
        });
    }

    /** @return list<array<string, mixed>> the payloads that this test has written */
    private function rows(): array
    {
        return DB::table('kabar_outbox')->where('id', '>', $this->lastId)->orderBy('id')->pluck('payload')
            ->map(fn (string $json): array => json_decode($json, true))->all();
    }

    private function log(): string
    {
        return implode("\n", array_column(Log::getLogger()->getHandlers()[0]->getRecords(), 'message'));
    }
}
