#!/usr/bin/env python3
"""One pass of sea-omd with its defaults over a table with two classes, beside Vowpal Wabbit with its defaults, in turns.

The table is a CSV file with a header, such as Adult of the UCI Machine Learning Repository. Both programs get its raw columns and an
intercept. The loss is the mean logistic loss of each row before the update. CPU seconds are those of the whole process, as a median.
A run on the first 100 rows shows what each program needs to start and to write its results.
"""

import argparse
import csv
import gzip
import json
import re
import resource
import shlex
import statistics
import subprocess
import tempfile
from pathlib import Path

from ahead import compiled_ahead


def read_rows(path: Path, dropped: list[str]) -> list[dict[str, str]]:
    with gzip.open(path, "rt") if path.suffix == ".gz" else path.open() as lines:
        return [{name: cell for name, cell in row.items() if name not in dropped} for row in csv.DictReader(lines)]


def feature(name: str, cell: str) -> str:
    """A cell as Vowpal Wabbit reads it: a number, or the indicator of a text."""
    try:
        return f"{name}:{float(cell):g}"
    except ValueError:
        return re.sub(r"[\s:|]", "_", f"{name}={cell}")


def write_inputs(rows: list[dict[str, str]], target: str, folder: Path) -> None:
    with (folder / "rows.csv").open("w", newline="") as table:
        writer = csv.DictWriter(table, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
    positive = max(row[target] for row in rows)
    with (folder / "rows.vw").open("w") as lines:
        for row in rows:
            features = " ".join(feature(name, cell) for name, cell in row.items() if name != target)
            lines.write(f"{1 if row[target] == positive else -1} | {features}\n")
    problem = {"stream": {"file": "rows.csv", "loss": "logistic"}, "target": target, "bias": True, "missing": "indicator"}
    (folder / "run.yaml").write_text(json.dumps({"purpose": "paper", "problem": problem, "method": "sea-omd"}))


def timed(command: list[str], folder: Path) -> tuple[float, str]:
    """The CPU seconds of a command, and all that it prints."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, done.stdout + done.stderr


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("table", type=Path)
    parser.add_argument("--target", default="y")
    parser.add_argument("--drop", nargs="*", default=[], help="columns that are no features")
    parser.add_argument("--vw", default="vw", help="the command of Vowpal Wabbit, such as 'python -m vowpalwabbit'")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()
    gossip = [options.gossip or str(compiled_ahead()), "run", "run.yaml", "--out", "out"]
    vw = [*shlex.split(options.vw), "--data", "rows.vw", "--loss_function", "logistic"]
    rows = read_rows(options.table, options.drop)
    with tempfile.TemporaryDirectory() as whole, tempfile.TemporaryDirectory() as few:
        write_inputs(rows, options.target, Path(whole))
        write_inputs(rows[:100], options.target, Path(few))
        turns = [[timed(command, Path(folder)) for folder in (whole, few) for command in (gossip, vw)] for _ in range(options.runs)]
        summary = json.loads((Path(whole) / "out" / "summary.json").read_text())
    ours, theirs, our_start, their_start = (statistics.median(turn[k][0] for turn in turns) for k in range(4))
    their_loss = float(re.findall(r"average loss = ([\d.]+)", turns[-1][1][1])[0])
    learning = f"learning alone takes {summary['seconds']:.2f} s on the clock"
    print(f"sea-omd        mean loss {summary['loss']:.4f}, {ours:.2f} CPU seconds, {our_start:.2f} on 100 rows; {learning}")
    print(f"Vowpal Wabbit  mean loss {their_loss:.4f}, {theirs:.2f} CPU seconds, {their_start:.2f} on 100 rows")


if __name__ == "__main__":
    main()
