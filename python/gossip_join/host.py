"""What this package needs of `gossip`. That module must work as a single file, so it owns these things, and hands them over in `join`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

Error: type[Exception] = RuntimeError
"""`gossip.Error`."""
start: Callable[..., Any]
"""Starts the command `gossip` with some words and the options of `subprocess.Popen`. The process hears no Ctrl-C."""
open_shared: Callable[[str], Any]
"""Opens a file of shared memory."""
