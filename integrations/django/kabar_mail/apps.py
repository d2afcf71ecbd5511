"""Checks the settings at startup, because a rarely used one would otherwise fail in production."""

from django.apps import AppConfig
from django.conf import settings
from django.core import checks
from django.db import connections

from . import conf
from .backend import fallback_backend


class KabarMailConfig(AppConfig):
    name = "kabar_mail"

    def ready(self) -> None:
        checks.register(check_settings)
        checks.register(check_database, deploy=True)
        checks.register(check_fallback_sends, deploy=True)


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
