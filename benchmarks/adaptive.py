"""Counts the gradients of DADAO's adaptive constants: python benchmarks/adaptive.py [--adult adult.csv] [tables] [quadratics] [cost]

tables      adaptive constants on whitened columns, over tuned ones with a falling mu and over L-BFGS, on a ring of eight nodes
quadratics  adaptive constants over tuned ones that are told the true mu and L, where these are tight
cost        the host's CPU for a gradient and its memory at two million numbers, over those of tuned constants

A pass is one gradient at each node, with those that end the stages. It needs numpy, pandas and SciPy.
"""

import argparse
import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd
from ahead import compiled_ahead
from numpy.typing import NDArray
from scipy.optimize import minimize
from scipy.special import expit, logsumexp, softmax

Array = NDArray[np.float64]
DATA = Path(__file__).resolve().parent.parent / "examples/data"
GOALS = (1e-5, 1e-8)
NODES = 8
ADAPTIVE = {"name": "dadao", "constants": "adaptive"}
TUNED = {"name": "dadao", "constants": "tuned"}


def embeddings(rows: int, width: int, classes: int) -> tuple[Array, NDArray[np.int64]]:
    """Generated features whose spectrum falls like a power, as that of a network's last layer does."""
    random = np.random.default_rng(0)
    labels = random.integers(classes, size=rows)
    turn = np.linalg.qr(random.standard_normal((width, width)))[0]
    plain = 0.35 * random.standard_normal((classes, width))[labels] + random.standard_normal((rows, width))
    return plain / np.arange(1, width + 1) ** 0.8 @ turn, labels


class Table:
    """Standardised columns with a free intercept, dealt out to the nodes. The penalty is one over the rows, unless it is given."""

    def __init__(self, features: pd.DataFrame, target: Array, loss: str, sites: Array | None = None, l2: float | None = None) -> None:
        plain = pd.get_dummies(features).to_numpy(float)
        self.a = (plain - plain.mean(0)) / np.where(plain.std(0) > 0, plain.std(0), 1)
        self.target, self.loss = target, loss
        self.sites = np.arange(len(plain)) % NODES if sites is None else sites
        self.l2 = l2 or 1 / len(plain)

    def lbfgs(self) -> tuple[float, list[float]]:
        """The least loss, and the passes of SciPy's L-BFGS to each goal."""
        a = np.c_[self.a, np.ones(len(self.a))]
        y = pd.get_dummies(self.target).to_numpy(float) if self.loss == "softmax" else self.target[:, None].astype(float)
        penalty = self.l2 * np.r_[np.ones(self.a.shape[1]), 0][:, None]
        values = []

        def oracle(flat: Array) -> tuple[float, Array]:
            x = flat.reshape(a.shape[1], -1)
            t = a @ x
            if self.loss == "softmax":
                losses, slopes = logsumexp(t, 1) - (t * y).sum(1), softmax(t, 1) - y
            elif self.loss == "logistic":
                losses, slopes = np.logaddexp(0, t) - y * t, expit(t) - y
            else:
                losses, slopes = (t - y) ** 2, 2 * (t - y)
            values.append(float(losses.mean() + (penalty * x * x).sum() / 2))
            return values[-1], (a.T @ slopes / len(a) + penalty * x).ravel()

        start = np.zeros((a.shape[1], y.shape[1]))
        start[-1] = y.mean() if self.loss == "least-squares" else 0
        least = float(minimize(oracle, start.ravel(), jac=True, method="L-BFGS-B", options={"ftol": 0, "gtol": 1e-10}).fun)
        left = (np.array(values) - least) / (values[0] - least)
        return least, [1.0 + np.argmax(left < goal) for goal in GOALS]


