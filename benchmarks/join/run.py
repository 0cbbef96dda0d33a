"""Measures gossip.join beside gloo, on Linux: python benchmarks/join/run.py [size] [large] [busy] [resnet] [language]

It needs PyTorch, and `gossip` on the PATH. The ResNet needs Fashion-MNIST, in the folder that FASHION_MNIST names or where Debian puts it.
The bytes of gloo are counted for a ring, and not measured.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

Figures = dict[str, float]


def run(ranks: int, *arguments: object) -> list[Figures]:
    worker = [sys.executable, str(Path(__file__).with_name("worker.py")), *map(str, arguments)]
    with tempfile.TemporaryDirectory() as folder:
        variables = os.environ | {"OMP_NUM_THREADS": "1", "GLOO_SOCKET_IFNAME": "lo", "RENDEZVOUS": f"{folder}/ranks"}
        ended = subprocess.run(
            ["gossip", "launch", "--processes", str(ranks), "--", *worker], env=variables, capture_output=True, text=True
        )
    if ended.returncode:
        sys.exit(ended.stderr)
    return sorted((json.loads(line.partition("] ")[2]) for line in ended.stdout.splitlines()), key=lambda each: each["rank"])


def mean(ranks: list[Figures], name: str) -> float:
    return statistics.mean(each[name] for each in ranks)


def size(task: str, steps: int, ways: list[str]) -> None:
    alone = run(1, task, "alone", 6)
    for way in ways:
        ranks = run(2, task, way, steps)
        more = max(each["peak"] for each in ranks) - alone[0]["peak"]
        memory = f"{more / 1e6:.0f} MB more than alone (12 bytes a parameter + 200 MB are {12e-6 * alone[0]['parameters'] + 200:.0f})"
        print(f"{task}, {way}: {mean(ranks, 'cpu_ms'):.0f} CPU ms a step at H = {mean(ranks, 'every'):.1f}; {memory}", flush=True)


def busy() -> None:
    fast, slow = run(2, "tiny", "join", 150, "--sleep", "0.1,0.5")
    print(f"beside a five times slower peer: busy {fast['busy']:.1%} of the time; the slow one {slow['busy']:.1%}", flush=True)


def quality(task: str, steps: int, score: str) -> None:
    for way in ["ddp", "local", "join"]:
        ranks = run(4, task, way, steps)
        traffic = f"{mean(ranks, 'sent') / 1e6:.1f} MB a rank" + (f" at H = {mean(ranks, 'every'):.1f}" if way != "ddp" else "")
        print(f"{task}, {way}: {score} {ranks[0]['score']:.3f}; {traffic}", flush=True)


PARTS: dict[str, Callable[[], None]] = {
    "size": lambda: size("10M", 120, ["local", "join"]),
    "large": lambda: size("124M", 12, ["join"]),
    "busy": busy,
    "resnet": lambda: quality("resnet", 504, "test accuracy"),
    "language": lambda: quality("language", 402, "validation loss"),
}

for part in sys.argv[1:] or PARTS:
    PARTS[part]()
