"""The Django program of MailingShop.java."""

import os
import platform
import random
import time
from email.mime.image import MIMEImage

import django
from django.core.mail import EmailMultiAlternatives
from django.db import connection, transaction

import project


def pause() -> None:
    """Lets kills hit just before and just after the commit."""
    time.sleep(random.uniform(0, 0.2))


def send(number: str, n: int) -> None:
    receipt = EmailMultiAlternatives(
        f"Your order {number}",
        f"Dear Sari 🌸,\n\nHere is your receipt.\n\nOrder: {number}\n\nTotal: ${n}\n",
        to=[f"Sari <django-mail-{n}@customers.kabar.example>"],
        bcc=[os.environ["SHOP_STAFF"]],
        headers={"X-Kabar-Reference": number} | ({"X-Kabar-Key": f"receipt-{number}"} if n % 2 == 0 else {}),
    )
    receipt.attach_alternative('<img src="cid:logo"><p>Here is your receipt.</p>', "text/html")
    logo = MIMEImage(project.LOGO, "png")
    logo["Content-ID"] = "<logo>"
    receipt.attach(logo)
    receipt.attach("invoice.pdf", project.PDF)
    receipt.send()
    pause()


def main() -> None:
    project.set_up()
    print(f"Django {django.__version__} on Python {platform.python_version()}", flush=True)
    cursor = connection.cursor()
    cursor.execute("select count(*) from orders")
    for n in range(cursor.fetchone()[0] + 1, int(os.environ["SHOP_ORDERS"]) + 1):
        number = f"D-{n}"
        if n % 3 == 0:
            with transaction.atomic():
                send(f"{number}-declined", n)
                transaction.set_rollback(True)
            cursor.execute("insert into rollbacks values (%s)", [number])
        with transaction.atomic():
            cursor.execute("insert into orders values (%s, %s)", [number, n])
            send(number, n)
        pause()
        if n % 2 == 0:
            with transaction.atomic():
                send(number, n)
    print("All orders are placed")


if __name__ == "__main__":
    main()
