"""What the tests share. They leave their rows in the table, where MailTransportsIT lets Kabar deliver them."""

import email.message
import email.policy
import json
import math
import re
import unittest
import uuid
from base64 import b64decode
from datetime import datetime, timezone
from typing import Any
from unittest.mock import patch

from django.core import mail
from django.core.mail import EmailMultiAlternatives
from django.core.management import call_command
from django.db import connection
from django.test import override_settings

import project

MIB = 1024 * 1024
ONE_MIB = ("é" * 31 + "x\n") * (MIB // 64)  # Python encodes long lines slowly

project.set_up()
call_command("migrate", "kabar_mail", verbosity=0)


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
    """Returns the key without its hash, and omits a random one. Returns the expiry in hours from now."""
    if "expiresAt" in row:
        left = datetime.strptime(row["expiresAt"], "%Y-%m-%dT%H:%M:%S%z") - datetime.now(timezone.utc)
        row = row | {"expiresAt": round(left.total_seconds() / 3600)}
    key = {} if re.match("[0-9a-f]{32}-", row["key"]) else {"key": row["key"][:-17]}
    return key | {name: row[name] for name in row.keys() - {"key", "to", "message", "attachments"}}


def migrate(*targets: str, database: str = "default") -> None:
    for target in targets:
        call_command("migrate", "kabar_mail", target, database=database, verbosity=0)


class OutboxCase(unittest.TestCase):
    def setUp(self) -> None:
        [self.last_id] = sql("select coalesce(max(id), 0) from kabar_outbox")
        self.to = new_address()
        mail.outbox = []
        self.addCleanup(patch.stopall)
        patch("kabar_mail.waiting._next_check", math.inf).start()  # Kabar reads these rows only after all tests
        self.every_warning = patch("kabar_mail.backend.WARNING_INTERVAL_SECONDS", 0)
        self.every_warning.start()
        self.production = patch("kabar_mail.conf.in_test_run", return_value=False)
        self.production.start()

    def use(self, **settings: object) -> None:
        override = override_settings(**settings)
        override.enable()
        self.addCleanup(override.disable)

    def rows(self) -> list[Any]:
        return [
            json.loads(row) for row in sql(f"select payload from kabar_outbox where id > {self.last_id} order by id")
        ]

    def email(self, **fields: object) -> EmailMultiAlternatives:
        return EmailMultiAlternatives(**{"subject": "Hello", "body": "Some text", "to": [self.to]} | fields)


class OwnTableCase(OutboxCase):
    """Gives each test an empty table, which it may change or drop, and which Kabar never reads."""

    def setUp(self) -> None:
        if connection.vendor == "postgresql":
            sql("create schema kept; alter table kabar_outbox set schema kept")
            self.addCleanup(sql, "alter table kept.kabar_outbox set schema public; drop schema kept")
        else:
            sql("rename table kabar_outbox to kept")
            self.addCleanup(sql, "rename table kept to kabar_outbox")
        self.addCleanup(sql, "drop table if exists kabar_outbox")
        migrate("zero", "0003")
        super().setUp()
        patch("kabar_mail.outbox._probes", {}).start()
