"""Measures what machines that come and go cost a pool: python benchmarks/pool.py [--runs 5] [FIGURE ...]

newcomer  the seconds for which the run stands still while a second machine loads for 24 s
losses    the same after one of three machines gets SIGTERM, gets kill -9, or falls silent with its ports open
torchrun  those losses for torchrun's elastic launch, with all-reduce on gloo and a checkpoint after each step
busy      whether a healthy machine is dropped beside two busy loops
crashes   a simulated job's time beside a machine that crashes whenever it loads, from the tests of this clone
bucket    the seconds of training that are lost when all machines vanish with their mounts of a bucket
plays     the figure of `crashes`, and those of simulated machines that are slow, or come and go; it runs only by name
nodes     what the nodes of `gossip new --network pool` cost its machines, over one node for each; it runs only by name

The real processes fit the breast-cancer table, or for `nodes` 768 features with 100 classes. The script fails if a figure misses its goal.
It needs Linux, numpy and an idle machine. torchrun needs PyTorch, `nodes` needs pyarrow, and the bucket needs FUSE and rclone.
"""

import argparse
import collections
import contextlib
import csv
import itertools
import json
import os
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from ahead import compiled_ahead
from bucket import Bucket
from ports import free_ports

ROOT = Path(__file__).resolve().parent.parent
TABLE = ROOT / "examples/data/breast_cancer.csv"
MACHINES, NODES, QUIET_SECONDS, BUSY_SECONDS, PATIENCE = 3, 6, 2, 120, 120
# The usual seconds between two checkpoints, and those that an upload on loopback may take.
CHECKPOINT_EVERY, UPLOAD = 2, 0.5
# The seconds after which gloo gives up: those of silence that a pool allows, and a limit that suits only very short steps.
EQUAL_LIMIT, SHORT_LIMIT = 3, 1

# The pool's program notes when it takes each gradient. The first two draws also serve to recognise the code.
PROGRAM = f"""import os, time, numpy, gossip
machine = os.environ["MACHINE"]
once, each_start, each_node = map(float, os.environ["LOADS"].split())
time.sleep(each_start + (0 if os.path.exists(f"{{machine}}.gradients") else once))
log = open(f"{{machine}}.gradients", "a", buffering=1)
rows = numpy.loadtxt({str(TABLE)!r}, delimiter=",", skiprows=1)
class Node:
    mu, l = 0.01, 5
    def __init__(self, node):
        time.sleep(each_node)
        self.node, self.a, self.y = node, ((rows - rows.mean(0)) / rows.std(0))[node::{NODES}, :-1], rows[node::{NODES}, -1]
    def start(self): return numpy.zeros(self.a.shape[1])
    def measure(self, x): return numpy.mean(numpy.logaddexp(0, self.a @ x) - self.y * (self.a @ x)) + 0.005 * x @ x
    def gradient(self, x, draw):
        if draw > 1: log.write(f"{{time.monotonic()}} {{self.node}} {{draw}}\\n")
        return self.a.T @ (0.5 + 0.5 * numpy.tanh(self.a @ x / 2) - self.y) / len(self.a) + 0.01 * x
gossip.serve(Node)"""

