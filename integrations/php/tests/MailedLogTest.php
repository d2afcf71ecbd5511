<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Illuminate\Foundation\Exceptions\Handler;
use Illuminate\Log\Events\MessageLogged;
use Illuminate\Support\Collection;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Facades\Mail;
use Kabar\Mailer\KabarTransport;
use Monolog\Handler\SymfonyMailerHandler;
use Monolog\Level;
use PDOException;
use PHPUnit\Framework\Attributes\TestWith;
use RuntimeException;
use Symfony\Component\Mailer\Exception\TransportException;
use Symfony\Component\Mailer\SentMessage;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\Email;
use Throwable;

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
        config(['mail.mailers.kabar.connection' => 'empty', 'mail.mailers.kabar.fallback' => null]);
        if ($byMonolog) {
            $this->mailByMonolog();
        }

        try {
            Log::debug('The payment failed');
            $this->fail('The insert must fail');
        } catch (PDOException) {
            $this->assertSame(1, $this->reports);
        }
    }

    public function testReportOfTheReadmeArrivesDuringAnOutage(): void
    {
        Event::forget(MessageLogged::class);
        $this->stopDatabase();
        $exceptions = new Handler(app());
        $code = str_replace('$exceptions->report(', '$exceptions->reportable(', Example::readmeBlock('\$exceptions'));
        eval('use Illuminate\Support\Facades\Mail;' . $code); // the former is Laravel 11's name for the latter

        try {
            $this->send();
        } catch (Throwable $outage) {
            $exceptions->report($outage);
        }

        $report = $this->sentOverSmtp()->sole()->getOriginalMessage();
        $this->assertStringContainsString('does not exist', $report->getTextBody());
    }

    public function testMonologsEmailSurvivesARollback(): void
    {
        $this->mailByMonolog();

        DB::beginTransaction();
        Log::error('The payment failed');
        $this->assertSame([], $this->rows());
        DB::rollBack();

        $this->assertCount(1, $this->sentOverSmtp());
    }

    public function testMonologsEmailSurvivesAnOutage(): void
    {
        $this->stopDatabase();
        $this->mailByMonolog();

        Log::error('The database is down');

        $this->assertCount(1, $this->sentOverSmtp());
    }

    public function testMonologsEmailGoesIntoTheTableWithoutAWorkingFallback(): void
    {
        $failing = $this->createStub(TransportInterface::class);
        $failing->method('send')->willThrowException(new TransportException('Connection refused'));

        foreach ([null, $failing] as $fallback) {
            Log::forgetChannel();
            Mail::setSymfonyTransport(new KabarTransport(app('db'), 'secret', $fallback, logger()));
            $this->mailByMonolog();
            Log::error('The payment failed');
        }

        $this->assertCount(2, $this->rows());
        $this->assertStringContainsString('Connection refused', Example::takeErrorLog());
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

    private function mailByMonolog(): void
    {
        Event::forget(MessageLogged::class);
        $report = fn (): Email => (new Email())->from($this->to)->to($this->to)->subject((string) ++$this->reports);
        Log::getLogger()->pushHandler(new SymfonyMailerHandler(Mail::getSymfonyTransport(), $report, Level::Debug));
    }

    private function stopDatabase(): void
    {
        config(['database.connections.down' => ['driver' => 'sqlite', 'database' => __DIR__ . '/missing']]);
        config(['mail.mailers.kabar.connection' => 'down']);
    }

    /** @return Collection<int, SentMessage> */
    private function sentOverSmtp(): Collection
    {
        return Mail::mailer('smtp')->getSymfonyTransport()->messages();
    }
}
