"""A Django application that emails a file through Kabar, and the recipient who saves that file."""

import email
import sys
from pathlib import Path

import django
import pymysql
from django.conf import settings
from django.core.mail import EmailMessage


def send(database_port: str, recipient: str, file: str) -> None:
    pymysql.install_as_MySQLdb()
    database = {"ENGINE": "django.db.backends.mysql", "HOST": "127.0.0.1", "PORT": database_port}
    settings.configure(
        INSTALLED_APPS=["kabar_mail"],
        EMAIL_BACKEND="kabar_mail.EmailBackend",
        SECRET_KEY="only for tests",
        DATABASES={"default": database | {"NAME": "shop", "USER": "shop", "PASSWORD": "shop"}},
    )
    django.setup()
    message = EmailMessage("Your invoice", "It is attached.", "orders@toko.example", [recipient])
    message.attach_file(file, "application/octet-stream")
    message.send()


def extract(file: str) -> None:
    (attachment,) = (part for part in email.message_from_bytes(Path(file).read_bytes()).walk() if part.get_filename())
    content = attachment.get_payload(decode=True)
    assert isinstance(content, bytes)
    sys.stdout.buffer.write(content)


if __name__ == "__main__":
    if sys.argv[1] == "send":
        send(*sys.argv[2:])
    else:
        extract(*sys.argv[2:])
