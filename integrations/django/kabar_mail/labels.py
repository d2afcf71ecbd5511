"""Combines an email's X-Kabar-* headers with the result of KABAR_LABELS."""

import logging
from typing import Any

from django.core.mail import EmailMessage
from django.db import transaction

from . import conf
from .text import headers_of, to_text, without_blanks

FROM_FUNCTION = ("key", "kind", "reference", "secret")
FIELDS = {name: name for name in FROM_FUNCTION} | {"customer": "customerEmail", "brand": "brand"}

logger = logging.getLogger("kabar_mail")


def labels_of(message: EmailMessage) -> dict[str, Any]:
    """Returns the fields of a row other than its recipient and content."""
    headers = headers_of(message)
    given = without_blanks(**{field: headers.get(f"x-kabar-{name}") for name, field in FIELDS.items()})
    computed = _computed(message)
    if "key" in given:  # Kabar may know this key already, with its kind and reference
        computed = {"secret": computed.get("secret", "")}
    labels = computed | given
    secret = labels.pop("secret", "").lower() not in ("", "0", "false", "no")
    return without_blanks(**labels, secret=secret)


def _computed(message: EmailMessage) -> dict[str, str]:
    try:
        for function in conf.label_functions():
            with transaction.atomic(using=conf.database()):  # a failed query must not abort the caller's transaction
                labels = function(message)
            if labels:
                if unknown := labels.keys() - FROM_FUNCTION:
                    logger.warning("Ignored %s from KABAR_LABELS, which may return %s.", unknown, FROM_FUNCTION)
                # False, as from `condition and key`, must not become a key that all emails share.
                return {name: to_text(labels.get(name) or None).strip() for name in FROM_FUNCTION}
    except Exception:
        logger.warning("KABAR_LABELS failed. Only the email's headers apply.", exc_info=True)
    return {}
