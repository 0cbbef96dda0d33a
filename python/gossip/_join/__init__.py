"""Lets a PyTorch training loop train one model with its peers (docs/how-to/join-with-your-loop.md). Use it as `gossip.join`.

The loop keeps its model, optimizer and data. A child process, `gossip peer`, holds the rule, the clocks and the connections.
Between two steps, this driver copies fragments out and adds corrections (src/Peers/README.md).
"""

from __future__ import annotations

import math
import os
import secrets
from collections.abc import Sized
from contextlib import ExitStack
from types import TracebackType
from typing import Any

import torch
from torch.optim.optimizer import register_optimizer_step_post_hook, register_optimizer_step_pre_hook

from .._command import Error
from . import state
from .inputs import Inputs
from .node import Node, plain
from .optimizers import Optimizers
from .ranks import Ranks
from .shard import Shard
from .tensors import Snapshot, Tensors, modules_of, require_pair
from .watch import Watch


class Peer:
    """A training loop as one of its peers. Entering the block waits for the common weights; leaving it waits for the final mean."""

    def __init__(self, model: Any, optimizer: Any, options: dict[str, Any]) -> None:
        self.members: list[str] = []
        """The names of the peers that are there, this one first."""
        self.bytes_sent = 0
        """All bytes that this peer has sent."""
        self.every = math.inf
        """The achieved H: this peer's steps for each exchange of the whole model."""
        self.is_over = False
        """Whether the job in the folder had ended before this peer came. The model then has the final weights, and takes no step."""
        self._modules, self._optimizers = modules_of(model), Optimizers(optimizer)
        require_pair(self._modules, self._optimizers.given)
        self._options = {name: plain(name, value) for name, value in options.items()}
        self._own_steps = self._steps = 0
        self._ahead = 0.0
        self._stream = 0
        self._place: tuple[int, int] | None = None
        self._node: Node | None = None
        self._is_training = self._was_announced = False

    @property
    def steps(self) -> int:
        """The common clock for schedulers and for the loop's end: the mean of the peers' steps, or their sum with a folder.

        It never goes back.
        """
        self._steps = max(self._steps, round(self._own_steps + self._ahead))
        return self._steps

    @property
    def index(self) -> int:
        """This peer's number, from 0, which no other present peer has. Add it to a seed, so that peers read different batches."""
        if self._place is None:
            raise Error("peer.index: found a peer that has not joined yet, expected it inside the block")
        return self._place[0]

    def sampler(self, dataset: Sized, seed: int = 0) -> Shard:
        """A sampler for a DataLoader that gives each peer, and each of its ranks, its own part of a data set that all have.

        With a folder, peers come and go. So each takes all rows in an order of its own, and only its ranks divide them.
        """
        return Shard(len(dataset), seed, self._shards, lambda: self._stream)

    def step(self) -> None:
        """Counts a step that no optimizer has announced: an update by hand, or the replay of a CUDA graph."""
        if not self._is_training:
            raise Error("peer.step: found a peer that does not train, expected it inside the block")
        self._require_open_job()
        self._optimizers.is_captured = False
        if not self._was_announced:
            self._after_update(steps=1)
        self._was_announced = False

    def __enter__(self) -> Peer:
        self._tensors = tensors = Tensors(self._modules, self._optimizers.given)
        self._own_steps, self._allowed, self._was_announced = 0, math.inf, False
        self._rate: float | None = None
        self._snapshots: list[tuple[str, Snapshot]] = []
        self._state = state.State(tensors, self._optimizers.given)
        with ExitStack() as stack:
            self._ranks = stack.enter_context(Ranks(self._options))
            if self._ranks.rank == 0:
                request = {"options": self._options, "weights": tensors.weights, "statistics": tensors.statistics, "model": tensors.digest}
                self._node = stack.enter_context(Node(request))
            self._obey(until="start")
            self._place = self._index, max(len(self.members), self._index + 1)
            if self._options["folder"] or os.environ.get("GOSSIP_FOLDER"):
                # Machines that begin alone from one snapshot have the same index and the same steps.
                self._stream = self._ranks.share(1 + secrets.randbits(48))
            self._watch = Watch(tensors, self._ranks)
            self._inputs = Inputs(self._modules.values())
            stack.callback(self._inputs.close)
            self._stack = stack.pop_all()
        # The hooks of all optimizers also find one that a library makes later, or wraps.
        self._hooks = [
            register_optimizer_step_pre_hook(torch.compiler.disable(self._before_step)),
            register_optimizer_step_post_hook(torch.compiler.disable(self._after_step)),
        ]
        if not self._optimizers.given:
            self._watch.expect_steps()
        self._is_training = True
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self._is_training = False
        self._watch.stop_expecting()
        for hook in self._hooks:
            hook.remove()
        with self._stack:
            if kind is None:
                self._finish()

    def _finish(self) -> None:
        self._optimizers.require_steps_of_graph()
        self._watch.look()
        changed, digest = self._tensors.changed_frozen()
        self._say(f"finish {digest}")
        try:
            self._obey(until="end")
        except Error as error:
            if changed:
                raise Error(f"{error}; the frozen '{changed[0]}' has changed here, and frozen weights never travel") from None
            raise

    def _shards(self) -> list[tuple[int, int]]:
        """The number and the count of this peer, and of this rank within it."""
        if self._place is None:
            raise Error("peer.sampler: found it in use before the peer has joined, expected that inside the block")
        return [(0, 1) if self._stream else self._place, (self._ranks.rank, self._ranks.count)]

    def _require_open_job(self) -> None:
        if self.is_over:
            raise Error("folder: found a step in a job that is over, expected none while peer.is_over, or another folder for a new job")

    def _before_step(self, optimizer: Any, args: object, keywords: object) -> None:
        if self._optimizers.begin(optimizer, self._tensors):
            self._require_open_job()
            # A step with a closure, as that of LBFGS, moves the weights between its backward passes.
            self._watch.stop_expecting()
            self._watch.before_update()

    def _after_step(self, optimizer: Any, args: object, keywords: object) -> None:
        steps = self._optimizers.end(optimizer)
        if steps is not None:
            self._was_announced = True
            self._after_update(steps)

    def _after_update(self, steps: int) -> None:
        """The weights have moved. That counts as no step if it was the work of a second optimizer."""
        if self._watch.after_update(counts=steps > 0, optimizers=self._optimizers.training):
            self._say("replaced")
        if steps > 0 and self._own_steps == 0:
            self._say(f"inputs {self._inputs.close()}")
        if steps > 0 and (rate := self._optimizers.rate()) not in (None, self._rate):
            self._rate = rate
            self._say(f"rate {rate!r}")
        for _ in range(steps):
            self._own_steps += 1
            self._say("step")
        if steps > 0:
            # Orders that arrive meanwhile wait for the next step, so a step's work is bounded.
            self._take_lines(wait=False)
            while self._own_steps >= self._allowed:
                self._take_lines(wait=True)
            self._watch.after_orders()

    def _obey(self, until: str) -> None:
        while until not in self._take_lines(wait=True):
            pass
        self._ranks.equalise(self._tensors)

    def _take_lines(self, wait: bool) -> list[str]:
        self._report_snapshots(wait)
        lines = self._ranks.share(self._node.hear(wait) if self._node else [])
        for line in lines:
            self._take(line)
        return lines

    def _take(self, line: str) -> None:
        word, _, rest = line.partition(" ")
        if word in ("copy", "add", "set"):
            fragment, offset, count = rest.split()
            self._carry_out(word, fragment, int(offset), int(count))
        elif word == "allow":
            self._allowed = float(rest)
        elif word == "state":
            own, clock, sent, every, index, members = rest.split(" ", 5)
            self._ahead, self._index = float(clock) - int(own), int(index)
            self.bytes_sent, self.every, self.members = int(sent), float(every), members.split("\t")
        elif word in ("save", "save-buffers") and self._node:
            self._state.save(rest, with_optimizers=word == "save", done=lambda: self._say(f"file {os.path.basename(rest)}"))
        elif word == "restore":
            self._state.restore(self._ranks.share(state.read(rest) if self._node else {}))
            self._say(f"file {os.path.basename(rest)}")
        elif word == "over":
            self.is_over = True
        elif word == "error:":
            raise Error(rest)

    def _carry_out(self, order: str, fragment: str, offset: int, count: int) -> None:
        if order == "add" and not self._is_training:
            # A loop may end by loading its best weights, which a late correction does not fit.
            self._say(f"done {fragment}")
        elif order != "copy":
            numbers = self._node.mirror(offset, count) if self._node else torch.empty(count, dtype=torch.float32, device="cpu")
            self._tensors.write(offset, self._ranks.broadcast(numbers), adds=order == "add")
            self._say(f"done {fragment}")
        elif self._node:
            self._snapshots.append((fragment, self._tensors.read(offset, self._node.mirror(offset, count))))
            self._report_snapshots(wait=False)

    def _report_snapshots(self, wait: bool) -> None:
        """Copies from a GPU arrive while the loop goes on."""
        while self._snapshots and self._snapshots[0][1].has_arrived(wait):
            self._say(f"done {self._snapshots.pop(0)[0]}")

    def _say(self, line: str) -> None:
        if self._node:
            self._node.say(line)
