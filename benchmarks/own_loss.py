"""Counts the calls of a user's objective under `lbfgs`, beside SciPy's L-BFGS: python benchmarks/own_loss.py [PROBLEM ...]

Four nodes share each problem's rows. A count ends with the first point that has at most 1e-8 of the first excess loss. Gossip's count is
that of the gradients of its busiest node, with those of the checks before the first pass. It needs numpy and SciPy.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

os.environ["OMP_NUM_THREADS"] = "1"

import numpy as np
from ahead import compiled_ahead
from numpy.typing import NDArray

Vector = NDArray[np.float64]
Loss = Callable[[Vector], tuple[float, Vector]]
Link = Callable[[Vector, Vector], tuple[Vector, Vector]]
ROOT = Path(__file__).resolve().parent.parent
NODES, GOAL = 4, 1e-8


def columns(rows: int, width: int, correlation: float, spread: float = 1) -> Vector:
    """Correlated columns whose deviations go from 1/spread to 1, and a column of ones."""
    random = np.random.default_rng([rows, width])
    a = np.sqrt(1 - correlation) * random.normal(size=(rows, width)) + np.sqrt(correlation) * random.normal(size=(rows, 1))
    return np.column_stack([a * np.geomspace(1 / spread, 1, width), np.ones(rows)])


def signal(a: Vector) -> Vector:
    return a @ np.sin(np.arange(1, a.shape[1] + 1)) * 2 / float(np.sqrt(a.shape[1]))


def linear(a: Vector, y: Vector, link: Link, l2: float, node: int) -> tuple[Loss, Vector]:
    """The mean of link(a·x, y) over a node's rows, and the start. A link gives each row's loss and slope."""
    a, y = a[node::NODES], y[node::NODES]

    def loss(x: Vector) -> tuple[float, Vector]:
        values, slopes = link(a @ x.reshape(a.shape[1], *y.shape[1:]), y)
        return float(values.sum() / len(a) + l2 / 2 * x @ x), (a.T @ slopes).ravel() / len(a) + l2 * x

    return loss, np.zeros(a.shape[1] * y[0].size)


def logistic(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return np.logaddexp(0, t) - y * t, (1 + np.tanh(t / 2)) / 2 - y


def softmax(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    totals = np.logaddexp.reduce(t, 1, keepdims=True)
    return y * (totals - t), np.exp(t - totals) - y


def poisson(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return np.exp(t) - y * t, np.exp(t) - y


def gamma(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return t + y * np.exp(-t), 1 - y * np.exp(-t)


def squares(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return (t - y) ** 2 / 2, t - y


def pseudo_huber(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return np.hypot(1, t - y) - 1, (t - y) / np.hypot(1, t - y)


def cauchy(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return np.log1p((t - y) ** 2), 2 * (t - y) / (1 + (t - y) ** 2)


def squared_hinge(t: Vector, y: Vector) -> tuple[Vector, Vector]:
    return np.maximum(0, 1 - y * t) ** 2, -2 * y * np.maximum(0, 1 - y * t)


def rosenbrock(x: Vector) -> tuple[float, Vector]:
    bend = x[1:] - x[:-1] ** 2
    gradient = np.append(2 * (x[:-1] - 1) - 400 * x[:-1] * bend, 0) + np.append(0, 200 * bend)
    return float(100 * bend @ bend + ((x[:-1] - 1) ** 2).sum()), gradient


def cancer(node: int) -> tuple[Loss, Vector]:
    table = np.loadtxt(ROOT / "examples/data/breast_cancer.csv", delimiter=",", skiprows=1)
    a = np.column_stack([(table[:, :-1] - table[:, :-1].mean(0)) / table[:, :-1].std(0), np.ones(len(table))])
    return linear(a, table[:, -1], logistic, 1e-3, node)


def generated(
    a: Vector, target: Callable[[Vector, np.random.Generator], Vector], link: Link, l2: float
) -> Callable[[int], tuple[Loss, Vector]]:
    return lambda node: linear(a, target(signal(a), np.random.default_rng(0)), link, l2, node)


def five_classes(t: Vector, random: np.random.Generator) -> Vector:
    classes: Vector = np.eye(5)[np.digitize(t + random.logistic(size=len(t)), [-2, -0.5, 0.5, 2])]
    return classes


PROBLEMS: dict[str, Callable[[int], tuple[Loss, Vector]]] = {
    "cancer": cancer,
    "logistic": generated(columns(2000, 50, 0.5, 10), lambda t, random: (t > random.logistic(size=len(t))).astype(float), logistic, 1e-4),
    "softmax": generated(columns(2000, 20, 0.5), five_classes, softmax, 1e-3),
    "poisson": generated(columns(1200, 20, 0.5, 5), lambda t, random: random.poisson(np.exp(t)).astype(float), poisson, 1e-3),
    "gamma": generated(columns(1200, 15, 0.3, 3), lambda t, random: random.exponential(np.exp(t)), gamma, 0),
    "squares": generated(columns(1000, 100, 0.9, 30), lambda t, random: random.normal(t), squares, 1e-5),
    "pseudo-huber": generated(columns(1000, 30, 0.7, 3), lambda t, random: 20 * t + random.standard_t(2, len(t)), pseudo_huber, 0),
    "cauchy": generated(columns(1000, 10, 0.5, 3), lambda t, random: 3 * t + random.standard_cauchy(len(t)), cauchy, 0),
    "squared-hinge": generated(columns(2000, 40, 0.5, 3), lambda t, random: np.sign(random.normal(t)), squared_hinge, 1e-3),
    "rosenbrock": lambda node: (rosenbrock, np.zeros(10)),
}


class Served:
    """A node's objective, which lists the points of its gradients in a folder."""

    def __init__(self, name: str, node: int, folder: str) -> None:
        self.loss, self.origin = PROBLEMS[name](node)
        self.log = Path(folder, f"points-{node}")

    def start(self) -> Vector:
        return self.origin

    def measure(self, x: Vector) -> float:
        return self.loss(x)[0]

    def gradient(self, x: Vector, draw: int) -> Vector:
        with self.log.open("ab") as points:
            points.write(x.tobytes())
        return self.loss(x)[1]


