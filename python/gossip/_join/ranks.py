"""The ranks of torch.distributed as one peer. Rank 0 has the node, and passes its orders on."""

from __future__ import annotations

import os
import threading
from typing import Any, TypeVar

import torch
import torch.distributed as dist

from .._command import Error
from .node import notify
from .tensors import Tensors

_T = TypeVar("_T")


class Ranks:
    """All ranks that join with the same name and port. Without torch.distributed, or with different ones, a process is a peer by itself."""

    def __init__(self, options: dict[str, Any]) -> None:
        self.rank, self.count = 0, 1
        self._group: Any = None
        self._had_group = _is_distributed()
        if not self._had_group:
            return
        reminder = threading.Timer(30, notify, [f"waiting for all {dist.get_world_size()} ranks to enter the block"])
        reminder.daemon = True
        reminder.start()
        try:
            # Orders are on the host, and must not queue behind the collectives of the GPUs.
            self._group = dist.new_group(backend="gloo")
        finally:
            reminder.cancel()
        own = [str(options[key] or os.environ.get(f"GOSSIP_{key.upper()}")) for key in ("name", "port")]
        if all(other == own for other in self._gather(own)):
            self.rank, self.count = dist.get_rank(), dist.get_world_size()

    def __enter__(self) -> Ranks:
        return self

    def __exit__(self, *error: object) -> None:
        if self._group is not None and dist.is_initialized():
            dist.destroy_process_group(self._group)

    def share(self, value: _T) -> _T:
        """The value of rank 0."""
        box = [value]
        if self.count > 1:
            dist.broadcast_object_list(box, 0, self._group, torch.device("cpu"))
        return box[0]

    def broadcast(self, numbers: Any) -> Any:
        """Fills a tensor on the host with the numbers of rank 0."""
        if self.count > 1:
            dist.broadcast(numbers, 0, self._group)
        return numbers

    def equalise(self, tensors: Tensors) -> None:
        """Gives all ranks the weights and buffers of rank 0."""
        for tensor in tensors.all() if self.count > 1 else []:
            tensor.copy_(self.broadcast(tensor.cpu().contiguous()))

    def require_equal(self, samples: dict[str, Any]) -> None:
        if self.count == 1:
            return
        first, *others = self._gather({name: numbers.to("cpu", torch.float32) for name, numbers in samples.items()})
        for name, numbers in first.items():
            if not all(torch.allclose(other[name], numbers, 1e-3, 1e-6, equal_nan=True) for other in others):
                raise Error(
                    f"model: found '{name}' unequal among the ranks, which are one peer; train them with DistributedDataParallel, "
                    "or give each rank a name of its own to make it a peer"
                )

    def require_no_late_group(self) -> None:
        if _is_distributed() and not self._had_group:
            raise Error("ranks: found a process group that began inside the block; call init_process_group before gossip.join")

    def _gather(self, own: Any) -> list[Any]:
        everybody: list[Any] = [None] * dist.get_world_size()
        dist.all_gather_object(everybody, own, self._group)
        return everybody


def _is_distributed() -> bool:
    return bool(dist.is_available() and dist.is_initialized() and dist.get_world_size() > 1)
