<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Illuminate\Log\Events\MessageLogged;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Facades\Mail;
use Monolog\Handler\SymfonyMailerHandler;
use Monolog\Level;
use PDOException;
use PHPUnit\Framework\Attributes\TestWith;
use RuntimeException;
use Symfony\Component\Mime\Email;

/** An application that mails every record of its log. */
final class MailedLogTest extends LaravelCase
{
    private int $reports = 0;

    protected function setUp(): void
    {
        parent::setUp();
        Event::listen(MessageLogged::class, function (): void {
            ++$this->reports < 10 && $this->send();
        });
    }

    protected function tearDown(): void
    {
        Event::forget(MessageLogged::class);
        Log::forgetChannel();
    }

    #[TestWith([false])]
    #[TestWith([true])]
    public function testFailedInsertIsAttemptedOnce(bool $byMonolog): void
    {
        config(['database.connections.empty' => config('database.connections.sqlite')]);
        config(['mail.mailers.kabar.connection' => 'empty']);
        if ($byMonolog) {
            Event::forget(MessageLogged::class);
            $report = fn (): Email => (new Email())->from($this->to)->to($this->to)->subject((string) ++$this->reports);
            Log::getLogger()->pushHandler(new SymfonyMailerHandler(Mail::getSymfonyTransport(), $report, Level::Debug));
        }

        try {
            Log::debug('The payment failed');
            $this->fail('The insert must fail');
        } catch (PDOException) {
            $this->assertSame(1, $this->reports);
        }
    }

    public function testWarningAboutAnEmailIsMailedOnce(): void
    {
        config(['mail.mailers.kabar.labels' => fn () => throw new RuntimeException()]);

        $this->send();

        $this->assertSame([1, 2], [$this->reports, count($this->rows())]);
    }

    public function testWarningAboutASlowEmailIsMailedOnce(): void
    {
        config(['mail.mailers.kabar.labels' => function (): never {
            Example::advanceTimers(60);
            throw new RuntimeException('Timeout');
        }]);

        $this->send();

        $this->assertSame(1, $this->reports);
    }

    public function testWarningThatIsMailedLaterIsMailedOnceEvenIfItsDetailsVary(): void
    {
        config(['mail.mailers.kabar.labels' => fn (): array => ["order-$this->reports" => 'receipt']]);
        Event::forget(MessageLogged::class);
        Event::listen(MessageLogged::class, fn (): int => ++$this->reports);

        Log::error('The payment failed');
        for ($jobs = 0; $jobs < min($this->reports, 10); $jobs++) {
            $this->send();
        }

        $this->assertSame(2, $jobs);
    }

    public function testWarningThatCannotBeLoggedCostsNoEmail(): void
    {
        config(['mail.mailers.kabar.labels' => fn (): array => ['colour' => 'red']]);
        Log::getLogger()->pushProcessor(fn () => throw new RuntimeException('The mail server is down'));

        $this->send();

        $this->assertCount(1, $this->rows());
        $this->assertStringContainsString('Ignored the labels colour', Example::takeErrorLog());
    }
}