# torchrun at its best: gloo soon gives up, the workers fork from a launcher that has loaded PyTorch, and the heartbeats are short.
# With fewer attempts at a heartbeat, no group forms. With the defaults, each change takes half a minute.
# A worker says when the first step of its group is done.
LAUNCHER = f"""import datetime, os, sys, numpy, torch, torch.distributed as dist
from torch.distributed.launcher.api import LaunchConfig, elastic_launch
def work():
    os.nice(10)  # so that the agents, which share the cores, miss no heartbeat
    dist.init_process_group("gloo", timeout=datetime.timedelta(seconds=30))
    group = dist.new_group(timeout=datetime.timedelta(seconds=int(sys.argv[2])))
    rank, size = dist.get_rank(), dist.get_world_size()
    rows = torch.tensor(numpy.loadtxt({str(TABLE)!r}, delimiter=",", skiprows=1))
    x, y = ((rows - rows.mean(0)) / rows.std(0))[rank::size, :-1], rows[rank::size, -1]
    w = torch.load("kept") if os.path.exists("kept") else torch.zeros(x.shape[1], dtype=x.dtype)
    for step in range(10**9):
        gradient = x.T @ (torch.sigmoid(x @ w) - y) / len(rows)
        dist.all_reduce(gradient, group=group)
        w -= 0.1 * (gradient + 0.01 * w)
        if rank == 0:
            torch.save(w, f"next-{{os.getpid()}}")
            os.replace(f"next-{{os.getpid()}}", "kept")
        if step == 0:
            os.write(1, f"{{size}} workers train\\n".encode())
waits = dict(last_call_timeout=1, keep_alive_interval=1, keep_alive_max_attempt=3)
config = LaunchConfig(min_nodes=1, max_nodes={MACHINES}, nproc_per_node=1, max_restarts=99, run_id="none", monitor_interval=0.1,
    rdzv_backend="c10d", rdzv_endpoint=sys.argv[1], rdzv_configs=waits, local_addr="127.0.0.1", start_method="fork")
elastic_launch(config, work)()"""

Process = subprocess.Popen[bytes]
Figures = dict[str, list[float]]


def await_line(log: Path, pattern: str, after: int = 0) -> None:
    end = time.monotonic() + PATIENCE
    while not re.search(pattern, log.read_text()[after:]):
        if time.monotonic() > end:
            raise SystemExit(f"no line like '{pattern}' in:\n{log.read_text()}")
        time.sleep(0.02)


def family(pid: int) -> list[int]:
    """A process and all that it has started, as a machine holds them."""
    children = []
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        for file in Path(f"/proc/{pid}/task").glob("*/children"):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                children += [int(child) for child in file.read_text().split()]
    return [pid, *(each for child in children for each in family(child))]


def send(process: Process, number: signal.Signals) -> None:
    for pid in family(process.pid) if process.poll() is None else []:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def kill(process: Process) -> None:
    send(process, signal.SIGKILL)


def silence(process: Process) -> None:
    send(process, signal.SIGSTOP)


LOSSES: dict[str, Callable[[Process], None]] = {"SIGTERM": subprocess.Popen.terminate, "kill -9": kill, "silence": silence}


def spread(figures: list[float]) -> str:
    return f"median {statistics.median(figures):.2f}, from {min(figures):.2f} to {max(figures):.2f}"


class Machines(contextlib.ExitStack):
    """Processes in a temporary folder, each with a log. All are killed at the end."""

    def __init__(self) -> None:
        super().__init__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))

    def log(self, name: str) -> Path:
        return self.folder / f"{name}.log"

    def run(self, name: str, command: list[str], **variables: str) -> Process:
        with self.log(name).open("a") as lines:
            process = subprocess.Popen(command, cwd=self.folder, env=os.environ | variables, stdout=lines, stderr=lines)
        self.enter_context(process)
        self.callback(kill, process)
        return process

    @contextlib.contextmanager
    def until(self, name: str, pattern: str) -> Iterator[None]:
        """After the block, waits until a machine has said something new."""
        said = len(self.log(name).read_text())
        yield
        await_line(self.log(name), pattern, said)


class Gradient(NamedTuple):
    at: float
    node: int
    draw: int


