"""Sends a backlog through each entrance of this checkout and of a release in turn, and prints what an email costs."""

import argparse
import http.client
import json
import os
import re
import statistics
import time
import urllib.request
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import reports
from shop_databases import MariaDb, Postgres, shop_on_mariadb, wait_until
from stack import Stack, checkout_and_release

BACKLOG = int(os.environ.get("BACKLOG", "1000"))
CONNECTIONS = 8


@dataclass
class Entrance:
    title: str
    type: str
    report: Callable[[str, str], reports.Report]
    through: str = "PostgreSQL"
    emails: int = BACKLOG


# MariaDB comes last, because the stacks then stop reading their table on PostgreSQL.
ENTRANCES = [
    Entrance("MIME messages of 2 kB", "email", partial(reports.mime_message, 2)),
    Entrance("MIME messages of 30 kB", "email", partial(reports.mime_message, 30)),
    Entrance("MIME messages of 300 kB", "email", partial(reports.mime_message, 300), emails=BACKLOG // 4),
    Entrance(
        "MIME messages with a file of 300 kB",
        "email",
        partial(reports.mime_message, 2, attachment_bytes=300_000),
        emails=BACKLOG // 4,
    ),
    Entrance("Messages with a reference", "email", reports.message_with_reference),
    Entrance("Messages with an attachment", "email", reports.message_with_attachment, emails=BACKLOG // 2),
    Entrance("Payments", "payment", reports.payment),
    Entrance("`POST /emails`", "email", reports.message_with_reference, "HTTP"),
    Entrance("`POST /payments`", "payment", reports.payment, "HTTP"),
    Entrance("Payments on MariaDB", "payment", reports.payment, "MariaDB"),
]


@dataclass
class Version:
    stack: Stack
    postgres: Postgres
    mariadb: MariaDb | None = None

    def measure(self, entrance: Entrance) -> list[float]:
        """Returns the emails per second, and the CPU ms, statements and requests per email."""
        keys = [uuid.uuid4().hex for _ in range(entrance.emails)]
        recipients = [f"{key}@customers.example" for key in keys]
        payloads = [json.dumps(entrance.report(key, to)) for key, to in zip(keys, recipients, strict=True)]
        table = self.mariadb or self.postgres
        if entrance.through != "HTTP":
            table.commit_rows(entrance.type, payloads)
        started, before = time.monotonic(), self.totals()
        if entrance.through == "HTTP":
            with ThreadPoolExecutor(CONNECTIONS) as pool:
                shares = [payloads[first::CONNECTIONS] for first in range(CONNECTIONS)]
                list(pool.map(partial(self.post, f"/{entrance.type}s"), shares))
        seconds = self.stack.server.await_one_each(recipients) - started
        wait_until(table.has_all_outcomes, "the rows' outcomes")
        costs = [(after - start) / entrance.emails for after, start in zip(self.totals(), before, strict=True)]
        return [entrance.emails / seconds, *costs]

    def post(self, path: str, payloads: list[str]) -> None:
        with closing(http.client.HTTPConnection("127.0.0.1", self.stack.port(8080))) as connection:
            for payload in payloads:
                connection.request("POST", path, payload.encode(), {"Content-Type": "application/json"})
                response = connection.getresponse()
                body = response.read()
                if response.status != 201:
                    raise SystemExit(f"POST {path} returned {response.status}: {body!r}")

    def totals(self) -> list[float]:
        cpu_millis = self.stack.cpu_millis() + (self.mariadb.cpu_millis() if self.mariadb else 0)
        statements = self.postgres.statements() + (self.mariadb.statements() if self.mariadb else 0)
        with urllib.request.urlopen(f"http://127.0.0.1:{self.stack.port(9080)}/actuator/prometheus") as metrics:
            counts = re.findall(r"^http_server_requests_seconds_count.* (\S+)$", metrics.read().decode(), re.MULTILINE)
        return [cpu_millis, statements, sum(map(float, counts))]


def print_row(entrance: Entrance, versions: list[Version], rounds: int) -> None:
    runs: list[list[list[float]]] = [[] for _ in versions]
    for round_number in range(rounds + 1):
        for index in sorted(range(len(versions)), reverse=round_number % 2 == 1):
            runs[index].append(versions[index].measure(entrance))
    current, released = ([statistics.median(it) for it in zip(*run[1:], strict=True)] for run in runs)  # no warm-up
    cells = [f"{a:.{digits}f} ({b:.{digits}f})" for a, b, digits in zip(current, released, (1, 1, 1, 2), strict=True)]
    print(f"| {entrance.title} | {' | '.join(cells)} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="the folder of an unpacked release")
    parser.add_argument("--rounds", type=int, default=3, help="the backlogs per entrance, after one as a warm-up")
    parser.add_argument("--only", default="", metavar="PATTERN", help="selects entrances by their titles")
    parser.add_argument("--tls", action="store_true", help="makes the SMTP server require STARTTLS")
    arguments = parser.parse_args()
    with checkout_and_release(arguments.release, tls=arguments.tls) as stacks, ExitStack() as servers:
        versions = [Version(stack, Postgres(stack)) for stack in stacks]
        print(f"# A backlog through each entrance\n\nThis checkout, and {arguments.release.name} in parentheses.\n")
        print("| | Emails per second | CPU ms per email | Statements per email | Requests per email |")
        print("|---|---|---|---|---|")
        for entrance in (it for it in ENTRANCES if re.search(arguments.only, it.title)):
            if entrance.through == "MariaDB":
                for version in versions:
                    version.mariadb = servers.enter_context(shop_on_mariadb(version.stack))
            print_row(entrance, versions, arguments.rounds)


if __name__ == "__main__":
    main()
