"""The Django program of MailboxComparison.java. Its argument is the port of the direct mail server."""

import email.policy
import os
import random
import subprocess
import sys
from email.message import Message

from django.core.mail import EmailMultiAlternatives, get_connection

import project

TEXT = "See https://shop.example/p/café\n.\nFrom Sari 🌸 \n"
CALENDAR = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nMETHOD:REQUEST\r\nEND:VCALENDAR\r\n"


def write(name: str, from_email: str = "Toko Sari <shop@toko.example>", **fields: object) -> EmailMultiAlternatives:
    message = EmailMultiAlternatives("ご注文", TEXT, from_email, [f"django-{name}@customers.kabar.example"], **fields)
    message.extra_headers |= {"Date": project.DATE, "Message-ID": f"<django-{name}@toko.example>"}
    return message


def signed(message: EmailMultiAlternatives) -> EmailMultiAlternatives:
    command = ["openssl", "smime", "-sign", "-text", "-signer", "certificate.pem", "-inkey", "key.pem"]
    body = subprocess.check_output(command, input=b"Signed by Sari \n.\n", cwd=os.environ["SHOP_FOLDER"])
    mime: Message = email.message_from_bytes(body, policy=email.policy.SMTP)
    for name in ("From", "To", "Subject", "Date", "Message-ID"):
        mime[name] = message.message()[name]
    message.message = lambda policy: mime
    return message


def main() -> None:
    project.set_up()
    direct = get_connection("django.core.mail.backends.smtp.EmailBackend", host="127.0.0.1", port=int(sys.argv[1]))
    own = {"X-PM-Message-Stream": "orders", "X-PM-Tag": "receipt", "List-Id": "<orders.toko.example>"}
    for message in (
        write("contact", "Ani Wijaya <ani@visitor.example>"),
        write("billing", "Billing <billing@toko.example>", attachments=[("請求書.pdf", project.PDF, None)]),
        write("copies", cc=["Budi <budi@customers.kabar.example>"], bcc=["archive@toko.example"]),
        write("headers", headers=own | {"X-Kabar-Reference": "D-1"}),
        write("invitation", alternatives=[(CALENDAR, "text/calendar; method=REQUEST")]),
        write("plain"),
        signed(write("signed")),
    ):
        for backend in (direct, get_connection()):
            random.seed(1)  # for the same MIME boundaries
            backend.send_messages([message])


if __name__ == "__main__":
    main()
