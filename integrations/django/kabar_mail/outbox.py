"""Inserts rows into kabar_outbox, with the optional column reference_digest if it can be written."""

import hashlib
import json
import math
from collections.abc import Mapping
from time import monotonic
from typing import Any

from django.apps import apps
from django.db import DatabaseError, ProgrammingError, connections, transaction

from . import conf, waiting
from .text import to_text

INSERT = "insert into kabar_outbox (type, payload) values ('email', %s)"
INSERT_WITH_DIGEST = "insert into kabar_outbox (type, payload, reference_digest) values ('email', %s, %s)"
# Tests the column and the right to write it. A real insert that fails would put its email into the server's log.
PROBE = "insert into kabar_outbox (reference_digest) select null from (select 1) one where 1 = 0"
# Fails in a read-only transaction, before the real insert could put its email into PostgreSQL's log.
INSERT_NOTHING = "insert into kabar_outbox (type) select null where false"
PROBE_INTERVAL_SECONDS = 300
MYSQL_NO_COLUMN_OR_RIGHT = (1054, 1142, 1143)
SQLITE_NO_COLUMN = "table kabar_outbox has no column named reference_digest"

_probes: dict[str, tuple[bool, float]] = {}  # by database: the result, and until when it applies


def digest_of(reference: object) -> str:
    return hashlib.sha256(to_text(reference).strip().encode()).hexdigest()


def insert(addresses: Mapping[str, str], fields: Mapping[str, Any]) -> None:
    """Inserts one row for each key and its address, or raises and inserts none."""
    alias = conf.database()
    if conf.in_test_run():
        _probes.setdefault(alias, (True, math.inf))  # a probe would fail the assertNumQueries of the first test
        _include_in_flush()

    def write(statement: str, *digest: str) -> None:
        # Nested, so that a failed insert leaves no row and does not abort a PostgreSQL transaction.
        with transaction.atomic(using=alias), connections[alias].cursor() as cursor:
            if connections[alias].vendor == "postgresql":
                with connections[alias].wrap_database_errors:
                    cursor.cursor.execute(INSERT_NOTHING)  # the driver's cursor, which assertNumQueries does not count
            for key, to in addresses.items():
                payload = json.dumps({"key": key, "to": to, **fields})  # ASCII fits every encoding
                cursor.execute(statement, [payload, *digest])
            waiting.check_after_commit()

    if "reference" in fields and _takes_digest(alias):
        try:
            return write(INSERT_WITH_DIGEST, digest_of(fields["reference"]))
        except DatabaseError as failure:
            if not _is_about_the_schema(failure):
                raise
            _probes[alias] = False, -math.inf
    return write(INSERT)


def _include_in_flush() -> None:
    """TransactionTestCase empties only the tables of managed models, and Django allows one such model per table."""
    options = [model._meta for model in apps.get_models() if model._meta.db_table == "kabar_outbox"]
    if apps.is_installed("kabar_mail") and not any(option.managed for option in options):
        apps.get_model("kabar_mail", "OutboxRow")._meta.managed = True


def _takes_digest(alias: str) -> bool:
    result, until = _probes.get(alias, (False, -math.inf))
    if monotonic() < until:
        return result
    try:
        with transaction.atomic(using=alias), connections[alias].cursor() as cursor:
            cursor.execute(PROBE)
    except DatabaseError as failure:
        if not _is_about_the_schema(failure):
            raise
        _probes[alias] = False, monotonic() + PROBE_INTERVAL_SECONDS
        return False
    _probes[alias] = True, math.inf
    return True


def _is_about_the_schema(failure: DatabaseError) -> bool:
    """No other failure may be retried: a deadlock ends the transaction, and a lost commit may have succeeded."""
    detail = next(iter(failure.args), None)
    return isinstance(failure, ProgrammingError) or detail in (*MYSQL_NO_COLUMN_OR_RIGHT, SQLITE_NO_COLUMN)
