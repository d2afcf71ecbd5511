"""Reads the settings KABAR_*."""

from collections.abc import Callable, Mapping

from django.conf import settings
from django.core import mail
from django.core.exceptions import ImproperlyConfigured
from django.core.mail.backends.base import BaseEmailBackend
from django.db import DEFAULT_DB_ALIAS
from django.utils.module_loading import import_string

Labels = Mapping[str, object] | None


def database() -> str:
    return str(getattr(settings, "KABAR_DATABASE", DEFAULT_DB_ALIAS))


def key_salt() -> str | bytes:
    salt: str | bytes = getattr(settings, "KABAR_KEY_SALT", None) or settings.SECRET_KEY
    return salt


def label_functions() -> list[Callable[[mail.EmailMessage], Labels]]:
    value = getattr(settings, "KABAR_LABELS", None) or []
    functions = value if isinstance(value, list | tuple) else [value]
    return [function if callable(function) else import_string(function) for function in functions]


def fallback() -> BaseEmailBackend | None:
    from .backend import EmailBackend  # which imports this module

    if not (name := getattr(settings, "KABAR_FALLBACK_BACKEND", None)):
        return None
    if not (hasattr(mail, "mailers") and hasattr(settings, "MAILERS")):
        backend = mail.get_connection(name)
    elif name in settings.MAILERS:
        backend = mail.mailers[name]
    else:
        raise ImproperlyConfigured(f"With MAILERS, the fallback is one of its aliases, and {name!r} is not.")
    if isinstance(backend, EmailBackend) or not hasattr(backend, "send_messages"):
        raise ImproperlyConfigured(f"The fallback must be an email backend other than Kabar's, and {name!r} is not.")
    return backend
