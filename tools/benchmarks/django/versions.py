"""Sends a Django application's emails through this checkout and through a release in turn, and prints a report."""

import argparse
import json
import os
import random
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import django
from compare import IDLE_SECONDS, KABAR, latency_millis, local_stack, print_pairs, rate
from django.conf import settings
from django.db import connection
from mail_server import MailServer

WINDOW_SECONDS = 20
Measure = Callable[[MailServer, str], float]


@dataclass
class Stack:
    server: MailServer
    folder: Path
    port_offset: int

    def run(self, measure: Measure) -> float:
        connection.close()
        connection.settings_dict["PORT"] = 15432 + self.port_offset
        return measure(self.server, KABAR)

    def cpu_millis(self) -> float:
        processes = json.loads((self.folder / "stack.json").read_text())["processes"]
        ticks = sum(cpu_ticks(it["pid"]) for it in processes if it["service"] != "email-stub")
        return ticks * 1000 / os.sysconf("SC_CLK_TCK")


def cpu_ticks(pid: int) -> int:
    """Includes the running and the ended children, such as PostgreSQL's sessions."""
    ticks = 0
    for file in Path("/proc").glob("[0-9]*/stat"):
        try:
            fields = file.read_text().rpartition(")")[2].split()
        except (FileNotFoundError, ProcessLookupError):  # it has just ended
            continue
        if str(pid) in (file.parent.name, fields[1]):
            ticks += sum(map(int, fields[11:15]))
    return ticks


def in_turn(stacks: list[Stack], measure: Measure, round_number: int) -> list[float]:
    step = -1 if round_number % 2 else 1
    return [stack.run(measure) for stack in stacks[::step]][::step]


def idle_cpu(stacks: list[Stack], seconds: float) -> list[float]:
    before = [stack.cpu_millis() for stack in stacks]
    time.sleep(seconds)
    return [(stack.cpu_millis() - start) / seconds for stack, start in zip(stacks, before, strict=True)]


def backlog(stacks: list[Stack]) -> None:
    print_pairs("A backlog, emails per second", [in_turn(stacks, rate, n) for n in range(8)])
    print_pairs("A lone email, ms", [in_turn(stacks, latency_millis, n) for n in range(21)])


def idle(stacks: list[Stack]) -> None:
    first_minute, later, latencies = [], [], []
    for round_number in range(12):
        first_minute.append(idle_cpu(stacks, IDLE_SECONDS))
        later.append(idle_cpu(stacks, WINDOW_SECONDS + random.uniform(0, 1.5)))  # ends at any point of a poll interval
        latencies.append(in_turn(stacks, latency_millis, round_number))
    print_pairs("CPU in the first idle minute, ms per second", first_minute)
    print_pairs("CPU after an idle minute, ms per second", later)
    print_pairs("A lone email after an idle minute, ms", latencies)


def main() -> None:
    workloads = {"backlog": backlog, "idle": idle}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="the folder of an unpacked release")
    parser.add_argument("workload", choices=workloads)
    arguments = parser.parse_args()
    command = arguments.release.resolve() / "bin/kabar"
    if not command.is_file():
        parser.error(f"{command} does not exist. Name the folder of an unpacked release.")
    shop = {"HOST": "127.0.0.1", "NAME": "shop", "USER": "postgres", "PASSWORD": "postgres"}
    settings.configure(
        SECRET_KEY="benchmark",
        INSTALLED_APPS=["kabar_mail"],
        DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", **shop}},
        DEFAULT_FROM_EMAIL="orders@shop.example",
    )
    django.setup()
    os.environ["KABAR_PORT_OFFSET"] = "2000"
    with MailServer() as server, local_stack(server) as current:
        os.environ["KABAR_PORT_OFFSET"] = "4000"
        with local_stack(server, command) as released:
            stacks = [Stack(server, current, 2000), Stack(server, released, 4000)]
            print(f"| | This checkout | {arguments.release.name} | Ratio within a round |\n|---|---|---|---|")
            print_pairs("Warm-up, emails per second", [in_turn(stacks, rate, 0)])
            workloads[arguments.workload](stacks)


if __name__ == "__main__":
    main()