class Pool(Machines):
    """Machines that train by DADAO. They take the gradients of the program, at twenty a second for each node."""

    def __init__(self, gossip: str) -> None:
        super().__init__()
        self.gossip = gossip
        (self.folder / "program.py").write_text(PROGRAM)
        self.write({"loss": "process", "command": [sys.executable, "program.py"]}, method="dadao", cluster={"min-time-scale": 0.05})

    def write(self, problem: dict[str, object], **keys: object) -> None:
        experiment = {"purpose": "paper", "problem": problem, "graph": f"ring:{NODES}", "stop": {"time": 1e9}}
        (self.folder / "run.yaml").write_text(json.dumps(experiment | keys))

    def start(self, name: str, loads: str = "0 0 0", out: Path = Path("out")) -> Process:
        """`loads` has the seconds of the machine's first load, of each start of its program, and of each node."""
        command = [self.gossip, "node", "run.yaml", "--nodes", "any", "--name", name, "--out", str(out)]
        return self.run(name, command, MACHINE=name, LOADS=loads)

    def await_training(self, *names: str) -> None:
        """Waits until these machines have the nodes, and each has measured the run since."""
        deal = "pool: " + "; ".join(f"{name} has node[^;\n]*" for name in names)
        for name in names:
            await_line(self.log(name), f"(?s){deal}\n.*(: time |all nodes train again)")

    def gradients(self, machines: str = "*") -> list[Gradient]:
        lines = [line.split() for file in self.folder.glob(f"{machines}.gradients") for line in file.read_text().split("\n")[:-1]]
        return sorted(Gradient(float(at), int(node), int(draw)) for at, node, draw in lines)

    def standstill(self, since: float) -> float:
        """The longest span in which some node has taken no gradient, from a moment until now."""
        now = time.monotonic()
        taken = [gradient for gradient in self.gradients() if since < gradient.at < now]
        moments = [[since, *(gradient.at for gradient in taken if gradient.node == node), now] for node in range(NODES)]
        return max(later - earlier for each in moments for earlier, later in itertools.pairwise(each))


def newcomer(options: argparse.Namespace) -> Figures:
    """The machines mostly sleep, so the runs overlap. The newcomer gets three nodes, so its program loads for 24 s in both cases."""
    # The first machine is quicker, to save time. A new start of its program would still miss the goal.
    cases = {"every start and node loads slowly": ("0 4 1", "0 15 3"), "a newcomer's first load is slow": ("0 0 0", "24 0 0")}

    def measure(turn: int, case: str) -> float:
        time.sleep(5 * turn)
        with Pool(options.gossip) as pool:
            pool.start("a", loads=cases[case][0])
            pool.await_training("a")
            time.sleep(QUIET_SECONDS)
            came = time.monotonic()
            with pool.until("a", "all nodes train again.*b came"):
                pool.start("b", loads=cases[case][1])
            time.sleep(QUIET_SECONDS)
            if not pool.gradients("b"):
                raise SystemExit(f"the newcomer takes no gradients:\n{pool.log('b').read_text()}")
            return pool.standstill(came)

    turns = itertools.count()
    with ThreadPoolExecutor(len(cases) * options.runs) as threads:
        runs = {case: [threads.submit(measure, next(turns), case) for _ in range(options.runs)] for case in cases}
        return {f"seconds of standstill when {case}": [run.result() for run in each] for case, each in runs.items()}


def losses(options: argparse.Namespace) -> Figures:
    """Two machines stay, and each loss takes a new third one."""
    figures = collections.defaultdict(list)
    with Pool(options.gossip) as pool:
        for name in "ab":
            pool.start(name)
        pool.await_training("a", "b")
        for run, (number, accident) in itertools.product(range(options.runs), enumerate(LOSSES)):
            third = pool.start(name := f"c{run}{number}")
            pool.await_training("a", "b", name)
            time.sleep(QUIET_SECONDS)
            lost = time.monotonic()
            with pool.until("a", f"all nodes train again.*{name} went"):
                LOSSES[accident](third)
            time.sleep(1)
            figures[f"gossip, seconds of standstill after {accident}"].append(pool.standstill(lost))
            kill(third)
    return figures


def torchrun(options: argparse.Namespace) -> Figures:
    return torchrun_with(EQUAL_LIMIT, options.runs) | torchrun_with(SHORT_LIMIT, options.runs)


def torchrun_with(limit: int, runs: int) -> Figures:
    """The first machine, which torchrun cannot lose, has a head start."""
    figures = collections.defaultdict(list)
    command = [sys.executable, "-c", LAUNCHER, f"127.0.0.1:{free_ports(1)[0]}", str(limit)]
    variables = {"GLOO_SOCKET_IFNAME": "lo", "OMP_NUM_THREADS": "1", "TORCH_DISABLE_SHARE_RDZV_TCP_STORE": "1"}
    with Machines() as machines:
        for count, name in enumerate("ab", start=1):
            machines.run(name, command, **variables)
            await_line(machines.log("a"), f"{count} workers train")
        for _, accident in itertools.product(range(runs), LOSSES):
            with machines.until("a", f"{MACHINES} workers train"):
                third = machines.run("c", command, **variables)
            time.sleep(QUIET_SECONDS)
            lost = time.monotonic()
            with machines.until("a", f"{MACHINES - 1} workers train"):
                LOSSES[accident](third)
            figures[f"torchrun with {limit} s, seconds of standstill after {accident}"].append(time.monotonic() - lost)
            kill(third)
    return figures


