"""Combines an email's X-Kabar-* headers with the result of KABAR_LABELS and the defaults of a password reset."""

import logging
from datetime import datetime, timedelta, timezone
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage
from django.db import transaction

from . import conf
from .text import headers_of, to_text, without_blanks

LABELS = ("key", "kind", "reference", "secret")
FROM_FUNCTION = (*LABELS, "expires_in")
FIELDS = {name: name for name in LABELS} | {"customer": "customerEmail", "brand": "brand"}
DEFAULT_SECRET_SECONDS = 3600
MAX_SECRET_SECONDS = 365 * 24 * 3600  # keeps the date valid; Kabar shortens it to its retention

logger = logging.getLogger("kabar_mail")


def labels_of(message: EmailMessage, is_password_reset: bool) -> dict[str, Any]:
    """Returns the fields of a row other than its recipient and content."""
    headers = headers_of(message)
    given = without_blanks(**{field: headers.get(f"x-kabar-{name}") for name, field in FIELDS.items()})
    computed = _computed(message)
    has_reference = "reference" in computed | given
    if "key" in given:  # Kabar may know this key already, with its kind and reference
        ignored = [name for name in ("kind", "reference") if computed.pop(name, None) and name not in given]
        if ignored:
            logger.warning(
                "Ignored the %s from KABAR_LABELS, because the email has the header X-Kabar-Key (%r).%s "
                "Return the key from the function instead, or set all labels as headers.",
                " and ".join(ignored),
                given["key"],
                " The email is private, and support cannot find it by its reference." if "reference" in ignored else "",
            )
    labels = computed | given
    if is_password_reset:
        labels.setdefault("expires_in", settings.PASSWORD_RESET_TIMEOUT)
        if "key" not in labels:  # under a new kind, a known key would be sent again
            labels.setdefault("kind", "password-reset")
        if not has_reference:
            labels.setdefault("secret", "true")
    secret = labels.pop("secret", "").lower() not in ("", "0", "false", "no")
    expires_in = labels.pop("expires_in", 0)
    return without_blanks(**labels, secret=secret, expiresAt=secret and _expiry(expires_in))


def _expiry(expires_in: str | float) -> str | None:
    """Returns None where Kabar's default is at least as long."""
    try:
        lifetime = timedelta(seconds=min(max(float(expires_in), 0), MAX_SECRET_SECONDS))
    except (TypeError, ValueError):
        logger.warning("Ignored the lifetime %r of a secret email, which must be a number of seconds.", expires_in)
        return None
    if lifetime.total_seconds() <= DEFAULT_SECRET_SECONDS:
        return None
    return (datetime.now(timezone.utc) + lifetime).strftime("%Y-%m-%dT%H:%M:%SZ")


def _computed(message: EmailMessage) -> dict[str, str]:
    try:
        for function in conf.label_functions():
            with transaction.atomic(using=conf.database()):  # a failed query must not abort the caller's transaction
                labels = function(message)
            if labels:
                if unknown := labels.keys() - FROM_FUNCTION:
                    logger.warning("Ignored %s from KABAR_LABELS, which may return %s.", unknown, FROM_FUNCTION)
                # False, as from `condition and key`, must not become a key that all emails share.
                values = {name: to_text(labels.get(name) or None).strip() for name in FROM_FUNCTION}
                return without_blanks(**values) | ({"secret": "false"} if labels.get("secret") is False else {})
    except Exception:
        logger.warning("KABAR_LABELS failed. Only the email's headers apply.", exc_info=True)
    return {}
