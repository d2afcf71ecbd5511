"""Checks the settings and the table at startup, because a mistake would otherwise show only when an email fails."""

import sys
from collections.abc import Collection

from django.apps import AppConfig
from django.conf import settings
from django.core import checks
from django.db import connections, router

from . import conf
from .backend import fallback_backend


class KabarMailConfig(AppConfig):
    name = "kabar_mail"

    def ready(self) -> None:
        checks.register(check_settings)
        checks.register(check_table, checks.Tags.database)
        checks.register(check_table_in_runserver)
        checks.register(check_database, deploy=True)
        checks.register(check_fallback_sends, deploy=True)
        checks.register(check_salt, deploy=True)


def check_settings(**_: object) -> list[checks.CheckMessage]:
    errors = []
    for code, setting, read in (
        ("E001", "KABAR_FALLBACK_BACKEND", fallback_backend),
        ("E002", "KABAR_LABELS", conf.label_functions),
        ("E003", "KABAR_DATABASE", lambda: connections[conf.database()]),
    ):
        try:
            read()
        except Exception as cause:
            errors.append(checks.Error(f"{setting} is invalid: {cause}", id=f"kabar_mail.{code}"))
    return errors


def check_table(databases: Collection[str] | None = None, **_: object) -> list[checks.CheckMessage]:
    """Only warns, because an error would stop the migration that creates the table."""
    alias = conf.database()
    if not databases or alias not in connections:  # a command that names no database must work without one
        return []
    # A test run replaces only the databases that it names. The others are the real ones.
    if conf.in_test_run() and alias not in databases:
        return []
    try:
        with connections[alias].temporary_connection() as cursor:
            if "kabar_outbox" in connections[alias].introspection.table_names(cursor, include_views=True):
                return []
    except Exception as cause:
        problem = f"Failed to check that the database {alias!r} has the table kabar_outbox: {cause}"
        return [checks.Warning(problem, id="kabar_mail.W002")]
    hint = (
        f"`manage.py migrate --database {alias}` creates it. If that has no migration to apply, "
        f"first run `manage.py migrate kabar_mail zero --database {alias}`, which deletes no data."
    )
    if not router.allow_migrate(alias, "kabar_mail"):
        hint = f"Let allow_migrate() of your DATABASE_ROUTERS accept the app kabar_mail on {alias!r}. Then {hint}"
    problem = f"The database {alias!r} has no table kabar_outbox, so sending an email fails."
    return [checks.Warning(problem, hint=hint, id="kabar_mail.W001")]


def check_table_in_runserver(**_: object) -> list[checks.CheckMessage]:
    """That command names no database, so Django skips the checks of databases. It connects to look for migrations."""
    return check_table([conf.database()]) if sys.argv[1:2] == ["runserver"] else []


def check_database(**_: object) -> list[checks.CheckMessage]:
    alias = conf.database()
    if alias not in connections or connections[alias].vendor in ("postgresql", "mysql"):
        return []
    problem = f"Kabar cannot read the database {alias!r}, so its emails are never sent."
    return [checks.Error(problem, hint="Use PostgreSQL, MySQL or MariaDB.", id="kabar_mail.E004")]


def check_fallback_sends(**_: object) -> list[checks.CheckMessage]:
    """A new project's mailer only prints its emails, and Django checks no alias but the default."""
    name = str(getattr(settings, "KABAR_FALLBACK_BACKEND", None))
    path = getattr(settings, "MAILERS", {}).get(name, {}).get("BACKEND", name)
    if path not in [f"django.core.mail.backends.{kind}.EmailBackend" for kind in ("console", "dummy", "filebased")]:
        return []
    problem = f"The fallback {name!r} sends nothing, so an email that Kabar cannot take is lost."
    return [checks.Error(problem, hint="Use the SMTP backend, or your provider's.", id="kabar_mail.E005")]


def check_salt(**_: object) -> list[checks.CheckMessage]:
    if conf.own_salt():
        return []
    problem = "KABAR_KEY_SALT is not set, so after a rotation of SECRET_KEY, a repeated key sends its email again."
    hint = (
        "If this application has sent emails through Kabar, set it to an exact copy of the present SECRET_KEY. "
        "Otherwise, set it to the output of `openssl rand -hex 16`."
    )
    return [checks.Error(problem, hint=hint, id="kabar_mail.E006")]
