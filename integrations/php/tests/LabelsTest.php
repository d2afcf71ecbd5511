<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Illuminate\Mail\Mailable;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Mail;

/** The labels function, and the kinds that come from Laravel's classes. */
final class LabelsTest extends LaravelCase
{
    private const ALL = ['key' => 'note-7', 'kind' => 'note', 'reference' => '7', 'secret' => true];

    public function testHeadersWinFieldByField(): void
    {
        $headers = ['X-Kabar-Kind' => 'own', 'X-Kabar-Secret' => 'false', 'X-Kabar-Reference' => ' '];

        $this->assertEquals(self::ALL, $this->labelled(fn () => self::ALL));
        $this->assertEquals(
            ['key' => 'note-7', 'kind' => 'own', 'reference' => '7'],
            $this->labelled(fn () => self::ALL, $headers),
        );
    }

    public function testEmailWithAKeyKeepsItsIdentityWithAWarning(): void
    {
        $this->labelled(fn () => ['reference' => '7'], ['X-Kabar-Key' => 'own', 'X-Kabar-Reference' => '8']);
        $this->assertSame('', $this->log());

        $labels = $this->labelled(fn () => self::ALL, ['X-Kabar-Key' => 'own']);

        $this->assertSame(['key' => 'own', 'secret' => true], $labels);
        $this->assertMatchesRegularExpression('/Ignored the kind.*Ignored the reference/s', $this->log());
    }

    public function testFaultyFunctionCostsNeitherTheEmailNorTheTransaction(): void
    {
        $query = fn () => DB::select('select * from missing');
        foreach ([$query, fn () => 'text', fn () => ['key' => [1]], fn () => ['to' => 'a@b'], 'Missing'] as $function) {
            Example::advanceTimers(60);
            $this->assertSame(['kind' => 'own'], $this->labelled($function, ['X-Kabar-Kind' => 'own']));
        }
        $this->assertSame(5, substr_count($this->log(), 'labels'));
    }

    public function testFunctionOfTheReadmeReadsTheViewData(): void
    {
        eval(Example::readmeBlock('final class OrderLabels'));
        eval('class OrderPaid extends ' . Mailable::class . ' {}');
        $withOrder = (new \OrderPaid())->with('order', (object) ['number' => 1042]);

        $this->assertSame(
            ['key' => 'receipt-1042', 'kind' => 'receipt', 'reference' => '1042'],
            $this->labelled('OrderLabels', $withOrder),
        );
        $this->assertSame([[], ''], [$this->labelled('OrderLabels'), $this->log()]);
    }

    public function testClassGivesAValidKindOnlyToAnEmailWithoutAKey(): void
    {
        $kinds = [
            'OrderPDFReady2' => 'order-pdf-ready2',
            'Bestätigung' => 'bestatigung',
            'Attachments' => 'attachments-email',
            '注文' => null,
            str_repeat('Abc', 30) => substr(str_repeat('abc-', 30), 0, 63),
        ];
        foreach ($kinds as $class => $kind) {
            eval("class $class extends " . Mailable::class . ' {}');
            $this->assertSame($kind, $this->labelled(null, new $class())['kind'] ?? null);
        }
        $this->assertSame([], $this->labelled(null, new class extends Mailable {
        }));
        $this->assertSame(['key' => 'own'], $this->labelled(fn () => ['key' => 'own'], new Mailable()));
        $this->assertArrayNotHasKey('kind', $this->labelled(null, new Receipt('7', key: 'own')));
    }

    /**
     * @param Mailable|array<string, string> $email or the headers of a plain one
     * @return array<string, mixed>
     */
    private function labelled(Closure|string|null $function, Mailable|array $email = []): array
    {
        config(['mail.mailers.kabar.labels' => $function]);
        Mail::forgetMailers();
        DB::beginTransaction();
        try {
            is_array($email) ? $this->send(headers: $email) : Mail::to($this->to)->send($email->html('Hello'));
            return Example::labels($this->rows()[0]);
        } finally {
            DB::rollBack();
        }
    }
}
