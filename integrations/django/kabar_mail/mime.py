"""Lets Django write an email as it does for SMTP."""

import email.policy
import re
from email.errors import ObsoleteHeaderDefect

import django
from django.core.mail import EmailMessage

MAX_BYTES = 7 * 1024 * 1024
MAX_HEADER_BYTES = 256 * 1024


class _Policy(email.policy.EmailPolicy):
    def fold_binary(self, name: str, value: str) -> bytes:
        """Python folds a long URL or id into encoded words, which mailboxes do not read in these headers."""
        literal = name.lower() in ("list-unsubscribe", "in-reply-to", "references")
        return email.policy.SMTP.clone(max_line_length=998 if literal else self.max_line_length).fold_binary(
            name, value
        )


def as_mime(message: EmailMessage) -> bytes | None:
    """Returns None if it is too large for Kabar, and raises if it would be malformed."""
    if not all(re.fullmatch("[!-9;-~]+", name) for name in message.extra_headers):
        raise ValueError("A header has an invalid name.")
    content: bytes
    if django.VERSION < (6,):
        content = message.message().as_bytes(linesep="\r\n")
    else:
        mime = message.message(policy=email.policy.SMTP)
        for header in mime.get_all("To", []) + mime.get_all("Cc", []):
            for defect in header.defects:
                if not isinstance(defect, ObsoleteHeaderDefect):
                    raise defect  # Python would write another address, or encode it
        content = mime.as_bytes(policy=_Policy(linesep="\r\n"))
    if b"\0" in content:
        raise ValueError("A binary file is not encoded, so its line ends have changed.")
    return content if len(content) <= MAX_BYTES and content.find(b"\r\n\r\n") < MAX_HEADER_BYTES - 2 else None
