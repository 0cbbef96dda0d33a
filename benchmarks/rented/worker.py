"""The networks and the training loops of run.py. Each call is one machine, or one rank."""

from __future__ import annotations

import argparse
import datetime
import itertools
import json
import os
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import gossip
import numpy
import torch
import torch.distributed as dist
from torch import nn

BATCH = 32
WARM_UP = 0.05


def convolution(inputs: int, outputs: int, stride: int, size: int = 3) -> list[Any]:
    return [nn.Conv2d(inputs, outputs, size, stride, size // 2, bias=False), nn.BatchNorm2d(outputs)]


def small_network(seed: int) -> Any:
    """Four convolutions with BatchNorm, for images of 28 × 28 pixels."""
    torch.manual_seed(seed)
    layers = [(1, 8, 2), (8, 16, 2), (16, 32, 1), (32, 32, 2)]
    body = [each for layer in layers for each in (*convolution(*layer), nn.ReLU())]
    return nn.Sequential(*body, nn.Flatten(), nn.Dropout(0.2), nn.Linear(32 * 4 * 4, 10))


class Pulse(nn.Module):  # type: ignore[misc]
    """A layer that prints the time of each step of a file's peer, in nanoseconds of the monotonic clock."""

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        if self.training:
            print("pulse", torch.ops.prim.TimePoint())
        return x


class Residual(nn.Module):  # type: ignore[misc]
    def __init__(self, inputs: int, outputs: int) -> None:
        super().__init__()
        stride = outputs // inputs
        self.body = nn.Sequential(*convolution(inputs, outputs, stride), nn.ReLU(), *convolution(outputs, outputs, 1))
        self.shortcut = nn.Sequential(*convolution(inputs, outputs, stride, size=1)) if stride > 1 else nn.Identity()

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return torch.relu(self.body(x) + self.shortcut(x))


def resnet_18() -> Any:
    """ResNet-18 for grey images of ten classes, with 11.2 million weights."""
    widths = [64, 64, 64, 128, 128, 256, 256, 512, 512]
    blocks = [Residual(*pair) for pair in itertools.pairwise(widths)]
    stem = [*convolution(1, 64, 2, size=7), nn.ReLU(), nn.MaxPool2d(3, 2, 1)]
    return nn.Sequential(*stem, *blocks, nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(512, 10))


def rows_of(path: Path) -> tuple[Any, Any]:
    data = numpy.load(path)
    return torch.tensor(data["X"] / 255, dtype=torch.float32).view(-1, 1, 28, 28), torch.tensor(data["y"])


def accuracy_of(model: Any, path: Path) -> float:
    images, labels = rows_of(path)
    with torch.no_grad():
        predicted = torch.cat([model.eval()(some).argmax(1) for some in images.split(500)])
    return float((predicted == labels).double().mean())


def factor(share: float) -> float:
    """The schedule of method: peers, by the share of the run that is over."""
    return max(0, min(1, (share + 1e-4) / WARM_UP, (1 - share) / (1 - WARM_UP)))


def batches(sampler: Any) -> Iterator[list[int]]:
    for epoch in itertools.count():
        sampler.set_epoch(epoch)
        yield from torch.utils.data.BatchSampler(sampler, BATCH, drop_last=True)


class Trainer:
    def __init__(self, given: argparse.Namespace, model: Any) -> None:
        self.given, self.model = given, model
        self.images, self.labels = rows_of(given.data / "train.npz")
        self.optimizer = torch.optim.AdamW(model.parameters(), given.rate)

    def step(self, model: Any, rows: list[int], share: float) -> None:
        self.optimizer.param_groups[0]["lr"] = self.given.rate * factor(share)
        self.optimizer.zero_grad()
        nn.functional.cross_entropy(model(self.images[rows]), self.labels[rows]).backward()
        self.optimizer.step()
        if self.given.pulse:
            print(f"pulse {time.monotonic_ns()}", flush=True)
            time.sleep(self.given.pulse)

    def report(self) -> None:
        print(json.dumps({"accuracy": accuracy_of(self.model, self.given.data / "test.npz")}), flush=True)


def joined(given: argparse.Namespace) -> None:
    trainer = Trainer(given, small_network(given.seed))
    with gossip.join(trainer.model, trainer.optimizer, folder=given.folder) as peer:
        print("training", flush=True)
        torch.seed()
        drawn = batches(peer.sampler(trainer.labels, given.seed))
        while peer.steps < given.batches:
            trainer.step(trainer.model, next(drawn), peer.steps / given.batches)
    torch.save(trainer.model.state_dict(), given.folder.parent / f"model-{os.getpid()}.pt")
    trainer.report()


def distributed(given: argparse.Namespace) -> None:
    dist.init_process_group("gloo", timeout=datetime.timedelta(seconds=30 if given.pulse else 1800))
    trainer = Trainer(given, small_network(given.seed))
    # By default, gloo waits half an hour for a silent rank.
    group = dist.new_group(timeout=datetime.timedelta(seconds=3)) if given.pulse else None
    wrapped = nn.parallel.DistributedDataParallel(trainer.model, process_group=group)
    torch.manual_seed(1000 * given.seed + dist.get_rank())
    drawn = batches(torch.utils.data.DistributedSampler(trainer.labels, seed=1000 * given.seed))
    steps = given.batches // dist.get_world_size()
    for step in range(steps):
        trainer.step(wrapped, next(drawn), step / steps)
    if dist.get_rank() == 0:
        trainer.report()
    dist.destroy_process_group()


def timed(given: argparse.Namespace) -> None:
    trainer = Trainer(given, resnet_18())
    with gossip.join(trainer.model, trainer.optimizer, folder=given.folder) as peer:
        drawn = batches(peer.sampler(trainer.labels))
        began = time.monotonic()
        for _ in range(given.batches):
            trainer.step(trainer.model, next(drawn), 0.5)
        print(json.dumps({"seconds": time.monotonic() - began}), flush=True)


if __name__ == "__main__":
    loops = {loop.__name__: loop for loop in (joined, distributed, timed)}
    parser = argparse.ArgumentParser()
    parser.add_argument("loop", choices=loops)
    parser.add_argument("--data", type=Path, required=True)
    parser.add_argument("--batches", type=int, required=True)
    parser.add_argument("--folder", type=Path)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--rate", type=float, default=0.003)
    parser.add_argument("--pulse", type=float, default=0, help="prints the time of each step, and then sleeps so many seconds")
    arguments = parser.parse_args()
    torch.set_num_threads(1)
    loops[arguments.loop](arguments)
