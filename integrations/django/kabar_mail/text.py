"""Reads an email's values, however malformed they are."""

import email.policy
import re
from email.utils import getaddresses, parseaddr
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage
from django.utils.encoding import force_str


def headers_of(message: EmailMessage) -> dict[str, str]:
    return {name.lower(): to_text(value).strip() for name, value in message.extra_headers.items()}


def mailbox(value: object) -> tuple[str, str]:
    """Returns the display name and the address. Kabar reports an address that is invalid."""
    name, address = parseaddr(to_text(value))
    if len(getaddresses([to_text(value)])) > 1:  # older Pythons return the first, even if it is the display name
        name = address = ""
    if "@" not in address and (named := re.fullmatch(r"([^<>\r\n]*)<([^<>]+)>", to_text(value).strip())):
        name, address = named[1].strip(), named[2]  # a name that lacks its quotes, such as Ani [VIP]
    return to_text(email.policy.default.header_factory("Comments", name)), address or to_text(value)


def to_text(value: object, charset: str | None = None) -> str:
    """Evaluates lazy text, and replaces what is not valid Unicode."""
    text = "" if value is None else force_str(value, charset or settings.DEFAULT_CHARSET, errors="replace")
    return re.sub("[\ud800-\udfff]", "\ufffd", text)


def without_blanks(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}
