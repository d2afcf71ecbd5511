"""The package takes apart an email that has no usable MIME form."""

import copy
import unittest
from base64 import b64decode
from email.message import MIMEPart
from email.mime.image import MIMEImage
from email.mime.text import MIMEText
from email.utils import formataddr
from typing import Any

import django
from django.core import mail
from django.core.mail import EmailMessage

import project
from outbox_case import MIB, ONE_MIB, OutboxCase


class FieldsTest(OutboxCase):
    def send(self, message: EmailMessage) -> None:
        """Sends it as it is, and then as Anymail's batch, which is always taken apart. rows() returns the latter."""
        before = len(super().rows())
        message.send()
        batch: Any = copy.copy(message)
        batch.merge_metadata = {}
        batch.send()
        self.assertEqual(len(super().rows()), before + 2)
        self.assertEqual(mail.outbox, [])

    def rows(self) -> list[Any]:
        return super().rows()[1::2]

    def test_headers_that_django_cannot_write(self) -> None:
        headers = {"list-unsubscribe": "<https://shop.example/leave>", "X-Note": "two\nlines"}
        sender = formataddr(("Bäckerei Süß", "shop@shop.example"))

        self.send(self.email(headers=headers, from_email=sender, reply_to=['"Müller, Jo" <help@shop.example>']))

        expected = {
            "subject": "Hello",
            "text": "Some text",
            "fromName": "Bäckerei Süß",
            "replyTo": '"Müller, Jo" <help@shop.example>',
            "headers": {"List-Unsubscribe": "<https://shop.example/leave>"},
        }
        self.assertEqual([row["message"] for row in super().rows()], [expected, expected])

    def test_text_becomes_valid_unicode(self) -> None:
        for text in ("ご注文 🌸", "ご注文".encode("iso-2022-jp"), "Caf\udce9", ""):
            message = self.email(body=text)
            message.encoding = "iso-2022-jp"
            self.send(message)

        self.assertEqual([row["message"]["text"] for row in self.rows()], ["ご注文 🌸", "ご注文", "Caf�", "Hello"])

    def test_html_body_refers_to_its_images(self) -> None:
        html = '<img src="cid:logo"><img src="cid:qr code"><img src="cid:qr code 2">'
        message = EmailMessage("Hello", html, to=[self.to])
        message.content_subtype = "html"
        for content_id in ("<logo>", "<qr code>", "<qr code 2>"):
            image = MIMEImage(project.LOGO, "png")
            image["Content-ID"] = content_id
            message.attach(image)
        self.send(message)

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
        self.send(self.email(attachments=[image], alternatives=[('<img src="cid:logo@shop.example">', "text/html")]))

        self.assertEqual(self.rows()[0]["attachments"][0]["contentId"], "logo@shop.example")

    def test_attachments_keep_their_bytes_and_charset(self) -> None:
        calendar = "BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nEND:VCALENDAR\r\n"
        message = self.email(alternatives=[(calendar, "text/calendar; method=REQUEST")])
        message.attach("請求書.pdf", project.PDF)
        message.attach("prices.csv", "Käse;1\r\n")
        message.attach(MIMEText("Käse", "plain", "iso-8859-1"))
        message.attach("empty.txt", "")
        with self.assertLogs("kabar_mail", "WARNING"):
            self.send(message)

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
        original = EmailMessage("Original", "Text", headers={"Message-ID": "<1@shop.example>", "Date": project.DATE})

        self.send(self.email(attachments=[("original.eml", original, "message/rfc822")]))

        self.assertIn(b"Subject: Original", b64decode(self.rows()[0]["attachments"][0]["content"]))

    def test_email_at_every_limit_is_inserted(self) -> None:
        files = [(f"{n}.bin", b"x" * (MIB // 4), None) for n in range(20)]

        self.send(self.email(subject="Hi", body=ONE_MIB[1:], attachments=files))

        self.assertEqual(len(self.rows()[0]["attachments"]), 20)
