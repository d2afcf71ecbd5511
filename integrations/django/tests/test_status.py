"""The function statuses, and its column."""

import math
import unittest
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from django.core.exceptions import ImproperlyConfigured
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

import project
from kabar_mail import EmailState, statuses
from outbox_case import OwnTableCase, migrate, sql


class StatusTest(OwnTableCase):
    def send(self, *references: object) -> None:
        with transaction.atomic():
            for reference in references:
                self.email(headers={"X-Kabar-Reference": reference}).send()

    def test_finds_the_rows_of_any_reference(self) -> None:
        unusual = "注文'%s\0\ud800" * 500
        self.send("abc", "ABC", 7, " 7 ", unusual, None)

        found = [[email.id for email in statuses(reference)] for reference in ("abc", 7, "7 ", unusual, None, 8)]
        self.assertEqual(found, [[1], [3, 4], [3, 4], [5], [], []])
        self.assertEqual(
            sql("select reference_digest from kabar_outbox where id in (1, 6) order by id"),
            ["ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", None],
        )

    def test_time_is_that_of_the_insert_until_kabar_processes_the_row(self) -> None:
        self.send(7)
        [waiting] = statuses(7)
        sql("update kabar_outbox set processed_at = created_at + interval '1' hour")

        self.assertAlmostEqual(waiting.time, datetime.now(timezone.utc), delta=timedelta(minutes=5))
        self.assertEqual(statuses(7)[0].time - waiting.time, timedelta(hours=1))

    def test_states(self) -> None:
        self.send(7)
        for *row, state, reason in (
            ("waiting", None, None, "WAITING", None),
            ("failed", "to is invalid", None, "REJECTED", "to is invalid"),
            ("done", None, None, "ACCEPTED", None),
            ("done", "expired", None, "ACCEPTED", None),
            ("done", "erased", None, "ERASED", None),
            ("done", None, "sent 0190", "SENT", None),
            ("done", "erased", "sent 0190", "SENT", None),
            ("done", None, "failed 0190", "FAILED", None),
            ("done", None, "attention 0190 OUTCOME_UNKNOWN", "NEEDS_ATTENTION", "OUTCOME_UNKNOWN"),
            ("done", "expired", "discarded 0190", "DISCARDED", None),
            ("done", None, "erased 0190", "ERASED", None),
            ("done", None, "opened 0190 TWICE", "UNKNOWN", None),
            ("done", None, "failed 0190 LATER", "FAILED", None),
            ("waiting", "retrying", None, "WAITING", "retrying"),
        ):
            with self.subTest(row), connection.cursor() as cursor:
                cursor.execute("update kabar_outbox set status = %s, error = %s, outcome = %s", row)
                readme: dict[str, Any] = {"order": SimpleNamespace(number=7)}
                exec(project.readme_block("statuses"), readme)

                self.assertEqual([(email.state.name, email.reason) for email in statuses(7)], [(state, reason)])
                self.assertEqual(bool(readme["sent"]), state == "SENT")

    def test_done_row_is_unknown_without_the_column_outcome(self) -> None:
        sql("alter table kabar_outbox drop column outcome")
        self.send(7, 7)
        sql("update kabar_outbox set status = 'done' where id = 1")

        self.assertEqual([email.state for email in statuses(7)], [EmailState.UNKNOWN, EmailState.WAITING])

    def test_sending_continues_while_the_column_vanishes_and_returns(self) -> None:
        self.to = "rejected@shop.example"  # the server logs the one insert that fails, and no log may name a customer
        self.send(7)
        sql("alter table kabar_outbox drop column reference_digest")

        self.send(7, 7)
        with CaptureQueriesContext(connection) as queries:
            self.send(7)
        self.assertEqual(sum("kabar_outbox" in query["sql"] for query in queries), 1)
        self.assertRaisesRegex(ImproperlyConfigured, "0002_reference_digest", statuses, 7)

        migrate("0001", "0003")
        with patch("kabar_mail.outbox.monotonic", return_value=math.inf):
            self.send(7)
        self.assertEqual((len(self.rows()), len(statuses(7))), (5, 1))

    @unittest.skipUnless(connection.vendor == "postgresql", "needs an owner who can revoke their own rights")
    def test_sends_without_the_right_to_write_the_column(self) -> None:
        sql("revoke insert on kabar_outbox from current_user")
        sql("grant insert (type, payload) on kabar_outbox to current_user")

        self.send(7)

        self.assertEqual(sql("select reference_digest from kabar_outbox"), [None])
