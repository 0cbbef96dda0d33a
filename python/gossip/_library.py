"""Loads the command's .NET program into this process, and calls it (src/Cli/Library/Exports.cs)."""

from __future__ import annotations

import contextlib
import ctypes
import glob
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

from . import _command
from ._tables import Loan

# The runtime of a guest opens no socket for debuggers, maps no code twice, and keeps no thread busy between calls.
SETTINGS = {
    "DOTNET_EnableDiagnostics": "0",
    "DOTNET_EnableWriteXorExecute": "0",
    "DOTNET_gcConcurrent": "0",
    "DOTNET_ThreadPool_UnfairSemaphoreSpinLimit": "0",
}
GET_FUNCTION_POINTER, UNMANAGED_CALLERS_ONLY = 6, -1


class Library:
    """The program in this process. It cannot be unloaded, and is of no use after a fork."""

    is_in_process = True

    def __init__(self) -> None:
        """Raises OSError where it does not load."""
        assembly = locate_assembly()
        host = ctypes.CDLL(locate_host(assembly))
        text = ctypes.c_wchar_p if sys.platform == "win32" else lambda word: ctypes.c_char_p(os.fsencode(word))
        context = ctypes.c_void_p()
        find = ctypes.CFUNCTYPE(ctypes.c_int, *[ctypes.c_void_p] * 6)()
        with variables(settings()), own_signals():
            require(host.hostfxr_initialize_for_dotnet_command_line(1, ctypes.byref(text(assembly)), None, ctypes.byref(context)))
            require(host.hostfxr_get_runtime_delegate(context, GET_FUNCTION_POINTER, ctypes.byref(find)))

        def export(name: str, result: Any, *arguments: Any) -> Any:
            function = ctypes.CFUNCTYPE(result, *arguments)()
            require(
                find(text("Gossip.Cli.Library.Exports, gossip"), text(name), UNMANAGED_CALLERS_ONLY, None, None, ctypes.byref(function))
            )
            return function

        self._call = export("Call", ctypes.c_void_p, ctypes.c_char_p, ctypes.c_int, ctypes.c_void_p, ctypes.c_int, ctypes.c_int64)
        self._free = export("Free", None, ctypes.c_void_p)
        self.cancel = export("Cancel", None, ctypes.c_int64)
        self.forgotten: list[int] = []

    def exchange(self, head: dict[str, Any], loan: Loan, number: int) -> tuple[Any, bytes]:
        """Returns the head and the file of the answer. Other threads run meanwhile, and may `cancel` a call by its number."""
        text = json.dumps(head).encode()
        buffers = (ctypes.c_ssize_t * (2 * len(loan.buffers)))(*[each for buffer in loan.buffers for each in buffer])
        answer = self._call(text, len(text), buffers, len(loan.buffers), number)
        if not answer:
            raise MemoryError
        try:
            of_head, of_file = (ctypes.c_int64 * 2).from_address(answer)
            return json.loads(ctypes.string_at(answer + 16, of_head)), ctypes.string_at(answer + 16 + of_head, of_file)
        finally:
            self._free(answer)


def settings() -> dict[str, str]:
    """Those that the user has not made. joblib limits the threads of its workers by OMP_NUM_THREADS."""
    threads = os.environ.get("OMP_NUM_THREADS", "")
    wanted = {**SETTINGS, **({"DOTNET_PROCESSOR_COUNT": threads} if threads.isdigit() else {})}
    return {name: value for name, value in wanted.items() if name not in os.environ}


def require(code: int) -> None:
    if code != 0:
        raise OSError(f".NET does not load: code {code & 0xFFFFFFFF:#x}")


def locate_assembly() -> str:
    """The program's gossip.dll. The launcher of a clone or of a .NET tool stands elsewhere, and is asked."""
    beside = os.path.join(os.path.dirname(os.path.realpath(_command.program())), "gossip.dll")
    if os.path.isfile(beside):
        return beside
    with _command.start(["--library"], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
        said = os.fsdecode(process.stdout.read()).strip()
    if not os.path.isfile(said):
        raise FileNotFoundError("gossip.dll")
    return said


def locate_host(assembly: str) -> str:
    """The library that starts .NET: the program's own, or else the newest of the machine."""
    name = {"win32": "hostfxr.dll", "darwin": "libhostfxr.dylib"}.get(sys.platform, "libhostfxr.so")
    own = os.path.join(os.path.dirname(assembly), name)
    if os.path.isfile(own):
        return own
    root = os.environ.get("DOTNET_ROOT") or os.path.dirname(os.path.realpath(shutil.which("dotnet") or "/usr/share/dotnet/dotnet"))
    installed = glob.glob(os.path.join(glob.escape(root), "host", "fxr", "*", name))
    if not installed:
        raise FileNotFoundError(name)
    return max(installed, key=lambda path: [int(number) for number in re.findall(r"\d+", path)])


@contextlib.contextmanager
def variables(added: dict[str, str]) -> Iterator[None]:
    os.environ.update(added)
    try:
        yield
    finally:
        for name in added:
            os.environ.pop(name, None)


@contextlib.contextmanager
def own_signals() -> Iterator[None]:
    """Gives the signals that end a program back to Python, after .NET has taken them. Any thread may do that."""
    if sys.platform == "win32":
        yield
    else:
        sigaction = ctypes.CDLL(None).sigaction
        before = {
            int(number): ctypes.create_string_buffer(512) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGQUIT, signal.SIGPIPE)
        }
        for number, action in before.items():
            sigaction(number, None, action)
        try:
            yield
        finally:
            for number, action in before.items():
                sigaction(number, action, None)
