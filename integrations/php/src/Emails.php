<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use DateTimeImmutable;
use DateTimeZone;
use RuntimeException;
use Stringable;
use Throwable;

/** Reads what became of the application's emails. Both frameworks' containers provide it. */
final class Emails
{
    /** @internal */
    public function __construct(private readonly Outbox $outbox)
    {
    }

    /**
     * @return list<EmailStatus> one per row, oldest first. None means unknown, because Kabar deletes old rows.
     * @throws RuntimeException if the table, its column reference_digest or the right to read them is missing
     */
    public function statuses(string|int|Stringable $reference): array
    {
        $digest = Outbox::digest((string) $reference);
        $rows = $this->rows($digest, outcome: 'outcome')
            ?? $this->rows($digest, outcome: "case when lower(status) = 'done' then 'unknown' end")
            ?? throw new RuntimeException(
                'kabar_outbox lacks the column reference_digest. Run the migration add_reference_digest_to_kabar_outbox'
                . ' with "php artisan migrate", or your database\'s add-digest-*.sql from vendor/kabar/mailer/sql.',
            );
        return array_map(self::status(...), $rows);
    }

    /** @return ?list<array<string, mixed>> null if a column is missing */
    private function rows(string $digest, string $outcome): ?array
    {
        $time = $this->outbox->driver() === 'sqlite' ? 'created_at' : 'coalesce(processed_at, created_at)';
        try {
            return $this->outbox->select(
                "select id, $time as changed_at, lower(status) as status, error, $outcome as outcome from kabar_outbox
                 where reference_digest = ? and type = 'email' order by id",
                $digest,
            );
        } catch (Throwable $failure) {
            return match ($fault = Fault::of($failure)) {
                Fault::NoColumn => null,
                Fault::Locked, Fault::ReadOnly, Fault::Other => throw $failure,
                default => throw new RuntimeException("Failed to read kabar_outbox. {$fault->advice()}", 0, $failure),
            };
        }
    }

    /** @param array<string, mixed> $row */
    private static function status(array $row): EmailStatus
    {
        // The outcome decides, because a recovery reopens the rows of sent emails.
        [$outcome, , $reason] = explode(' ', $row['outcome'] ?? '', 3) + [2 => null];
        $state = match ($outcome) {
            'sent' => EmailState::Sent,
            'failed' => EmailState::Failed,
            'attention' => EmailState::NeedsAttention,
            'discarded' => EmailState::Discarded,
            'erased' => EmailState::Erased,
            '' => match ($row['status']) {
                'waiting' => EmailState::Waiting,
                'failed' => EmailState::Rejected,
                // The error "expired" only says that a secret's payload was deleted.
                'done' => $row['error'] === 'erased' ? EmailState::Erased : EmailState::Accepted,
                default => EmailState::Unknown,
            },
            default => EmailState::Unknown,
        };
        $time = new DateTimeImmutable($row['changed_at'], new DateTimeZone('UTC'));
        $reason = match ($state) {
            EmailState::Waiting, EmailState::Rejected => $row['error'],
            EmailState::NeedsAttention => $reason,
            default => null,
        };
        return new EmailStatus((int) $row['id'], $state, $time, $reason);
    }
}
