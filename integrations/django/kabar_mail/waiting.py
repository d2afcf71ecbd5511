"""Notices that Kabar does not read kabar_outbox, or does not send the emails that it has read."""

import logging
import math
from threading import Lock
from time import monotonic

from django.db import connections, transaction

from . import conf, database

OVERDUE = "select count(*) from kabar_outbox where status = 'waiting' and type = 'email' and created_at < {limit}"
# Whether three late emails follow the newest row with an outcome. Fewer may be greylisted, or late repeats.
# A table without outcomes proves nothing. No index has them, so only the ends of the table are searched for one.
STALLED = """
    select count(*) - count(outcome) = 3 and (
        (select count(outcome) from (select outcome from kabar_outbox order by id limit 10000) head) > 0
        or (select count(outcome) from (select outcome from kabar_outbox order by id desc limit 10000) tail) > 0
    ) as stalled
    from (
        select outcome from kabar_outbox
        where outcome is not null
            or status = 'done' and type = 'email' and coalesce(error, '') <> 'erased' and created_at < {limit}
        order by id desc limit 3
    ) newest
"""
MINUTES_AGO = {
    "postgresql": "statement_timestamp() - interval '{}' minute",
    "mysql": "utc_timestamp(6) - interval '{}' minute",
    "sqlite": "datetime('now', '-{} minutes')",
}
HIDDEN = "select row_security_active('kabar_outbox') and not exists (select from kabar_outbox)"
INTERVAL_SECONDS = 300

logger = logging.getLogger("kabar_mail")

_lock = Lock()
_next_check = -math.inf


def problem() -> str | None:
    """Returns None only if the table was read, and shows neither overdue rows nor stalled sending."""
    alias = conf.database()
    table = f"kabar_outbox of the database {alias!r}"
    try:
        return database.run(lambda: _read_problem(alias, table))
    except Exception as cause:
        return f"Failed to check for waiting emails in {table}: {cause}"


def _read_problem(alias: str, table: str) -> str | None:
    connection = connections[alias]
    with transaction.atomic(using=alias), connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(HIDDEN)
            if cursor.fetchone()[0]:
                return f"Failed to check for waiting emails in {table}: row-level security may hide its rows."
        minutes_ago = MINUTES_AGO[connection.vendor].format
        cursor.execute(OVERDUE.format(limit=minutes_ago(5)))
        if count := cursor.fetchone()[0]:
            return (
                f"{count} {'email has' if count == 1 else 'emails have'} waited for more than five minutes in "
                f"{table}. Run `kabar doctor`, and check that ORDERS_SHOP_OUTBOX_URL names this database."
            )
        cursor.execute("select * from kabar_outbox where 1 = 0")
        if any(column[0] == "outcome" for column in cursor.description):
            cursor.execute(STALLED.format(limit=minutes_ago(15)))
            if cursor.fetchone()[0]:
                return (
                    f"At least three emails in {table} have no outcome after 15 minutes, nor has any later row. "
                    "Kabar is paused, behind or down; run `kabar doctor`."
                )
    return None


def check_after_commit() -> None:
    """Inside the caller's transaction, the query could read an old snapshot or cause a serialization failure."""
    if monotonic() >= _next_check and not conf.in_test_run():  # tests count queries and callbacks
        transaction.on_commit(_warn, using=conf.database())


def _warn() -> None:
    global _next_check
    with _lock:
        if monotonic() < _next_check:
            return
        _next_check = monotonic() + INTERVAL_SECONDS
    if found := problem():
        logger.warning("%s", found)
