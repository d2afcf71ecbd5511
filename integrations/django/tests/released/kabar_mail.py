"""A Django email backend that inserts one row per recipient into kabar_outbox, in the current transaction."""

import base64
import copy
import email.policy
import json
import logging
import re
import uuid
from collections.abc import Iterable
from email.message import Message
from email.utils import parseaddr, quote
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage, get_connection
from django.core.mail.backends.base import BaseEmailBackend
from django.db import DEFAULT_DB_ALIAS, connections, transaction
from django.utils.crypto import salted_hmac
from django.utils.encoding import force_str

INSERT = "insert into kabar_outbox (type, payload) values ('email', %s)"
KEPT_HEADERS = ("List-Unsubscribe", "List-Unsubscribe-Post", "In-Reply-To", "References")
MAX_FILES = 20
MAX_FILE_BYTES = 5 * 1024 * 1024
MAX_TEXT_BYTES = 1024 * 1024
MAX_JSON_BYTES = 10 * 1024 * 1024 - 4096  # a row, less its key and recipient

# Only warnings: Django can mail each logged error, which would call this backend again.
logger = logging.getLogger(__name__)


class UnsupportedEmailError(ValueError):
    """Kabar cannot take this email. No row was inserted."""


class EmailBackend(BaseEmailBackend):
    def send_messages(self, email_messages: Iterable[EmailMessage]) -> int:
        sent = 0
        for message in email_messages:
            try:
                if message.recipients():
                    self._send(message)
                    sent += 1
            except Exception:
                if not self.fail_silently:
                    raise
                logger.warning("Failed to send an email.", exc_info=True)
        return sent

    def _send(self, message: EmailMessage) -> None:
        database = getattr(settings, "KABAR_DATABASE", DEFAULT_DB_ALIAS)
        try:
            payloads = _payloads(message)
        except UnsupportedEmailError as reason:
            fallback = getattr(settings, "KABAR_FALLBACK_BACKEND", None)
            if not fallback:
                raise UnsupportedEmailError(f"{reason} Set KABAR_FALLBACK_BACKEND.") from None
            logger.warning("%s Using the fallback backend.", reason)
            other = copy.copy(message)
            other.extra_headers = {k: v for k, v in message.extra_headers.items() if k.lower()[:8] != "x-kabar-"}
            transaction.on_commit(
                lambda: get_connection(fallback).send_messages([other]),
                using=database,
                robust=connections[database].in_atomic_block,  # the caller of a commit must not see it as failed
            )
            return
        # Nested, so that a failed insert leaves no row and does not abort a PostgreSQL transaction.
        with transaction.atomic(using=database), connections[database].cursor() as cursor:
            for payload in payloads:
                cursor.execute(INSERT, [payload])


def _payloads(message: EmailMessage) -> Iterable[str]:
    headers = {name.lower(): _text(value).strip() for name, value in message.extra_headers.items()}
    fields = _without_blanks(
        kind=headers.get("x-kabar-kind"),
        reference=headers.get("x-kabar-reference"),
        customerEmail=headers.get("x-kabar-customer"),
        brand=headers.get("x-kabar-brand"),
        secret=headers.get("x-kabar-secret", "").lower() not in ("", "0", "false", "no"),
        **_content(message, headers),
    )
    _limit(len(json.dumps(fields)), MAX_JSON_BYTES, "bytes as JSON")
    key = headers.get("x-kabar-key") or uuid.uuid4().hex
    addresses: dict[str, str] = {}
    for recipient in message.recipients():
        to = _mailbox(recipient)[1]
        addresses.setdefault(salted_hmac("kabar", f"{key} {to.lower()}", algorithm="sha256").hexdigest()[:16], to)
    # One at a time, as ASCII, which every database encoding can store
    return (json.dumps({"key": f"{key}-{digest}", "to": to, **fields}) for digest, to in addresses.items())


