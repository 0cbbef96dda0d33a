"""Lets a PyTorch training loop train one model with its peers (docs/how-to/join-with-your-loop.md). Use it as `gossip.join`.

The loop keeps its model, optimizer and data. A child process, `gossip peer`, holds the rule, the clocks and the connections.
Between two steps, this driver copies fragments out and adds corrections (docs/reference/peer-protocol.md).
"""

from __future__ import annotations

import bisect
import hashlib
import itertools
import json
import math
import mmap
import numbers
import os
import queue
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from types import TracebackType
from typing import IO, Any

import gossip
import torch
from torch.optim.optimizer import register_optimizer_step_post_hook

_SECONDS_TO_LEAVE = 10


class _Tensors:
    """A model's trainable weights, then its floating-point buffers, as one row of numbers. Tied weights count once."""

    def __init__(self, model: Any) -> None:
        parameters = dict(model.named_parameters())
        weights = {name: tensor for name, tensor in parameters.items() if tensor.requires_grad}
        saved = model.state_dict().keys()
        buffers = {name: tensor for name, tensor in model.named_buffers() if name in saved and tensor.is_floating_point()}
        for name, tensor in weights.items():
            if not tensor.is_floating_point() or type(tensor.data) is not torch.Tensor or tensor.is_meta:
                raise gossip.Error(f"model: found '{name}', which is complex, sharded or not loaded; expected plain floating-point weights")
        # Moving a module to a device replaces its buffers, so they are found by their names each time.
        self._finders: list[Callable[[], Any]] = [
            *(_constant(tensor) for tensor in weights.values()),
            *(_buffer(model, name) for name in buffers),
        ]
        sizes = [tensor.numel() for tensor in (*weights.values(), *buffers.values())]
        self._offsets = [0, *itertools.accumulate(sizes)]
        self.trainable = {id(tensor) for tensor in weights.values()}
        self.weights = self._offsets[len(weights)]
        self.statistics = self._offsets[-1] - self.weights
        frozen = {name: tensor for name, tensor in parameters.items() if not tensor.requires_grad}
        shapes = [f"{name} {list(tensor.shape)}" for name, tensor in (*weights.items(), *buffers.items())]
        self.digest = hashlib.sha256("\n".join([*shapes, _hash(frozen)]).encode()).hexdigest()

    def parts(self, offset: int, count: int) -> Iterator[tuple[Any, slice, slice]]:
        """For each tensor in a stretch of the row: the tensor, its part of the stretch, and the same part in the row."""
        index = bisect.bisect_right(self._offsets, offset) - 1
        while index < len(self._finders) and self._offsets[index] < offset + count:
            start = self._offsets[index]
            first, end = max(offset, start), min(offset + count, self._offsets[index + 1])
            yield self._finders[index]().data, slice(first - start, end - start), slice(first, end)
            index += 1


def _constant(tensor: Any) -> Callable[[], Any]:
    return lambda: tensor


def _buffer(model: Any, name: str) -> Callable[[], Any]:
    return lambda: model.get_buffer(name)


def _hash(tensors: dict[str, Any]) -> str:
    digest = hashlib.sha256()
    for name, tensor in tensors.items():
        digest.update(f"{name} {list(tensor.shape)} {tensor.dtype}".encode())
        digest.update(tensor.detach().cpu().reshape(-1).view(torch.uint8).numpy().data)
    return digest.hexdigest()


def _plain(name: str, value: Any) -> Any:
    """An argument of gossip.join as JSON holds it. The node checks its range."""
    if value is None or name == "outboundOnly":
        return value
    if name in ("port", "peers", "every"):
        number = int(value) if isinstance(value, str) and value.isdecimal() else value
        if isinstance(number, numbers.Integral):
            return int(number)
        if name == "every" and isinstance(number, numbers.Real) and math.isfinite(number):
            return float(number)
        raise gossip.Error(f"{name}: found {value!r}, expected {'a number' if name == 'every' else 'a whole number'}")
    if isinstance(value, (str, os.PathLike)):
        return os.fspath(value)
    raise gossip.Error(f"{name}: found a value of the type {type(value).__name__}, expected text")


def _require_pair(model: Any, optimizer: Any) -> None:
    """Steps of an optimizer that is not the model's would never count, and the peers would never exchange anything."""
    if not isinstance(model, torch.nn.Module):
        raise gossip.Error(f"model: found a value of the type {type(model).__name__}, expected a torch.nn.Module")
    if optimizer is not None and not _steps_any(optimizer, {id(tensor) for tensor in model.parameters()}):
        raise gossip.Error("optimizer: found none of the model's parameters in it, expected the optimizer that trains this model")


def _steps_any(optimizer: Any, tensors: set[int]) -> bool:
    return any(id(tensor) in tensors for group in getattr(optimizer, "param_groups", []) for tensor in group["params"])


