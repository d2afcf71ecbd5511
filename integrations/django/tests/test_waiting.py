"""The warning and the command for emails that Kabar does not read or does not send."""

import unittest
from io import StringIO
from unittest.mock import patch

from django.core.management import CommandError, call_command
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from outbox_case import OwnTableCase, sql


def age_rows(minutes: int) -> None:
    sql(f"update kabar_outbox set created_at = created_at - interval '{minutes}' minute")


def write_history(names: str) -> None:
    """Replaces the table's rows with done ones, oldest first."""
    rows = {
        "sent": "'email', null, 'sent ID', 16",
        "paid": "'payment', null, 'sent ID', 1",
        "late": "'email', null, null, 16",
        "recent": "'email', null, null, 14",
        "expired": "'email', 'expired', null, 16",
        "erased": "'email', 'erased', null, 16",
        "order": "'order', null, null, 16",
    }
    now = "now()" if connection.vendor == "postgresql" else "utc_timestamp()"
    sql("delete from kabar_outbox")
    for name in names.split():
        values, minutes = rows[name].rsplit(", ", 1)
        sql(
            "insert into kabar_outbox (status, type, error, outcome, created_at) "
            f"values ('done', {values}, {now} - interval '{minutes}' minute)"
        )


class WaitingTest(OwnTableCase):
    def test_command_fails_only_for_an_email_that_has_waited_for_five_minutes(self) -> None:
        sql("insert into kabar_outbox (type, status) values ('refund', 'waiting'), ('email', 'done')")
        self.email().send()

        age_rows(3)
        self.assertIn("No email has waited", call_command("kabar_check", stdout=StringIO()))
        age_rows(3)
        self.assertRaisesRegex(CommandError, "^1 email has waited .* 'default'", call_command, "kabar_check")

    def test_command_fails_without_a_salt_and_still_reports_waiting_emails(self) -> None:
        self.use(KABAR_KEY_SALT=None)
        self.email().send()

        self.assertRaisesRegex(CommandError, "^KABAR_KEY_SALT is not set", call_command, "kabar_check")
        age_rows(6)
        self.assertRaisesRegex(CommandError, "(?s)^1 email has waited .*KABAR_KEY_SALT", call_command, "kabar_check")

    def test_command_fails_if_three_late_emails_follow_the_newest_outcome(self) -> None:
        for history in ("sent late late late", "paid late order expired late recent"):
            with self.subTest(history):
                write_history(history)
                self.assertRaisesRegex(CommandError, "paused, behind or down", call_command, "kabar_check")

    def test_command_passes_without_that_evidence(self) -> None:
        for history in (
            "late late late",
            "late sent late late",
            "sent late late recent erased order",
            "sent late late late paid",
        ):
            with self.subTest(history):
                write_history(history)
                self.assertIn("No email has waited", call_command("kabar_check", stdout=StringIO()))

    def test_command_needs_no_column_outcome(self) -> None:
        write_history("sent late late late")
        sql("alter table kabar_outbox drop column outcome")

        self.assertIn("No email has waited", call_command("kabar_check", stdout=StringIO()))

    def test_send_warns_after_its_commit_and_once_in_five_minutes(self) -> None:
        self.email().send()
        age_rows(6)
        patch("kabar_mail.waiting._next_check", 0).start()
        clock = patch("kabar_mail.waiting.monotonic").start()

        with self.assertLogs("kabar_mail", "WARNING") as log, CaptureQueriesContext(connection) as queries:
            for clock.return_value, warnings in ((0, 1), (299, 1), (300, 2)):
                with transaction.atomic(), self.assertNoLogs("kabar_mail"):
                    self.email().send()
                    self.email().send()
                self.assertEqual(len(log.output), warnings)

        self.assertIn("1 email has waited", log.output[0])
        self.assertEqual(sum("count(*)" in query["sql"] for query in queries), 2)

    def test_failed_check_is_reported_and_costs_no_email(self) -> None:
        sql("alter table kabar_outbox drop column created_at")

        with patch("kabar_mail.waiting._next_check", 0), self.assertLogs("kabar_mail", "WARNING"):
            self.email().send()

        self.assertEqual(len(self.rows()), 1)
        self.assertRaisesRegex(CommandError, "Failed to check", call_command, "kabar_check")

    @unittest.skipUnless(connection.vendor == "postgresql", "needs row-level security")
    def test_hidden_rows_fail_the_command(self) -> None:
        self.email().send()
        sql("alter table kabar_outbox enable row level security, force row level security")

        self.assertRaisesRegex(CommandError, "row-level security", call_command, "kabar_check")
