"""Races DADAO on real processes against Nesterov's method and L-BFGS on gloo: python benchmarks/race.py [--runs 3] [RACE ...]

All fit the logistic regression of the breast-cancer table, with l2 = 0.01, to a relative squared distance of 1e-8. Each node is a process.
The race `probe` fits 20 classes on correlated embeddings instead, with real gradients. All sides whiten the columns
alike, and their times include that: DADAO's by the seconds that the opponents take for it.
In the race `lbfgs`, Gossip's own `lbfgs` takes the place of DADAO.
Nesterov's method runs with the bound on L, and with measured steps: L follows the last secant, and the momentum restarts uphill.
A dear gradient is the same function on all sides, which sleeps until its duration is over: so two cores can stand for many machines.
A cheap one is Gossip's kernel or numpy, and gloo's time leaves numpy out. It needs numpy, pandas, SciPy, PyTorch and Linux.
"""

import argparse
import functools
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

os.environ["OMP_NUM_THREADS"] = "1"

import numpy as np
from ahead import compiled_ahead
from numpy.typing import NDArray

Vector = NDArray[np.float64]
ROOT = Path(__file__).resolve().parent.parent
L2, GOAL, SLOWER = 0.01, 1e-8, 5
PROBE_ROWS, CLASSES = 4000, 20
# as in the whitening of Gossip
TYPICAL_CURVATURE = min(0.01, 0.1 / CLASSES)


@dataclass(frozen=True)
class Race:
    graph: str
    seconds: float
    """Of a fast node's gradient; 0 for cheap ones."""
    slowdown: Callable[[int], float] = lambda node: 1
    constants: str = "adaptive"
    is_probe: bool = False
    method: str = "dadao"

    @property
    def nodes(self) -> int:
        return int(self.graph.partition(":")[2])


def first_is_slow(node: int) -> float:
    return SLOWER if node == 0 else 1


def slow_at_random(node: int) -> float:
    """In each second, a node is slow with the probability 0.1."""
    return SLOWER if random.Random(f"{node} {int(time.time())}").random() < 0.1 else 1


RACES = {
    "cheap": Race("complete:2", 0),
    "equal": Race("complete:4", 0.02),
    "lbfgs": Race("complete:4", 0.02, method="lbfgs"),
    "probe": Race("complete:2", 0, is_probe=True),
    "tuned": Race("complete:4", 0.02, constants="tuned"),
    "paper": Race("complete:4", 0.02, constants="paper"),
    "straggler": Race("complete:4", 0.02, first_is_slow),
    "certified": Race("complete:4", 0.02, constants="certified"),
    "certified-straggler": Race("complete:4", 0.02, first_is_slow, constants="certified"),
    "ring": Race("ring:8", 0.02, first_is_slow),
    "cheap-ring": Race("ring:4", 0),
    "random": Race("ring:16", 0.05, slow_at_random),
}


def rows_by_node(race: Race) -> list[Vector]:
    """Each node's rows: standardised features, a one, and the class or the label ±1."""
    if race.is_probe:
        from adaptive import embeddings

        table = np.column_stack(embeddings(PROBE_ROWS, 96, CLASSES))
    else:
        table = np.loadtxt(ROOT / "examples/data/breast_cancer.csv", delimiter=",", skiprows=1)
    features = (table[:, :-1] - table[:, :-1].mean(0)) / table[:, :-1].std(0)
    rows = np.column_stack([features, np.ones(len(table)), table[:, -1] if race.is_probe else 2 * table[:, -1] - 1])
    return [rows[node :: race.nodes] for node in range(race.nodes)]


class Logistic:
    """One node's loss. With a folder in `log`, gradients last as long as the race says, and are listed there."""

    def __init__(self, race: Race, node: int, log: str | None = None) -> None:
        rows = rows_by_node(race)[node]
        self.a = rows[:, :-1] * rows[:, -1:]
        self.mu, self.l = L2, float(np.linalg.norm(self.a, 2) ** 2 / len(rows) / 4 + L2)
        self.race, self.node, self.log = race, node, log

    def start(self) -> Vector:
        return np.zeros(self.a.shape[1])

    def gradient(self, x: Vector, draw: int = 0) -> Vector:
        began = time.monotonic()
        gradient: Vector = L2 * x - (1 / (1 + np.exp(self.a @ x))) @ self.a / len(self.a)
        if self.log:
            time.sleep(max(0, began + self.race.seconds * self.race.slowdown(self.node) - time.monotonic()))
            with Path(self.log, f"times-{self.node}").open("a") as times:
                print(began, time.monotonic(), file=times)
        return gradient

    def value(self, x: Vector) -> float:
        return float(np.logaddexp(0, -self.a @ x).mean() + L2 / 2 * x @ x)

    def value_and_gradient(self, x: Vector) -> tuple[float, Vector]:
        return self.value(x), self.gradient(x)

    def measure(self, x: Vector) -> dict[str, float]:
        """Gossip knows no optimum of a program's loss, so the error takes the place of the test loss."""
        return {"loss": self.value(x), "test_loss": error_of(self.race, x)}