class Peer:
    """A training loop as one of its peers. Entering the block waits for the common weights; leaving it waits for the final mean."""

    def __init__(self, model: Any, optimizer: Any, options: dict[str, Any]) -> None:
        self.members: list[str] = []
        """The names of the peers that are there, this one first."""
        self.bytes_sent = 0
        """All bytes that this peer has sent."""
        self.every = math.inf
        """The achieved H: this peer's steps for each exchange of the whole model."""
        while hasattr(optimizer, "optimizer"):
            optimizer = optimizer.optimizer
        _require_pair(model, optimizer)
        self._model, self._optimizer = model, optimizer
        self._options = {name: _plain(name, value) for name, value in options.items()}
        self._lines: queue.SimpleQueue[str] = queue.SimpleQueue()
        self._own_steps = 0
        self._lead = 0.0
        self._steps = 0

    @property
    def steps(self) -> int:
        """The common clock for schedulers and for the loop's end: the mean of the peers' steps. It never goes back."""
        self._steps = max(self._steps, round(self._own_steps + self._lead))
        return self._steps

    def __enter__(self) -> Peer:
        self._tensors = _Tensors(self._model)
        # In a session of its own, the node hears no Ctrl-C. It leaves when this process closes its input, or dies.
        self._node = subprocess.Popen(
            [gossip._program(), "peer"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True
        )
        assert self._node.stdin and self._node.stdout
        self._input = self._node.stdin
        _inputs.add(self._input)
        threading.Thread(target=self._read, args=(self._node.stdout,), daemon=True).start()
        tensors = self._tensors
        request = {"options": self._options, "weights": tensors.weights, "statistics": tensors.statistics, "model": tensors.digest}
        try:
            self._say(json.dumps(request))
            self._obey(until="start")
        except BaseException:
            self._leave()
            raise
        # The hook of all optimizers also finds one that a library makes later, or wraps.
        self._hook = register_optimizer_step_post_hook(self._after_step)
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self._hook.remove()
        try:
            if kind is None:
                self._say("finish")
                self._obey(until="end")
        finally:
            self._leave()

    def _after_step(self, optimizer: Any, args: object, keywords: object) -> None:
        if not self._counts(optimizer):
            return
        self._own_steps += 1
        self._say("step")
        # Orders that arrive meanwhile wait for the next step, so a step's work is bounded.
        for _ in range(self._lines.qsize()):
            self._take(self._lines.get())

    def _counts(self, optimizer: Any) -> bool:
        """Whether an optimizer's steps are this loop's steps. Without a given one, the first that trains the model is."""
        if self._optimizer is None and _steps_any(optimizer, self._tensors.trainable):
            self._optimizer = optimizer
        return optimizer is self._optimizer

    def _obey(self, until: str) -> None:
        while (line := self._lines.get()) != until:
            self._take(line)

    def _take(self, line: str) -> None:
        word, _, rest = line.partition(" ")
        if word in ("copy", "add", "set"):
            fragment, offset, count = map(int, rest.split())
            self._carry_out(word, offset, count)
            self._say(f"done {fragment}")
        elif word == "state":
            own, clock, sent, every, members = rest.split(" ", 4)
            self._lead, self.bytes_sent, self.every, self.members = float(clock) - int(own), int(sent), float(every), members.split("\t")
        elif word == "mirror":
            with open(rest, "r+b") as file:
                self._mirror = torch.frombuffer(mmap.mmap(file.fileno(), 0), dtype=torch.float32)
            self._say("mapped")
        elif word == "error:":
            raise gossip.Error(rest)

    def _carry_out(self, order: str, offset: int, count: int) -> None:
        for tensor, part, in_mirror in self._tensors.parts(offset, count):
            # This is a view, except in formats such as channels_last.
            row = tensor.reshape(-1)
            mirror = self._mirror[in_mirror]
            if order == "copy":
                mirror.copy_(row[part])
                continue
            if order == "add":
                row[part].add_(mirror.to(row.device))
            else:
                row[part].copy_(mirror)
            if not tensor.is_contiguous():
                tensor.copy_(row.view(tensor.shape))

    def _say(self, line: str) -> None:
        try:
            os.write(self._input.fileno(), f"{line}\n".encode())
        except OSError:
            pass  # The node has ended, and its last line says why.

    def _read(self, output: IO[bytes]) -> None:
        """Passes orders on to the loop, and prints all else at once."""
        with output:
            for raw in output:
                line = raw.decode(errors="replace").rstrip("\r\n")
                if line.partition(" ")[0] in ("mirror", "copy", "add", "set", "state", "start", "end", "error:"):
                    self._lines.put(line)
                else:
                    print(f"gossip: {line.removeprefix('notice ')}", file=sys.stderr)
        self._lines.put("error: the node of this peer has ended; the model is this peer's own, and not the common one")

    def _leave(self) -> None:
        _inputs.discard(self._input)
        self._input.close()
        try:
            self._node.wait(_SECONDS_TO_LEAVE)
        except subprocess.TimeoutExpired:
            self._node.kill()
            self._node.wait()
        self._mirror = None


_inputs: set[IO[bytes]] = set()


def _drop_inputs() -> None:
    """A forked worker of a DataLoader that held a node's input open would hide the death of the loop."""
    for stream in _inputs:
        nothing = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nothing, stream.fileno())
        os.close(nothing)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_drop_inputs)
