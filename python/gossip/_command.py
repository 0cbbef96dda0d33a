"""Finds the command `gossip`, and runs it."""

from __future__ import annotations

import contextlib
import json
import os
import queue
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from typing import Any

# A program that starts with these options hears no Ctrl-C of the terminal.
if sys.platform == "win32":
    APART: dict[str, Any] = {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP}
else:
    APART: dict[str, Any] = {"start_new_session": True}


class Error(Exception):
    """What Gossip refused or could not finish, in its own words."""


class Result(dict[str, Any]):
    """What Gossip said, by key or by name: result["loss"] or result.loss. A notebook shows the picture of a run."""

    _picture: str | None
    _files: dict[str, bytes]

    def __getattr__(self, name: str) -> Any:
        if name in self:
            return self[name]
        raise AttributeError(name)

    def __repr__(self) -> str:
        if "outcome" not in self:
            return super().__repr__()
        return f"<{self['name']}: {self['outcome']}\n keys: {', '.join(self)}>"

    def _repr_svg_(self) -> str | None:
        if hasattr(self, "_picture"):
            return self._picture
        if "folder" not in self:
            return None
        with open(os.path.join(self.folder, "convergence.svg"), encoding="utf-8") as picture:
            return picture.read()


def program() -> str:
    """The command: the one that this package came with, or else the one on the PATH."""
    home = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    name = "gossip.exe" if os.name == "nt" else "gossip"
    # An editable install has the program on the search path, without the package beside it.
    editable = [folder for folder in sys.path if not os.path.isdir(os.path.join(folder, "gossip"))]
    of_wheels = [os.path.join(folder, "gossip_program", name) for folder in (home, *editable)]
    of_clone_or_build = os.path.join(os.path.dirname(home), name)
    own = (path for path in (*of_wheels, of_clone_or_build) if os.access(path, os.X_OK) and os.path.isfile(path))
    found = next(own, None) or shutil.which("gossip")
    if not found:
        raise Error("gossip is not on the PATH")
    return found


def start(words: list[str], **options: Any) -> Any:
    """Starts the command, which hears no Ctrl-C of the terminal."""
    return subprocess.Popen([program(), *words], **options, **APART)


def call(*words: str) -> Result:
    """Runs the command, passes on what it says to people, and returns the JSON that it prints."""
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output, interruption() as (variables, interrupt):
        # It hears Ctrl-C from here alone, once.
        process = start(list(words), env=variables, stdout=output, stderr=subprocess.PIPE, encoding="utf-8", errors="replace")
        lines: queue.SimpleQueue[str | int] = queue.SimpleQueue()
        threading.Thread(target=queue_lines, args=(process, lines), daemon=True).start()
        mistake, is_stopped, code = "", False, None
        while code is None:
            try:
                while not isinstance(line := next_of(lines), int):
                    if line.startswith("error: "):
                        mistake = line[len("error: ") :].strip()
                    else:
                        sys.stderr.write(line)
                code = line
            except KeyboardInterrupt:
                is_stopped = True
                interrupt(process)
        if is_stopped:
            raise KeyboardInterrupt
        if code:
            raise Error(mistake or f"gossip ended with code {code}")
        output.seek(0)
        said: Result = json.load(output, object_hook=Result)
        return said


def queue_lines(process: Any, lines: queue.SimpleQueue[str | int]) -> None:
    """Queues what the command says to people, and then its exit code."""
    with process.stderr:
        for line in process.stderr:
            lines.put(line)
    lines.put(process.wait())


def next_of(items: queue.SimpleQueue[Any]) -> Any:
    """Waits in short turns: on Windows, a thread that waits for a pipe or a queue hears no Ctrl-C."""
    while True:
        with contextlib.suppress(queue.Empty):
            return items.get(timeout=0.2)


@contextlib.contextmanager
def interruption() -> Iterator[tuple[dict[str, str] | None, Callable[[Any], None]]]:
    """The variables for a command, and a function that is Ctrl-C to it. Windows cannot send that to one process, and sets an event."""
    if sys.platform != "win32":
        yield None, lambda process: process.send_signal(signal.SIGINT)
    else:
        import ctypes

        kernel, name = ctypes.WinDLL("kernel32"), f"gossip-{os.urandom(16).hex()}"
        kernel.CreateEventW.restype = ctypes.c_void_p
        event = ctypes.c_void_p(kernel.CreateEventW(None, True, False, name))

        def interrupt(process: Any) -> None:
            is_second = kernel.WaitForSingleObject(event, 0) == 0
            process.terminate() if is_second else kernel.SetEvent(event)

        try:
            yield {**os.environ, "GOSSIP_INTERRUPT_EVENT": name}, interrupt
        finally:
            kernel.CloseHandle(event)
