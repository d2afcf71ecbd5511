<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use DateTimeImmutable;

/** One recipient's email. */
final class EmailStatus
{
    /**
     * @param int $id of its row in kabar_outbox
     * @param DateTimeImmutable $time when Kabar last processed the row, or else its insert; not the time of delivery
     * @param ?string $reason why the email waits, needs attention or was rejected
     */
    public function __construct(
        public readonly int $id,
        public readonly EmailState $state,
        public readonly DateTimeImmutable $time,
        public readonly ?string $reason,
    ) {
    }
}
