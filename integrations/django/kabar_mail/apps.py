"""Checks the settings at startup, because a rarely used one would otherwise fail in production."""

from django.apps import AppConfig
from django.core import checks
from django.db import connections

from . import conf


class KabarMailConfig(AppConfig):
    name = "kabar_mail"

    def ready(self) -> None:
        checks.register(check_settings)
        checks.register(check_database, deploy=True)


def check_settings(**_: object) -> list[checks.CheckMessage]:
    errors = []
    for code, setting, read in (
        ("E001", "KABAR_FALLBACK_BACKEND", conf.fallback),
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
