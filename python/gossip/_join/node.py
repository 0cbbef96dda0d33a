"""The child process `gossip peer`, and the lines and the mirror that it shares with the loop.

src/Peers/README.md has the protocol.
"""

from __future__ import annotations

import json
import math
import mmap
import numbers
import os
import queue
import subprocess
import sys
import threading
from typing import IO, Any

import torch

from .._command import Error, start
from .._files import open_shared

_SECONDS_TO_LEAVE = 10
_ORDERS = ("mirror", "copy", "add", "set", "allow", "state", "save", "save-buffers", "restore", "over", "start", "end", "error:")


def notify(line: str) -> None:
    print(f"gossip: {line}", file=sys.stderr)


def plain(name: str, value: Any) -> Any:
    """An argument of gossip.join as JSON holds it. The node checks its range."""
    if value is None or name == "outboundOnly":
        return value
    if name == "lead" and value in (math.inf, "inf"):
        return "Infinity"
    if name in ("port", "peers", "every", "lead", "steps"):
        number = int(value) if isinstance(value, str) and value.isdecimal() else value
        if isinstance(number, numbers.Integral):
            return int(number)
        if name == "every" and isinstance(number, numbers.Real) and math.isfinite(number):
            return float(number)
        raise Error(f"{name}: found {value!r}, expected {'a number' if name == 'every' else 'a whole number'}")
    if isinstance(value, (str, os.PathLike)):
        return os.fspath(value)
    raise Error(f"{name}: found a value of the type {type(value).__name__}, expected text")


class Node:
    """Runs from its construction to the end of its `with` block."""

    def __init__(self, request: dict[str, Any]) -> None:
        # The node hears no Ctrl-C. It leaves when this process closes its input, or dies.
        self._process = start(["peer"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert self._process.stdin and self._process.stdout
        self._input = self._process.stdin
        self._lines: queue.SimpleQueue[str] = queue.SimpleQueue()
        self._mirror: Any = None
        _inputs.add(self._input)
        threading.Thread(target=self._read, args=(self._process.stdout,), daemon=True).start()
        self.say(json.dumps(request))

    def __enter__(self) -> Node:
        return self

    def __exit__(self, *error: object) -> None:
        _inputs.discard(self._input)
        self._input.close()
        try:
            self._process.wait(_SECONDS_TO_LEAVE)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._mirror = None

    def say(self, line: str) -> None:
        try:
            os.write(self._input.fileno(), f"{line}\n".encode())
        except (OSError, ValueError):
            pass  # The node has ended, and its last line says why.

    def hear(self, wait: bool) -> list[str]:
        """The lines that have arrived, up to a start or an end. Waiting for the first takes at most a second."""
        lines: list[str] = []
        for _ in range(max(wait, self._lines.qsize())):
            try:
                lines.append(self._lines.get(timeout=1))
            except queue.Empty:
                break
            if lines[-1].startswith("mirror "):
                self._map(lines.pop().partition(" ")[2])
            elif lines[-1] in ("start", "end"):
                break
        return lines

    def mirror(self, offset: int, count: int) -> Any:
        return self._mirror[offset : offset + count]

    def _map(self, path: str) -> None:
        try:
            with open_shared(path) as file:
                self._mirror = torch.frombuffer(mmap.mmap(file.fileno(), 0), dtype=torch.float32)
        except FileNotFoundError:
            return  # The node has ended, and its last line says why.
        self.say("mapped")

    def _read(self, output: IO[bytes]) -> None:
        """Passes orders on to the loop, and prints all else at once."""
        with output:
            for raw in output:
                line = raw.decode(errors="replace").rstrip("\r\n")
                if line.partition(" ")[0] in _ORDERS:
                    self._lines.put(line)
                else:
                    notify(line.removeprefix("notice "))
        self._lines.put("error: the node of this peer has ended; the model is this peer's own, and not the common one")


_inputs: set[IO[bytes]] = set()


def _drop_inputs() -> None:
    """A forked worker of a DataLoader that held a node's input open would hide the death of the loop."""
    for stream in _inputs:
        nothing = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nothing, stream.fileno())
        os.close(nothing)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_drop_inputs)