class Probe:
    """One node's loss of many classes, with l2 = 1/N."""

    def __init__(self, race: Race, node: int) -> None:
        rows = rows_by_node(race)[node]
        self.a, self.y = rows[:, :-1], np.eye(CLASSES)[rows[:, -1].astype(int)]
        self.mu = 1 / PROBE_ROWS
        self.l = float(np.linalg.norm(self.a, 2) ** 2 / len(rows) / 2 + self.mu)

    def start(self) -> Vector:
        return np.zeros(CLASSES * self.a.shape[1])

    def value_and_gradient(self, x: Vector) -> tuple[float, Vector]:
        t = self.a @ x.reshape(CLASSES, -1).T
        t -= t.max(1, keepdims=True)
        odds = np.exp(t)
        totals = odds.sum(1, keepdims=True)
        value = np.log(totals).mean() - np.vdot(t, self.y) / len(t) + self.mu / 2 * x @ x
        slopes = odds / totals - self.y
        return float(value), (slopes.T @ self.a).ravel() / len(t) + self.mu * x


def loss_of(race: Race, node: int, log: str | None = None) -> Logistic | Probe:
    return Probe(race, node) if race.is_probe else Logistic(race, node, log)


@functools.cache
def optimum_of(race: Race) -> Vector:
    from scipy.optimize import minimize

    losses = [loss_of(race, node) for node in range(race.nodes)]

    def oracle(x: Vector) -> tuple[float, Vector]:
        values, gradients = zip(*(loss.value_and_gradient(x) for loss in losses), strict=True)
        return sum(values), np.sum(gradients, 0)

    optimum: Vector = minimize(oracle, losses[0].start(), jac=True, method="L-BFGS-B", options={"ftol": 0, "gtol": 0, "maxcor": 50}).x
    return optimum


def error_of(race: Race, x: Vector) -> float:
    optimum = optimum_of(race)
    return float((x - optimum) @ (x - optimum) / (optimum @ optimum))


def turned(model: Vector, matrix: Vector) -> Vector:
    """The parameters of each class, times a matrix."""
    return (model.reshape(-1, len(matrix)) @ matrix).ravel()


def rank_of_gloo(race: Race, rank: int, folder: str, opponent: str) -> None:
    import torch
    import torch.distributed as dist
    from scipy.optimize import minimize

    smoothness = statistics.mean(loss_of(race, node).l for node in range(race.nodes))
    own = loss_of(race, rank, folder if race.seconds else None)
    optimum_of(race)
    computing, rounds = 0.0, 0
    # The opponents run in the coordinates u of x = uS, for each class.
    s: Vector = np.eye(own.a.shape[1])

    def oracle(u: Vector) -> tuple[float, Vector]:
        nonlocal computing, rounds
        began = time.perf_counter()
        value, gradient = own.value_and_gradient(turned(u, s))
        total = np.append(turned(gradient, s.T), value)
        computing += time.perf_counter() - began
        rounds += 1
        dist.all_reduce(torch.from_numpy(total))
        return total[-1] / race.nodes, total[:-1] / race.nodes

    def end_at_goal(u: Vector) -> None:
        if error_of(race, turned(u, s)) < GOAL:
            raise StopIteration

    dist.init_process_group("gloo", f"file://{folder}/ranks", rank=rank, world_size=race.nodes)
    dist.barrier()
    began = time.perf_counter()
    mu = own.mu
    if race.is_probe:
        gram = own.a.T @ own.a / len(own.a) / race.nodes
        dist.all_reduce(torch.from_numpy(gram))
        s = np.linalg.inv(np.linalg.cholesky(TYPICAL_CURVATURE * gram + own.mu * np.eye(len(gram))))
        mu = own.mu * float(np.linalg.norm(s, -2)) ** 2
        smoothness = float(np.linalg.norm(s @ (gram / 2 + own.mu * np.eye(len(s))) @ s.T, 2))
    whitening = time.perf_counter() - began
    u = y = own.start()
    if opponent == "L-BFGS":
        u = minimize(oracle, u, jac=True, method="L-BFGS-B", callback=end_at_goal, options={"ftol": 0, "gtol": 0}).x
        assert error_of(race, turned(u, s)) < GOAL
    measures = opponent == "Nesterov with measured steps"
    last: tuple[Vector, Vector] | None = None
    while error_of(race, turned(u, s)) >= GOAL:
        gradient = oracle(y)[1]
        if measures and last is not None:
            dy, dg = y - last[0], gradient - last[1]
            smoothness = max(1.1 * float(dg @ dg / (dg @ dy)), smoothness / 3)
        last, q = (y, gradient), np.sqrt(mu / smoothness)
        u, before = y - gradient / smoothness, u
        y = u if measures and gradient @ (u - before) > 0 else u + (1 - q) / (1 + q) * (u - before)
    seconds = time.perf_counter() - began - (0 if race.seconds or race.is_probe else computing)
    print(json.dumps({"seconds": seconds, "steps": rounds, "whitening": whitening}))
    dist.destroy_process_group()


