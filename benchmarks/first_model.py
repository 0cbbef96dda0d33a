"""Measures the CPU time from a CSV file to a classifier: gossip new and gossip run, beside a script of scikit-learn.

Usage: first_model.py [tall] [wide] [--method dadao] [--one-thread].
Both have their default threads and the penalty of C = 1, and are scored on the same new rows.
The times are medians of --runs turns. With the default method, it fails where a ratio misses its goal.
It needs numpy, pandas, pyarrow and scikit-learn.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
from ahead import compiled_ahead

SHAPES = {"tall": (200_000, 50, 2), "wide": (5000, 512, 100)}
GOALS = {"tall": 1.0, "wide": 1.5}
NEW_ROWS = 2000
ONE_THREAD = {"OMP_NUM_THREADS": "1", "DOTNET_PROCESSOR_COUNT": "1"}
SCRIPT = """import pandas as pd
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import log_loss
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler
rows, new = pd.read_csv("rows.csv", engine="pyarrow"), pd.read_csv("new.csv", engine="pyarrow")
y, truth = rows.pop("y"), new.pop("y")
print(log_loss(truth, make_pipeline(StandardScaler(), LogisticRegression(max_iter=5000)).fit(rows, y).predict_proba(new)))"""


def timed(folder: Path, has_one_thread: bool, *command: str) -> tuple[float, str]:
    """The CPU seconds of a command, and its output."""
    before = os.times()
    variables = os.environ | (ONE_THREAD if has_one_thread else {})
    done = subprocess.run(command, cwd=folder, env=variables, check=True, capture_output=True, text=True, stdin=subprocess.DEVNULL)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system, done.stdout


def write(folder: Path, rows: int, columns: int, classes: int) -> None:
    """Correlated columns, whose spectrum falls as that of embeddings does."""
    random = np.random.default_rng(columns)
    turn = np.linalg.qr(random.normal(size=(columns, columns)))[0] / np.arange(1, columns + 1)[:, None] ** 0.6
    y = random.integers(classes, size=rows + NEW_ROWS)
    x = (0.17 * random.normal(size=(classes, columns))[y] + random.normal(size=(len(y), columns))) @ turn
    table = np.column_stack([x, y])
    header = ",".join([*(f"x{k}" for k in range(columns)), "y"])
    for name, part in ("rows.csv", table[:rows]), ("new.csv", table[rows:]):
        np.savetxt(folder / name, part, fmt="%.5f," * columns + "c%02d", header=header, comments="")


def compare(gossip: str, folder: Path, name: str, options: argparse.Namespace) -> float:
    """Prints the times of both sides, and returns their ratio."""
    write(folder, *SHAPES[name])
    method = ["--method", options.method] if options.method else []
    keys = ["--set", f"problem.l2={1 / SHAPES[name][0]}", "--set", "problem.test=new.csv"]
    turns = []
    for turn in range(options.runs):
        new, _ = timed(folder, options.one_thread, gossip, "new", "rows.csv", "--target", "y", *method, *keys, "--out", f"{turn}.yaml")
        run, _ = timed(folder, options.one_thread, gossip, "run", f"{turn}.yaml", "--out", f"run{turn}")
        theirs, loss = timed(folder, options.one_thread, sys.executable, "-c", SCRIPT)
        turns.append((new, run, theirs))
    new, run, theirs = (statistics.median(seconds) for seconds in zip(*turns, strict=True))
    summary = json.loads((folder / "run0/summary.json").read_text())
    print(
        f"{name}: {new:.1f} + {run:.1f} s for {summary['gradients']} gradients, scikit-learn {theirs:.1f} s,",
        f"ratio {(new + run) / theirs:.2f}; test losses {summary['test_loss']:.4f} and {float(loss):.4f}",
        flush=True,
    )
    return float((new + run) / theirs)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tables", nargs="*", default=list(SHAPES))
    parser.add_argument("--method")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--one-thread", action="store_true", help="give each side one thread")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    missed = []
    for name in options.tables:
        with tempfile.TemporaryDirectory() as folder:
            ratio = compare(gossip, Path(folder), name, options)
        if ratio > GOALS[name] and not options.method and not options.one_thread:
            missed.append(f"the {name} table misses its goal of {GOALS[name]}")
    sys.exit("; ".join(missed) or None)


if __name__ == "__main__":
    main()
