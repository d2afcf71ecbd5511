"""Reads the settings KABAR_*."""

import os
import sys
from collections.abc import Callable, Mapping

from django.conf import settings
from django.core import mail
from django.db import DEFAULT_DB_ALIAS
from django.utils.module_loading import import_string

Labels = Mapping[str, object] | None


def database() -> str:
    return str(getattr(settings, "KABAR_DATABASE", DEFAULT_DB_ALIAS))


def own_salt() -> str | bytes:
    """Empty if it is not set. Nothing is stripped, because it may be a copy of SECRET_KEY."""
    variable = os.environ.get("KABAR_KEY_SALT", "").encode(errors="surrogateescape")
    return getattr(settings, "KABAR_KEY_SALT", None) or variable


def key_salt() -> str | bytes:
    salt: str | bytes = own_salt() or settings.SECRET_KEY
    return salt


def label_functions() -> list[Callable[[mail.EmailMessage], Labels]]:
    value = getattr(settings, "KABAR_LABELS", None) or []
    functions = value if isinstance(value, list | tuple) else [value]
    return [function if callable(function) else import_string(function) for function in functions]


def in_test_run() -> bool:
    """Django's runner and pytest-django create mail.outbox, but so does the in-memory backend."""
    return hasattr(mail, "outbox") and "django.test" in sys.modules