def busy(options: argparse.Namespace) -> Figures:
    """The pool's clocks have no limit here, so it takes all the processor time that it gets."""
    with Pool(options.gossip) as pool:
        problem = {"data": str(TABLE), "loss": "logistic", "l2": 0.01, "standardise": True, "whiten": True}
        pool.write(problem, method={"name": "dadao", "constants": "auto"})
        members = [pool.start(name) for name in "abc"]
        pool.await_training(*"abc")
        said = {name: len(pool.log(name).read_text()) for name in "abc"}
        for _ in range(2):
            pool.run("loop", [sys.executable, "-c", "while True: pass"])
        time.sleep(BUSY_SECONDS)
        deals = sum(len(re.findall(r"pool: \w has node", pool.log(name).read_text()[before:])) for name, before in said.items())
        ended = sum(member.poll() is not None for member in members)
        return {f"new deals and ended machines in {BUSY_SECONDS} s beside two busy loops": [deals + ended]}


def bucket(options: argparse.Namespace) -> Figures:
    """A node's first draw on the new machine tells from where it goes on. The runs end at different points of an interval."""
    lost = []
    with Pool(options.gossip) as pool, contextlib.closing(Bucket(pool.folder)) as store:

        def start(name: str) -> Process:
            return pool.start(name, out=store.mount(name) / "result")

        first = start("r0a")
        pool.await_training("r0a")
        for run in range(options.runs):
            machines = [first, start(f"r{run}b"), start(f"r{run}c")]
            pool.await_training(*(f"r{run}{name}" for name in "abc"))
            time.sleep(CHECKPOINT_EVERY * (1 + run / options.runs))
            vanished = time.monotonic()
            for machine in machines:
                kill(machine)
            store.kill_mounts()
            first = start(heir := f"r{run + 1}a")
            pool.await_training(heir)
            time.sleep(1)
            resumed = {gradient.node: gradient.draw for gradient in reversed(pool.gradients(heir))}
            repeated = [gradient.at for gradient in pool.gradients(f"r{run}?") if gradient.draw >= resumed[gradient.node]]
            lost.append(vanished - min(repeated, default=vanished))
        kill(first)
    return {"seconds of training that are lost when all machines vanish": lost}


def fit_by(machines: int, gossip: str, table: Path, method: str, network: str) -> dict[str, float]:
    """The CPU seconds and the peak memory of some machines together, and the bytes that they have sent."""
    with Pool(gossip) as pool:
        command = [gossip, "new", str(table), "--method", method, "--network", network, "--set", "problem.test=0.2", "--out", "wide.yaml"]
        if method == "dadao":
            command += ["--set", "stop={excess-loss: 1.0e-4, at-once: true, time: 20000}"]
        subprocess.run(command, cwd=pool.folder, check=True, capture_output=True)
        command = [gossip, "node", "wide.yaml", "--nodes", "any", "--out", "out", "--name"]
        ends = [os.wait4(machine.pid, 0) for machine in [pool.run(f"m{k}", [*command, f"m{k}"]) for k in range(machines)]]
        if any(status for _, status, _ in ends):
            raise SystemExit(pool.log("m0").read_text())
        with (pool.folder / "out/metrics.csv").open() as lines:
            *_, last = csv.DictReader(lines)
    cpu = sum(usage.ru_utime + usage.ru_stime for _, _, usage in ends)
    return {"CPU": cpu, "memory": sum(usage.ru_maxrss for _, _, usage in ends), "bytes": float(last["bytes"])}


