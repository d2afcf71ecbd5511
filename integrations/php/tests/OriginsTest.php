<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Illuminate\Auth\Notifications\ResetPassword;
use Illuminate\Mail\Events\MessageSent;
use Illuminate\Mail\Mailable;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\Events\NotificationSending;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Jobs\SyncJob;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Mail;
use Illuminate\Support\Facades\Notification;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Str;
use RuntimeException;

/** The labels that an email gets from its queued job, or as a password reset. */
final class OriginsTest extends LaravelCase
{
    protected function setUp(): void
    {
        parent::setUp();
        DB::beginTransaction();
    }

    protected function tearDown(): void
    {
        DB::rollBack();
        Event::forget(MessageSent::class);
        Event::forget(NotificationSending::class);
        ResetPassword::toMailUsing(null);
        config(['auth.passwords.users.expire' => 60, 'auth.passwords.invited' => []]);
    }

    public function testRetriedJobRepeatsItsKeyAndKeepsKindAndReference(): void
    {
        $this->labelWith(['reference' => '8']);
        Mail::to($this->to)->queue(new Receipt('7'));
        Notification::route('mail', $this->to)->notify(new Shipped());
        $this->assertCount(2, preg_grep('/^job-[0-9a-f-]{36}-/', array_column($this->rows(), 'key')));

        $receipt = ['key' => 'job-1', 'kind' => 'receipt', 'reference' => '7'];
        $shipped = ['key' => 'job-1', 'kind' => 'shipped', 'reference' => '8'];
        $this->assertEquals([$receipt], $this->runJob($this->receipt()));
        $this->assertEquals([$receipt], $this->runJob($this->receipt()));
        $this->assertEquals([$shipped], $this->runJob($this->shipped()));
    }

    public function testHorizonsRetriesRepeatTheFirstKey(): void
    {
        foreach ([$this->receipt(), $this->shipped()] as $job) {
            $first = $this->queue($job);
            $this->retryAsHorizon($this->retryAsHorizon($first));

            $labels = array_map(Example::labels(...), array_slice($this->rows(), -3));
            $this->assertSame(array_fill(0, 3, "job-{$first['uuid']}"), array_column($labels, 'key'));
        }
    }

    public function testHorizonsRetryOfAnOlderVersionsJobRepeatsItsKey(): void
    {
        $first = $this->queue($this->receipt());
        unset($first['kabar_first_uuid']);
        $this->retryAsHorizon($first);

        $this->assertSame($this->rows()[0]['key'], $this->rows()[1]['key']);
    }

    public function testHorizonsRetryOfASecretGetsNoKey(): void
    {
        $this->labelWith(['secret' => true]);
        $this->retryAsHorizon($this->queue($this->shipped()));

        $this->assertArrayNotHasKey('key', Example::labels($this->rows()[1]));
    }

    public function testApplicationsKeyStaysAndAPossibleSecretGetsNone(): void
    {
        $this->assertEquals([['key' => 'own', 'reference' => '7']], $this->runJob($this->receipt('own')));
        $this->labelWith(['key' => 'computed']);
        $this->assertSame([['key' => 'computed']], $this->runJob($this->shipped()));
        $this->labelWith(['secret' => true]);
        $this->assertEquals([['kind' => 'shipped', 'secret' => true]], $this->runJob($this->shipped()));
        $this->labelWith(null);
        $this->assertSame([['kind' => 'shipped']], $this->runJob($this->shipped()));
    }

    public function testOtherEmailsDuringAndAfterAJobNeverShareItsKey(): void
    {
        $jobs = [MessageSent::class => $this->receipt(), NotificationSending::class => $this->shipped()];
        foreach ($jobs as $on => $job) {
            Event::listen($on, function () use ($on): void {
                Event::forget($on);
                Mail::to($this->to)->send(new Receipt('7'));
                Mail::to($this->to)->queue(new Receipt('7'));
                Notification::route('mail', $this->to)->notifyNow(new Shipped());
            });
            $this->assertCount(1, array_keys(array_column($this->runJob($job, md5($on)), 'key'), 'job-' . md5($on)));
            $this->send();
        }

        $this->assertCount(10, array_unique(array_column($this->rows(), 'key')));
    }

    public function testJobWithSeveralEmailsGivesNoKey(): void
    {
        $this->runJob($this->shipped(notifiables: 2));
        $this->runJob($this->shipped(channels: ['mail', 'mail']));
        $this->runJob(new SendQueuedMailable((new TwoTickets())->to($this->to)));

        $this->assertCount(6, array_unique(array_column($this->rows(), 'key')));
    }

