"""Makes the calls of the library in a process of the command (src/Cli/Library/Worker.cs)."""

from __future__ import annotations

import contextlib
import ctypes
import json
import os
import subprocess
import threading
from typing import Any

from . import _command
from ._library import settings
from ._tables import Loan


class Worker:
    """It ends when its input closes, and so with this process. Its pipes have no buffers, whose rest a fork would write once more."""

    is_in_process = False

    def __init__(self) -> None:
        variables = {**os.environ, **settings()}
        self.process = _command.start(["--worker"], env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.lock = threading.Lock()
        self.present = 0  # the number of the call that it answers
        self.forgotten: list[int] = []

    @property
    def is_alive(self) -> bool:
        return not self.process.stdin.closed and self.process.poll() is None

    def exchange(self, head: dict[str, Any], loan: Loan, number: int) -> tuple[Any, bytes]:
        """Returns the head and the file of the answer. Threads take turns."""
        text = json.dumps({**head, "directory": os.getcwd() if head["call"] == "fit" else None}).encode()
        buffers = [(ctypes.c_char * length).from_address(address) for address, length in loan.buffers]
        with self.lock:
            self.present = number
            try:
                self.send(text, buffers, head.get("result"))
                self.number()
                answer = json.loads(self.fill(bytearray(self.number())))
                length = self.number()
                if "result" not in head or length == 0:
                    return answer, bytes(self.fill(bytearray(length)))
                self.fill(buffers[head["result"]])
                return answer, b""
            except BaseException:
                # Half a message may be left in the pipes.
                self.close()
                raise

    def cancel(self, number: int) -> None:
        if self.present == number:
            self.process.stdin.close()

    def close(self) -> None:
        self.process.stdin.close()
        self.process.stdout.close()

    def end(self) -> None:
        self.close()
        self.process.wait()

    def disown(self) -> None:
        """In a forked child, whose copies of the pipes would keep the worker alive."""
        self.close()
        self.process.returncode = 0

    def send(self, head: bytes, buffers: list[Any], result: int | None) -> None:
        # The answer then tells how the worker has ended.
        with contextlib.suppress(BrokenPipeError, ValueError):
            self.write((1 + len(buffers)).to_bytes(8, "little") + len(head).to_bytes(8, "little") + head)
            for place, buffer in enumerate(buffers):
                self.write(len(buffer).to_bytes(8, "little"))
                self.write(b"" if place == result else buffer)

    def write(self, content: Any) -> None:
        rest = memoryview(content).cast("B") if len(content) else memoryview(b"")
        while rest:
            rest = rest[self.process.stdin.write(rest) :]

    def number(self) -> int:
        return int.from_bytes(self.fill(bytearray(8)), "little")

    def fill(self, room: Any) -> Any:
        rest = memoryview(room).cast("B")
        while rest:
            if self.process.stdout.closed or not (length := self.process.stdout.readinto(rest)):
                raise _command.Error(f"gossip ended with code {self.process.wait()}")
            rest = rest[length:]
        return room
