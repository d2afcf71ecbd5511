"""Sends a Django application's emails through this checkout and through a release in turn, and prints a report."""

import argparse
import random
import time
from collections.abc import Callable
from pathlib import Path

import django
from compare import IDLE_SECONDS, KABAR, latency_millis, print_pairs, rate
from django.conf import settings
from django.db import connection
from mail_server import MailServer
from stack import Stack, checkout_and_release

WINDOW_SECONDS = 20
Measure = Callable[[MailServer, str], float]


def run(stack: Stack, measure: Measure) -> float:
    connection.close()
    connection.settings_dict["PORT"] = stack.port(15432)
    return measure(stack.server, KABAR)


def in_turn(stacks: list[Stack], measure: Measure, round_number: int) -> list[float]:
    step = -1 if round_number % 2 else 1
    return [run(stack, measure) for stack in stacks[::step]][::step]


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
    shop = {"HOST": "127.0.0.1", "NAME": "shop", "USER": "postgres", "PASSWORD": "postgres"}
    settings.configure(
        SECRET_KEY="benchmark",
        INSTALLED_APPS=["kabar_mail"],
        DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", **shop}},
        DEFAULT_FROM_EMAIL="orders@shop.example",
    )
    django.setup()
    with checkout_and_release(arguments.release) as stacks:
        print(f"| | This checkout | {arguments.release.name} | Ratio within a round |\n|---|---|---|---|")
        print_pairs("Warm-up, emails per second", [in_turn(stacks, rate, 0)])
        workloads[arguments.workload](stacks)


if __name__ == "__main__":
    main()
