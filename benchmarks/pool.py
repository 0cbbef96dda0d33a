"""Measures what the loss of a machine costs a pool: python benchmarks/pool.py [--runs 5] [FIGURE ...]

losses    the seconds until all nodes train again, after SIGTERM and after kill -9 of one of three real processes
torchrun  the same for torchrun's elastic launch, with all-reduce on gloo and a checkpoint after each step
plays     the figures of simulated machines that come and go, from the tests of this clone

Both sides fit the breast-cancer table. It needs Linux and an idle machine, and torchrun needs PyTorch.
"""

import argparse
import collections
import contextlib
import json
import os
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from ahead import compiled_ahead
from ports import free_ports

ROOT = Path(__file__).resolve().parent.parent
TABLE = ROOT / "examples/data/breast_cancer.csv"
MACHINES, QUIET_SECONDS, PATIENCE = 3, 4, 120
# A worker says when the first step of its group is done.
WORKER = """import os, sys, numpy, torch, torch.distributed as dist
os.nice(10)  # so that the agents, which share the cores, miss no heartbeat
dist.init_process_group("gloo")
rank, size = dist.get_rank(), dist.get_world_size()
rows = torch.tensor(numpy.loadtxt(sys.argv[1], delimiter=",", skiprows=1))
x, y = ((rows - rows.mean(0)) / rows.std(0))[rank::size, :-1], rows[rank::size, -1]
w = torch.load("kept") if os.path.exists("kept") else torch.zeros(x.shape[1], dtype=x.dtype)
for step in range(10**9):
    gradient = x.T @ (torch.sigmoid(x @ w) - y) / len(rows)
    dist.all_reduce(gradient)
    w -= 0.1 * (gradient + 0.01 * w)
    if rank == 0:
        torch.save(w, f"next-{os.getpid()}")
        os.replace(f"next-{os.getpid()}", "kept")
    if step == 0:
        print(size, "workers train", flush=True)"""


def await_line(log: Path, pattern: str, after: int = 0) -> None:
    end = time.monotonic() + PATIENCE
    while not re.search(pattern, log.read_text()[after:]):
        if time.monotonic() > end:
            raise SystemExit(f"no line like '{pattern}' in:\n{log.read_text()}")
        time.sleep(0.02)


def family(pid: int) -> list[int]:
    """A process and all that it has started, as a machine holds them."""
    children = [int(child) for file in Path(f"/proc/{pid}/task").glob("*/children") for child in file.read_text().split()]
    return [pid, *(each for child in children for each in family(child))]


def kill(process: subprocess.Popen[bytes]) -> None:
    for pid in family(process.pid) if process.poll() is None else []:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


def recovery(command: list[str], folder: Path, before: str, after: str, loss: Callable[[subprocess.Popen[bytes]], None]) -> float:
    """The seconds from the loss of the last machine to a line. The first machine, which torchrun cannot lose, has a head start."""
    log = folder / "log"
    with contextlib.ExitStack() as stack:
        lines = stack.enter_context(log.open("a"))
        for machine in range(MACHINES):
            process = stack.enter_context(subprocess.Popen(command, cwd=folder, stdout=lines, stderr=lines))
            stack.callback(kill, process)
            time.sleep(3 if machine == 0 else 0)
        await_line(log, before)
        time.sleep(QUIET_SECONDS)
        said, began = len(log.read_text()), time.monotonic()
        loss(process)
        await_line(log, after, said)
        return time.monotonic() - began


def spread(figures: list[float]) -> str:
    return f"median {statistics.median(figures):.2f}, from {min(figures):.2f} to {max(figures):.2f}"


def print_recoveries(name: str, runs: int, command: list[str], before: str, after: str) -> None:
    for accident, loss in ("SIGTERM", subprocess.Popen.terminate), ("kill -9", kill):
        seconds = []
        for _ in range(runs):
            with tempfile.TemporaryDirectory() as folder:
                seconds.append(recovery(command, Path(folder), before, after, loss))
        print(f"{name}, seconds after {accident}: {spread(seconds)}", flush=True)


def losses(options: argparse.Namespace) -> None:
    problem = {"data": str(TABLE), "loss": "logistic", "l2": 0.01, "standardise": True, "whiten": True}
    experiment = {"problem": problem, "graph": "ring:6", "method": {"name": "dadao", "constants": "auto"}, "stop": {"time": 1e9}}
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(experiment, file)
        file.flush()
        command = [options.gossip or str(compiled_ahead()), "node", file.name, "--nodes", "any", "--checkpoint", "kept", "--out", "out"]
        print_recoveries("gossip", options.runs, command, r"(?s)(has nodes [^\n]*){3}.*6 of 6 nodes", "all nodes train again.* went")


def torchrun(options: argparse.Namespace) -> None:
    """It gets the shortest waits that work: with its defaults, each change takes half a minute."""
    with tempfile.NamedTemporaryFile("w", suffix=".py") as file:
        file.write(WORKER)
        file.flush()
        command = [sys.executable, "-m", "torch.distributed.run", f"--nnodes=1:{MACHINES}", "--nproc-per-node=1", "--max-restarts=99"]
        command += ["--rdzv-backend=c10d", f"--rdzv-endpoint=127.0.0.1:{free_ports(1)[0]}", "--local-addr=127.0.0.1"]
        command += ["--rdzv-conf=last_call_timeout=1,keep_alive_interval=1,keep_alive_max_attempt=3", file.name, str(TABLE)]
        os.environ.update(GLOO_SOCKET_IFNAME="lo", OMP_NUM_THREADS="1", TORCH_DISABLE_SHARE_RDZV_TCP_STORE="1")
        print_recoveries("torchrun", options.runs, command, f"{MACHINES} workers train", f"{MACHINES - 1} workers train")


def plays(_: argparse.Namespace) -> None:
    command = ["dotnet", "run", "-c", "Release", "--project", str(ROOT / "tests/Cluster"), "--"]
    command += ["-class", "*A_pool_under_losses", "-showLiveOutput"]
    variables = os.environ | {"GOSSIP_LONG": "1"}
    said = subprocess.run(command, env=variables, check=True, capture_output=True, text=True).stdout
    figures = collections.defaultdict(list)
    for name, figure in re.findall(r"figure: (.*): ([\d.]+)", said):
        figures[name].append(float(figure))
    for name, each in figures.items():
        print(f"{name}: {spread(each)}")


def main() -> None:
    figures = {"losses": losses, "torchrun": torchrun, "plays": plays}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figures", nargs="*", metavar="FIGURE", default=list(figures))
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    for name in options.figures:
        figures[name](options)


if __name__ == "__main__":
    main()
