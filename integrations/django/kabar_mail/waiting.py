"""Notices that Kabar does not read kabar_outbox."""

import logging
import math
from threading import Lock
from time import monotonic

from django.db import connections, transaction

from . import conf

OVERDUE = "select count(*) from kabar_outbox where status = 'waiting' and type = 'email' and created_at < "
FIVE_MINUTES_AGO = {
    "postgresql": "statement_timestamp() - interval '5' minute",
    "mysql": "utc_timestamp(6) - interval '5' minute",
    "sqlite": "datetime('now', '-5 minutes')",
}
HIDDEN = "select row_security_active('kabar_outbox') and not exists (select from kabar_outbox)"
INTERVAL_SECONDS = 300

logger = logging.getLogger("kabar_mail")

_lock = Lock()
_next_check = -math.inf


def problem() -> str | None:
    """Returns None only if the table was read, and no email in it has waited for more than five minutes."""
    alias = conf.database()
    table = f"kabar_outbox of the database {alias!r}"
    try:
        connection = connections[alias]
        with transaction.atomic(using=alias), connection.cursor() as cursor:
            if connection.vendor == "postgresql":
                cursor.execute(HIDDEN)
                if cursor.fetchone()[0]:
                    return f"Failed to check for waiting emails in {table}: row-level security may hide its rows."
            cursor.execute(OVERDUE + FIVE_MINUTES_AGO[connection.vendor])
            [count] = cursor.fetchone()
    except Exception as cause:
        return f"Failed to check for waiting emails in {table}: {cause}"
    if not count:
        return None
    return (
        f"{count} {'email has' if count == 1 else 'emails have'} waited for more than five minutes in {table}. "
        "Run `kabar doctor`, and check that ORDERS_SHOP_OUTBOX_URL names this database."
    )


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
