"""Measures gossip.join beside gloo, on Linux: python benchmarks/join/run.py [size] [large] [busy] [resnet] [language] [slow]

It needs PyTorch and the package gossip-optimizer. The ResNet needs Fashion-MNIST, in the folder that FASHION_MNIST names or where Debian
puts it. The part `slow` needs root and `unshare --net`. The bytes of gloo are counted for a ring, and not measured.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent))
import slow_links

Figures = dict[str, float]
WORKER = [sys.executable, str(Path(__file__).with_name("worker.py"))]


def variables(folder: str, device: str) -> dict[str, str]:
    return os.environ | {"OMP_NUM_THREADS": "1", "GLOO_SOCKET_IFNAME": device, "RENDEZVOUS": f"{folder}/ranks"}


def run(ranks: int, arguments: str) -> list[Figures]:
    launch = ["gossip", "launch", "--processes", str(ranks), "--", *WORKER, *arguments.split()]
    with tempfile.TemporaryDirectory() as folder:
        ended = subprocess.run(launch, env=variables(folder, "lo"), capture_output=True, text=True)
    if ended.returncode:
        sys.exit(ended.stderr)
    return sorted((json.loads(line.partition("] ")[2]) for line in ended.stdout.splitlines()), key=lambda each: each["rank"])


def run_far_apart(ranks: int, arguments: str) -> list[Figures]:
    """As `run`, with links of 100 Mbit that take 50 ms each way."""
    secret = subprocess.check_output(["gossip", "secret"], text=True).strip()
    joining = {"SEEDS": f"{slow_links.address(0)}:4053", "PORT": 4053, "SECRET": secret, "PEERS": ranks, "REPLICAS": ranks}
    with tempfile.TemporaryDirectory() as folder, slow_links.machines(ranks, 0.05, "100mbit"):

        def start(rank: int) -> subprocess.Popen[bytes]:
            own = {f"GOSSIP_{name}": str(value) for name, value in (joining | {"REPLICA": rank}).items()}
            command = [*slow_links.inside(rank), *WORKER, *arguments.split()]
            return subprocess.Popen(command, env=variables(folder, slow_links.DEVICE) | own, stdout=subprocess.PIPE)

        workers = [start(rank) for rank in range(ranks)]
        return [json.loads(worker.communicate()[0]) for worker in workers]


def mean(ranks: list[Figures], name: str) -> float:
    return statistics.mean(each[name] for each in ranks)


def size(task: str, steps: int, ways: list[str]) -> None:
    alone = run(1, f"{task} alone 6")
    for way in ways:
        ranks = run(2, f"{task} {way} {steps}")
        more = max(each["peak"] for each in ranks) - alone[0]["peak"]
        memory = f"{more / 1e6:.0f} MB more than alone (12 bytes a parameter + 200 MB are {12e-6 * alone[0]['parameters'] + 200:.0f})"
        cpu = f"{mean(ranks, 'cpu_ms'):.0f} CPU ms a step, {mean(ranks, 'mixing_ms'):.1f} of them for mixing"
        print(f"{task}, {way}: {cpu}, at H = {mean(ranks, 'every'):.1f}; {memory}", flush=True)


def busy() -> None:
    fast, slow = run(2, "tiny join 150 --sleep 0.1,0.5")
    print(f"beside a five times slower peer: busy {fast['busy']:.1%} of the time; the slow one {slow['busy']:.1%}", flush=True)


def quality(task: str, steps: int, score: str, ways: list[str]) -> None:
    for way in ways:
        name, _, options = way.partition(" ")
        ranks = run(4, f"{task} {name} {steps} {options}")
        traffic = f"{mean(ranks, 'sent') / 1e6:.1f} MB a rank" + (f" at H = {mean(ranks, 'every'):.1f}" if way != "ddp" else "")
        print(f"{task}, {way}: {score} {ranks[0]['score']:.3f}; {traffic}", flush=True)


def slow() -> None:
    ddp, joined = run_far_apart(2, "language ddp 20"), run_far_apart(2, "language join 400")
    theirs, ours = (1 / mean(ranks, "seconds") for ranks in (ddp, joined))
    print(f"slow links: {ours:.1f} steps a second at H = {mean(joined, 'every'):.1f}; DDP {theirs:.2f}; ratio {ours / theirs:.1f}")


# DiLoCo sends float32 around a ring, so H = 34 gives it the bytes of gossip.join at H = 6.
DILOCO = [f"diloco --every 34 --outer {outer}" for outer in ("0.7,0.9", "0.7,0.6", "1,0.3")]

PARTS: dict[str, Callable[[], None]] = {
    "size": lambda: size("10M", 360, ["local", "join"]),
    "large": lambda: size("124M", 12, ["join"]),
    "busy": busy,
    "resnet": lambda: quality("resnet", 504, "test accuracy", ["ddp", "local", "join"]),
    "language": lambda: quality("language", 408, "validation loss", ["join", "ddp", *DILOCO, "join --every 25"]),
    "slow": slow,
}

for part in sys.argv[1:] or PARTS:
    PARTS[part]()
