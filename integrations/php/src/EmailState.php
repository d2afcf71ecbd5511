<?php

declare(strict_types=1);

namespace Kabar\Mailer;

/** What a row of kabar_outbox shows about its email. */
enum EmailState: string
{
    /** Kabar has not taken the row. */
    case Waiting = 'WAITING';
    /** Kabar has taken the row, and has written no outcome yet. */
    case Accepted = 'ACCEPTED';
    /** The provider has accepted the email. */
    case Sent = 'SENT';
    /** The email was sent, and then bounced or was not delivered. */
    case Failed = 'FAILED';
    /** An operator must act. With the reason OUTCOME_UNKNOWN, the email may have been sent. */
    case NeedsAttention = 'NEEDS_ATTENTION';
    /** The email was discarded or has expired. */
    case Discarded = 'DISCARDED';
    /** The recipient was erased. */
    case Erased = 'ERASED';
    /** Kabar has rejected the row. */
    case Rejected = 'REJECTED';
    /** The table has no column outcome, or this package does not know the status or the outcome. */
    case Unknown = 'UNKNOWN';
}
