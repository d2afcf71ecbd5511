"""Replaces each MIME message in a JSON file of rows by the bodies and files that Python's parser finds in it."""

import email
import email.message
import email.policy
import json
import sys
from base64 import b64decode, b64encode
from hashlib import sha256
from pathlib import Path
from typing import Any


def text_of(part: email.message.EmailMessage) -> str:
    try:
        return str(part.get_content())
    except LookupError:  # Kabar reads an unknown charset as UTF-8
        part.set_param("charset", "utf-8")
        return str(part.get_content())


def as_fields(mime: bytes) -> dict[str, Any]:
    message: Any = email.message_from_bytes(mime, policy=email.policy.default)
    bodies = {"text": message.get_body(["plain"]), "html": message.get_body(["html"])}
    fields = {name: text_of(part) for name, part in bodies.items() if part} | {"subject": message["Subject"] or ""}
    for part in message.walk():
        content_id = part.get("Content-ID", "").strip("<>")
        if " " in content_id and "html" in fields:  # Kabar renames it, so the image's digest stands for it
            digest = sha256(part.get_payload(decode=True)).hexdigest()
            fields["html"] = fields["html"].replace(f'"cid:{content_id}"', f'"cid:{digest}"')
    files = [part.get_payload(decode=True) for part in message.iter_attachments()]
    if "html" not in fields and len(fields.get("text", "")) > 1024 * 1024:
        files.append(fields.pop("text").encode())  # an API gets the whole of so long a text as a file
    return {
        "fields": {name: text for name, text in fields.items() if text.strip()},
        "files": [b64encode(content).decode() for content in files if content],
    }


path = Path(sys.argv[1])
rows = json.loads(path.read_bytes())
for row in rows:
    if "mime" in row["message"]:
        row["message"]["mime"] = as_fields(b64decode(row["message"]["mime"]))
path.write_text(json.dumps(rows))
