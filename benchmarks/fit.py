"""What `gossip.fit` costs, beside scikit-learn's pipeline with an imputer and a scaler.

Usage: PYTHONPATH=python fit.py

It needs Linux, pandas and scikit-learn. Both sides fit the same DataFrame, with a gap in one cell of twenty, on one thread of BLAS.
Gossip's CPU seconds are those of Python and of all processes that the call starts. Neither side's first call counts.
"""

import resource
import statistics
from collections.abc import Callable
from typing import Any

import gossip
import numpy as np
import pandas
from sklearn.impute import SimpleImputer
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler
from threadpoolctl import threadpool_limits

ROWS, COLUMNS = 200_000, 50
ROUNDS = 7


def cpu_seconds() -> float:
    """Of this process and of its children that have ended."""
    usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


def cost(fit: Callable[[], Any]) -> float:
    """The model is dropped, so that the process which holds it ends and is counted."""
    began = cpu_seconds()
    fit()
    return cpu_seconds() - began


def main() -> None:
    random = np.random.default_rng(1)
    numbers = random.normal(size=(ROWS, COLUMNS))
    labels = (numbers @ random.normal(size=COLUMNS) + random.logistic(size=ROWS) > 0).astype(int)
    frame = pandas.DataFrame(np.where(random.random(numbers.shape) < 0.05, np.nan, numbers)).add_prefix("c")
    fits: list[Callable[[], Any]] = [
        lambda: gossip.fit(frame, labels),
        lambda: make_pipeline(SimpleImputer(), StandardScaler(), LogisticRegression()).fit(frame, labels),
    ]
    ours, theirs = (fit().predict_proba(frame) for fit in fits)
    print(f"largest difference of probabilities: {np.abs(ours - theirs).max():.1e}")
    rounds = [[cost(fit) for fit in fits] for _ in range(ROUNDS)]
    own, other = (statistics.median(seconds) for seconds in zip(*rounds, strict=True))
    print(f"{ROWS} x {COLUMNS}: Gossip {own:.2f} CPU s, scikit-learn {other:.2f} CPU s, ratio {own / other:.1f}")


with threadpool_limits(1):
    main()