def write_wide(path: Path, rows: int) -> None:
    """Rows of 768 features, whose 100 classes follow a softmax model."""
    import numpy as np  # noqa: PLC0415
    import pyarrow as pa  # noqa: PLC0415, since only this figure needs it
    import pyarrow.parquet as pq  # noqa: PLC0415

    random = np.random.default_rng(1)
    features = random.standard_normal((rows, 768), np.float32)
    labels = np.argmax(features @ random.normal(0, 0.03, (768, 100)) + random.gumbel(size=(rows, 100)), axis=1)
    pq.write_table(pa.table({"e": pa.FixedSizeListArray.from_arrays(pa.array(features.ravel()), 768), "label": labels}), path)


def nodes(options: argparse.Namespace) -> Figures:
    figures = collections.defaultdict(list)
    with tempfile.TemporaryDirectory() as folder:
        write_wide(table := Path(folder) / "rows.parquet", options.rows)
        for _, method in itertools.product(range(options.runs), options.methods):
            networks = ("pool", f"ring:{options.machines}")
            many, few = (fit_by(options.machines, options.gossip, table, method, network) for network in networks)
            for cost in many:
                figures[f"{method}, {cost} of the pool's file over one node for each machine"].append(many[cost] / few[cost])
    return figures


def simulated(*methods: str) -> Figures:
    # With other options than those of ./gossip, everything would be compiled again.
    options = [] if (ROOT / "src/Cli/obj/analyzed").exists() else ["--property:RunAnalyzers=false"]
    command = ["dotnet", "run", "-c", "Release", *options, "--project", str(ROOT / "tests/Cluster"), "--", "-showLiveOutput"]
    command += [word for method in methods for word in ("-method", f"Gossip.Cluster.Tests.{method}*")]
    tests = subprocess.run(command, env=os.environ | {"GOSSIP_LONG": "1"}, check=False, capture_output=True, text=True)
    figures = collections.defaultdict(list)
    for name, figure in re.findall(r"figure: (.*): ([\d.]+)", tests.stdout):
        figures[name].append(float(figure))
    if tests.returncode != 0 or not figures:
        raise SystemExit(tests.stdout + tests.stderr)
    return figures


def crashes(_: argparse.Namespace) -> Figures:
    return simulated("A_pool_on_rented_machines.Loses_no_time")


def plays(_: argparse.Namespace) -> Figures:
    return simulated("A_pool_on_rented_machines.Loses_no_time", "A_pool_under_losses.")


def misses(figures: Figures) -> Iterator[str]:
    """Each run must keep a fixed goal. Beside torchrun, the medians count. The tests of simulated machines check their own goals."""
    goals = {"standstill when": 3, "busy loops": 0, "crashes while it loads": 1.1, "all machines vanish": CHECKPOINT_EVERY + UPLOAD}
    goals["CPU of the pool's file"] = 1.2
    for (name, each), (words, goal) in itertools.product(figures.items(), goals.items()):
        if words in name and max(each) > goal:
            yield f"{name}: {max(each):.2f}, but the goal is at most {goal}"
    ours, theirs = (figures.get(f"{side}, seconds of standstill after silence") for side in ("gossip", f"torchrun with {EQUAL_LIMIT} s"))
    if ours and theirs and statistics.median(ours) > statistics.median(theirs):
        yield "a silent machine stops the pool for longer than it stops torchrun"


def main() -> None:
    usual = [newcomer, losses, torchrun, busy, crashes, bucket]
    measures = {measure.__name__: measure for measure in [*usual, plays, nodes]}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figures", nargs="*", metavar="FIGURE", default=[measure.__name__ for measure in usual])
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--rows", type=int, default=15_000, help="those of the table for `nodes`")
    parser.add_argument("--machines", type=int, default=8, help="the number of machines for `nodes`")
    parser.add_argument("--methods", nargs="+", default=["lbfgs"], help="those for `nodes`; on its table, dadao gets eight nodes")
    parser.add_argument("--gossip", type=os.path.abspath, help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    options.gossip = options.gossip or str(compiled_ahead())
    figures: Figures = {}
    for name in options.figures:
        for figure, each in measures[name](options).items():
            figures[figure] = each
            print(f"{figure}: {spread(each)}", flush=True)
    if missed := list(misses(figures)):
        raise SystemExit("\n".join(f"missed: {miss}" for miss in missed))


if __name__ == "__main__":
    main()
