"""A sampler that deals out a data set among peers and ranks."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator

import torch


class Shard:
    """In each epoch, all of one stream shuffle alike and take equally many rows. The first rows fill up what is missing for that."""

    def __init__(self, rows: int, seed: int, places: Callable[[], list[tuple[int, int]]], stream: Callable[[], int]) -> None:
        self._rows, self._seed, self._places, self._stream = rows, seed, places, stream
        self._epoch = 0

    def set_epoch(self, epoch: int) -> None:
        """Chooses the next shuffle, as after a resume. Otherwise the epochs count up by themselves."""
        self._epoch = epoch

    def __len__(self) -> int:
        return math.ceil(self._rows / math.prod(count for _, count in self._places()))

    def __iter__(self) -> Iterator[int]:
        generator = torch.Generator().manual_seed(self._seed + self._stream() + self._epoch)
        order = torch.randperm(self._rows, generator=generator, device="cpu").tolist()
        self._epoch += 1
        for number, count in self._places():
            order = [order[k % len(order)] for k in range(number, math.ceil(len(order) / count) * count, count)]
        yield from order
