<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Psr\Log\LoggerInterface;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Throwable;

/** @internal Notices emails that Kabar does not take from the table. */
final class Monitor
{
    private const HIDDEN =
        "select 1 where row_security_active('kabar_outbox') and not exists (select from kabar_outbox)";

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

    /** Returns null only if the table was read, and no email has waited for five minutes. */
    public function problem(): ?string
    {
        try {
            if ($this->outbox->driver() === 'pgsql' && $this->outbox->select(self::HIDDEN)) {
                return 'Failed to check kabar_outbox. Row-level security may hide its rows from the application.';
            }
            $limit = match ($this->outbox->driver()) {
                'pgsql' => "now() - interval '5' minute",
                'mysql', 'mariadb' => 'utc_timestamp() - interval 5 minute',
                'sqlite' => "datetime('now', '-5 minutes')",
            };
            $late = $this->outbox->select(
                "select count(*) as total from kabar_outbox
                 where status = 'waiting' and type = 'email' and created_at < $limit",
            )[0]['total'];
        } catch (Throwable $failure) {
            return 'Failed to check kabar_outbox. ' . (Fault::of($failure)->advice() ?? $failure->getMessage());
        }
        return $late ? "Emails that have waited in kabar_outbox for over five minutes: $late."
            . ' Check with "kabar doctor" that Kabar is running and can read this database.' : null;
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
