<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Psr\Log\LoggerInterface;
use Throwable;

/** @internal Notices emails that Kabar does not take from the table. */
final class Monitor
{
    private bool $hasSent = false;

    public function __construct(private readonly Outbox $outbox, private readonly LoggerInterface $logger)
    {
    }

    public function afterSend(): void
    {
        $this->hasSent = true;
        $this->outbox->afterCommit($this->warnIfDue(...));
    }

    /** Never queries in the application's transaction, which a read could make fail if it is serializable. */
    public function warnIfDue(): void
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

    /** Returns null only if the table was read, and no email has waited for five minutes. */
    public function problem(): ?string
    {
        try {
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
}
