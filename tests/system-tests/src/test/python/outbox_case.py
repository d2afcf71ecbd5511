"""What the tests of integrations/django share. They leave their rows in the table, for Kabar to deliver."""

import email.message
import email.policy
import json
import re
import unittest
import uuid
from base64 import b64decode
from typing import Any

from django.core import mail
from django.core.mail import EmailMultiAlternatives
from django.db import connection

import project

MIB = 1024 * 1024
ONE_MIB = ("é" * 31 + "x\n") * (MIB // 64)  # Python encodes long lines slowly

project.set_up()


def new_address() -> str:
    return f"python-{uuid.uuid4().hex[:12]}@customers.kabar.example"


def sql(statement: str) -> list[Any]:
    with connection.cursor() as cursor:
        cursor.execute(statement)
        return [row[0] for row in cursor.fetchall()] if cursor.description else []


def mime(row: dict[str, Any]) -> email.message.EmailMessage:
    return email.message_from_bytes(b64decode(row["message"]["mime"]), policy=email.policy.default)


def body(row: dict[str, Any], subtype: str = "plain") -> str:
    part = mime(row).get_body((subtype,))
    return str(part.get_content()).strip() if part else ""


def labels(row: dict[str, Any]) -> dict[str, Any]:
    """Returns the key without its hash, and omits a random one."""
    key = {} if re.match("[0-9a-f]{32}-", row["key"]) else {"key": row["key"][:-17]}
    return key | {name: row[name] for name in row.keys() - {"key", "to", "message", "attachments"}}


class OutboxCase(unittest.TestCase):
    def setUp(self) -> None:
        [self.last_id] = sql("select coalesce(max(id), 0) from kabar_outbox")
        self.to = new_address()
        mail.outbox = []

    def rows(self) -> list[Any]:
        return [
            json.loads(row) for row in sql(f"select payload from kabar_outbox where id > {self.last_id} order by id")
        ]

    def email(self, **fields: object) -> EmailMultiAlternatives:
        return EmailMultiAlternatives(**{"subject": "Hello", "body": "Some text", "to": [self.to]} | fields)
