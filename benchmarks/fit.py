"""Measures gossip.fit and its predictions inside Python, each beside the fastest peer that is as accurate.

Usage: fit.py [--only PATTERN] [--seed N] [--threads N]
A ratio is of CPU seconds, each the median of some calls. The loss is that of new rows, and a peer's may be 0.3 % above Gossip's.
It needs Linux, scipy, pandas, polars, scikit-learn and glum, and `gossip` compiled ahead.
"""

import argparse
import os
import re
import statistics
import subprocess
import sys
import time
import warnings
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import glum
import gossip
import numpy as np
import pandas as pd
from scipy import sparse
from sklearn import compose, linear_model, metrics, pipeline, preprocessing
from threadpoolctl import threadpool_limits
from width_inputs import dense, standardised

NEW_ROWS, SLACK, LEAST_SECONDS = 5000, 1.003, 0.5
Random = np.random.Generator
Call = Callable[[], Any]

# The kind of the table, its rows and columns, and the loss. Of softmax, the classes follow.
FITS: list[tuple[str, int, int, str, int]] = [
    ("dense", 300_000, 80, "least-squares", 1),
    ("dense", 300_000, 80, "logistic", 1),
    ("dense", 300_000, 40, "poisson", 1),
    ("dense", 100_000, 40, "softmax", 12),
    ("dense", 20_000, 1500, "logistic", 1),
    ("dense", 800, 6000, "least-squares", 1),
    ("dense", 50_000, 300, "lasso", 1),
    ("sparse", 200_000, 100_000, "logistic", 1),
    ("sparse", 100_000, 30_000, "least-squares", 1),
    ("sparse", 20_000, 30_000, "softmax", 20),
    ("categories", 200_000, 430, "logistic", 1),
    ("dense", 1000, 20, "logistic", 1),
]
PREDICTIONS = [("dense", 1_000_000, 30), ("sparse", 200_000, 50_000), ("categories", 500_000, 180)]
LASSO = 0.02

FIRST_CALL = """if 1:
    import re, time, numpy
    def megabytes(key): return int(re.search(key + r":\\s*(\\d+)", open("/proc/self/status").read())[1]) / 1024
    X = numpy.random.default_rng(1).normal(size=(300_000, 80))
    y, began = X[:, 0] + X[:, 1] > X[:, 2] ** 3, time.process_time()
    import gossip
    gossip.fit(X[:1000, :20], y[:1000])
    print(f"The first call takes {time.process_time() - began:.2f} CPU seconds.")
    before = megabytes("VmRSS")
    gossip.fit(X, y)
    print(f"A table of 192 MB takes {megabytes('VmHWM') - before:.0f} MB more.")
"""


