"""The model of `gossip run TABLE --target y` beside scikit-learn's usual pipeline, on held-out rows of real tables.

Usage: defaults.py --gossip PROGRAM FOLDER. `tables.R` writes such folders. The losses are squares, or the log-loss of classes.
"""

import argparse
import subprocess
import tempfile
from pathlib import Path

import numpy as np
import pandas as pd
from sklearn.compose import make_column_selector, make_column_transformer
from sklearn.impute import SimpleImputer
from sklearn.linear_model import LogisticRegression, Ridge
from sklearn.metrics import log_loss, mean_squared_error
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import OneHotEncoder, StandardScaler

HELD_OUT = 0.25


def loss_of_peer(training: pd.DataFrame, new: pd.DataFrame, has_classes: bool) -> float:
    columns = make_column_transformer(
        (make_pipeline(SimpleImputer(), StandardScaler()), make_column_selector(dtype_include="number")),
        (OneHotEncoder(handle_unknown="ignore"), make_column_selector(dtype_exclude="number")),
    )
    model = make_pipeline(columns, LogisticRegression(max_iter=2000) if has_classes else Ridge())
    model.fit(training.drop(columns="y"), training.y)
    if has_classes:
        return float(log_loss(new.y, model.predict_proba(new), labels=model.classes_))
    return float(mean_squared_error(new.y, model.predict(new)))


def loss_of_gossip(gossip: str, folder: Path, new: pd.DataFrame, classes: list[str]) -> tuple[float, list[str]]:
    """Returns the loss of the files in a folder, and the notes of the run. Only whole numbers are said to be amounts."""
    are_whole = not classes and bool((new.y % 1 == 0).all())
    answer = ["--set", "problem.loss=least-squares"] if are_whole else []
    said = call(gossip, folder, "run", "training.csv", "--target", "y", "--out", "run", *answer)
    call(gossip, folder, "score", "run", "new.csv", "--out", "scores.csv")
    scores = pd.read_csv(folder / "scores.csv")
    notes = [line for line in said.splitlines() if line.startswith(("note:", "warning:"))]
    if not classes:
        return float(mean_squared_error(new.y, scores.prediction)), notes
    chances = scores.filter(like="score").to_numpy()
    if len(classes) > 2:
        return float(log_loss(new.y, chances, labels=classes)), notes
    positive = scores.prediction[chances[:, 0].argmax()] if chances.max() > 0.5 else set(classes).difference(scores.prediction).pop()
    return float(log_loss(new.y == positive, chances[:, 0])), notes


def call(gossip: str, folder: Path, *words: str) -> str:
    done = subprocess.run([gossip, *words], cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(done.stderr)
    return done.stdout + done.stderr


def compare(gossip: str, table: Path, splits: int) -> tuple[float, list[str]]:
    """Returns the ratio of the mean losses over some splits, and the notes of the last run."""
    rows = pd.read_csv(table)
    cells = pd.read_csv(table, dtype=str, keep_default_na=False)
    classes = [] if pd.api.types.is_numeric_dtype(rows.y) else sorted(rows.y.unique())
    ours, theirs = 0.0, 0.0
    notes: list[str] = []
    for seed in range(splits):
        is_new = np.random.default_rng(seed).random(len(rows)) < HELD_OUT
        with tempfile.TemporaryDirectory() as folder:
            cells[~is_new].to_csv(Path(folder, "training.csv"), index=False)
            cells[is_new].to_csv(Path(folder, "new.csv"), index=False)
            loss, notes = loss_of_gossip(gossip, Path(folder), rows[is_new], classes)
        ours += loss
        theirs += loss_of_peer(rows[~is_new], rows[is_new], bool(classes))
    return ours / theirs, notes


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--gossip", required=True)
    parser.add_argument("--splits", type=int, default=3)
    parser.add_argument("folder", type=Path)
    given = parser.parse_args()
    ratios = []
    for table in sorted(given.folder.glob("*.csv")):
        ratio, notes = compare(given.gossip, table, given.splits)
        ratios.append(ratio)
        print(f"{table.stem:20} {ratio:.3f}", *notes, sep="\n  ", flush=True)
    print(f"worst {max(ratios):.3f}, geometric mean {np.exp(np.mean(np.log(ratios))):.3f}")


if __name__ == "__main__":
    main()
