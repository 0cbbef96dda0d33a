"""The fingerprint of the batches of a loop's first step, by which peers notice that they read the same data."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import torch
from torch import nn

from .tensors import digest_of, hash_of

_MOST_CALLS = 64


class Inputs:
    """Listens to the modules until the first step. Where the loop calls only their parts, the first part's input stands for the batch."""

    def __init__(self, modules: Iterable[Any]) -> None:
        self._roots = list(modules)
        self._of_roots: list[object] = []
        self._of_first_part: list[object] = []
        parts = {id(part): part for root in self._roots for part in root.modules()}
        _listeners.update(dict.fromkeys(parts, self))
        # TorchScript's modules refuse the method, but call the hooks.
        self._hooks = [nn.Module.register_forward_pre_hook(part, _hear, with_kwargs=True) for part in parts.values()]

    def hear(self, module: Any, arguments: object) -> None:
        is_root = any(module is root for root in self._roots)
        if not is_root and (self._of_roots or self._of_first_part) or len(self._of_roots) >= _MOST_CALLS:
            return
        try:
            hashes = [hash_of(tensor) for tensor in _data_in(arguments)]
        except (RuntimeError, TypeError):
            return  # The numbers of some tensors cannot be read, as under torch.func.vmap.
        (self._of_roots if is_root else self._of_first_part).extend([hashes] if hashes else [])

    def close(self) -> str:
        """Stops listening, and returns the fingerprint; it is empty if no input was seen."""
        while self._hooks:
            self._hooks.pop().remove()
        for key in [key for key, listener in _listeners.items() if listener is self]:
            del _listeners[key]
        seen = self._of_roots or self._of_first_part
        return digest_of(seen)[:16] if seen else ""


_listeners: dict[int, Inputs] = {}
"""By the id of a module. The hook is a plain function, so a module can still be copied and saved."""


def _hear(module: Any, args: object, keywords: object) -> None:
    """An evaluation reads no batch. Code that is being compiled has no numbers."""
    if not torch.compiler.is_compiling() and torch.is_grad_enabled() and id(module) in _listeners:
        _listeners[id(module)].hear(module, (args, keywords))


def _data_in(value: object) -> Iterator[Any]:
    """The tensors in nested arguments that no weight has gone into."""
    if isinstance(value, torch.Tensor):
        is_captured = value.is_cuda and torch.cuda.is_current_stream_capturing()
        if value.grad_fn is None and not isinstance(value, nn.Parameter) and not is_captured:
            yield value
    elif isinstance(value, (Mapping, list, tuple)):
        for each in value.values() if isinstance(value, Mapping) else value:
            yield from _data_in(each)
