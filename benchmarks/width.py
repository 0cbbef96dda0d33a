"""Measures whole commands on large files, each beside the fastest program that does the same.

Usage: width.py [--only PATTERN] [--seed N] [--scale X] [--runs N] [--alone] [--keep FOLDER] [--gossip PROGRAM]
A ratio is of CPU seconds, each the median of --runs turns. The memory is the peak of a command, or the sum of a pool's peaks.
The result of each side is printed too: a loss, an error, or a coefficient of Cox's model. It fails where a ratio misses its goal.
It needs Linux, numpy, scipy, polars and scikit-learn. Some peers are vowpalwabbit, liblinear-train, and R with survival and data.table.
A peer that is missing is reported, and left out.
"""

import argparse
import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import chdir
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from ahead import compiled_ahead
from ports import free_ports

HERE = Path(__file__).resolve().parent
Command = list[str]


@dataclass(frozen=True)
class Side:
    """A program's way to a result. The steps follow each other, and the commands of one step run at once."""

    steps: list[list[Command]]
    result: Callable[[str], object] = lambda output: "-"


@dataclass(frozen=True)
class Contest:
    ours: Side
    peers: dict[str, Side] = field(default_factory=dict)


@dataclass(frozen=True)
class Cost:
    cpu: float
    megabytes: float
    result: object


def run_at_once(commands: list[Command]) -> tuple[float, float, str]:
    """The CPU seconds and the megabytes of some commands together, and what the first has printed."""
    logs = [Path(f"{k}.log") for k in range(len(commands))]
    processes = []
    for command, log in zip(commands, logs, strict=True):
        with log.open("w") as output:
            processes.append(subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT))
    ends = [os.wait4(process.pid, 0) for process in processes]
    for (_, status, _), log in zip(ends, logs, strict=True):
        if status != 0:
            raise ChildProcessError(log.read_text()[-300:].strip())
    usages = [usage for _, _, usage in ends]
    return sum(usage.ru_utime + usage.ru_stime for usage in usages), sum(usage.ru_maxrss for usage in usages) / 1024, logs[0].read_text()


def measure(side: Side, runs: int) -> Cost:
    turns = []
    for _ in range(runs):
        shutil.rmtree("out", ignore_errors=True)
        seconds, megabytes, outputs = zip(*(run_at_once(step) for step in side.steps), strict=True)
        turns.append((sum(seconds), max(megabytes)))
    cpu, peak = (statistics.median(figures) for figures in zip(*turns, strict=True))
    return Cost(cpu, peak, side.result(outputs[-1]))


def of_run(name: str) -> Any:
    return json.loads(Path("out", name).read_text())


def last_number(output: str) -> float:
    return float(output.split()[-1])


def python_peer(*arguments: object) -> Side:
    return Side([[[sys.executable, str(HERE / "width_peers.py"), *map(str, arguments)]]], last_number)


def r_peer(code: str) -> Side:
    return Side([[["Rscript", "-e", f"rows <- data.table::fread('t.csv'); {code}"]]], last_number)


