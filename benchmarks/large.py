"""What a large model costs the host, beside gloo's all-reduce of the same float32 vector: large.py GOSSIP [--numbers N ...] [PART ...]

Real processes start as the chart starts them, with TLS, probes and checkpoints. A device is the hollow runtime, so their CPU time is the
host's. A program sleeps for each gradient, and its own process is not counted. It needs Linux, numpy and PyTorch; large.sh builds the rest.
"""

import argparse
import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

os.environ["OMP_NUM_THREADS"] = "1"

import numpy as np
from ahead import ROOT, output_of
from numpy.typing import NDArray
from ports import free_ports

Vector = NDArray[np.float32]
CLASSES, TINY, SLEEP = 1000, 8000, 0.01
DADAO = {"name": "dadao", "constants": "tuned"}
FEDAVG = {"name": "async-fedavg", "combine": "latest-models", "local": {"steps": 1, "step-size": 0.1}}
COUNTERS = r"^gossip_(?:node_|federated_)?(gradients|exchanges|updates|sent_bytes)_total\S* ([\d.E+]+)"


@dataclass(frozen=True)
class Part:
    problem: str
    """linear or network, on a device; or program."""
    keys: dict[str, Any] = field(default_factory=dict)
    is_job: bool = False
    processes: int = 2


PARTS = {
    "dadao": Part("linear", {"method": DADAO}),
    "dadao-job": Part("linear", {"method": DADAO, "stop": {"time": 1e6}}, is_job=True),
    "exchanges": Part("linear", {"method": DADAO, "edge-rates": {"total": 8}}),
    "4-bits": Part("network", {"method": {"name": "ad-psgd", "outer": "nesterov", "step-size": 0.01}, "exchange": {"bits": 4}}),
    "a2cid2": Part("network", {"method": {"name": "a2cid2", "step-size": 0.01}}),
    "program": Part("program", {"method": DADAO, "messages": "float32"}),
    "program-job": Part("program", {"method": DADAO, "messages": "float32", "stop": {"time": 1e6}}, is_job=True),
    "async-fedavg": Part("program", {"method": FEDAVG, "clients": {"count": 3}}, processes=3),
}


class Sleeper:
    """A parabola in every 512th number, whose gradient takes as long as a GPU's."""

    dtype, mu, l = "float32", 1e-4, 1.0  # noqa: E741

    def __init__(self, numbers: int, node: int) -> None:
        self.node, self.slope = node, np.zeros(numbers, np.float32)
        self.curvature = np.geomspace(self.mu, self.l, len(self.slope[::512]), dtype=np.float32)

    def start(self) -> Vector:
        return np.zeros_like(self.slope)

    def gradient(self, x: Vector, draw: int = 0) -> Vector:
        time.sleep(SLEEP)
        self.slope[::512] = self.curvature * (x[::512] - 1 - self.node)
        return self.slope

    def measure(self, x: Vector) -> float:
        return float(self.curvature @ (x[::512] - 1 - self.node) ** 2 / 2)