def by_class(labels: Array) -> Array:
    """A node for each row, with another mix of the classes at each node. Numbers count by their fifths."""
    random = np.random.default_rng(0)
    kinds = labels if len(set(labels)) <= 20 else pd.qcut(labels, 5, labels=False)
    sites = np.zeros(len(labels))
    for kind in np.unique(kinds):
        sites[kinds == kind] = random.choice(NODES, (kinds == kind).sum(), p=random.dirichlet([0.5] * NODES))
    sites[:NODES] = range(NODES)
    return sites


def all_tables(adult: Path | None) -> Iterator[tuple[str, Table]]:
    cancer, digits = pd.read_csv(DATA / "breast_cancer.csv"), pd.read_csv(DATA / "digits.csv")
    benign, radius = cancer["benign"].to_numpy(), cancer["worst_radius"].to_numpy()
    yield "breast cancer, l2 0.01", Table(cancer.drop(columns="benign"), benign, "logistic", by_class(benign), 0.01)
    yield "breast cancer", Table(cancer.drop(columns="benign"), benign, "logistic")
    yield "digits", Table(digits.drop(columns="digit"), digits["digit"].to_numpy(), "softmax")
    features, labels = embeddings(4000, 96, 20)
    yield "embeddings", Table(pd.DataFrame(features), labels.astype(float), "softmax", by_class(labels.astype(float)))
    yield "least squares, cancer", Table(cancer.drop(columns="worst_radius"), radius, "least-squares", by_class(radius))
    if adult:
        rows = pd.read_csv(adult).iloc[:12000]
        sites = rows.pop("site").to_numpy()
        yield "Adult", Table(rows.drop(columns="y"), rows["y"].to_numpy(), "logistic", sites)
        yield "least squares, Adult", Table(rows.drop(columns="hours"), rows["hours"].to_numpy(), "least-squares", sites)


def passes(gossip: str, folder: str, experiment: dict[str, object], least: float, nodes: int) -> Array:
    """The passes until each goal's fraction of the first excess loss is left."""
    record = {"every": 2, "optimum": "never"}
    Path(folder, "run.yaml").write_text(json.dumps(experiment | {"purpose": "paper", "record": record, "stop": {"time": 1}}))
    command = [gossip, "run", f"{folder}/run.yaml", "--out"]
    with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as out:
        subprocess.run([*command, first], check=True, capture_output=True)
        excess = pd.read_csv(f"{first}/metrics.csv")["loss"][0] - least
        stop = json.dumps({"loss": least + GOALS[-1] * excess, "time": 30000})
        subprocess.run([*command, out, "--set", f"stop={stop}"], check=True, capture_output=True)
        rows = pd.read_csv(f"{out}/metrics.csv")
    return np.array([rows["gradients"][rows["loss"] <= least + goal * excess].min() / nodes for goal in GOALS])


def cells(numbers: Array | list[float], digits: int = 0) -> str:
    return ", ".join(f"{number:,.{digits}f}" for number in numbers)


def tables(gossip: str, adult: Path | None) -> None:
    ratios = []
    for name, table in all_tables(adult):
        least, lbfgs = table.lbfgs()
        problem = {"data": "rows.csv", "target": "y", "client-column": "site", "loss": table.loss, "l2": table.l2}
        problem |= {"bias": True, "free-intercept": True}
        common = {"clients": {"weights": "samples"}, "graph": f"ring:{NODES}"}
        with tempfile.TemporaryDirectory() as folder:
            pd.DataFrame(table.a).add_prefix("c").assign(y=table.target, site=table.sites).to_csv(f"{folder}/rows.csv", index=False)
            fixed = passes(gossip, folder, {**common, "problem": problem, "method": TUNED | {"falling-mu": True}}, least, NODES)
            measured = passes(gossip, folder, {**common, "problem": problem | {"whiten": True}, "method": ADAPTIVE}, least, NODES)
        ratios.append(measured / fixed)
        print(f"{name}: tuned {cells(fixed)}; adaptive {cells(measured)}; ratio {cells(ratios[-1], 2)}; L-BFGS {cells(lbfgs)}", flush=True)
    print(f"median {cells(np.median(ratios, 0), 2)}; worst {cells(np.max(ratios, 0), 2)}")


