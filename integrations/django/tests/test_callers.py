"""Emails from threads, from coroutines, and from transactions that cannot take an insert."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from importlib.util import find_spec
from io import StringIO
from threading import Event
from typing import TypeVar
from unittest.mock import patch

from asgiref.sync import ThreadSensitiveContext, async_to_sync, sync_to_async
from django.core import mail
from django.core.management import call_command
from django.db import DatabaseError, connection, connections, transaction
from django.test import override_settings
from django.utils import translation

from kabar_mail import statuses
from outbox_case import MIB, OwnTableCase, body, new_address, sql

T = TypeVar("T")

ON_POSTGRESQL = connection.vendor == "postgresql"


class CallerCase(OwnTableCase):
    def setUp(self) -> None:
        super().setUp()
        self.to = "admin@shop.example"  # the server logs an insert that fails, and no log may name a customer

    def send(self, text: str = "Some text") -> None:
        self.assertEqual(self.email(body=text, headers={"X-Kabar-Reference": 7}).send(), 1)

    async def send_in_coroutine(self, text: str = "Some text") -> None:
        self.send(text)

    def send_too_large(self) -> None:
        with patch("kabar_mail.backend.as_mime", lambda _: None), self.assertLogs("kabar_mail", "WARNING"):
            self.email(body="x" * MIB).send()

    def texts(self) -> list[str]:
        return [body(row) for row in self.rows()]

    def new_thread(self) -> Callable[[Callable[[], T]], T]:
        """Returns a function that runs a job there. The thread stays alive, as an executor's does."""
        executor = ThreadPoolExecutor(1)
        self.addCleanup(executor.shutdown)
        self.addCleanup(executor.submit, connections.close_all)
        return lambda job: executor.submit(job).result()

    def use_pool_of_one(self) -> None:
        if not (ON_POSTGRESQL and find_spec("psycopg_pool")):
            self.skipTest("needs PostgreSQL and psycopg-pool")
        connections["orders"].close()
        self.use(KABAR_DATABASE="orders")
        pool = {"min_size": 1, "timeout": 10}
        patch.dict(connections.settings["orders"], OPTIONS={"pool": pool}).start()
        self.addCleanup(connections["orders"].close_pool)


class ThreadsTest(CallerCase):
    def test_threads_return_their_connections_to_the_pool(self) -> None:
        self.use_pool_of_one()

        for _ in range(2):
            self.new_thread()(self.send)

        self.assertEqual(len(statuses(7)), 2)

    def test_thread_keeps_no_connection_that_the_package_opened(self) -> None:
        self.use(KABAR_LABELS=lambda _: {"kind": sql("select 'note'")[0]})
        in_thread = self.new_thread()
        for name, job in {
            "send": self.send,
            "fallback": self.send_too_large,
            "statuses": lambda: statuses(7),
            "check": lambda: call_command("kabar_check", stdout=StringIO()),
        }.items():
            with self.subTest(name):
                in_thread(job)
                self.assertIsNone(in_thread(lambda: connection.connection))

    def test_connection_of_the_application_stays_open(self) -> None:
        before = connection.connection

        self.send()

        self.assertIs(connection.connection, before)

    def test_worker_sends_after_the_database_ended_its_idle_connection(self) -> None:
        in_thread = self.new_thread()
        [session] = in_thread(lambda: sql("select pg_backend_pid()" if ON_POSTGRESQL else "select connection_id()"))
        sql(f"select pg_terminate_backend({session}, 60000)" if ON_POSTGRESQL else f"kill {session}")

        in_thread(self.send)

        self.assertEqual(len(self.rows()), 1)

    def test_without_autocommit_the_application_commits_the_email(self) -> None:
        patch.dict(connections.settings["orders"], AUTOCOMMIT=False).start()
        self.use(KABAR_DATABASE="orders")
        in_thread = self.new_thread()

        in_thread(self.send)
        self.assertEqual(self.rows(), [])
        in_thread(lambda: transaction.commit("orders"))
        self.assertEqual(len(self.rows()), 1)

    def test_without_autocommit_the_fallback_sends_at_once(self) -> None:
        patch.dict(connections.settings["orders"], AUTOCOMMIT=False).start()
        self.use(KABAR_DATABASE="orders")

        self.new_thread()(transaction.atomic("orders")(self.send_too_large))

        self.assertEqual(len(mail.outbox), 1)

    def test_read_only_transaction_sends_at_once_and_stays_usable(self) -> None:
        self.to = new_address()  # a customer, whom the server's log must not name
        self.send()
        with transaction.atomic():
            sql("set transaction read only")
            self.send()
            self.assertEqual(sql("select 1"), [1])
            transaction.set_rollback(True)

        self.assertEqual(len(self.rows()), 2)


