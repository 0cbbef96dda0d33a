"""Measures newton and lbfgs at eight unlike sites on a ring, beside scikit-learn on the pooled rows. Both use one thread.

Usage: python3 benchmarks/fits.py [--adult FILE] [--fashion FOLDER] [--runs N] [PROBLEM ...]
It needs scikit-learn and pandas. Adult is a CSV file with the target y and a column site; Fashion-MNIST is a folder with its IDX files.
"""

import argparse
import gzip
import json
import subprocess
import tempfile
import time
import warnings
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import fit_tables
import numpy as np
import pandas as pd
from ahead import ROOT, output_of
from sklearn.datasets import load_svmlight_file
from sklearn.linear_model import Lasso, LogisticRegression, PoissonRegressor
from threadpoolctl import threadpool_limits

PROJECT = "benchmarks/Fits"
NEWTON = {"name": "newton", "tolerance": 0.1}


@dataclass
class Case:
    """An experiment, the pooled rows, and scikit-learn's ways to fit them."""

    name: str
    experiment: dict[str, Any]
    features: Any
    target: Any
    peers: dict[str, Any]
    quality: Callable[[Any], str] | None = None


def experiment(data: Path, loss: str, method: object, **problem: object) -> dict[str, Any]:
    return {
        "purpose": "paper",
        "problem": {"data": str(data), "loss": loss, "bias": True, "free-intercept": True, **problem},
        "method": method,
        "graph": "ring:8",
    }


def of_table(name: str, path: Path, loss: str, peers: dict[str, Any], **problem: object) -> Case:
    table = pd.read_csv(path, keep_default_na=False)
    features = pd.get_dummies(table.drop(columns=["y", "site"]), drop_first="reference" in problem).to_numpy(float)
    features = np.ascontiguousarray((features - features.mean(axis=0)) / features.std(axis=0))
    keys = {"target": "y", "client-column": "site", "standardise": True, **problem}
    return Case(name, experiment(path, loss, NEWTON, **keys), features, table.y.to_numpy(), peers)


def logistic(c: float) -> dict[str, Any]:
    return {solver: LogisticRegression(C=c, solver=solver) for solver in ("lbfgs", "newton-cholesky")}


def saved(table: pd.DataFrame, folder: Path) -> Path:
    table.to_csv(folder / "table.csv", index=False)
    return folder / "table.csv"


def text(name: str, folder: Path, columns: int) -> Case:
    path = folder / "text.libsvm"
    fit_tables.write_text(path, 20_000, columns)
    features, target = load_svmlight_file(str(path))
    features.indices, features.indptr = features.indices.astype(np.int32), features.indptr.astype(np.int32)
    peers = {solver: LogisticRegression(solver=solver) for solver in ("lbfgs", "liblinear")}
    return Case(name, experiment(path, "logistic", "lbfgs", l2=1 / 20_000, split="dirichlet"), features, target, peers)


def fashion(folder: Path) -> Case:
    def read(name: str, header: int) -> Any:
        return np.frombuffer(gzip.decompress((folder / f"{name}-ubyte.gz").read_bytes()), np.uint8, offset=header)

    images, test = (read(f"{part}-images-idx3", 16).reshape(-1, 784).astype(float) for part in ("train", "t10k"))
    mean, deviation = images.mean(axis=0), images.std(axis=0)
    keys = {"test": str(folder / "t10k-images-idx3-ubyte.gz"), "standardise": True, "l2": 0.01, "split": "dirichlet"}
    run = experiment(folder / "train-images-idx3-ubyte.gz", "softmax", "lbfgs", **keys) | {"stop": {"test-accuracy": 0.842}}

    features, labels = (images - mean) / deviation, read("train-labels-idx1", 8)

    def accuracy(model: Any) -> float:
        return float(model.score((test - mean) / deviation, read("t10k-labels-idx1", 8)))

    # scikit-learn gets the fewest iterations, in tens, that reach the same accuracy.
    models = (LogisticRegression(C=100 / 60_000, max_iter=most) for most in range(10, 210, 10))
    peer = next(model for model in models if accuracy(model.fit(features, labels)) >= 0.842)
    return Case(
        "fashion", run, features, labels, {f"lbfgs, {peer.max_iter} iterations": peer}, lambda model: f"test accuracy {accuracy(model):.4f}"
    )


