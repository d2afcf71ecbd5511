"""Takes apart an email that has no usable MIME form, so that Kabar can rebuild it."""

import base64
import json
import logging
import re
import uuid
from email.message import Message
from email.utils import quote
from typing import Any

from django.core.mail import EmailMessage

from .text import headers_of, mailbox, to_text, without_blanks

KEPT_HEADERS = ("List-Unsubscribe", "List-Unsubscribe-Post", "In-Reply-To", "References")
MAX_FILES = 20
MAX_FILE_BYTES = 5 * 1024 * 1024
MAX_TEXT_BYTES = 1024 * 1024
MAX_JSON_BYTES = 10 * 1024 * 1024 - 4096  # a row, less its labels and recipient

logger = logging.getLogger("kabar_mail")


class UnsupportedEmailError(ValueError):
    """Kabar cannot take this email. No row was inserted."""


def as_fields(message: EmailMessage) -> dict[str, Any]:
    """Returns a row's message and attachments."""
    bodies = {
        "text/html" if message.content_subtype == "html" else "text/plain": to_text(message.body, message.encoding)
    }
    attachments = list(message.attachments)
    for content, mimetype in getattr(message, "alternatives", ()):
        media_type = mimetype.partition(";")[0].strip().lower()
        if media_type == "text/calendar":
            attachments.append(("invite.ics", content, mimetype))
        else:
            bodies[media_type] = to_text(content)
    subject, text, html = to_text(message.subject), bodies.get("text/plain", ""), bodies.get("text/html", "")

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

    headers = headers_of(message)
    name, address = mailbox(headers.get("reply-to") or next(iter(message.reply_to), ""))
    optional = without_blanks(
        text=text,
        html=html,
        fromName=mailbox(headers.get("from") or message.from_email)[0],
        replyTo=f'"{quote(name)}" <{address}>' if name else address,
        headers=without_blanks(**{header: headers.get(header.lower()) for header in KEPT_HEADERS}),
    )
    fields = without_blanks(message={"subject": subject, **optional}, attachments=files)
    _limit(len(json.dumps(fields)), MAX_JSON_BYTES, "bytes as JSON")
    return fields


def _file(attachment: Message | tuple[str | None, Any, str | None]) -> dict[str, Any]:
    content: Any
    if isinstance(attachment, Message):
        if attachment.is_multipart():
            raise UnsupportedEmailError("Kabar cannot take this email: it has nested MIME parts.")
        name, content = attachment.get_filename(), attachment.get_payload(decode=True)
        mimetype, content_id = attachment["Content-Type"], to_text(attachment["Content-ID"]).strip("<> ")
    else:
        (name, content, mimetype), content_id = attachment, ""
    if isinstance(content, EmailMessage):
        content = content.message()
    if isinstance(content, Message):
        content = content.as_bytes()
    elif not isinstance(content, bytes | bytearray | memoryview):
        content = to_text(content).encode()
        mimetype = mimetype and re.sub(r"(?=;)|$", "; charset=utf-8", mimetype, count=1)
    optional = without_blanks(contentType=to_text(mimetype), contentId=content_id)
    return {"name": to_text(name) or "attachment", **optional, "content": bytes(content)}


def _limit(size: int, limit: int, unit: str) -> None:
    if size > limit:
        raise UnsupportedEmailError(f"Kabar cannot take this email: it has more than {limit} {unit}.")