@dataclass(frozen=True)
class Contests:
    """Each method writes the inputs of a row into the current folder, and returns the sides."""

    gossip: str
    seed: int
    scale: float

    def write(self, kind: str, name: str, rows: int, columns: int) -> int:
        """Returns the scaled number of rows. Another process writes them, since a child's peak memory starts from its parent's."""
        rows = max(1000, round(self.scale * rows))
        subprocess.run([sys.executable, HERE / "width_inputs.py", kind, name, str(rows), str(columns), str(self.seed)], check=True)
        return rows

    def run_of(self, result: Callable[[], object], **keys: object) -> Side:
        Path("e.yaml").write_text(json.dumps({"purpose": "paper"} | keys))
        return Side([[[self.gossip, "run", "e.yaml", "--out", "out"]]], lambda _: result())

    def first_model(self, name: str) -> Contest:
        self.write("classes", name, 500_000, 40)
        ours = Side([[[self.gossip, "run", name, "--target", "y", "--out", "out"]]], lambda _: of_run("summary.json")["loss"])
        return Contest(ours, {"polars and scikit-learn": python_peer("fit", name)})

    def libsvm(self) -> Contest:
        rows = self.write("words", "t.svm", 150_000, 100_000)
        problem = {"data": "t.svm", "loss": "logistic", "l2": 1 / rows}
        method = {"name": "lbfgs", "tolerance": rows**0.25 / 2}
        ours = self.run_of(lambda: of_run("summary.json")["loss"], problem=problem, graph="ring:8", method=method)
        peers = {f"LIBLINEAR -s {solver}": Side([[["liblinear-train", "-q", "-s", solver, "t.svm", "t.model"]]]) for solver in "07"}
        return Contest(ours, peers)

    def reading(self, name: str) -> Contest:
        self.write("classes", name, 500_000, 40)
        return Contest(Side([[[self.gossip, "data", name]]]), {"polars": Side(python_peer("read", name).steps)})

    def scoring(self) -> Contest:
        self.write("classes", "few.csv", 2000, 20)
        self.write("classes", "t.csv", 500_000, 20)
        run_at_once([[self.gossip, "new", "few.csv", "--purpose", "estimates", "--out", "e.yaml"]])
        run_at_once([[self.gossip, "run", "e.yaml", "--out", "model"]])
        ours = Side([[[self.gossip, "score", "model", "t.csv", "--out", "ours.csv"]]])
        return Contest(ours, {"polars": Side(python_peer("score", "t.csv").steps)})

    def learner(self) -> Contest:
        self.write("lines", "t.csv", 300_000, 20)
        problem = {"stream": {"file": "t.csv", "loss": "logistic"}, "bias": True, "standardise": True}
        ours = self.run_of(lambda: of_run("summary.json")["loss"], problem=problem, method="sea-omd")
        vw = ["vw"] if shutil.which("vw") else [sys.executable, "-m", "vowpalwabbit"]
        command = [*vw, "--data", "t.vw", "--loss_function", "logistic"]
        theirs = Side([[command]], lambda output: float(re.findall(r"average loss = ([\d.]+)", output)[0]))
        return Contest(ours, {"Vowpal Wabbit": theirs})

    def dadao(self) -> Contest:
        self.write("shards", "rows.npz", 16 * 2000, 300)
        problem = {"data": "rows.npz", "loss": "logistic", "l2": 0.1}
        keys = {"problem": problem, "graph": "edges.txt", "method": "dadao", "stop": {"time": 300}, "record": {"optimum": "always"}}
        ours = self.run_of(lambda: of_run("summary.json")["relative_squared_distance"], **keys)
        return Contest(ours, {"a numpy loop": python_peer("dadao", 300)})

    def pool(self) -> Contest:
        self.write("classes", "t.parquet", 500_000, 40)
        run_at_once([[self.gossip, "new", "t.parquet", "--network", "pool", "--out", "e.yaml"]])
        members = [[self.gossip, "node", "e.yaml", "--nodes", "any", "--out", "out", "--port", str(port)] for port in free_ports(3)]
        ours = Side([members], lambda _: of_run("summary.json")["loss"])
        return Contest(ours, {"polars and scikit-learn": python_peer("fit", "t.parquet")})

    def standard_errors(self) -> Contest:
        self.write("classes", "t.csv", 300_000, 40)
        problem = {"data": "t.csv", "loss": "logistic", "bias": True}
        ours = self.run_of(lambda: of_run("summary.json")["fit"]["deviance"], problem=problem, graph="ring:8", method="newton")
        return Contest(ours, {"R": r_peer("cat(summary(glm(y ~ ., binomial, rows))$deviance)")})

    def cox(self) -> Contest:
        self.write("survivals", "t.csv", 200_000, 30)
        problem = {"data": "t.csv", "loss": "cox", "time": "days", "target": "died"}
        keys = {"problem": problem, "graph": "ring:8", "method": "newton"}
        ours = self.run_of(lambda: of_run("model.json")["outputs"][0]["coefficients"]["c0"], **keys)
        return Contest(ours, {"R": r_peer("library(survival); cat(coef(coxph(Surv(days, died) ~ ., rows))[1])")})

    def small_run(self) -> Contest:
        self.write("classes", "t.csv", 2000, 10)
        problem = {"data": "t.csv", "loss": "logistic", "bias": True}
        return Contest(self.run_of(lambda: of_run("summary.json")["loss"], problem=problem, graph="ring:8", method="newton"))

    def with_goals(self) -> dict[str, tuple[Callable[[], Contest], float | None]]:
        return {
            "a CSV file to a model": (partial(self.first_model, "t.csv"), 0.4),
            "a Parquet file to a model": (partial(self.first_model, "t.parquet"), 0.4),
            "a LIBSVM file to a model": (self.libsvm, 0.5),
            "reading a CSV file": (partial(self.reading, "t.csv"), 1),
            "reading a Parquet file": (partial(self.reading, "t.parquet"), 1),
            "scoring a CSV file": (self.scoring, 1),
            "the learner on a file": (self.learner, 1),
            "DADAO on large nodes": (self.dadao, 0.6),
            "a pool of three": (self.pool, 1.2),
            "standard errors": (self.standard_errors, 0.25),
            "Cox's model": (self.cox, 0.25),
            "a small run": (self.small_run, None),
        }


