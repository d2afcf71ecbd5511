"""Reads what became of the emails with a reference."""

from dataclasses import dataclass
from datetime import datetime, timezone
from enum import Enum

from django.core.exceptions import ImproperlyConfigured
from django.db import connections, transaction

from . import conf, database
from .outbox import digest_of

ROWS = """
    select id, {time}, lower(status), error, {outcome}
    from kabar_outbox
    where reference_digest = %s and type = 'email'
    order by id
"""


class EmailState(str, Enum):
    """Only SENT confirms that the email was sent. integrations/README.md describes each state."""

    WAITING = "waiting"
    ACCEPTED = "accepted"
    SENT = "sent"
    FAILED = "failed"
    NEEDS_ATTENTION = "needs_attention"
    DISCARDED = "discarded"
    ERASED = "erased"
    REJECTED = "rejected"
    UNKNOWN = "unknown"


OUTCOMES = {
    "sent": EmailState.SENT,
    "failed": EmailState.FAILED,
    "attention": EmailState.NEEDS_ATTENTION,
    "discarded": EmailState.DISCARDED,
    "erased": EmailState.ERASED,
}


@dataclass(frozen=True)
class EmailStatus:
    """One row of kabar_outbox. Its time, in UTC, is when Kabar last processed the row, or else when it was inserted."""

    id: int
    time: datetime
    state: EmailState
    reason: str | None


def statuses(reference: object) -> list[EmailStatus]:
    """Returns one entry per row, oldest first. An empty list means unknown, because Kabar deletes old rows.

    Raises ImproperlyConfigured if the table lacks the column reference_digest.
    """
    return database.run(lambda: _read(reference))


def _read(reference: object) -> list[EmailStatus]:
    alias = conf.database()
    connection = connections[alias]
    with transaction.atomic(using=alias), connection.cursor() as cursor:
        cursor.execute("select * from kabar_outbox where 1 = 0")
        columns = [column[0] for column in cursor.description]
        if "reference_digest" not in columns:
            raise ImproperlyConfigured(
                "kabar_outbox has no column reference_digest. The migration 0002_reference_digest adds it: "
                f"run `manage.py migrate kabar_mail --database {alias}` as the table's owner. "
                "If that has no migration to apply, first migrate back to 0001, which deletes no data."
            )
        has_outcome = "outcome" in columns
        time = "coalesce(processed_at, created_at)" if "processed_at" in columns else "created_at"
        in_utc = f"{time} at time zone 'UTC'" if connection.vendor == "postgresql" else time
        query = ROWS.format(time=in_utc, outcome="outcome" if has_outcome else "null")
        cursor.execute(query, [digest_of(reference)])
        return [
            EmailStatus(row_id, _as_utc(changed_at), *_state(status, error, outcome, has_outcome))
            for row_id, changed_at, status, error, outcome in cursor.fetchall()
        ]


def _as_utc(time: datetime | str) -> datetime:
    return (datetime.fromisoformat(time) if isinstance(time, str) else time).replace(tzinfo=timezone.utc)


def _state(status: str, error: str | None, outcome: str | None, has_outcome: bool) -> tuple[EmailState, str | None]:
    if outcome:  # first, because an erasure, an expiry and a recovery also change the row of an email that was sent
        name, *details = outcome.split(" ", 2)  # the event's id, and perhaps a reason
        return OUTCOMES.get(name, EmailState.UNKNOWN), details[1] if name == "attention" and details[1:] else None
    if status in ("waiting", "failed"):
        return EmailState.REJECTED if status == "failed" else EmailState.WAITING, error
    if status != "done" or not has_outcome:
        return EmailState.UNKNOWN, None
    # The error "expired" only means that a secret's payload was removed. Its outcome is still to come.
    return EmailState.ERASED if error == "erased" else EmailState.ACCEPTED, None
