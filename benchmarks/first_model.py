"""Measures the CPU time from a CSV file to a classifier: gossip new and gossip run, beside a script of scikit-learn.

Usage: first_model.py [tall] [wide] [--method dadao].
Both have one thread and the penalty of C = 1, and are scored on the same new rows.
It needs numpy, pandas, pyarrow and scikit-learn.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
from ahead import compiled_ahead

SHAPES = {"tall": (200_000, 50, 2), "wide": (5000, 512, 100)}
NEW_ROWS = 2000
SCRIPT = """import pandas as pd
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import log_loss
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler
rows, new = pd.read_csv("rows.csv", engine="pyarrow"), pd.read_csv("new.csv", engine="pyarrow")
y, truth = rows.pop("y"), new.pop("y")
print(log_loss(truth, make_pipeline(StandardScaler(), LogisticRegression(max_iter=5000)).fit(rows, y).predict_proba(new)))"""


def timed(folder: Path, *command: str) -> tuple[float, str]:
    """The CPU seconds of a command, and its output."""
    before = os.times()
    variables = os.environ | {"OMP_NUM_THREADS": "1", "DOTNET_PROCESSOR_COUNT": "1"}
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


def compare(gossip: str, folder: Path, name: str, method: list[str]) -> None:
    write(folder, *SHAPES[name])
    keys = ["--set", f"problem.l2={1 / SHAPES[name][0]}", "--set", "problem.test=new.csv"]
    new, _ = timed(folder, gossip, "new", "rows.csv", "--target", "y", *method, *keys, "--out", "e.yaml")
    run, _ = timed(folder, gossip, "run", "e.yaml", "--out", "run")
    theirs, loss = timed(folder, sys.executable, "-c", SCRIPT)
    summary = json.loads((folder / "run/summary.json").read_text())
    print(
        f"{name}: {new:.1f} + {run:.1f} s for {summary['gradients']} gradients, scikit-learn {theirs:.1f} s,",
        f"ratio {(new + run) / theirs:.2f}; test losses {summary['test_loss']:.4f} and {float(loss):.4f}",
        flush=True,
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tables", nargs="*", default=list(SHAPES))
    parser.add_argument("--method")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    for name in options.tables:
        with tempfile.TemporaryDirectory() as folder:
            compare(gossip, Path(folder), name, ["--method", options.method] if options.method else [])


if __name__ == "__main__":
    main()