def table(random: Random, kind: str, rows: int, columns: int) -> tuple[Any, Any]:
    """The rows as a user has them, and their features on one scale."""
    if kind == "dense":
        x = dense(random, rows, columns)
        return x, standardised(x)
    if kind == "sparse":
        words = (columns ** random.random((rows, 40))).astype(np.int32).ravel() - 1
        counts = sparse.csr_matrix((np.ones(len(words)), (np.arange(len(words)) // 40, words)), (rows, columns))
        return (x := preprocessing.normalize(counts)), x
    levels = np.array([f"level {k}" for k in range(columns // 5)])
    frame = pd.DataFrame({f"kind{k}": pd.Categorical.from_codes(random.integers(0, len(levels), rows), levels) for k in range(5)})
    return frame, preprocessing.OneHotEncoder().fit_transform(frame)


def targets(random: Random, features: Any, loss: str, outputs: int) -> Any:
    shape = features.shape[1], outputs
    z = standardised(features @ (random.normal(size=shape) * (random.random(shape) < (0.05 if loss == "lasso" else 1))))
    if loss == "softmax":
        return (2 * z + random.gumbel(size=z.shape)).argmax(1)
    if loss == "logistic":
        return 2 * z[:, 0] + random.logistic(size=len(z)) > 0
    return random.poisson(np.exp(z[:, 0] / 2)) if loss == "poisson" else z[:, 0] + random.normal(size=len(z))


def peers(kind: str, rows: int, columns: int, loss: str) -> Iterator[tuple[str, Any]]:
    """Models with about Gossip's penalty, each with the preparation that it needs."""

    def prepared(model: Any) -> Any:
        coded = compose.make_column_transformer((preprocessing.OneHotEncoder(), slice(None)))
        return model if kind == "sparse" else pipeline.make_pipeline(preprocessing.StandardScaler() if kind == "dense" else coded, model)

    if loss in ("logistic", "softmax"):
        for solver in ["lbfgs", "newton-cg"] + (["liblinear"] if (kind, loss) == ("sparse", "logistic") else []):
            yield f"scikit-learn, {solver}", prepared(linear_model.LogisticRegression(solver=solver, max_iter=1000))
    if loss in ("logistic", "poisson") and columns <= 500:
        family = "poisson" if loss == "poisson" else "binomial"
        yield "glum", glum.GeneralizedLinearRegressor(family=family, alpha=1 / rows, scale_predictors=kind == "dense")
    if loss == "poisson":
        yield "scikit-learn", prepared(linear_model.PoissonRegressor(alpha=1 / rows, max_iter=1000))
    if loss == "least-squares":
        yield "scikit-learn", prepared(linear_model.Ridge(0.5))
    if loss == "lasso":
        yield "scikit-learn", prepared(linear_model.Lasso(LASSO / 2, precompute=True))


def loss_of(model: Any, loss: str, x: Any, y: Any) -> float:
    if loss in ("logistic", "softmax"):
        return float(metrics.log_loss(y, model.predict_proba(x) if hasattr(model, "predict_proba") else model.predict(x)))
    return float((metrics.mean_poisson_deviance if loss == "poisson" else metrics.mean_squared_error)(y, model.predict(x)))


def timed(call: Call) -> tuple[float, Any]:
    turns: list[float] = []
    while sum(turns) < LEAST_SECONDS or (len(turns) < 2 and sum(turns) < 6 * LEAST_SECONDS):
        began = time.process_time()
        result = call()
        turns.append(time.process_time() - began)
    return statistics.median_low(turns), result


def compare(work: str, own: Call, others: dict[str, Call], judge: Callable[[Any], float]) -> None:
    seconds, result = timed(own)
    costs = [(cpu, name, judge(found)) for name, call in others.items() for cpu, found in [timed(call)]]
    cpu, name, loss = min([cost for cost in costs if cost[2] <= SLACK * judge(result)] or costs)
    losses = f"{judge(result):.4f} / {loss:.4f}" if loss else "-"
    print(f"| {work} | {name} | {seconds:.3g} / {cpu:.3g} | {seconds / cpu:.2f} | {losses} |", flush=True)


def compare_fits(random: Random, work: str, kind: str, rows: int, columns: int, loss: str, outputs: int) -> None:
    given, features = table(random, kind, rows + NEW_ROWS, columns)
    all_targets = targets(random, features, loss, outputs)
    x, y = given[:rows], all_targets[:rows]
    lasso = {"problem.loss": "least-squares", "problem.regulariser": {"l1": LASSO}, "problem.l2": 0}
    own = partial(gossip.fit, x, y, lasso if loss == "lasso" else {"problem.loss": loss})
    others: dict[str, Call] = {name: partial(model.fit, x, y) for name, model in peers(kind, rows, columns, loss)}
    compare(work, own, others, lambda model: loss_of(model, loss, given[rows:], all_targets[rows:]))


def compare_predictions(random: Random, work: str, kind: str, rows: int, columns: int) -> None:
    given, features = table(random, kind, rows + NEW_ROWS, columns)
    x, y, new = given[:NEW_ROWS], targets(random, features[:NEW_ROWS], "logistic", 1), given[NEW_ROWS:]
    own, other = gossip.fit(x, y), next(peers(kind, rows, columns, "logistic"))[1].fit(x, y)
    compare(work, partial(own.predict_proba, new), {"scikit-learn": partial(other.predict_proba, new)}, lambda _: 0)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--threads", type=int, default=1)
    options = parser.parse_args()
    os.environ["OMP_NUM_THREADS"] = str(options.threads)
    threadpool_limits(options.threads)
    warnings.simplefilter("ignore")
    works: dict[str, Callable[[Random, str], None]] = {}
    for kind, rows, columns, loss, outputs in FITS:
        name = f"{loss}, {kind}, {rows:,} × {columns:,}"
        works[name] = partial(compare_fits, kind=kind, rows=rows, columns=columns, loss=loss, outputs=outputs)
    for kind, many, columns in PREDICTIONS:
        for rows in many, 1:
            works[f"predict, {kind}, {rows:,} × {columns:,}"] = partial(compare_predictions, kind=kind, rows=rows, columns=columns)
    subprocess.run([sys.executable, "-c", FIRST_CALL], cwd=Path(gossip.__file__).parents[1], check=True)
    print("| Work | Peer | CPU seconds | Ratio | Loss |\n|---|---|---|---|---|")
    for name, work in works.items():
        if re.search(options.only, name):
            work(np.random.default_rng(options.seed), name)


if __name__ == "__main__":
    main()
