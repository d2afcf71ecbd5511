"""An application that mails every record of its log, with Kabar as its mailer."""

import asyncio
import logging
import unittest
from contextlib import redirect_stderr
from io import StringIO
from logging.handlers import QueueHandler, QueueListener
from queue import Queue
from unittest.mock import patch

import django
from django.core import mail
from django.db import OperationalError, connection, connections, transaction
from django.test import override_settings
from django.utils.log import AdminEmailHandler

import project
from outbox_case import OwnTableCase, sql

logger = logging.getLogger("shop")


class MailedLogTest(OwnTableCase):
    def setUp(self) -> None:
        super().setUp()
        self.to = "admin@shop.example"  # the server logs an insert that fails, and no log may name a customer
        patch.object(logging.root, "handlers", [AdminEmailHandler()]).start()
        self.use(ADMINS=[self.to if django.VERSION >= (6,) else ("Admin", self.to)])

    def report_in_a_rollback_and_a_coroutine(self) -> None:
        async def view() -> None:
            logger.error("The payment failed")

        with transaction.atomic():
            transaction.set_rollback(True)
            logger.error("The payment failed")
        asyncio.run(view())

    def test_report_goes_straight_to_the_fallback(self) -> None:
        self.report_in_a_rollback_and_a_coroutine()

        self.assertEqual((len(mail.outbox), self.rows()), (2, []))

    def test_report_needs_no_database(self) -> None:
        connection.close()

        with patch.object(type(connections["default"]), "connect", side_effect=OperationalError):
            logger.error("The database is down")

        self.assertEqual(len(mail.outbox), 1)

    def test_report_from_a_queue_goes_to_the_fallback(self) -> None:
        queue: Queue[logging.LogRecord] = Queue()
        listener = QueueListener(queue, AdminEmailHandler())
        listener.start()

        with patch.object(logging.root, "handlers", [QueueHandler(queue)]):
            logger.error("The payment failed")
        listener.stop()

        self.assertEqual((len(mail.outbox), self.rows()), (1, []))

    def test_report_goes_into_the_table_if_the_fallback_does_not_send_it(self) -> None:
        send = f"{project.IN_MEMORY}.send_messages"
        for name, fault in {
            "missing": override_settings(KABAR_FALLBACK_BACKEND=None),
            "invalid": override_settings(KABAR_FALLBACK_BACKEND="no.such.Backend"),
            "raises": patch(send, side_effect=ConnectionError),
            "fails silently": patch(send, return_value=0),
        }.items():
            with self.subTest(name), fault, redirect_stderr(StringIO()):
                sql("delete from kabar_outbox")
                self.report_in_a_rollback_and_a_coroutine()
                self.assertEqual((len(self.rows()), mail.outbox), (2, []))

    @override_settings(KABAR_FALLBACK_BACKEND=None)
    def test_report_in_a_test_run_stays_in_the_transaction_of_the_test(self) -> None:
        self.production.stop()
        patch("kabar_mail.outbox._include_in_flush").start()

        with transaction.atomic():
            logger.error("The payment failed")
            self.assertEqual(len(self.rows()), 1)
            transaction.set_rollback(True)

        self.assertEqual(self.rows(), [])

    @unittest.skipIf(project.HAS_MAILERS, "with MAILERS, Django's handler raises the failure")
    @override_settings(KABAR_FALLBACK_BACKEND=None)
    def test_failed_insert_is_attempted_once(self) -> None:
        sql("drop table kabar_outbox")
        attempts: list[object] = []

        with override_settings(KABAR_LABELS=attempts.append), redirect_stderr(StringIO()) as stderr:
            logger.error("The payment failed")

        self.assertEqual(len(attempts), 1)
        self.assertIn("Failed to send an email", stderr.getvalue())

    @unittest.skipIf(project.HAS_MAILERS, "with MAILERS, Django's handler raises the failure")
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

        self.assertEqual((len(self.rows()), len(mail.outbox)), (1, 1))