def _content(message: EmailMessage, headers: dict[str, str]) -> dict[str, Any]:
    """Reads the message's fields, because building its MIME form fails for text that its charset lacks."""
    bodies = {"text/html" if message.content_subtype == "html" else "text/plain": _text(message.body, message.encoding)}
    attachments = list(message.attachments)
    for content, mimetype in getattr(message, "alternatives", ()):
        media_type = mimetype.partition(";")[0].strip().lower()
        if media_type == "text/calendar":
            attachments.append(("invite.ics", content, mimetype))
        else:
            bodies[media_type] = _text(content)
    subject, text, html = _text(message.subject), bodies.get("text/plain", ""), bodies.get("text/html", "")

    files = [_file(attachment) for attachment in attachments]
    if not all(file["content"] for file in files):
        logger.warning("Omitted an empty attachment, which Kabar does not accept.")
        files = [file for file in files if file["content"]]
    _limit(len(files), MAX_FILES, "files")
    _limit(sum(len(file["content"]) for file in files), MAX_FILE_BYTES, "bytes of files")
    for file in files:
        file["content"] = base64.b64encode(file["content"]).decode()
        if re.search(r"""[^!-~]|["'\\<>]|.{256}""", given := file.get("contentId", "")):  # such as "shop logo.png"
            file["contentId"] = uuid.uuid4().hex
            html = re.sub(f"cid:{re.escape(given)}(?=[\"')>])", f"cid:{file['contentId']}", html)
    if not (files or (text + html).strip()):
        text = subject  # providers need a body
    _limit(len((subject + text + html).encode()), MAX_TEXT_BYTES, "bytes of text")

    name, address = _mailbox(headers.get("reply-to") or next(iter(message.reply_to), ""))
    optional = _without_blanks(
        text=text,
        html=html,
        fromName=_mailbox(headers.get("from") or message.from_email)[0],
        replyTo=f'"{quote(name)}" <{address}>' if name else address,
        headers=_without_blanks(**{header: headers.get(header.lower()) for header in KEPT_HEADERS}),
    )
    return {"message": {"subject": subject, **optional}, "attachments": files}


def _file(attachment: Message | tuple[str | None, Any, str | None]) -> dict[str, Any]:
    content: Any
    if isinstance(attachment, Message):
        if attachment.is_multipart():
            raise UnsupportedEmailError("Kabar cannot take this email: it has nested MIME parts.")
        name, content = attachment.get_filename(), attachment.get_payload(decode=True)
        mimetype, content_id = attachment["Content-Type"], _text(attachment["Content-ID"]).strip("<> ")
    else:
        (name, content, mimetype), content_id = attachment, ""
    if isinstance(content, EmailMessage):
        content = content.message()
    if isinstance(content, Message):
        content = content.as_bytes()
    elif not isinstance(content, bytes | bytearray | memoryview):
        content = _text(content).encode()
        mimetype = mimetype and re.sub(r"(?=;)|$", "; charset=utf-8", mimetype, count=1)
    optional = _without_blanks(contentType=_text(mimetype), contentId=content_id)
    return {"name": _text(name) or "attachment", **optional, "content": bytes(content)}


def _mailbox(value: object) -> tuple[str, str]:
    """Returns the display name and the address. Kabar reports an address that is invalid."""
    name, address = parseaddr(_text(value))
    if "@" not in address and (named := re.fullmatch(r"([^<>\r\n]*)<([^<>]+)>", _text(value).strip())):
        name, address = named[1].strip(), named[2]  # a name that lacks its quotes, such as Ani [VIP]
    return _text(email.policy.default.header_factory("Comments", name)), address or _text(value)


def _text(value: object, charset: str | None = None) -> str:
    """Evaluates lazy text, and replaces what is not valid Unicode."""
    text = "" if value is None else force_str(value, charset or settings.DEFAULT_CHARSET, errors="replace")
    return re.sub("[\ud800-\udfff]", "\ufffd", text)


def _limit(size: int, limit: int, unit: str) -> None:
    if size > limit:
        raise UnsupportedEmailError(f"Kabar cannot take this email: it has more than {limit} {unit}.")


def _without_blanks(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}