def quadratics(gossip: str, _: Path | None) -> None:
    """Each node has twelve rows, whose Hessian has eigenvalues from 1 to L. On the star, only the centre is steeper than 10."""
    width = 12
    for graph, steepest in (("ring:6", 1e3), ("path:4", 1e5), ("barbell:10", 300), ("star:5", 1e4)):
        random = np.random.default_rng(1)
        nodes = int(graph.partition(":")[2])
        turn = np.linalg.qr(random.standard_normal((width, width)))[0]
        tops = [10 if node and graph.startswith("star") else steepest for node in range(nodes)]
        parts = [np.sqrt(np.geomspace(1, top, width) * width / 2)[:, None] * turn for top in tops]
        targets = [part @ random.standard_normal(width) for part in parts]
        least = float(np.linalg.lstsq(np.vstack(parts), np.concatenate(targets))[1][0] / (nodes * width))
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "rows").mkdir()
            for node in range(nodes):
                np.save(f"{folder}/rows/node-{node:02}.npy", np.c_[parts[node], targets[node]])
            common = {"problem": {"data": "rows", "loss": "least-squares"}, "graph": graph}
            fixed, measured = (
                np.median([passes(gossip, folder, {**common, "method": method, "seed": seed}, least, nodes) for seed in range(3)], 0)
                for method in (TUNED, ADAPTIVE)
            )
        print(
            f"{graph}, L/mu {steepest:g}: tuned {cells(fixed)}; adaptive {cells(measured)}; ratio {cells(measured / fixed, 2)}", flush=True
        )


def cost(gossip: str, _: Path | None) -> None:
    """Two nodes in one process, on a sparse table. The difference of a long run and a short one leaves the start out."""
    width = 2_000_000
    random = np.random.default_rng(0)
    figures = []
    with tempfile.TemporaryDirectory() as folder:
        rows = [" ".join(f"{column}:1" for column in sorted(1 + random.choice(width - 1, 50, replace=False))) for _ in range(2000)]
        Path(folder, "rows.svm").write_text("".join(f"{k % 2} {row} {width}:1\n" for k, row in enumerate(rows)))
        for method in (TUNED, ADAPTIVE):
            problem = {"data": "rows.svm", "loss": "logistic", "l2": 1e-4}
            Path(folder, "run.yaml").write_text(
                json.dumps({"purpose": "paper", "problem": problem, "graph": "complete:2", "method": method})
            )
            runs = []
            for time in (20, 120):
                out = f"{folder}/{method['constants']}-{time}"
                command = [gossip, "node", f"{folder}/run.yaml", "--nodes", "0-1", "--out", out, "--set", f"stop={{time: {time}}}"]
                usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).pid, 0)[2]
                runs.append(
                    [usage.ru_utime + usage.ru_stime, json.loads(Path(out, "summary.json").read_text())["gradients"], usage.ru_maxrss]
                )
            seconds, gradients, _kilobytes = np.subtract(runs[1], runs[0])
            figures.append((seconds / gradients, runs[1][2] * 1024 / (8 * width) / 2))
    (fixed, fixed_models), (measured, measured_models) = figures
    print(f"CPU for a gradient: {1e3 * measured:.0f} ms over {1e3 * fixed:.0f} ms, {measured / fixed:.2f}")
    print(f"memory of a node: {measured_models - fixed_models:+.1f} models")


FIGURES = {"tables": tables, "quadratics": quadratics, "cost": cost}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figures", nargs="*", default=list(FIGURES), help=", ".join(FIGURES))
    parser.add_argument("--adult", type=Path, help="the Adult table, with the columns y, hours and site")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    for name in options.figures:
        FIGURES[name](options.gossip or str(compiled_ahead()), options.adult)


if __name__ == "__main__":
    main()