def busy_fraction(folder: str, node: int) -> float:
    """As the gradients themselves have timed it, after the first quarter of the run."""
    times = np.loadtxt(Path(folder, f"times-{node}"))
    times = times[len(times) // 4 :]
    return float((times[:, 1] - times[:, 0]).sum() / (times[-1, 1] - times[0, 0]))


def run_gloo(name: str, folder: str, opponent: str) -> dict[str, float]:
    command = [sys.executable, __file__, name, "--folder", folder, "--opponent", opponent, "--rank"]
    variables = os.environ | {"GLOO_SOCKET_IFNAME": "lo"}
    ranks = [subprocess.Popen([*command, str(rank)], env=variables, stdout=subprocess.PIPE) for rank in range(RACES[name].nodes)]
    figures: list[dict[str, float]] = [json.loads(rank.communicate()[0]) for rank in ranks]
    return figures[0] | {"busy": busy_fraction(folder, 1) if RACES[name].seconds else 0}


def run_gossip(name: str, folder: str, gossip: str) -> dict[str, float]:
    race = RACES[name]
    Path(folder, "rows").mkdir()
    for node, rows in enumerate(rows_by_node(race)):
        np.save(f"{folder}/rows/node-{node:02}.npy", rows)
    served = {"loss": "process", "command": [sys.executable, str(Path(__file__).resolve()), name, "--folder", folder, "--serve"]}
    read = {"loss": "softmax", "l2": 1 / PROBE_ROWS, "whiten": True} if race.is_probe else {"loss": "logistic", "l2": L2}
    experiment = {
        "purpose": "paper",
        "problem": served if race.seconds else {"data": "rows", **read},
        "graph": race.graph,
        "method": {"name": "dadao", "constants": race.constants},
        "stop": {"test-loss" if race.seconds else "error": GOAL, "time": 20000},
        "record": {"every": 20 if race.is_probe else 5, "optimum": "auto" if race.seconds else "always"},
    }
    if race.method == "lbfgs":
        experiment |= {"method": "lbfgs", "stop": {"test-loss": GOAL, "excess-loss": 1e-20}, "record": {}}
    Path(folder, "run.yaml").write_text(json.dumps(experiment))
    command = [gossip, "cluster", f"{folder}/run.yaml", "--processes", str(race.nodes), "--out", f"{folder}/out"]
    ended = subprocess.run(command, capture_output=True, text=True)
    summary = json.loads(Path(folder, "out/summary.json").read_text()) if ended.returncode == 0 else sys.exit(ended.stderr)
    if summary["stop_reason"] not in ("error", "goal"):
        sys.exit(f"{name}: {race.method} has not reached the goal\n{ended.stderr}")
    unit = 1e3 * summary["seconds"] / summary["time"]
    return {"seconds": summary["seconds"], "steps": summary["time"], "busy": busy_fraction(folder, 1) if race.seconds else 0, "unit": unit}


def report(name: str, runs: int, gossip: str) -> None:
    """The sides take turns, and each figure is a median."""
    ours = []
    others: dict[str, list[dict[str, float]]] = {"Nesterov": [], "Nesterov with measured steps": [], "L-BFGS": []}
    for _ in range(runs):
        with tempfile.TemporaryDirectory() as folder:
            ours.append(run_gossip(name, folder, gossip))
        for opponent, theirs in others.items():
            with tempfile.TemporaryDirectory() as folder:
                theirs.append(run_gloo(name, folder, opponent))
    for opponent, theirs in others.items():
        compare(name, ours, opponent, theirs)


def compare(name: str, ours: list[dict[str, float]], opponent: str, theirs: list[dict[str, float]]) -> None:
    ours = [one | {"seconds": one["seconds"] + other["whitening"]} for one, other in zip(ours, theirs, strict=True)]
    own, gloo = ({key: statistics.median(run[key] for run in side) for key in side[0]} for side in (ours, theirs))
    ratios = sorted(one["seconds"] / other["seconds"] for one, other in zip(ours, theirs, strict=True))
    busy = f"; node 1 is busy for {own['busy']:.0%} and {gloo['busy']:.0%}" if RACES[name].seconds else ""
    print(
        f"{name}: {RACES[name].method} {own['seconds']:.2f} s, {own['steps']:.0f} units of {own['unit']:.2f} ms;",
        f"{opponent} {gloo['seconds']:.2f} s, {gloo['steps']:.0f} rounds;",
        f"ratio {statistics.median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f}){busy}",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("races", nargs="*", metavar="RACE", default=list(RACES), help=", ".join(RACES))
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--folder", help=argparse.SUPPRESS)
    parser.add_argument("--opponent", help=argparse.SUPPRESS)
    parser.add_argument("--rank", type=int, help=argparse.SUPPRESS)
    parser.add_argument("--serve", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.serve:
        import gossip

        gossip.serve(lambda node: Logistic(RACES[options.races[0]], node, options.folder))
    elif options.rank is not None:
        rank_of_gloo(RACES[options.races[0]], options.rank, options.folder, options.opponent)
    else:
        for name in options.races:
            report(name, options.runs, options.gossip or str(compiled_ahead()))


if __name__ == "__main__":
    main()
