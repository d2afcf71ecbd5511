"""Adds the column reference_digest and its index unless they exist. Reversing this keeps both."""

import logging

from django.db import DatabaseError, OperationalError, migrations, transaction
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.backends.utils import CursorWrapper

ADD_COLUMN = "alter table kabar_outbox add column reference_digest varchar(64)"
INDEX = "kabar_outbox_reference on kabar_outbox (reference_digest)"
HAS_VALID_INDEX = """
    select 1
    from pg_index
    where indrelid = 'kabar_outbox'::regclass and indexrelid = to_regclass('kabar_outbox_reference') and indisvalid
"""
LOCK_ATTEMPTS = 60
POSTGRESQL_NO_RIGHT = "42501"
MYSQL_NO_RIGHT = (1142, 1143)


def add_column(_: object, editor: BaseDatabaseSchemaEditor) -> None:
    """Sending needs no column, so a table that belongs to another role must not stop a deployment."""
    try:
        _add_with_index(editor)
    except DatabaseError as failure:
        diagnostics = getattr(failure.__cause__, "diag", None)
        code = diagnostics.sqlstate if diagnostics else next(iter(failure.args), None)
        if code not in (POSTGRESQL_NO_RIGHT, *MYSQL_NO_RIGHT):
            raise
        logging.getLogger("kabar_mail").warning(
            "Skipped the column reference_digest or its index, which only statuses() needs: %s. As the table's owner, "
            "run `manage.py migrate kabar_mail 0001 --database %s`, and then the same without 0001.",
            failure,
            editor.connection.alias,
        )


def _add_with_index(editor: BaseDatabaseSchemaEditor) -> None:
    connection, introspection = editor.connection, editor.connection.introspection
    if "kabar_outbox" not in introspection.table_names():
        return
    with connection.cursor() as cursor:
        columns = [column.name for column in introspection.get_table_description(cursor, "kabar_outbox")]
        if connection.vendor == "postgresql":
            if "reference_digest" not in columns:
                _add_between_inserts(cursor)
            _index_concurrently(cursor)
            return
        if "reference_digest" not in columns:
            cursor.execute(ADD_COLUMN)
        if "kabar_outbox_reference" not in introspection.get_constraints(cursor, "kabar_outbox"):
            cursor.execute(f"create index {INDEX}")


def _add_between_inserts(cursor: CursorWrapper) -> None:
    """Inserts queue behind a statement that waits for the table's lock, so each attempt waits only briefly."""
    for attempt in range(1, LOCK_ATTEMPTS + 1):
        try:
            with transaction.atomic(using=cursor.db.alias):
                cursor.execute("set local lock_timeout = '1s'")
                cursor.execute(ADD_COLUMN)
            return
        except OperationalError as cause:
            if attempt == LOCK_ATTEMPTS:
                raise OperationalError("A long transaction locks kabar_outbox. Migrate again later.") from cause


def _index_concurrently(cursor: CursorWrapper) -> None:
    cursor.execute(HAS_VALID_INDEX)
    if cursor.fetchone():
        return
    concurrently = "concurrently" if cursor.db.get_autocommit() else ""  # a caller's transaction does not allow it
    if "kabar_outbox_reference" in cursor.db.introspection.get_constraints(cursor, "kabar_outbox"):
        cursor.execute(f"drop index {concurrently} kabar_outbox_reference")  # left by an interrupted attempt
    cursor.execute(f"create index {concurrently} {INDEX} where reference_digest is not null")


class Migration(migrations.Migration):
    atomic = False
    dependencies = (("kabar_mail", "0001_initial"),)
    operations = (migrations.RunPython(add_column, migrations.RunPython.noop),)
