"""Chooses the connection for the package's queries, so that they work in any thread and in a coroutine."""

import asyncio
import logging
from collections.abc import Callable, Iterator
from concurrent.futures import Future, wait
from contextlib import closing, contextmanager, suppress
from traceback import walk_stack
from typing import TypeVar

from asgiref.sync import sync_to_async
from django.db import connections

from . import conf

T = TypeVar("T")

BUSY_THREAD_SECONDS = 3

logger = logging.getLogger("kabar_mail")


def run(work: Callable[[], T]) -> T:
    """Runs it in the caller's transaction, if there is one, and waits for it."""
    if _in_transaction() or not asyncio._get_running_loop():  # DJANGO_ALLOW_ASYNC_UNSAFE lets a coroutine begin one
        return _with_threads_connection(work)
    with _loop_hidden():
        if _in_transaction():  # around asyncio.run()
            return work()
    result = _in_transaction_of_orm_thread(work)
    return result[0] if result else run_apart(work)


def run_apart(work: Callable[[], T]) -> T:
    """Runs it on a new connection, outside the pool: the pool's connections may all be waiting for the caller."""
    with _loop_hidden():
        if conf.in_test_run():  # a test rolls back only its own connection, and blocks only that for a real database
            return _with_threads_connection(work)
        alias = conf.database()
        callers = connections[alias]
        options = {name: value for name, value in callers.settings_dict["OPTIONS"].items() if name != "pool"}
        connections[alias] = type(callers)(callers.settings_dict | {"OPTIONS": options, "AUTOCOMMIT": True}, alias)
        try:
            return _with_threads_connection(work)
        finally:
            connections[alias] = callers


def _with_threads_connection(work: Callable[[], T]) -> T:
    """Outside a request, Django neither closes a thread's connection nor replaces one that the database has ended."""
    connection = connections[conf.database()]
    if _in_transaction() or not connection.settings_dict["AUTOCOMMIT"]:
        return work()
    if connection.connection is not None and connection.is_usable():
        return work()
    connection.close()
    with closing(connection):
        return work()


def _in_transaction() -> bool:
    connection = connections[conf.database()]
    return bool(connection.in_atomic_block or (connection.connection is not None and not connection.autocommit))


@contextmanager
def _loop_hidden() -> Iterator[None]:
    """Django rejects a query while a loop runs. It is safe here, because the loop runs nothing else until we return."""
    loop = asyncio._get_running_loop()
    asyncio._set_running_loop(None)
    try:
        yield
    finally:
        asyncio._set_running_loop(loop)


def _in_transaction_of_orm_thread(work: Callable[[], T]) -> list[T]:
    """Uses the thread that runs the coroutine's other queries. Returns no result unless that is in a transaction."""
    if any(frame.f_code.co_name == "thread_handler" for frame, _ in walk_stack(None)):
        return []  # sync_to_async has called the code that runs this loop, so that thread is this one
    result: Future[list[T]] = Future()

    def attempt() -> None:
        if result.set_running_or_notify_cancel():
            try:
                result.set_result([work()] if _in_transaction() else [])
            except BaseException as failure:
                result.set_exception(failure)

    with closing(sync_to_async(attempt)()) as call:
        try:
            with suppress(StopIteration):
                call.send(None)  # queues the attempt; a function that is not async cannot await it
        except RuntimeError:  # the thread has finished its request, and a task outlives it
            return []
        wait([result], BUSY_THREAD_SECONDS)  # the thread may be waiting for the loop, which this call blocks
        if not result.cancel():
            return result.result()
    logger.warning("A coroutine's database thread is busy, so Kabar bypasses its transaction. Use sync_to_async.")
    return []