def cases(options: argparse.Namespace, folder: Path) -> Iterator[Case]:
    def wants(name: str) -> bool:
        return not options.problems or name in options.problems

    if options.adult and wants("adult"):
        yield of_table("adult, C = 1", options.adult.resolve(), "logistic", logistic(1), l2=1 / 32_561)
        yield of_table("adult, l2 = 0", options.adult.resolve(), "logistic", logistic(np.inf), l2=0, reference="first")
    for rows in (100_000, 1_000_000) if wants("forest") else ():
        yield of_table(f"forest, {rows:,} rows", saved(fit_tables.forest(rows), folder), "logistic", logistic(1), l2=1 / rows)
    if wants("poisson"):
        peers = {solver: PoissonRegressor(alpha=0, solver=solver) for solver in ("lbfgs", "newton-cholesky")}
        yield of_table("poisson", saved(fit_tables.counts(32_000), folder), "poisson", peers, l2=0)
    if wants("lasso"):
        peers = {"coordinate descent": Lasso(alpha=0.025)}
        case = of_table("lasso", saved(fit_tables.lasso(10_000), folder), "least-squares", peers, regulariser={"l1": 0.05})
        exact = Lasso(alpha=0.025, precompute=True, tol=1e-13, max_iter=10**6).fit(case.features, case.target)
        case.quality = lambda model: f"{np.count_nonzero(model.coef_)} non-zeros; the optimum has {np.count_nonzero(exact.coef_)}"
        yield case
    for columns in (47_000, 1_000_000) if wants("text") else ():
        yield text(f"text, {columns:,} columns", folder, columns)
    if options.fashion and wants("fashion"):
        yield fashion(options.fashion.resolve())


def objective(case: Case, model: Any) -> float:
    """The mean loss with the penalty, as Gossip reports it."""
    problem = case.experiment["problem"]
    if problem["loss"] == "least-squares":
        loss = np.mean((model.predict(case.features) - case.target) ** 2)
    elif problem["loss"] == "poisson":
        mean = model.predict(case.features)
        loss = np.mean(mean - case.target * np.log(mean))
    else:
        loss = -np.mean(np.log(model.predict_proba(case.features)[np.arange(len(case.target)), case.target.astype(int)]))
    l1 = problem.get("regulariser", {}).get("l1", 0)
    return float(loss + problem.get("l2", 0) / 2 * np.sum(model.coef_**2) + l1 * np.abs(model.coef_).sum())


def measure(case: Case, folder: Path, runs: int) -> None:
    (folder / "run.yaml").write_text(json.dumps(case.experiment))
    program = output_of(PROJECT) / "Gossip.Benchmarks.Fits.dll"
    ours = json.loads(subprocess.check_output(["dotnet", str(program), str(folder / "run.yaml"), str(folder / "out"), str(1 + runs)]))
    summary = json.loads((folder / "out/summary.json").read_text())
    seconds = min(ours["seconds"])
    further = f", {len(summary['sparsity']['nonzero'])} non-zeros" if "sparsity" in summary else ""
    further += f", test accuracy {summary['test_accuracy']:.4f}" if "test_accuracy" in summary else ""
    print(f"{case.name}: {summary['outcome']}{further}")
    sizes = f"{summary['bytes_sent'] / 1e6:.2f} MB sent; peak {ours['peak'] / 1e6:.0f} MB"
    print(f"  gossip: CPU {seconds:.3f} s, at first {ours['seconds'][0]:.3f} s; {sizes}")
    for name, model in case.peers.items():
        theirs = min(cpu_seconds(model, case) for _ in range(runs))
        gap = len(case.target) * (objective(case, model) - summary["loss"])
        quality = f"; {case.quality(model)}" if case.quality else ""
        print(
            f"  scikit-learn, {name}: CPU {theirs:.3f} s, ratio {seconds / theirs:.2f}; N (F - F of gossip) = {gap:.3g}{quality}",
            flush=True,
        )


def cpu_seconds(model: Any, case: Case) -> float:
    began = time.process_time()
    model.fit(case.features, case.target)
    return time.process_time() - began


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("problems", nargs="*", help="adult, forest, poisson, lasso, text or fashion; default: all")
    parser.add_argument("--adult", type=Path)
    parser.add_argument("--fashion", type=Path)
    parser.add_argument("--runs", type=int, default=5, help="the least CPU time of so many fits counts")
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_args()
    if not options.no_build:
        subprocess.run(["dotnet", "build", str(ROOT / PROJECT), "-c", "Release", "-v", "q"], check=True)
    with tempfile.TemporaryDirectory() as folder, threadpool_limits(1), warnings.catch_warnings(action="ignore"):
        for case in cases(options, Path(folder)):
            measure(case, Path(folder), options.runs)


if __name__ == "__main__":
    main()
