"""An application that mails every record of its log through Kabar."""

import logging
from contextlib import redirect_stderr
from io import StringIO
from unittest.mock import patch

import django
from django.test import override_settings
from django.utils.log import AdminEmailHandler

from outbox_case import OwnTableCase, sql


class MailedLogTest(OwnTableCase):
    def setUp(self) -> None:
        super().setUp()
        self.to = "admin@shop.example"  # the server logs an insert that fails, and no log may name a customer
        patch.object(logging.root, "handlers", [AdminEmailHandler()]).start()
        admins = override_settings(ADMINS=[self.to if django.VERSION >= (6,) else ("Admin", self.to)])
        admins.enable()
        self.addCleanup(admins.disable)

    def test_failed_insert_is_attempted_once(self) -> None:
        sql("drop table kabar_outbox")
        attempts: list[object] = []

        with override_settings(KABAR_LABELS=attempts.append), redirect_stderr(StringIO()) as stderr:
            logging.getLogger("shop").error("The payment failed")

        self.assertEqual(len(attempts), 1)
        self.assertIn("Failed to send an email", stderr.getvalue())

    @patch("kabar_mail.backend._paused_until", {})
    def test_report_from_a_queue_causes_no_further_report(self) -> None:
        self.every_warning.stop()
        sql("drop table kabar_outbox")

        with self.assertLogs("kabar_mail") as queue, redirect_stderr(StringIO()):
            self.email().send(fail_silently=True)
            AdminEmailHandler().emit(queue.records[0])

        self.assertEqual(len(queue.records), 1)

    def test_warning_about_an_email_is_mailed_once(self) -> None:
        with override_settings(KABAR_LABELS=lambda _: {"colour": "red"}):
            self.email().send()

        self.assertEqual(len(self.rows()), 2)