def problem_of(kind: str, numbers: int, folder: Path) -> dict[str, Any]:
    if kind == "program":
        return {"loss": "process", "command": [sys.executable, str(Path(__file__).resolve()), "-", "--serve", str(numbers)]}
    random = np.random.default_rng(0)
    (folder / "rows").mkdir()
    for node in 0, 1:
        np.save(folder / f"rows/node-{node}.npy", np.c_[random.normal(size=(16, numbers // CLASSES)), np.arange(16) * 66 + 9])
    loss = {"loss": "softmax", "dtype": "float32"} if kind == "linear" else {"loss": "torch", "model": "softmax"}
    return loss | {"data": "rows", "classes": CLASSES, "l2": 0.01, "device": "cuda"}


def counts_of(processes: list[subprocess.Popen[bytes]], pages: list[int]) -> Counter[str]:
    """The events and the CPU time of all processes together. It also takes the probes, as a kubelet would."""
    counts: Counter[str] = Counter()
    for process, port in zip(processes, pages, strict=True):
        try:
            urllib.request.urlopen(f"http://127.0.0.1:{port}/health/live").close()
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics") as page:
                for name, value in re.findall(COUNTERS, page.read().decode(), re.M):
                    counts[name] += int(float(value))
        except OSError:
            continue
        ticks = sum(map(int, Path(f"/proc/{process.pid}/stat").read_text().split()[13:15]))
        counts["milliseconds"] += 1000 * ticks // os.sysconf("SC_CLK_TCK")
    return counts


def peak_of(process: subprocess.Popen[bytes]) -> int:
    return 1024 * int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{process.pid}/status").read_text())[0])


def run(gossip: str, part: Part, numbers: int, gradients: int) -> tuple[Counter[str], int]:
    """What the processes do during so many gradients each, after a third as many; and the largest peak of their memory."""
    with tempfile.TemporaryDirectory() as name, open(f"{name}/log", "w") as log:
        folder, n = Path(name), part.processes
        ports = free_ports(2 * n)
        graph = {} if "clients" in part.keys else {"graph": f"complete:{n}"}
        experiment = {"purpose": "paper", "problem": problem_of(part.problem, numbers, folder), **graph, **part.keys}
        if numbers == TINY:
            experiment["cluster"] = {"min-time-scale": 0.03}
        (folder / "run.yaml").write_text(json.dumps(experiment))
        variables = os.environ | {"GOSSIP_SECRET": "key-" + os.urandom(32).hex()}
        processes: list[subprocess.Popen[bytes]] = []

        def wait_for(goal: int) -> Counter[str]:
            while (counts := counts_of(processes, ports[n:]))["gradients"] < goal:
                time.sleep(1)
                if any(process.poll() is not None for process in processes):
                    sys.exit((folder / "log").read_text())
            return counts

        try:
            for k in range(n):
                command = [gossip, "node", "run.yaml", f"--nodes={k}", f"--port={ports[k]}", f"--seeds=127.0.0.1:{ports[0]}"]
                command += [f"--http=127.0.0.1:{ports[n + k]}", f"--checkpoint=saved-{k}"] + [f"--out=out-{k}"] * part.is_job
                hollow = [] if part.problem == "program" else [str(ROOT / "tests/Torch/hollow/run.sh")]
                processes.append(subprocess.Popen(hollow + command, cwd=folder, env=variables, stdout=log, stderr=log, process_group=0))
            before = wait_for(n * gradients // 3)
            after = wait_for(before["gradients"] + n * gradients)
            return after - before, max(map(peak_of, processes))
        finally:
            for process in processes:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                process.wait()


def rank_of_gloo(rank: int, numbers: int, folder: str) -> None:
    """Prints the milliseconds of CPU for one all-reduce."""
    import torch
    import torch.distributed as dist

    dist.init_process_group("gloo", f"file://{folder}/ranks", rank=rank, world_size=2)
    vector, rounds = torch.zeros(numbers), 600_000_000 // numbers
    dist.all_reduce(vector)
    began = time.process_time()
    for _ in range(rounds):
        dist.all_reduce(vector)
    print(1e3 * (time.process_time() - began) / rounds)
    dist.destroy_process_group()


def gloo(numbers: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, __file__, "-", f"--numbers={numbers}", f"--folder={folder}", "--rank"]
        variables = os.environ | {"GLOO_SOCKET_IFNAME": "lo"}
        ranks = [subprocess.Popen([*command, str(rank)], env=variables, stdout=subprocess.PIPE) for rank in (0, 1)]
        return sum(float(rank.communicate()[0]) for rank in ranks) / 2


def bare_tls() -> float:
    """The milliseconds of CPU for a byte that a bare SslStream sends and receives."""
    said = subprocess.check_output([output_of("benchmarks/Cluster") / "Gossip.Benchmarks.Cluster", "3", "tls"], text=True)
    return float(re.findall(r"bare SslStream ([\d.]+)", said)[0]) / 1e6


def report(gossip: str, name: str, numbers: int, gradients: int, yardstick: float) -> None:
    counts, peak = run(gossip, PARTS[name], numbers, gradients)
    if name == "exchanges":
        each, bare = counts["milliseconds"] / counts["exchanges"], 4 * numbers * bare_tls()
        print(f"{name}: {each:.1f} ms for an exchange with all else, {each / bare:.2f} times a bare SslStream's {bare:.1f} ms", flush=True)
        return
    if name == "async-fedavg":
        models = counts["sent_bytes"] / counts["updates"] / 4 / numbers
        print(f"{name}: {models:.1f} models sent for an update; peak {peak / 4 / numbers:.1f} models", flush=True)
        return
    each, tiny = counts["milliseconds"] / counts["gradients"], run(gossip, PARTS[name], TINY, gradients)[1]
    print(
        f"{name}: {each:.1f} ms for a gradient with {counts['exchanges'] / counts['gradients']:.2f} exchanges,",
        f"{each / yardstick:.1f} times gloo; peak {peak / 4 / numbers:.1f} models, {(peak - tiny) / 4 / numbers:.1f} beyond a tiny model",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("gossip")
    parser.add_argument("parts", nargs="*", help=", ".join(PARTS))
    parser.add_argument("--numbers", type=int, action="append")
    # On the hollow runtime, rows never change. A run without an end takes that for convergence after 256 gradients, and slows down.
    parser.add_argument("--gradients", type=int, default=150)
    for hidden, kind in ("--serve", int), ("--rank", int), ("--folder", str):
        parser.add_argument(hidden, type=kind, help=argparse.SUPPRESS)
    given = parser.parse_args()
    if given.serve:
        import gossip

        gossip.serve(lambda node: Sleeper(given.serve, node))
    elif given.rank is not None:
        rank_of_gloo(given.rank, given.numbers[0], given.folder)
    else:
        for numbers in given.numbers or (2_049_000, 11_000_000):
            yardstick = gloo(numbers)
            print(f"{numbers:,} numbers: gloo takes {yardstick:.1f} ms of CPU in each process", flush=True)
            for name in given.parts or PARTS:
                report(os.path.abspath(given.gossip), name, numbers, given.gradients, yardstick)


if __name__ == "__main__":
    main()