def run(name: str, gossip: str) -> tuple[list[Vector], str]:
    """The points at which each node was asked, and how the run has ended."""
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, str(Path(__file__).resolve()), name, "--serve", folder]
        experiment = {"problem": {"loss": "process", "command": command}, "graph": f"ring:{NODES}", "method": "lbfgs"}
        Path(folder, "run.yaml").write_text(json.dumps(experiment))
        ended = subprocess.run([gossip, "run", f"{folder}/run.yaml", "--out", f"{folder}/out", "--json"], capture_output=True, text=True)
        outcome = json.loads(ended.stdout)["outcome"] if ended.returncode == 0 else sys.exit(ended.stderr)
        return [np.fromfile(Path(folder, f"points-{node}")) for node in range(NODES)], outcome


def compare(name: str, gossip: str) -> float:
    from scipy.optimize import minimize

    losses, starts = zip(*map(PROBLEMS[name], range(NODES)), strict=True)
    theirs: list[Vector] = []

    def pooled(x: Vector) -> tuple[float, Vector]:
        values, gradients = zip(*(loss(x) for loss in losses), strict=True)
        return statistics.fmean(values), np.mean(gradients, 0)

    def listed(x: Vector) -> tuple[float, Vector]:
        theirs.append(x.copy())
        return pooled(x)

    least = minimize(listed, starts[0], jac=True, method="L-BFGS-B", options={"ftol": 0, "gtol": 0}).fun
    enough = least + GOAL * (pooled(starts[0])[0] - least)
    asked, outcome = run(name, gossip)
    ours = list(max(asked, key=len).reshape(-1, len(starts[0])))
    own, other = (1 + next(k for k, x in enumerate(points) if pooled(x)[0] <= enough) for points in (ours, theirs))
    print(f"{name}: {own} calls, SciPy {other}, ratio {own / other:.2f}; after {len(ours)} calls, it {outcome}", flush=True)
    return own / other


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("problems", nargs="*", metavar="PROBLEM", default=list(PROBLEMS), help=", ".join(PROBLEMS))
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--serve", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.serve:
        import gossip

        gossip.serve(lambda node: Served(options.problems[0], node, options.serve))
    program = options.gossip or str(compiled_ahead())
    ratios = [compare(name, program) for name in options.problems]
    print(f"median {statistics.median(ratios):.2f}, worst {max(ratios):.2f}")


if __name__ == "__main__":
    main()
