"""Adds the column reference_digest and its index unless they exist. Reversing this keeps both."""

import logging
from importlib.resources import files

from django.db import DatabaseError, OperationalError, migrations, transaction
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.backends.utils import CursorWrapper

# The codes of PostgreSQL, then those of MySQL
LOCK_TIMEOUT = ("55P03", 1205)
NO_RIGHT = ("42501", 1142, 1143)


def add_column(_: object, editor: BaseDatabaseSchemaEditor) -> None:
    """Sending needs no column, so a table that belongs to another role must not stop a deployment."""
    try:
        _add_with_index(editor)
    except DatabaseError as failure:
        diagnostics = getattr(failure.__cause__, "diag", None)
        code = diagnostics.sqlstate if diagnostics else next(iter(failure.args), None)
        if code in LOCK_TIMEOUT:
            raise OperationalError("A long transaction or a dump locks kabar_outbox. Migrate again later.") from failure
        if code not in NO_RIGHT:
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
        if connection.vendor == "postgresql":
            with transaction.atomic(using=connection.alias):  # a missing right must not abort a caller's transaction
                cursor.execute((files("kabar_mail") / "sql" / "add-digest-postgresql.sql").read_text())
            return
        columns = [column.name for column in introspection.get_table_description(cursor, "kabar_outbox")]
        if "reference_digest" not in columns:
            _alter(cursor, "alter table kabar_outbox add column reference_digest varchar(64)")
        if "kabar_outbox_reference" not in introspection.get_constraints(cursor, "kabar_outbox"):
            _alter(cursor, "create index kabar_outbox_reference on kabar_outbox (reference_digest)")


def _alter(cursor: CursorWrapper, statement: str) -> None:
    """On MySQL, inserts queue behind a statement that waits for the table, so it gives up soon."""
    if is_mysql := cursor.db.vendor == "mysql":
        cursor.execute("set @kabar_timeout = @@lock_wait_timeout, lock_wait_timeout = 3")
    try:
        cursor.execute(statement)
    finally:
        if is_mysql:
            cursor.execute("set lock_wait_timeout = @kabar_timeout")


class Migration(migrations.Migration):
    atomic = False
    dependencies = (("kabar_mail", "0001_initial"),)
    operations = (migrations.RunPython(add_column, migrations.RunPython.noop),)