class CoroutinesTest(CallerCase):
    def test_coroutine_sends_and_reads_as_other_code_does(self) -> None:
        async def view() -> int:
            with translation.override("id"):
                self.send()
            self.send_too_large()
            await asyncio.sleep(0)  # the loop still works
            return len(statuses(7))

        with override_settings(KABAR_LABELS=lambda _: {"kind": sql(f"select '{translation.get_language()}'")[0]}):
            self.assertEqual((asyncio.run(view()), async_to_sync(view)()), (1, 2))

        self.assertEqual(([row["kind"] for row in self.rows()], len(mail.outbox)), (["id", "id"], 2))

    def test_failed_insert_is_raised(self) -> None:
        sql("drop table kabar_outbox")
        send = async_to_sync(self.send_in_coroutine)

        self.assertRaises(DatabaseError, send)
        self.assertRaises(DatabaseError, transaction.atomic(send))

    def test_email_follows_the_transaction_around_the_coroutine(self) -> None:
        async def view(text: str) -> None:
            self.send(text)
            self.send_too_large()

        for rollback in (True, False):
            with transaction.atomic():
                async_to_sync(view)(f"asgiref {rollback}")
                asyncio.run(view(f"asyncio {rollback}"))
                transaction.set_rollback(rollback)

        self.assertEqual((self.texts(), len(mail.outbox)), (["asgiref False", "asyncio False"], 2))

    def test_email_follows_a_manual_transaction_around_the_coroutine(self) -> None:
        transaction.set_autocommit(False)
        try:
            asyncio.run(self.send_in_coroutine())
        finally:
            transaction.rollback()
            transaction.set_autocommit(True)

        self.assertEqual(self.rows(), [])

    def test_email_follows_a_transaction_that_an_asgi_request_began(self) -> None:
        async def view(rollback: bool) -> None:
            async with ThreadSensitiveContext():  # type: ignore[no-untyped-call]
                atomic = transaction.atomic()
                await sync_to_async(atomic.__enter__)()
                try:
                    self.send(f"Rollback {rollback}")
                finally:
                    await sync_to_async(transaction.set_rollback)(rollback)
                    await sync_to_async(atomic.__exit__)(None, None, None)
                    await sync_to_async(connections.close_all)()

        for rollback in (True, False):
            asyncio.run(view(rollback))

        self.assertEqual(self.texts(), ["Rollback False"])

    def test_coroutine_does_not_wait_for_a_pool_that_only_its_loop_can_refill(self) -> None:
        self.use_pool_of_one()
        self.new_thread()(lambda: connections["orders"].ensure_connection())

        asyncio.run(self.send_in_coroutine())

        self.assertEqual(len(self.rows()), 1)

    def test_coroutine_commits_its_email_without_autocommit(self) -> None:
        patch.dict(connections.settings["orders"], AUTOCOMMIT=False).start()
        connections["orders"].close()
        self.use(KABAR_DATABASE="orders")

        asyncio.run(self.send_in_coroutine())

        self.assertEqual(len(self.rows()), 1)

    def test_sync_view_under_asgi_may_run_its_own_loop(self) -> None:
        async def request() -> None:
            async with ThreadSensitiveContext():  # type: ignore[no-untyped-call]
                await sync_to_async(lambda: asyncio.run(self.send_in_coroutine()))()

        with self.assertNoLogs("kabar_mail"):
            asyncio.run(request())

        self.assertEqual(len(self.rows()), 1)

    def test_task_sends_after_its_request_has_ended(self) -> None:
        async def server() -> None:
            ended = asyncio.Event()

            async def later() -> None:
                await ended.wait()
                self.send()

            async def view() -> list[asyncio.Task[None]]:
                return [asyncio.create_task(later())]

            [task] = await sync_to_async(lambda: async_to_sync(view)())()  # as behind a synchronous middleware
            ended.set()
            await task

        asyncio.run(server())

        self.assertEqual(len(self.rows()), 1)

    @patch("kabar_mail.database.BUSY_THREAD_SECONDS", 0.01)
    def test_busy_thread_causes_no_deadlock_or_duplicate(self) -> None:
        async def view() -> None:
            sent = Event()
            waiting = asyncio.create_task(sync_to_async(sent.wait)())
            await asyncio.sleep(0)  # lets that task queue its call first
            try:
                self.send()
            finally:
                sent.set()
            await waiting

        with self.assertLogs("kabar_mail", "WARNING"), transaction.atomic():
            async_to_sync(view)()

        self.assertEqual(len(self.rows()), 1)
