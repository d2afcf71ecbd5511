"""Tests examples/django. It leaves its rows in the table, where MailTransportsIT lets Kabar deliver them."""

import json
import unittest
import uuid
from base64 import b64decode
from email.message import MIMEPart
from email.mime.image import MIMEImage
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText
from email.utils import formataddr
from typing import Any
from unittest.mock import patch

import django
from django.contrib.auth import get_user_model
from django.core import mail
from django.core.mail import EmailMessage, EmailMultiAlternatives, send_mail, send_mass_mail
from django.core.management import call_command
from django.db import DatabaseError, connection, transaction
from django.test import override_settings
from django.utils.translation import gettext_lazy

import project

MIB = 1024 * 1024

project.set_up()


def new_address() -> str:
    return f"python-{uuid.uuid4().hex[:12]}@customers.kabar.example"


def sql(statement: str) -> list[Any]:
    with connection.cursor() as cursor:
        cursor.execute(statement)
        return [row[0] for row in cursor.fetchall()] if cursor.description else []


class BackendTest(unittest.TestCase):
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

    def test_send_mail_is_inserted_only_by_a_commit(self) -> None:
        for rollback in (True, False):
            with transaction.atomic():
                sent = send_mail(gettext_lazy("Hello"), "Text", None, [self.to], html_message="<p>ご注文 🌸</p>")
                transaction.set_rollback(rollback)

        [row] = self.rows()
        self.assertEqual((sent, row["to"]), (1, self.to))
        self.assertEqual(
            row["message"], {"subject": "Hello", "text": "Text", "html": "<p>ご注文 🌸</p>", "fromName": "Toko Sari"}
        )

    @override_settings(KABAR_DATABASE="orders")
    def test_uses_the_configured_database(self) -> None:
        with transaction.atomic(using="orders"):
            self.email().send()
            transaction.set_rollback(True, using="orders")

        self.assertEqual(self.rows(), [])

    def test_password_reset_is_private(self) -> None:
        from django.contrib.auth.forms import PasswordResetForm  # needs the loaded models

        call_command("migrate", "auth", verbosity=0)
        get_user_model().objects.create_user("sari", self.to, "password")
        form = PasswordResetForm({"email": self.to})
        self.assertTrue(form.is_valid())
        form.save(domain_override="shop.example", use_https=True)

        [row] = self.rows()
        self.assertEqual(list(row), ["key", "to", "message"])
        self.assertIn("https://shop.example/reset/", row["message"]["text"])

    def test_each_recipient_gets_one_row_with_only_their_address(self) -> None:
        cc, bcc = new_address(), new_address()

        self.email(to=[f"Sari 🌸 <{self.to}>"], cc=[f'"Wijaya, Ani" <{cc}>', ""], bcc=[bcc, self.to.upper()]).send()

        self.assertEqual([row["to"] for row in self.rows()], [self.to, cc, bcc])
        self.assertEqual([json.dumps(row).count("@") for row in self.rows()], [1, 1, 1])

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
            "list-unsubscribe": "<https://shop.example/leave>",
            "X-Mailer": "dropped",
        }
        sender = formataddr(("Bäckerei Süß", "shop@shop.example"))
        self.email(headers=headers, from_email=sender, reply_to=['"Müller, Jo" <help@shop.example>', self.to]).send()
        self.email(headers={"X-Kabar-Secret": True, "Reply-To": "help@shop.example"}).send()
        self.email(headers={"X-Kabar-Secret": False}).send()

        row, secret, ordinary = self.rows()
        self.assertEqual((row["kind"], row["reference"], len(row["key"])), ("staff-note", "1042", 200))
        self.assertEqual(row["customerEmail"], "ani@customers.kabar.example")
        self.assertEqual(row["message"]["fromName"], "Bäckerei Süß")
        self.assertEqual(row["message"]["replyTo"], '"Müller, Jo" <help@shop.example>')
        self.assertEqual(row["message"]["headers"], {"List-Unsubscribe": "<https://shop.example/leave>"})
        self.assertEqual((secret["secret"], secret["message"]["replyTo"]), (True, "help@shop.example"))
        self.assertNotIn("secret", ordinary)

    def test_invalid_kind_and_address_are_left_for_kabar_to_report(self) -> None:
        self.email(headers={"X-Kabar-Kind": "Order Receipt", "X-Kabar-Brand": "toko-sari"}).send()
        self.email(to=[two := f"{self.to}\nBcc: other@shop.example"]).send()

        kind, address = self.rows()
        self.assertEqual((kind["kind"], kind["brand"], address["to"]), ("Order Receipt", "toko-sari", two))

    def test_malformed_display_name_costs_no_email(self) -> None:
        for name in ("Ani [VIP]", self.to, 'Ani 5"'):
            self.email(to=[f"{name} <{self.to}>"]).send()

        self.assertEqual([row["to"] for row in self.rows()], [self.to] * 3)

    def test_fallback_gets_none_of_kabars_headers(self) -> None:
        mail.outbox = []
        with self.assertLogs("kabar_mail", "WARNING"):
            self.email(body="x" * MIB, headers={"x-kabar-customer": self.to, "References": "<a@b>"}).send()

        self.assertEqual(mail.outbox[0].extra_headers, {"References": "<a@b>"})

    def test_text_becomes_valid_unicode(self) -> None:
        for body in ("ご注文 🌸", "ご注文".encode("iso-2022-jp"), "Caf\udce9", ""):
            message = self.email(body=body)
            message.encoding = "iso-2022-jp"
            message.send()

        self.assertEqual([row["message"]["text"] for row in self.rows()], ["ご注文 🌸", "ご注文", "Caf�", "Hello"])

    def test_html_body_refers_to_its_images(self) -> None:
        html = '<img src="cid:logo"><img src="cid:qr code"><img src="cid:qr code 2">'
        message = EmailMessage("Hello", html, to=[self.to])
        message.content_subtype = "html"
        for content_id in ("<logo>", "<qr code>", "<qr code 2>"):
            image = MIMEImage(project.LOGO, "png")
            image["Content-ID"] = content_id
            message.attach(image)
        message.send()

        [row] = self.rows()
        logo, code, second = row["attachments"]
        self.assertEqual((logo["contentId"], logo["contentType"]), ("logo", "image/png"))
        self.assertEqual(b64decode(logo["content"]), project.LOGO)
        self.assertRegex(code["contentId"], r"^\w+$")
        self.assertEqual(
            row["message"]["html"], html.replace("qr code 2", second["contentId"]).replace("qr code", code["contentId"])
        )
        self.assertNotIn("text", row["message"])

    @unittest.skipIf(django.VERSION < (6,), "MIMEPart is accepted since Django 6.0")
    def test_mime_part_is_an_inline_image(self) -> None:
        image = MIMEPart()
        image.set_content(project.LOGO, "image", "png", disposition="inline", cid="<logo@shop.example>")
        self.email(attachments=[image], alternatives=[('<img src="cid:logo@shop.example">', "text/html")]).send()

        self.assertEqual(self.rows()[0]["attachments"][0]["contentId"], "logo@shop.example")

    def test_attachments_keep_their_bytes_and_charset(self) -> None:
        calendar = "BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nEND:VCALENDAR\r\n"
        message = self.email(alternatives=[(calendar, "text/calendar; method=REQUEST")])
        message.attach("請求書.pdf", project.PDF)
        message.attach("prices.csv", "Käse;1\r\n")
        message.attach(MIMEText("Käse", "plain", "iso-8859-1"))
        message.attach("empty.txt", "")
        with self.assertLogs("kabar_mail", "WARNING"):
            message.send()

        self.assertEqual(
            [(file["name"], file["contentType"], b64decode(file["content"])) for file in self.rows()[0]["attachments"]],
            [
                ("請求書.pdf", "application/pdf", project.PDF),
                ("prices.csv", "text/csv; charset=utf-8", "Käse;1\r\n".encode()),
                ("attachment", 'text/plain; charset="iso-8859-1"', b"K\xe4se"),
                ("invite.ics", "text/calendar; charset=utf-8; method=REQUEST", calendar.encode()),
            ],
        )

    def test_forwarded_email_is_a_file(self) -> None:
        self.email(attachments=[("original.eml", EmailMessage("Original", "Text"), "message/rfc822")]).send()

        self.assertIn(b"Subject: Original", b64decode(self.rows()[0]["attachments"][0]["content"]))

    def test_email_at_every_limit_is_inserted(self) -> None:
        files = [(f"{n}.bin", b"x" * (MIB // 4), None) for n in range(20)]

        self.email(subject="Hi", body="é" * (MIB // 2 - 1), attachments=files).send()

        self.assertEqual(len(self.rows()[0]["attachments"]), 20)

    def test_unsupported_email_goes_to_the_fallback_after_the_commit_only(self) -> None:
        large = ("large.bin", b"x" * 5 * MIB, None)
        messages = {
            "bytes of text": self.email(subject="Hi!", body="é" * (MIB // 2 - 1)),
            "bytes of files": self.email(attachments=[large, ("small.bin", b"x", None)]),
            "20 files": self.email(attachments=[("small.bin", b"x", None)] * 21),
            "bytes as JSON": self.email(body="\1" * 999_999, attachments=[large]),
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
        message = self.email(body="x" * MIB)
        refuse = patch("django.core.mail.backends.locmem.EmailBackend.send_messages", side_effect=ConnectionError)

        with refuse, self.assertLogs("kabar_mail", "WARNING"):
            with self.assertLogs("django.db", "ERROR"), transaction.atomic():
                message.send()
            self.assertRaises(ConnectionError, message.send)

    @override_settings(KABAR_FALLBACK_BACKEND=None)
    def test_too_large_email_raises_without_a_fallback(self) -> None:
        with self.assertRaisesRegex(ValueError, "more than 1048576 bytes of text. Set KABAR_FALLBACK_BACKEND"):
            self.email(body="x" * MIB).send()

    def test_failed_insert_leaves_no_row_and_a_usable_transaction(self) -> None:
        sql("alter table kabar_outbox add constraint no_bcc check (payload not like '%rejected@%')")
        self.addCleanup(sql, "alter table kabar_outbox drop constraint no_bcc")

        with transaction.atomic():
            self.assertRaises(DatabaseError, self.email(bcc=["rejected@shop.example"]).send)
            with self.assertLogs("kabar_mail", "WARNING"):
                self.assertEqual(self.email(bcc=["rejected@shop.example"]).send(fail_silently=True), 0)
            self.email(body="Second").send()

        self.assertEqual([row["message"]["text"] for row in self.rows()], ["Second"])


if __name__ == "__main__":
    unittest.main()
