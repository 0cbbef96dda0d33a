"""The learner with its default keys, beside Vowpal Wabbit at its best: python benchmarks/held_out.py FOLDER

The folder has streams NAME.jsonl.gz, with the lines for /api/learn. Labels of 0 and 1 are classes, and others are numbers.
The manual's figures are of three tables of the UCI Machine Learning Repository, with a line for each row in the order of its source:
Bank Marketing (Moro, Rita and Cortez) without the call's duration; Online Shoppers Purchasing Intention (Sakar and Kastro) with its codes
as texts; and Seoul Bike Sharing Demand with the weekday for the date, and the hour as a text.
Both programs fit a linear model with an intercept, and predict each row before they learn it.
Vowpal Wabbit gets the best of all its settings below for each stream, in hindsight. It gets the numbers both raw and standardised.
The last stream is the generated, drifting one of service.py. It needs Linux.
"""

import argparse
import collections
import gzip
import json
import math
import re
import shlex
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ahead import compiled_ahead
from service import drifting_rows
from streams import loss_alone

Line = dict[str, Any]
# The default rule, the same with steps that do not fall, and a constant step without AdaGrad.
RULES = ("", "--power_t 0", "--normalized --invariant --power_t 0")
RATES = (0.003, 0.01, 0.03, 0.1, 0.25, 0.5, 1, 2, 4, 8, 16, 32)
SETTINGS = [
    *(f"{rule} -l {rate}".strip() for rule in RULES for rate in RATES),
    *(f"--ftrl --ftrl_alpha {rate}" for rate in (0.03, 0.1, 0.3, 1, 3, 10)),
    "--coin",
    "--pistol",
]


def standardised(lines: list[Line]) -> Iterator[Line]:
    """Each number by the mean and the deviation of its column up to its row."""
    moments: dict[str, tuple[int, float, float]] = collections.defaultdict(lambda: (0, 0.0, 0.0))

    def score(name: str, number: float) -> float:
        count, before, squares = moments[name]
        mean = before + (number - before) / (count + 1)
        squares += (number - before) * (number - mean)
        moments[name] = (count + 1, mean, squares)
        return (number - mean) / math.sqrt(squares / (count + 1)) if squares > 0 else 0

    for line in lines:
        yield line | {"x": {name: cell if isinstance(cell, str) else score(name, cell) for name, cell in line["x"].items()}}


def feature(name: str, cell: str | float) -> str:
    return re.sub(r"[\s:|]", "_", f"{name}={cell}") if isinstance(cell, str) else f"{name}:{cell:g}"


def losses_of_vw(vw: list[str], lines: list[Line], is_binary: bool) -> dict[str, float]:
    """The progressive loss of each setting. A numeric label is divided by its deviation, so that the same rates suit every stream."""
    unit = 1 if is_binary else statistics.pstdev(line["y"] for line in lines)
    losses = {}
    for form, rows in {"raw": lines, "standardised": list(standardised(lines))}.items():
        with tempfile.NamedTemporaryFile("w") as file:
            for row in rows:
                label = 2 * row["y"] - 1 if is_binary else row["y"] / unit
                print(label, "|", *(feature(name, cell) for name, cell in row["x"].items()), file=file)
            file.flush()
            for setting in SETTINGS:
                command = [*vw, "--loss_function", "logistic" if is_binary else "squared", "--data", file.name, *setting.split()]
                said = subprocess.run(command, capture_output=True, check=True, text=True)
                losses[f"{form}, {setting}"] = float(re.findall(r"average loss = (\S+)", said.stdout + said.stderr)[0]) * unit**2
    return {setting: loss for setting, loss in losses.items() if math.isfinite(loss)}


def compare(name: str, lines: list[Line], gossip: str, vw: list[str]) -> None:
    is_binary = {line["y"] for line in lines} == {0, 1}
    keys: dict[str, object] = {"loss": "logistic" if is_binary else "least-squares"}
    ours = loss_alone(gossip, keys, [json.dumps(line).encode() for line in lines]) / len(lines)
    theirs = losses_of_vw(vw, lines, is_binary)
    best, usual = min(theirs, key=lambda setting: theirs[setting]), theirs["raw, -l 0.5"]
    print(f"{name}: {ours:.5g}, {ours / theirs[best]:.2f} times the {theirs[best]:.5g} of '{best}'; defaults {usual:.5g}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--vw", default="vw", help="the command of Vowpal Wabbit, such as 'python -m vowpalwabbit'")
    options = parser.parse_args()
    gossip, vw = options.gossip or str(compiled_ahead()), shlex.split(options.vw)
    paths = sorted(options.folder.glob("*.jsonl.gz"))
    if not paths:
        parser.error(f"{options.folder}: found no file NAME.jsonl.gz")
    for path in paths:
        compare(path.name.partition(".")[0], [json.loads(line) for line in gzip.decompress(path.read_bytes()).splitlines()], gossip, vw)
    compare("drifting", [{"x": x, "y": y} for x, y in drifting_rows(30_000)], gossip, vw)


if __name__ == "__main__":
    main()
