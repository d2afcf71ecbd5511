<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Psr\Log\LoggerInterface;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Throwable;

/** @internal Notices emails that Kabar does not take from the table, or does not send. */
final class Monitor
{
    private const HIDDEN =
        "select 1 where row_security_active('kabar_outbox') and not exists (select from kabar_outbox)";

    /**
     * Whether three late emails follow the newest row with an outcome. Fewer may be greylisted, or late repeats.
     * A table without outcomes proves nothing. No index has them, so only the ends of the table are searched for one.
     */
    private const STALLED = <<<'SQL'
        select count(*) - count(outcome) = 3 and (
            (select count(outcome) from (select outcome from kabar_outbox order by id limit 10000) head) > 0
            or (select count(outcome) from (select outcome from kabar_outbox order by id desc limit 10000) tail) > 0
        ) as stalled
        from (
            select outcome from kabar_outbox
            where outcome is not null
                or status = 'done' and type = 'email' and coalesce(error, '') <> 'erased' and created_at < %s
            order by id desc limit 3
        ) newest
        SQL;

    private bool $hasSent = false;

    public function __construct(private readonly Outbox $outbox, private readonly LoggerInterface $logger)
    {
    }

    /** Doctrine has no hook after a commit, so Symfony checks after each request, command and message. */
    public function listenTo(EventDispatcherInterface $dispatcher): void
    {
        foreach (['kernel.terminate', 'console.terminate', WorkerRunningEvent::class] as $event) {
            $dispatcher->addListener($event, self::guarded($this->warnIfDue(...)));
        }
    }

    public function afterSend(): void
    {
        $this->hasSent = true;
        self::guarded(fn () => $this->outbox->afterCommit(self::guarded($this->warnIfDue(...))))();
    }

    /** Returns null only if the table was read, and shows neither overdue rows nor stalled sending. */
    public function problem(): ?string
    {
        try {
            if ($this->outbox->driver() === 'pgsql' && $this->outbox->select(self::HIDDEN)) {
                return 'Failed to check kabar_outbox. Row-level security may hide its rows from the application.';
            }
            $late = $this->outbox->select(
                "select count(*) as total from kabar_outbox
                 where status = 'waiting' and type = 'email' and created_at < {$this->minutesAgo(5)}",
            )[0]['total'];
            if ($late) {
                return "Emails that have waited in kabar_outbox for over five minutes: $late."
                    . ' Check with "kabar doctor" that Kabar is running and can read this database.';
            }
            return $this->isStalled()
                ? 'At least three emails in kabar_outbox have no outcome after 15 minutes, nor has any later row.'
                    . ' Kabar is paused, behind or down; run "kabar doctor".'
                : null;
        } catch (Throwable $failure) {
            return 'Failed to check kabar_outbox. ' . (Fault::of($failure)->advice() ?? $failure->getMessage());
        }
    }

    private function isStalled(): bool
    {
        try {
            return (bool) $this->outbox->select(sprintf(self::STALLED, $this->minutesAgo(15)))[0]['stalled'];
        } catch (Throwable $failure) {
            return Fault::of($failure) === Fault::NoColumn ? false : throw $failure; // outcome is optional
        }
    }

    private function minutesAgo(int $minutes): string
    {
        return match ($this->outbox->driver()) {
            'pgsql' => "now() - interval '$minutes' minute",
            'mysql', 'mariadb' => "utc_timestamp() - interval $minutes minute",
            'sqlite' => "datetime('now', '-$minutes minutes')",
        };
    }

    /** Never queries in the application's transaction, which a read could make fail if it is serializable. */
    private function warnIfDue(): void
    {
        if (!$this->hasSent || $this->outbox->isInTransaction()) {
            return;
        }
        $pause = $this->outbox->timer('checked', seconds: 300);
        if (!$pause->isRunning()) {
            $pause->start();
            if ($problem = $this->problem()) {
                $this->logger->warning($problem);
            }
        }
    }

    /** After an exception, the application might send the email again. Its logger may be what has failed. */
    private static function guarded(Closure $work): Closure
    {
        return function () use ($work): void {
            try {
                $work();
            } catch (Throwable $failure) {
                error_log("Failed to check kabar_outbox. {$failure->getMessage()}");
            }
        };
    }
}
