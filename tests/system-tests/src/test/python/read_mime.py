"""Replaces each MIME message in a JSON file of rows by the bodies and files that Python's parser finds in it."""

import email
import email.policy
import json
import sys
from base64 import b64decode, b64encode
from pathlib import Path
from typing import Any


def as_fields(mime: bytes) -> dict[str, Any]:
    message: Any = email.message_from_bytes(mime, policy=email.policy.default)
    bodies = {"text": message.get_body(["plain"]), "html": message.get_body(["html"])}
    fields = {name: part.get_content() for name, part in bodies.items() if part} | {"subject": message["Subject"] or ""}
    files = [part.get_payload(decode=True) for part in message.iter_attachments()]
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
