"""The figures of the hollow runtime, which hollow.sh builds. Usage: hollow.py GOSSIP [memory] [host] [sparse]"""

from __future__ import annotations

import json
import os
import struct
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

ON_HOLLOW = Path(__file__).resolve().parent.parent / "tests/Torch/hollow/run.sh"
SIDE, CLASSES = 96, 10


class Cost(NamedTuple):
    launches: int
    peak: int
    seconds: float
    output: str


def run(*command: object) -> Cost:
    """Runs a command on the hollow runtime. The seconds are those of all its threads on the CPU."""
    with tempfile.TemporaryDirectory() as counts:
        before = os.times()
        done = subprocess.run([ON_HOLLOW, *map(str, command)], env=os.environ | {"HOLLOW_COUNTS": counts}, capture_output=True, text=True)
        after = os.times()
        if done.returncode:
            sys.exit(done.stderr)
        launches, peak = max(struct.unpack_from("2q", file.read_bytes()) for file in Path(counts).iterdir())
    return Cost(launches, peak, after.children_user + after.children_system - before.children_user - before.children_system, done.stdout)


def train(gossip: str, **keys: object) -> tuple[Cost, int]:
    """The cost of an experiment, and its gradients."""
    Path("run.yaml").write_text(json.dumps({"purpose": "paper"} | keys))
    cost = run(gossip, "run", "run.yaml", "--out", "out", "--json")
    return cost, json.loads(cost.output)["gradients"]


def train_resnet(gossip: str, method: str, batch: int, steps: int, **keys: object) -> tuple[Cost, int]:
    """Two nodes share the card. A given step size spares the search, which would find no slope."""
    problem = {"loss": "torch", "model": "resnet18", "data": "images.npy", "batch": batch, "scale": 255, "device": "cuda"}
    named = {"name": "peers"} if method == "peers" else {}
    record = {"every": steps, "one-process": False}
    return train(
        gossip, problem=problem, graph="complete:2", method=named | {"step-size": 0.01}, stop={"time": steps}, record=record, **keys
    )


def write_images(rows: int, side: int) -> None:
    pixels = np.random.default_rng(0).integers(0, 256, (rows, side * side), "u1")
    np.save("images.npy", np.column_stack([pixels, (np.arange(rows) % CLASSES).astype("u1")]))


def plain_loop(batch: int) -> None:
    """The same ResNet-18 in PyTorch, with SGD and its rows on the host."""
    import torch
    from torch import nn

    def layers(inputs: int, outputs: int, size: int, stride: int) -> list[Any]:
        return [nn.Conv2d(inputs, outputs, size, stride, size // 2, bias=False), nn.GroupNorm(32, outputs)]

    stages = [(64, 64), (64, 64), (64, 128), (128, 128), (128, 256), (256, 256), (256, 512), (512, 512)]
    first, last = nn.Sequential(*layers(1, 64, 3, 1), nn.ReLU(inplace=True)), nn.Linear(512, CLASSES)
    blocks = [nn.Sequential(*layers(a, b, 3, b // a), nn.ReLU(inplace=True), *layers(b, b, 3, 1)) for a, b in stages]
    skips = [nn.Sequential(*(layers(a, b, 1, 2) if a < b else [])) for a, b in stages]
    optimizer = torch.optim.SGD(nn.ModuleList([first, *blocks, *skips, last]).cuda().parameters(), 0.01)
    for _ in range(3):
        optimizer.zero_grad()
        x = first(torch.zeros(batch, 1, SIDE, SIDE).cuda())
        for block, skip in zip(blocks, skips, strict=True):
            x = (block(x) + skip(x)).relu_()
        nn.functional.cross_entropy(last(x.mean((2, 3))), torch.zeros(batch, dtype=torch.long).cuda()).backward()
        optimizer.step()


def memory(gossip: str) -> None:
    write_images(1100, SIDE)
    for batch in 2, 16:
        plain = run(sys.executable, Path(__file__).resolve(), "plain", batch).peak
        ours = train_resnet(gossip, "default", batch, steps=10)[0].peak
        print(f"peak of ResNet-18 with batches of {batch}: {ours / 1e6:.0f} MB, plain loop {plain / 1e6:.0f} MB, ratio {ours / plain:.2f}")


def host(gossip: str) -> None:
    """The difference of a long and a short run leaves out the start and the measurements. Small images cost the host the same."""
    write_images(40, 16)
    each = {}
    for method in "default", "peers":
        (short, few), (long, many) = (train_resnet(gossip, method, 16, steps, runtime="sequential") for steps in (20, 220))
        each[method] = 1e3 * (long.seconds - short.seconds) / (many - few)
    ratio = each["default"] / each["peers"]
    print(f"host's cost of a ResNet-18 step: default method {each['default']:.1f} ms, peers {each['peers']:.1f} ms, ratio {ratio:.1f}")


def sparse(gossip: str) -> None:
    random = np.random.default_rng(0)
    rows = (" ".join(f"{column}:1" for column in np.sort(1 + random.choice(5000, 20, replace=False))) for _ in range(2000))
    Path("rows.svm").write_text("".join(f"{k % 2} {row}\n" for k, row in enumerate(rows)))
    for batch in None, 64:
        problem = {"loss": "logistic", "data": "rows.svm", "l2": 0.1, "batch": batch, "device": "cuda"}
        (short, few), (long, many) = (train(gossip, problem=problem, graph="complete:2", stop={"time": time}) for time in (5, 25))
        print(f"launches of a sparse gradient of {batch or 'all'} rows: {(long.launches - short.launches) / (many - few):.0f}")


if __name__ == "__main__":
    if sys.argv[1] == "plain":
        plain_loop(int(sys.argv[2]))
        sys.exit()
    program = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for part in memory, host, sparse:
            if part.__name__ in sys.argv[2:] or not sys.argv[2:]:
                part(program)
