"""Sends a Django application's emails through Kabar and through django-mailer in turn, and prints a report."""

import os
import random
import statistics
import subprocess
import sys
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from importlib import import_module
from pathlib import Path

import django
from django.core import mail, management
from django.db import transaction
from mail_server import MailServer
from stack import local_stack

HERE = Path(__file__).resolve().parent
KABAR = "kabar_mail.EmailBackend"
DJANGO_MAILER = "mailer.backend.DbBackend"
BACKLOG = int(os.environ.get("BACKLOG", "1000"))

# Kabar writes each email's outcome to its row a few seconds later, which must not slow the other variant.
REST_SECONDS = 6

IDLE_SECONDS = 62

ITEMS = [(f"Café blend no. {number}", f"{number * 37 % 90 + 5}.50 €") for number in range(250)]
TEXT = "".join(f"{name}: {price}\n" for name, price in ITEMS[:40])
HTML = "".join(
    f'<div style="border-top:1px solid #ddd;margin:0 auto;max-width:600px;color:#222">{name} <b>{price}</b></div>\n'
    for name, price in ITEMS
)


@contextmanager
def django_project() -> Iterator[None]:
    os.environ["DJANGO_SETTINGS_MODULE"] = "shop_settings"
    django.setup()
    management.call_command("migrate", verbosity=0)
    arguments = ["runmailer_pg", "--verbosity=0", f"--pythonpath={HERE}"]
    with subprocess.Popen([sys.executable, "-m", "django", *arguments], stdout=subprocess.DEVNULL) as worker:
        try:
            yield
        finally:
            worker.kill()


def seconds_from_commit(server: MailServer, backend: str, emails: int) -> float:
    recipients = [f"{uuid.uuid4().hex}@customers.example" for _ in range(emails)]
    queue = mail.get_connection(backend)
    with transaction.atomic():
        for recipient in recipients:
            mail.send_mail("Your receipt", TEXT, None, [recipient], connection=queue, html_message=HTML)
    committed_at = time.monotonic()
    return server.await_one_each(recipients) - committed_at


def rate(server: MailServer, backend: str) -> float:
    # django-mailer sends one email at a time, so the whole backlog would take minutes at the slow server.
    emails = BACKLOG // 20 if backend == DJANGO_MAILER and server.delay_seconds else BACKLOG
    seconds = seconds_from_commit(server, backend, emails)
    time.sleep(REST_SECONDS if backend == KABAR else 0)
    return emails / seconds


def latency_millis(server: MailServer, backend: str) -> float:
    time.sleep(random.uniform(0.1, 0.3))  # at any point of Kabar's poll interval
    return seconds_from_commit(server, backend, 1) * 1000


def idle_latency_millis(server: MailServer, backend: str) -> float:
    # django-mailer's turn follows Kabar's, so its worker has been idle for at least as long.
    time.sleep(IDLE_SECONDS if backend == KABAR else 0)
    return latency_millis(server, backend)


def print_row(title: str, server: MailServer, measure: Callable[[MailServer, str], float], rounds: int) -> None:
    pairs = [(measure(server, KABAR), measure(server, DJANGO_MAILER)) for _ in range(rounds)]
    print_pairs(title, pairs)


def print_pairs(title: str, pairs: Sequence[Sequence[float]]) -> None:
    cells = [f"{statistics.median(it):.0f} [{min(it):.0f}-{max(it):.0f}]" for it in zip(*pairs, strict=True)]
    ratio = statistics.median(kabar / other for kabar, other in pairs)
    print(f"| {title} | {' | '.join(cells)} | {ratio:.2f} |", flush=True)


def main() -> None:
    versions = f"Django {django.__version__}, django-mailer {import_module('mailer').__version__}"
    with MailServer() as server, local_stack(server), django_project():
        print(f"# Kabar beside django-mailer\n\n{versions}, {os.cpu_count()} cores. Median [minimum-maximum].\n")
        print("| | Kabar | django-mailer | Ratio within a round |\n|---|---|---|---|")
        print_row("Warm-up, emails per second", server, rate, 1)
        print_row("An instant server, emails per second", server, rate, 3)
        print_row("A lone email, ms", server, latency_millis, 21)
        print_row("A lone email after an idle minute, ms", server, idle_latency_millis, 7)
        server.delay_seconds = 0.1
        print_row("A server that takes 100 ms, emails per second", server, rate, 3)


if __name__ == "__main__":
    main()