    public function testResetIsSecretAlsoAsASubclassOrAMailable(): void
    {
        $user = new User(['email' => $this->to]);
        $user->notify(new class ('token') extends ResetPassword {
        });
        ResetPassword::toMailUsing(fn (): Mailable => (new Mailable())->to($this->to)->html('A link'));
        $user->sendPasswordResetNotification('token');
        $job = new SendQueuedNotifications(Notification::route('mail', $this->to), new ResetPassword('t'), ['mail']);

        $this->assertArrayNotHasKey('key', $this->runJob($job)[0]);
        $this->assertSame([true, true, true], array_column($this->rows(), 'secret'));
        $this->assertSame('mailable', $this->rows()[1]['kind']);
    }

    public function testResetIsNotSecretIfTheApplicationSaysSoNorIsAListenersEmail(): void
    {
        Event::listen(MessageSent::class, function (): void {
            Event::forget(MessageSent::class);
            $this->send();
        });
        foreach ([[], ['secret' => false], ['reference' => '7']] as $labels) {
            $this->labelWith($labels);
            (new User(['email' => $this->to]))->sendPasswordResetNotification('token');
        }

        $this->assertSame(
            [[], ['kind' => 'reset-password'], ['reference' => '7', 'kind' => 'reset-password']],
            array_map(Example::labels(...), array_slice($this->rows(), 1)),
        );
    }

    public function testResetWithAKeyIsSecretAndKeepsItsKind(): void
    {
        $this->labelWith(['key' => 'own']);
        (new User(['email' => $this->to]))->sendPasswordResetNotification('token');

        $this->assertSame(['key', 'secret', 'expiresAt'], array_keys(Example::labels($this->rows()[0])));
    }

    public function testResetWithAnIgnoredReferenceIsNotSecret(): void
    {
        $this->labelWith(['reference' => '7']);
        ResetPassword::toMailUsing(fn (): Mailable => (new Receipt('', key: 'own'))->to($this->to));
        (new User(['email' => $this->to]))->sendPasswordResetNotification('token');

        $this->assertSame(['key' => 'own'], Example::labels($this->rows()[0]));
    }

    public function testResetLastsAsLongAsAnyLinkAndAtLeastAnHour(): void
    {
        $cases = [[5, 0, 60], ['120', 0, 120], [60, 4320, 4320], [PHP_INT_MAX, 0, 525_600]];
        foreach ($cases as [$own, $other, $minutes]) {
            config(['auth.passwords.users.expire' => $own, 'auth.passwords.invited.expire' => $other]);
            (new User(['email' => $this->to]))->sendPasswordResetNotification('token');

            $this->assertEqualsWithDelta(time() + 60 * $minutes, strtotime(last($this->rows())['expiresAt']), 30);
        }
    }

    /** @param ?array<string, mixed> $labels null for a function that fails */
    private function labelWith(?array $labels): void
    {
        config(['mail.mailers.kabar.labels' => fn (): array => $labels ?? throw new RuntimeException()]);
        Mail::forgetMailers();
    }

    private function receipt(?string $key = null): SendQueuedMailable
    {
        return new SendQueuedMailable((new Receipt('7', key: $key))->to($this->to));
    }

    /** @param list<string> $channels */
    private function shipped(int $notifiables = 1, array $channels = ['mail']): SendQueuedNotifications
    {
        $all = array_fill(0, $notifiables, Notification::route('mail', $this->to));
        return new SendQueuedNotifications($all, new Shipped(), $channels);
    }

    /** @return array<string, mixed> the payload with which Laravel has queued and run the job */
    private function queue(object $job): array
    {
        Event::listen(function (JobProcessed $event) use (&$payload): void {
            $payload = $event->job->payload();
        });
        Queue::push($job);
        Event::forget(JobProcessed::class);
        return $payload;
    }

    /**
     * Horizon's RetryFailedJob pushes the raw payload again, with a new UUID and that of the previous attempt.
     *
     * @param array<string, mixed> $failed
     * @return array<string, mixed>
     */
    private function retryAsHorizon(array $failed): array
    {
        $retry = ['uuid' => (string) Str::uuid(), 'retry_of' => $failed['uuid']] + $failed;
        (new SyncJob(app(), json_encode($retry), 'sync', 'default'))->fire();
        return $retry;
    }

    /** @return list<array<string, mixed>> the labels of the rows that one attempt of the job writes */
    private function runJob(object $job, string $uuid = '1'): array
    {
        $before = count($this->rows());
        $data = ['commandName' => $job::class, 'command' => serialize($job)];
        $payload = ['uuid' => $uuid, 'job' => 'Illuminate\Queue\CallQueuedHandler@call', 'data' => $data];
        (new SyncJob(app(), json_encode($payload), 'sync', 'default'))->fire();
        return array_map(Example::labels(...), array_slice($this->rows(), $before));
    }
}
