"""Which optimizers train the model, and which of their steps count."""

from __future__ import annotations

import weakref
from typing import Any

import torch

from .._command import Error
from .node import notify
from .tensors import Tensors, trained_by

_STEPS_TO_SUCCEED = 10
"""More steps than a critic takes for each step of its generator."""


class Optimizers:
    """One optimizer's steps count, so that several in an iteration count once. When it falls silent, another one succeeds it."""

    def __init__(self, given: Any) -> None:
        self.given = [_innermost(each) for each in (given if isinstance(given, (list, tuple)) else [given]) if each is not None]
        self.training: weakref.WeakKeyDictionary[Any, int] = weakref.WeakKeyDictionary()
        """Those that train the model, with their steps since the last one that counted."""
        self.is_captured = False
        self._others: weakref.WeakSet[Any] = weakref.WeakSet()
        self._counting = self.given[0] if self.given else None
        self._running: Any = None
        self._has_told_of_others = False

    def begin(self, optimizer: Any, tensors: Tensors) -> bool:
        """Whether this step is one of the model. Steps within another optimizer's step are not, nor those that a CUDA graph captures."""
        if self._running not in (None, optimizer):
            return False
        if tensors.is_on_gpu and torch.cuda.is_current_stream_capturing():
            if not self.is_captured:
                notify("the optimizer's step is captured in a CUDA graph, whose replays Gossip cannot see; call peer.step() after each")
            self.is_captured = True
            return False
        if optimizer not in self.training and optimizer not in self._others:
            self._meet(optimizer, tensors)
        self._running = optimizer if optimizer in self.training else None
        return self._running is not None

    def end(self, optimizer: Any) -> int | None:
        """How many steps of the loop this step stands for; None if it was none of the model."""
        if optimizer is not self._running:
            return None
        self._running = None
        steps = self.training[optimizer] = self.training[optimizer] + 1
        if self._counting not in (None, optimizer) and steps < (2 if _overlap(optimizer, self._counting) else _STEPS_TO_SUCCEED):
            return 0
        self._counting = optimizer
        self.training.update(dict.fromkeys(self.training, 0))
        return steps

    def rate(self) -> float | None:
        """The largest learning rate of the optimizer that counts. A rate on a GPU is not read, since the loop would wait for it."""
        rates = [group.get("lr") for group in getattr(self._counting, "param_groups", [])]
        return max((float(rate) for rate in rates if rate is not None and not getattr(rate, "is_cuda", False)), default=None)

    def require_steps_of_graph(self) -> None:
        if self.is_captured:
            raise Error("optimizer: found its step in a CUDA graph, whose replays nobody has counted; call peer.step() after each")

    def _meet(self, optimizer: Any, tensors: Tensors) -> None:
        tensors.look()
        tensors.find_masters(optimizer)
        ids = tensors.ids()
        if any(id(tensor) in ids for tensor in trained_by(optimizer)):
            self.training[optimizer] = 0
            return
        self._others.add(optimizer)
        if not self._has_told_of_others:
            self._has_told_of_others = True
            notify(
                f"an optimizer, {type(optimizer).__name__}, trains nothing of the model; to share its tensors, give join their module too"
            )


def _innermost(optimizer: Any) -> Any:
    """The optimizer inside the wrappers of accelerate and Lightning."""
    while hasattr(optimizer, "optimizer"):
        optimizer = optimizer.optimizer
    return optimizer


def _overlap(one: Any, other: Any) -> bool:
    return not {id(tensor) for tensor in trained_by(one)}.isdisjoint(map(id, trained_by(other)))
