"""Checks that the driver still follows the model, by small samples of the weights. It waits for a GPU in every eighth step."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import Any

import torch

from .._command import Error
from .node import notify
from .ranks import Ranks
from .tensors import Tensors, is_narrow, sample

_AUDIT_EVERY = 8
_SAMPLED = 8
"""The number of tensors from which samples are taken."""
_STRIKES = 3
"""How often something has to be seen before it is an error."""


class Watch:
    def __init__(self, tensors: Tensors, ranks: Ranks) -> None:
        self._tensors, self._ranks = tensors, ranks
        names = [name for name, tensor in tensors.trainable.items() if tensor.numel() > 0]
        self._names = names[:: -(-len(names) // _SAMPLED)]
        self._frozen = self._sample_frozen()
        self._frozen_changes: set[str] = set()
        self._steps = self._erasures = 0
        self._has_told_of_erasures = False
        self._hooks: list[Any] = []
        self._moves: deque[Any] = deque(maxlen=12)
        """How far the sample has moved by the last updates, corrections and jumps."""
        self._jump: Any = None
        """How far it has moved by other hands before the running update."""
        self._correction: tuple[Any, Any] | None = None
        """The sample before and after the orders of the last step."""
        self._last: Any
        self._types: list[Any]
        self._versions: list[int]
        self._remember(self._sample())

    def expect_steps(self) -> None:
        """Until the first step, watches the backward passes for weights that move without any."""
        first, changes = None, 0

        def after_backward(tensor: Any) -> None:
            nonlocal first, changes
            if first is None:
                first = tensor
                self.before_update()
            if tensor is not first or (tensor.is_cuda and torch.cuda.is_current_stream_capturing()):
                return
            now = self._sample()
            has_moved = now != self._last
            changes += bool(has_moved.float().mean() > 0.25)
            if changes == _STRIKES:
                raise Error(
                    f"model: found that '{self._name_at(has_moved)}' is trained without an optimizer's step; "
                    "call peer.step() after each update"
                )
            self._last = now

        self._hooks = [
            tensor.register_post_accumulate_grad_hook(after_backward) for tensor in self._tensors.trainable.values() if tensor.is_leaf
        ]

    def stop_expecting(self) -> None:
        while self._hooks:
            self._hooks.pop().remove()

    def look(self) -> None:
        self._tensors.look()
        self._ranks.require_no_late_group()

    def before_update(self) -> None:
        if self._jump is not None:
            return
        if self._steps == 0:
            self.look()
        types, versions, last = self._types, self._versions, self._last
        self._remember(self._sample())
        # Loading a checkpoint counts up the versions of the tensors.
        if self._steps == 0 or not last.is_cuda or versions != self._versions:
            rounding = 0 if types == self._types else self._last.norm() / 256
            self._jump = (self._last - last.to(self._last)).norm() - rounding

    def after_update(self, counts: bool, optimizers: Iterable[Any]) -> bool:
        """Whether other weights were loaded before this update: they have jumped much further than updates move them."""
        self.stop_expecting()
        now = self._sample()
        self._moves.append((now - self._last.to(now)).norm())
        jump, self._jump = self._jump, None
        is_replaced = jump is not None and bool(jump > 10 * torch.stack([move.to(now) for move in self._moves]).max())
        if jump is not None:
            # What the loop does by hand after each step, such as adding noise, is no checkpoint.
            self._moves.append(jump)
        self._steps += counts
        is_audit = counts and (self._steps <= 4 or self._steps % _AUDIT_EVERY == 0)
        if counts and (is_audit or self._erasures > 0):
            self._require_correction(now)
        if is_audit:
            self._audit(list(optimizers))
            now = self._sample()
        self._remember(now)
        return is_replaced

    def after_orders(self) -> None:
        before = self._last
        self._remember(self._sample())
        self._correction = before, self._last
        self._moves.append((self._last - before).norm())

    def _audit(self, optimizers: list[Any]) -> None:
        self.look()
        self._tensors.find_masters_in_state(optimizers)
        for optimizer in optimizers:
            for tensor in self._tensors.strangers_in(optimizer):
                raise Error(
                    f"optimizer: found that {type(optimizer).__name__} trains a tensor of the shape {list(tensor.shape)} "
                    "outside the model, which never travels; give join its module or its optimizer"
                )
        self._require_frozen()
        self._ranks.require_equal({name: sample(self._tensors.trainable[name]) for name in self._names})

    def _require_frozen(self) -> None:
        """A single change may be a checkpoint that all peers load. The hash at the end tells."""
        before, self._frozen = self._frozen, self._sample_frozen()
        for name, numbers in self._frozen.items():
            if name not in before or torch.allclose(numbers, before[name].to(numbers), 0, 0, equal_nan=True):
                continue
            if name in self._frozen_changes:
                raise Error(
                    f"model: found that the frozen '{name}' keeps changing, but it never travels; make it a buffer, or keep it outside"
                )
            self._frozen_changes.add(name)

    def _require_correction(self, now: Any) -> None:
        """An optimizer that writes the weights from copies of its own brings them back to where they were before their correction."""
        if self._correction is None or self._has_told_of_erasures:
            return
        before, after = (each.to(now) for each in self._correction)
        is_corrected = after != before
        if is_corrected.sum() < 16:
            return
        is_erased = (now - before)[is_corrected].norm() < 0.2 * (after - before).norm()
        self._erasures = self._erasures + 1 if is_erased else 0
        if self._erasures < _STRIKES:
            return
        name = self._name_at(is_corrected)
        if is_narrow(self._tensors.trainable[name]):
            raise Error(
                f"model: found that each step overwrites the peers' corrections of '{name}'; "
                "master weights have to be float32 tensors of the same shape, in the optimizer's groups or in its state"
            )
        # Steps that reach the optimum of the peer's own data look the same, and are no fault.
        self._has_told_of_erasures = True
        notify(
            f"each step undoes the peers' corrections of '{name}', so only the final mean joins their data; "
            "take shorter steps, or an optimizer without copies of the weights"
        )

    def _sources(self) -> list[Any]:
        return [self._tensors.copies_of(name)[0] for name in self._names]

    def _sample(self) -> Any:
        sources = self._sources()
        return torch.cat([sample(tensor).to(sources[0].device, torch.float32) for tensor in sources])

    def _sample_frozen(self) -> dict[str, Any]:
        plain = {name: each for name, each in self._tensors.frozen.items() if type(each.data) is torch.Tensor and each.element_size() > 1}
        return {name: sample(tensor, 8).clone() for name, tensor in plain.items()}

    def _remember(self, numbers: Any) -> None:
        sources = self._sources()
        self._last, self._types, self._versions = numbers, [each.dtype for each in sources], [each._version for each in sources]

    def _name_at(self, marks: Any) -> str:
        """The first tensor that has a marked number in the sample."""
        parts = marks.split([len(sample(tensor)) for tensor in self._sources()])
        return next(self._names[k] for k, part in enumerate(parts) if part.any())
