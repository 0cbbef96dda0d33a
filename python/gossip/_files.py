"""Writes and opens the files that the package shares with the command."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator
from typing import Any


@contextlib.contextmanager
def new_file(path: Any, mode: int = 0o600) -> Iterator[Any]:
    """Writes a file that takes the place of another only once it is on the disk. By default, only its owner can read it."""
    part = f"{path}.{os.urandom(4).hex()}.part"
    try:
        with open(part, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
            yield file
            file.flush()
            os.fsync(file.fileno())
        os.replace(part, path)
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(part)


def open_shared(path: str) -> Any:
    """The file of shared memory. Windows cannot delete it while it is mapped, and is told to do so afterwards."""
    return open(os.open(path, os.O_RDWR | getattr(os, "O_TEMPORARY", 0)), "r+b")