def fastest(peers: dict[str, Side], runs: int) -> tuple[str, Cost] | None:
    costs = {}
    for name, side in peers.items():
        try:
            costs[name] = measure(side, runs)
        except (ChildProcessError, FileNotFoundError) as error:
            print(f"{name} is left out: {error}", file=sys.stderr)
    return min(costs.items(), key=lambda each: each[1].cpu, default=None)


def compare(work: str, contest: Contest, options: argparse.Namespace) -> float | None:
    """Prints a row of the table, and returns its ratio; None without a peer."""
    ours = measure(contest.ours, options.runs)
    peer = None if options.alone else fastest(contest.peers, options.runs)
    costs = [ours, peer[1]] if peer else [ours]
    ratio = ours.cpu / peer[1].cpu if peer else None
    cells = [
        work,
        peer[0] if peer else "-",
        " / ".join(f"{cost.cpu:.2f}" for cost in costs),
        f"{ratio:.2f}" if ratio else "-",
        " / ".join(f"{cost.megabytes:.0f}" for cost in costs),
        " / ".join(f"{cost.result:.6g}" if isinstance(cost.result, float) else str(cost.result) for cost in costs),
    ]
    print(f"| {' | '.join(cells)} |", flush=True)
    return ratio


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--scale", type=float, default=1, help="a factor of the number of rows; the goals hold from 1 on")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--alone", action="store_true", help="run no peers")
    parser.add_argument("--keep", type=Path, help="a folder that keeps the inputs of each row, as for a profile")
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    os.environ |= dict.fromkeys(["OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS"], "1")
    contests = Contests(str((options.gossip or compiled_ahead()).resolve()), options.seed, options.scale)
    print("| Work | Peer | CPU seconds | Ratio | Megabytes | Result |\n|---|---|---|---|---|---|")
    missed = []
    for work, (prepare, goal) in contests.with_goals().items():
        if not re.search(options.only, work):
            continue
        with tempfile.TemporaryDirectory() as temporary:
            folder = (options.keep or Path(temporary)) / re.sub(r"\W+", "-", work)
            folder.mkdir(parents=True)
            with chdir(folder):
                ratio = compare(work, prepare(), options)
        if ratio and goal and ratio > goal and options.scale >= 1:
            missed.append(f"{work} misses its goal of {goal}")
    sys.exit("; ".join(missed) or None)


if __name__ == "__main__":
    main()
