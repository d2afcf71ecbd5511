"""Creates kabar_outbox unless it exists. Reversing this keeps the table, which may have unsent emails."""

from importlib.resources import files

from django.db import NotSupportedError, migrations
from django.db.backends.base.schema import BaseDatabaseSchemaEditor

from kabar_mail import conf


def create_table(_: object, editor: BaseDatabaseSchemaEditor) -> None:
    connection = editor.connection
    script = files("kabar_mail") / "sql" / f"{connection.vendor}.sql"
    if not script.is_file():
        if connection.alias == conf.database():
            raise NotSupportedError(f"Kabar cannot read {connection.display_name}. Use PostgreSQL, MySQL or MariaDB.")
    elif "kabar_outbox" not in connection.introspection.table_names(include_views=True):
        for statement in connection.ops.prepare_sql_script(script.read_text()):
            editor.execute(statement, params=None)


class Migration(migrations.Migration):
    # MySQL cannot create a table inside a transaction.
    operations = (migrations.RunPython(create_table, migrations.RunPython.noop, atomic=False),)
