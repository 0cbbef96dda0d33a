"""What a snapshot keeps of a loop beside its weights: the state of its optimizers, and the buffers that are not floating-point.

The file has the length of a head, that head in JSON, and the bytes of the tensors that it lists. So reading one never runs code.
"""

from __future__ import annotations

import contextlib
import json
import numbers
import os
import threading
from collections.abc import Callable, Mapping
from typing import Any

import torch

from .node import notify
from .tensors import Tensors, trained_by

_OF_THE_LOOP = ("params", "param_names", "lr", "initial_lr")
"""What a group of parameters keeps as the loop and its scheduler have set it."""

_SWITCHES = ("amsgrad", "centered", "momentum")
"""The settings that add tensors to the state when they are on."""


class State:
    def __init__(self, tensors: Tensors, optimizers: list[Any]) -> None:
        self._tensors, self._optimizers = tensors, optimizers
        self._has_complained = False
        # Some optimizers keep running numbers among their settings, so only the first values tell what a script has chosen.
        self._chosen = [[_settings_of(group) for group in each.param_groups] for each in optimizers]

    def save(self, path: str, with_optimizers: bool, done: Callable[[], None]) -> None:
        """Copies the state now, and writes it while the loop goes on. Where that fails, there is no file."""
        copies: list[Any] = []
        try:
            content: dict[str, Any] = {"buffers": self._tensors.counters()}
            if with_optimizers:
                content.update(kinds=self._kinds(), chosen=self._chosen, optimizers=[each.state_dict() for each in self._optimizers])
            tree = _encode(content, copies)
        except (TypeError, RuntimeError, AttributeError) as error:
            self._complain(error)
            done()
            return

        def write() -> None:
            try:
                _write(path, tree, copies)
            except OSError as error:
                self._complain(error)
                with contextlib.suppress(OSError):
                    os.remove(path)
            done()

        threading.Thread(target=write, daemon=True).start()

    def restore(self, stored: Mapping[str, Any]) -> None:
        """Takes over what `read` has given. A setting that this script chooses otherwise than the stored one keeps its value."""
        for name, buffer in self._tensors.counters().items():
            if name in stored["buffers"] and stored["buffers"][name].shape == buffer.shape:
                buffer.copy_(stored["buffers"][name])
        if "optimizers" not in stored:
            return
        if stored["kinds"] != self._kinds():
            notify("the snapshot has the state of another optimizer, so this one begins anew")
            return
        for optimizer, state, chosen in zip(self._optimizers, stored["optimizers"], stored["chosen"]):  # noqa: B905
            for group, own, earlier in zip(state["param_groups"], optimizer.state_dict()["param_groups"], chosen):  # noqa: B905
                unchanged = {key for key, value in _settings_of(own).items() if earlier.get(key) == value}
                group.pop("initial_lr", None)
                group.update({key: value for key, value in own.items() if key not in unchanged})
            optimizer.load_state_dict(state)

    def _kinds(self) -> list[Any]:
        return [
            [
                type(each).__name__,
                [[len(group["params"]), *(bool(group.get(key)) for key in _SWITCHES)] for group in each.param_groups],
                [list(tensor.shape) for tensor in trained_by(each)],
            ]
            for each in self._optimizers
        ]

    def _complain(self, error: Exception) -> None:
        if not self._has_complained:
            notify(f"warning: the snapshots lack the state of the optimizer ({error})")
        self._has_complained = True


def read(path: str) -> Any:
    """Reads a file of `State.save`, and deletes it."""
    with open(path, "rb") as file:
        head = json.loads(file.read(int.from_bytes(file.read(8), "little")))
        types = {str(each): each for each in vars(torch).values() if isinstance(each, torch.dtype)}
        tensors = [torch.empty(shape, dtype=types[dtype], device="cpu") for dtype, shape in head["tensors"]]
        for tensor in tensors:
            file.readinto(_bytes_of(tensor))
    os.remove(path)
    return _decode(head["tree"], tensors)


def _settings_of(group: Mapping[str, Any]) -> dict[str, str]:
    return {key: repr(value) for key, value in group.items() if key not in _OF_THE_LOOP}


def _write(path: str, tree: Any, tensors: list[Any]) -> None:
    head = json.dumps({"tree": tree, "tensors": [[str(tensor.dtype), list(tensor.shape)] for tensor in tensors]}).encode()
    with open(path, "wb") as file:
        file.write(len(head).to_bytes(8, "little") + head)
        for tensor in tensors:
            file.write(_bytes_of(tensor))


def _bytes_of(tensor: Any) -> Any:
    return tensor.reshape(-1).view(torch.uint8).numpy().data


def _encode(value: Any, tensors: list[Any]) -> Any:
    """A value as JSON holds it. Copies of its tensors go to a list, in which the result gives their places."""
    if isinstance(value, torch.Tensor) and value.layout == torch.strided:
        tensors.append(value.detach().to("cpu", memory_format=torch.contiguous_format, copy=True))
        return {"tensor": len(tensors) - 1}
    if isinstance(value, Mapping):
        return {"dict": [[_encode(key, tensors), _encode(each, tensors)] for key, each in value.items()]}
    if isinstance(value, (list, tuple)):
        return {"list" if isinstance(value, list) else "tuple": [_encode(each, tensors) for each in value]}
    if value is None or isinstance(value, (bool, str)):
        return value
    if isinstance(value, numbers.Real):
        return int(value) if isinstance(value, numbers.Integral) else float(value)
    raise TypeError(f"it holds a value of the type {type(value).__name__}")


def _decode(value: Any, tensors: list[Any]) -> Any:
    if not isinstance(value, dict):
        return value
    [(kind, content)] = value.items()
    if kind == "tensor":
        return tensors[content]
    if kind == "dict":
        return {_decode(key, tensors): _decode(each, tensors) for key, each in content}
    items = [_decode(each, tensors) for each in content]
    return items if kind == "list" else tuple(items)
