"""What `predict` of `gossip.load` costs, beside scikit-learn's pipeline with an imputer and a scaler.

Usage: PYTHONPATH=python predict.py

It needs Linux, pandas and scikit-learn. Both sides take the same DataFrame, with a gap in one cell of twenty, on one thread of BLAS.
Gossip's CPU seconds are those of Python and of the process that holds the model. Neither side's first call counts.
"""

import os
import statistics
import tempfile
import time
from pathlib import Path
from typing import Any

import gossip
import numpy as np
import pandas
from sklearn.impute import SimpleImputer
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler
from threadpoolctl import threadpool_limits

ROWS, COLUMNS, TRAINING_ROWS = 200_000, 50, 2000
ROUNDS, SINGLE_ROWS = 9, 200


def cpu_seconds() -> float:
    """Of this process and its living children."""
    children = Path(f"/proc/self/task/{os.getpid()}/children").read_text().split()
    fields = [Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split() for child in children]
    return time.process_time() + sum(int(each[11]) + int(each[12]) for each in fields) / os.sysconf("SC_CLK_TCK")


def cost(model: Any, rows: Any, clock: Any) -> float:
    began = clock()
    model.predict(rows)
    return float(clock() - began)


def main() -> None:
    random = np.random.default_rng(1)
    numbers = random.normal(size=(ROWS, COLUMNS))
    labels = (numbers @ random.normal(size=COLUMNS) + random.logistic(size=ROWS) > 0).astype(int)[:TRAINING_ROWS]
    frame = pandas.DataFrame(np.where(random.random(numbers.shape) < 0.05, np.nan, numbers)).add_prefix("c")
    training = frame[:TRAINING_ROWS]
    keys = {"loss": "logistic", "l2": 1 / TRAINING_ROWS, "missing": "mean", "standardise": True, "bias": True, "free-intercept": True}
    experiment = {"purpose": "paper", "problem": {"data": (training, labels), **keys}, "graph": "ring:4", "method": "newton"}
    ours = gossip.load(gossip.run(experiment))
    theirs = make_pipeline(SimpleImputer(), StandardScaler(), LogisticRegression(tol=1e-8)).fit(training, labels)
    models = {"Gossip": ours, "scikit-learn": theirs}
    for name, model in models.items():
        model.predict(frame[:1])
        waits = [cost(model, frame[row : row + 1], time.perf_counter) for row in range(SINGLE_ROWS)]
        print(f"one row, {name}: median {1000 * statistics.median(waits):.2f} ms")
    print(f"largest difference of probabilities: {np.abs(ours.predict_proba(frame) - theirs.predict_proba(frame)).max():.1e}")
    rounds = [[cost(model, frame, cpu_seconds) for model in models.values()] for _ in range(ROUNDS)]
    own, other = (statistics.median(seconds) for seconds in zip(*rounds, strict=True))
    print(f"{ROWS} x {COLUMNS}: Gossip {own:.3f} CPU s, scikit-learn {other:.3f} CPU s, ratio {own / other:.2f}")


with tempfile.TemporaryDirectory() as folder, threadpool_limits(1):
    os.chdir(folder)
    main()
