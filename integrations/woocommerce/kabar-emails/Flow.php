<?php

declare(strict_types=1);

namespace KabarEmails;

/** Concludes from the emails' records whether Kabar delivers, and whether WordPress must send in its place. */
final class Flow
{
    /** The owner's switch. */
    private const BYPASS = 'kabar_emails_bypass';

    /** A bounce also shows that emails go out. Without the column `outcome`, a row that Kabar has read must suffice. */
    private const WENT_OUT = "has_row = true and delivery in ('sent', 'failed', '')";

    public function __construct(private readonly Database $db)
    {
    }

    /**
     * An outage is a delay after which no email has gone out. If Kabar has read the emails and they have only one
     * recipient, the likelier cause is that mailbox. A recipient does not count if other emails have overtaken one
     * of theirs. Tests and hidden emails count, but are no outage without an email that a notice may show.
     *
     * @return ?array{string, int} the code of its notice, and the time of its first email
     */
    public function outage(int $minSeconds): ?array
    {
        $late = "has_row = true and delivery in ('waiting', 'accepted')
            and created_at < unix_timestamp() - $minSeconds";
        $shown = 'unseen = true and order_id > 0';
        if (!$this->latest("$late and $shown")) {
            return null;
        }
        $wentOutAt = $this->latest(self::WENT_OUT);
        $overtaken = "select lower(recipient) from {prefix}kabar_emails
            where has_row = true and delivery = 'accepted' and created_at <= $wentOutAt and recipient is not null";
        // Emails of the same second count as later ones, unless Kabar stopped reading among them.
        $stuck = $this->db->select("select min(created_at) as since, sum($shown) as shown,
                sum($shown and delivery = 'waiting') as unread, count(distinct lower(recipient)) as recipients
            from {prefix}kabar_emails
            where $late and created_at + (delivery = 'waiting') > $wentOutAt
                and (delivery = 'waiting' or lower(recipient) not in ($overtaken))")[0];
        return match (true) {
            $stuck->unread > 0 => ['waiting', (int) $stuck->since],
            $stuck->shown > 0 && $stuck->recipients > 1 => ['stalled', (int) $stuck->since],
            default => null,
        };
    }

    public function hasDeliveredSince(int $time): bool
    {
        return $this->latest(self::WENT_OUT) >= $time;
    }

    /** @return int the time of the last test that Kabar has sent, or 0 */
    public function testedAt(): int
    {
        return $this->latest("order_id = 0 and delivery = 'sent'");
    }

    public function isBypassed(): bool
    {
        return (bool) get_option(self::BYPASS);
    }

    public function bypass(bool $on): void
    {
        update_option(self::BYPASS, (int) $on, false);
    }

    private function latest(string $condition): int
    {
        $sql = "select max(created_at) as latest from {prefix}kabar_emails where $condition";
        return (int) $this->db->select($sql)[0]->latest;
    }
}
