"""Inserts one row per recipient into kabar_outbox, with the MIME message that Django writes."""

import base64
import copy
import logging
import uuid
from collections.abc import Callable, Iterable
from functools import partial
from time import monotonic
from typing import Any

from django.conf import settings
from django.core import mail
from django.core.exceptions import ImproperlyConfigured
from django.core.mail import EmailMessage
from django.core.mail.backends.base import BaseEmailBackend
from django.db import DatabaseError, connections
from django.utils.crypto import salted_hmac

from . import conf, database, outbox
from .fields import UnsupportedEmailError, as_fields
from .labels import labels_of
from .mime import as_mime
from .origin import is_from_log_handler, is_password_reset
from .text import mailbox

NEEDS_ANYMAIL = ("template_id", "merge_data", "merge_global_data", "merge_headers", "send_at")
ANYMAIL_BATCH = ("merge_data", "merge_headers", "merge_metadata")
WARNING_INTERVAL_SECONDS = 60
READ_ONLY_TRANSACTION = ("25006", 1792)  # the codes of PostgreSQL and MySQL

_paused_until: dict[object, float] = {}  # by a warning's format


def _cannot_loop(record: logging.LogRecord) -> bool:
    """A handler may mail each warning, also from a queue. A repeat, or one about a handler's email, goes to stderr."""
    if is_from_log_handler() or monotonic() < _paused_until.get(record.msg, 0):
        logging.StreamHandler().handle(record)
        return False
    _paused_until[record.msg] = monotonic() + WARNING_INTERVAL_SECONDS
    return True


logger = logging.getLogger("kabar_mail")
logger.addFilter(_cannot_loop)


class EmailBackend(BaseEmailBackend):
    def __init__(self, fail_silently: bool = False, **options: object) -> None:
        super().__init__(**options)
        self.fail_silently = fail_silently

    def send_messages(self, email_messages: Iterable[EmailMessage]) -> int:
        sent = 0
        for message in email_messages:
            try:
                if message.recipients():
                    _send(message)
                    sent += 1
            except Exception:
                if not self.fail_silently:
                    raise
                logger.warning("Failed to send an email.", exc_info=True)
        return sent


def _send(original: EmailMessage) -> None:
    message = copy.copy(original)
    message.extra_headers = {k: v for k, v in original.extra_headers.items() if not k.lower().startswith("x-kabar-")}
    store = partial(_store, message, partial(labels_of, original, is_password_reset(original)))
    if not is_from_log_handler():
        database.run(store)
    elif not _send_report(message):
        database.run_apart(store)


def _send_report(message: EmailMessage) -> bool:
    """An error report must not depend on the database, whose failure or rollback it may be about."""
    try:
        fallback = fallback_backend()
        return bool(fallback and fallback.send_messages([message]))
    except Exception:
        logger.warning("The fallback backend failed to send an error report. Using Kabar.", exc_info=True)
        return False


def _store(message: EmailMessage, labels: Callable[[], dict[str, Any]]) -> None:
    if features := [name for name in NEEDS_ANYMAIL if _anymail(message, name)]:
        reason = f"Kabar cannot take this email: it uses Anymail's {features[0]}."
        if not hasattr(fallback_backend(), "esp_name"):  # any other backend would mail the placeholders, at once
            raise UnsupportedEmailError(f"{reason} Set KABAR_FALLBACK_BACKEND to an Anymail backend.")
        _use_fallback(message, reason)
        return
    try:
        content = _content(message)
    except UnsupportedEmailError as unsupported:
        _use_fallback(message, str(unsupported))
    else:
        _insert(message.recipients(), labels() | content)


def _anymail(message: EmailMessage, name: str) -> object:
    value = getattr(message, name, None)
    return None if isinstance(value, type) else value  # Anymail's UNSET is a class


def _content(message: EmailMessage) -> dict[str, Any]:
    if any(_anymail(message, name) is not None for name in ANYMAIL_BATCH):
        return as_fields(message)  # even an empty one hides the recipients from each other
    try:
        if mime := as_mime(message):
            return {"message": {"mime": base64.b64encode(mime).decode()}}
        reason = "its MIME form is too large"
    except Exception as failure:  # Python's parser of headers raises many types, whose text may have an address
        reason = f"Django cannot write it ({type(failure).__name__})"
    fields = as_fields(message)
    logger.warning("Kabar rebuilds an email from its text and files, because %s.", reason)
    return fields


def _insert(recipients: Iterable[str], fields: dict[str, Any]) -> None:
    key = fields.pop("key", None) or uuid.uuid4().hex
    addresses: dict[str, str] = {}
    for _, to in map(mailbox, recipients):
        # Never change this: a repeated email would get a new key, and be sent again.
        digest = salted_hmac("kabar", f"{key} {to.lower()}", secret=conf.key_salt(), algorithm="sha256")
        addresses.setdefault(f"{key}-{digest.hexdigest()[:16]}", to)
    try:
        outbox.insert(addresses, fields)
    except DatabaseError as failure:
        diagnostics = getattr(failure.__cause__, "diag", None)
        if (diagnostics.sqlstate if diagnostics else next(iter(failure.args), None)) not in READ_ONLY_TRANSACTION:
            raise
        database.run_apart(partial(outbox.insert, addresses, fields))  # the transaction cannot take the email


def _use_fallback(message: EmailMessage, reason: str) -> None:
    fallback = fallback_backend()  # now, while the caller can still see a wrong setting
    if fallback is None:
        raise UnsupportedEmailError(f"{reason} Set KABAR_FALLBACK_BACKEND.") from None
    logger.warning("%s Using the fallback backend.", reason)
    connection = connections[conf.database()]
    if connection.in_atomic_block and connection.settings_dict["AUTOCOMMIT"]:  # otherwise Django runs no callback
        # Robust, because the caller of a commit must not see it as failed.
        connection.on_commit(lambda: fallback.send_messages([message]), robust=True)
    else:
        fallback.send_messages([message])


def fallback_backend() -> BaseEmailBackend | None:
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
