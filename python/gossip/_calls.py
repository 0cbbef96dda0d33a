"""Chooses who answers a call: the library in this process wherever that is safe, and else one worker."""

from __future__ import annotations

import atexit
import contextlib
import itertools
import os
import queue
import threading
from typing import Any, Union

from ._command import Error, next_of
from ._library import Library
from ._tables import Loan
from ._worker import Worker

Host = Union[Library, Worker]

numbers = itertools.count(1)
"""Numbers the models and the calls of this process."""


class Hosts:
    """Each is started at its first use."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.may_load = True
        self.library: Library | None = None
        self.worker: Worker | None = None

    def get(self, is_apart: bool = False) -> Host:
        """`is_apart` asks for the worker, as plug-ins and networks do."""
        if self.library is not None and not is_apart:
            return self.library
        with self.lock:
            if self.may_load and not is_apart:
                self.load()
            if self.library is not None and not is_apart:
                return self.library
            if self.worker is None or not self.worker.is_alive:
                self.worker = Worker()
            return self.worker

    def load(self) -> None:
        self.may_load = False
        with contextlib.suppress(OSError, Error):
            self.library = Library()

    def after_fork(self) -> None:
        """The threads of .NET are gone in a forked child."""
        if self.worker is not None:
            self.worker.disown()
        self.lock, self.library, self.worker = threading.Lock(), None, None

    def end(self) -> None:
        if self.worker is not None:
            self.worker.end()


hosts = Hosts()
atexit.register(hosts.end)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=hosts.after_fork)


def call(host: Host, head: dict[str, Any], loan: Loan, number: int = 0) -> tuple[Any, bytes]:
    """Returns the head and the file of the answer."""
    forgotten = []
    with contextlib.suppress(IndexError):
        while host.forgotten:
            forgotten.append(host.forgotten.pop())
    answer, file = host.exchange({**head, "forget": forgotten}, loan, number)
    if "error" in answer:
        raise Error(answer["error"])
    return answer, file


def long_call(host: Host, head: dict[str, Any], loan: Loan, saves: bool) -> tuple[Any, bytes]:
    """The same for a call that Ctrl-C ends. One that `saves` its state, or whose memory may vanish, is waited for then.

    Python hears no signal inside a call, so another thread makes it. That thread holds the loan until the library has let go of it.
    """
    if threading.current_thread() is not threading.main_thread():
        return call(host, head, loan)
    number = next(numbers)
    ends: queue.SimpleQueue[Any] = queue.SimpleQueue()

    def work() -> None:
        try:
            ends.put(call(host, head, loan, number))
        except BaseException as error:
            ends.put(error)

    thread = threading.Thread(target=work)
    try:
        thread.start()
        end = next_of(ends)
    except BaseException:
        host.cancel(number)
        if (saves or not loan.is_kept_alive) and thread.is_alive():
            thread.join()
        raise
    if isinstance(end, BaseException):
        raise end
    answer, file = end
    return answer, file
