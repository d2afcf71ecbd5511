"""The rows of the backend, and its fallback."""

import logging
from base64 import b64decode
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText
from typing import Any
from unittest.mock import patch

import django
from django.core import mail
from django.core.mail import send_mail, send_mass_mail
from django.db import DatabaseError, transaction
from django.test import override_settings
from django.utils.translation import gettext_lazy

import project
from kabar_mail import UnsupportedEmailError
from outbox_case import MIB, ONE_MIB, OutboxCase, body, mime, new_address, sql

TOO_LARGE = 7 * ONE_MIB


class BackendTest(OutboxCase):
    def test_send_mail_is_inserted_only_by_a_commit(self) -> None:
        for rollback in (True, False):
            with transaction.atomic():
                sent = send_mail(gettext_lazy("Hello"), "Text", None, [self.to], html_message="<p>ご注文 🌸</p>")
                transaction.set_rollback(rollback)

        [row] = self.rows()
        self.assertEqual((sent, row["to"]), (1, self.to))
        self.assertEqual((mime(row)["Subject"], mime(row)["From"]), ("Hello", "Toko Sari <shop@shop.example>"))
        self.assertEqual((body(row), body(row, "html")), ("Text", "<p>ご注文 🌸</p>"))

    @override_settings(KABAR_DATABASE="orders")
    def test_uses_the_configured_database(self) -> None:
        with transaction.atomic(using="orders"):
            self.email().send()
            transaction.set_rollback(True, using="orders")

        self.assertEqual(self.rows(), [])

    def test_backend_of_the_readme_finds_sends_outside_a_transaction(self) -> None:
        readme: dict[str, Any] = {}
        exec(project.readme_block("TracingBackend"), readme)
        send = readme["TracingBackend"]().send_messages

        with self.assertLogs("kabar_mail") as log, transaction.atomic():
            send([self.email()])
            transaction.on_commit(lambda: send([self.email()]))

        self.assertEqual((len(log.output), len(self.rows())), (1, 2))
        self.assertIn("transaction.on_commit(lambda", log.output[0])

    def test_first_email_of_the_readme(self) -> None:
        code = project.readme_block("First email")

        exec(code.replace("you@example.com", self.to), {})

        [row] = self.rows()
        self.assertEqual((row["to"], row["reference"], mime(row)["From"]), (self.to, "TEST-1", "orders@toko.example"))

    def test_each_recipient_gets_one_row_with_the_same_message(self) -> None:
        cc, bcc = new_address(), new_address()

        self.email(to=[f"Sari 🌸 <{self.to}>"], cc=[f'"Wijaya, Ani" <{cc}>', ""], bcc=[bcc, self.to.upper()]).send()

        self.assertEqual([row["to"] for row in self.rows()], [self.to, cc, bcc])
        [message] = {b64decode(row["message"]["mime"]).decode() for row in self.rows()}
        self.assertIn(cc, message)
        self.assertNotIn(bcc, message)

    def test_counts_only_messages_with_recipients(self) -> None:
        self.assertEqual(send_mass_mail([("A", "a", None, [self.to]), ("B", "b", None, [])]), 1)

    def test_key_is_the_same_only_for_the_same_header_and_recipient(self) -> None:
        for to in (self.to, f"Sari <{self.to.upper()}>", new_address()):
            self.email(to=[to], headers={"X-Kabar-Key": "receipt-7"}).send()
        for headers in ({}, {}, {"X-Kabar-Key": " "}, {"X-Kabar-Key": " "}):
            self.email(headers=headers).send()

        keys = [row["key"] for row in self.rows()]
        self.assertRegex(keys[0], "^receipt-7-[0-9a-f]{16}$")
        self.assertEqual(keys[0], keys[1])
        self.assertEqual(len(set(keys)), 6)

    def test_headers_become_fields(self) -> None:
        headers = {
            "x-kabar-kind": "staff-note",
            "X-Kabar-Key": "k" * 183,
            "X-Kabar-Reference": 1042,
            "X-Kabar-Customer": "ani@customers.kabar.example",
            "X-Mailer": "kept",
        }
        self.email(headers=headers).send()
        self.email(headers={"X-Kabar-Secret": True}).send()
        self.email(headers={"X-Kabar-Secret": False}).send()

        row, secret, ordinary = self.rows()
        self.assertEqual((row["kind"], row["reference"], len(row["key"])), ("staff-note", "1042", 200))
        self.assertEqual(row["customerEmail"], "ani@customers.kabar.example")
        self.assertEqual([name for name in mime(row) if name.lower().startswith("x-")], ["X-Mailer"])
        self.assertIn("X-Kabar-Key", headers)
        self.assertIs(secret["secret"], True)
        self.assertNotIn("secret", ordinary)

    def test_invalid_kind_and_address_are_left_for_kabar_to_report(self) -> None:
        self.email(headers={"X-Kabar-Kind": "Order Receipt", "X-Kabar-Brand": "toko-sari"}).send()
        self.email(to=[two := f"{self.to}\nBcc: other@shop.example"]).send()

        kind, address = self.rows()
        self.assertEqual((kind["kind"], kind["brand"], address["to"]), ("Order Receipt", "toko-sari", two))

    def test_malformed_display_name_costs_no_email(self) -> None:
        for name in ("Ani [VIP]", "other@shop.example", 'Ani 5"'):
            self.email(to=[f"{name} <{self.to}>"]).send()

        self.assertEqual([row["to"] for row in self.rows()], [self.to] * 3)

    def test_fallback_gets_none_of_kabars_headers(self) -> None:
        mail.outbox = []
        with self.assertLogs("kabar_mail", "WARNING"):
            self.email(body=TOO_LARGE, headers={"x-kabar-customer": self.to, "References": "<a@b>"}).send()

        self.assertEqual(mail.outbox[0].extra_headers, {"References": "<a@b>"})

    def test_text_file_in_utf16_stays_intact(self) -> None:
        content = "a\nb".encode("utf-16-le")

        with self.assertLogs("kabar_mail", "WARNING"):
            self.email(attachments=[("a.csv", content, "text/csv")]).send()

        self.assertEqual(b64decode(self.rows()[0]["attachments"][0]["content"]), content)

    def test_long_unsubscribe_url_is_not_encoded(self) -> None:
        url = f"<https://shop.example/leave/{'a' * 90}>"

        self.email(headers={"List-Unsubscribe": url}).send()

        self.assertIn(url.encode(), b64decode(self.rows()[0]["message"]["mime"]))

    def test_headers_that_kabar_would_reject_cost_no_email(self) -> None:
        for headers in ({"Order Number": "7"}, {f"X-{n}": "x" * 60 for n in range(4000)}):
            with self.assertLogs("kabar_mail", "WARNING"):
                self.email(headers=headers).send()

        self.assertEqual([row["message"]["text"] for row in self.rows()], ["Some text"] * 2)

    def test_only_the_size_of_the_mime_message_is_limited(self) -> None:
        nested = MIMEMultipart(_subparts=[MIMEText("Text")])

        self.email(body=2 * ONE_MIB, attachments=[nested] + [("small.bin", b"x", None)] * 21).send()

        self.assertEqual(len(list(mime(self.rows()[0]).iter_attachments())), 22)

    def test_anymails_features_need_anymail_as_the_fallback(self) -> None:
        for name, value in {"merge_data": {self.to: {"name": "Sari"}}, "template_id": 7, "send_at": 2e9}.items():
            message = self.email()
            setattr(message, name, value)
            self.assertRaisesRegex(UnsupportedEmailError, f"{name}. Set .* to an Anymail backend", message.send)
            with patch(f"{project.IN_MEMORY}.esp_name", "Test", create=True), self.assertLogs("kabar_mail"):
                message.send()

        self.assertEqual((len(mail.outbox), self.rows()), (3, []))

    def test_anymails_batch_hides_the_recipients_from_each_other(self) -> None:
        message = self.email(to=[self.to, new_address()])
        message.merge_data, message.template_id = {}, type("UNSET", (), {})

        message.send()

        self.assertEqual([list(row["message"]) for row in self.rows()], [["subject", "text", "fromName"]] * 2)

    def test_error_report_survives_a_rollback(self) -> None:
        admin = self.to if django.VERSION >= (6,) else ("Sari", self.to)
        with override_settings(ADMINS=[admin]), transaction.atomic():
            logging.getLogger("django.request").error("The payment failed")
            transaction.set_rollback(True)

        self.assertEqual([report.subject for report in mail.outbox], ["[Django] ERROR: The payment failed"])

    @patch("kabar_mail.backend.as_mime", lambda _: None)
    def test_unsupported_email_goes_to_the_fallback_after_the_commit_only(self) -> None:
        large = ("large.bin", b"x" * 5 * MIB, None)
        messages = {
            "bytes of text": self.email(subject="Hi!", body=ONE_MIB[1:]),
            "bytes of files": self.email(attachments=[large, ("small.bin", b"x", None)]),
            "20 files": self.email(attachments=[("small.bin", b"x", None)] * 21),
            "bytes as JSON": self.email(body=("\1" * 63 + "\n") * 16_000, attachments=[large]),
            "nested MIME": self.email(attachments=[MIMEMultipart(_subparts=[MIMEText("Text")])]),
        }
        for reason, message in messages.items():
            with self.subTest(reason), self.assertLogs("kabar_mail", "WARNING") as log:
                mail.outbox = []
                for rollback in (True, False):
                    with transaction.atomic():
                        message.send()
                        self.assertEqual(mail.outbox, [])
                        transaction.set_rollback(rollback)

                self.assertEqual((len(mail.outbox), self.rows()), (1, []))
                self.assertIn(reason, log.output[0])

    def test_failure_of_the_fallback_is_raised_only_outside_a_transaction(self) -> None:
        message = self.email(body=TOO_LARGE)
        refuse = patch("django.core.mail.backends.locmem.EmailBackend.send_messages", side_effect=ConnectionError)

        with refuse, self.assertLogs("kabar_mail", "WARNING"):
            with self.assertLogs("django.db", "ERROR"), transaction.atomic():
                message.send()
            self.assertRaises(ConnectionError, message.send)

    @override_settings(KABAR_FALLBACK_BACKEND=None)
    def test_too_large_email_raises_without_a_fallback(self) -> None:
        with self.assertRaisesRegex(ValueError, "more than 1048576 bytes of text. Set KABAR_FALLBACK_BACKEND"):
            self.email(body=TOO_LARGE).send()

    def test_failed_insert_leaves_no_row_and_a_usable_transaction(self) -> None:
        sql("alter table kabar_outbox add constraint no_bcc check (payload not like '%rejected@%')")
        self.addCleanup(sql, "alter table kabar_outbox drop constraint no_bcc")

        with transaction.atomic():
            self.assertRaises(DatabaseError, self.email(bcc=["rejected@shop.example"]).send)
            with self.assertLogs("kabar_mail", "WARNING"):
                self.assertEqual(self.email(bcc=["rejected@shop.example"]).send(fail_silently=True), 0)
            self.email(body="Second").send()

        self.assertEqual([body(row) for row in self.rows()], ["Second"])
