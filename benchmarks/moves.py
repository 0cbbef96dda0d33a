"""Measures what a move of nodes costs a pool with large tables: python benchmarks/moves.py [--runs 3] [--rows 100000] [CASE ...]

file     one Parquet file of embeddings, softmax and whitening
folder   the same rows in a file for each node
network  a small network on the one file
program  a program that loads each node's rows with numpy

A process has eight nodes. A second one comes and takes four, and then gets SIGTERM. The figures are the CPU seconds of the first process
and its programs, from each change until it hosts its nodes again. The clocks nearly stand still. It needs Linux, numpy and pyarrow.
"""

import argparse
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import numpy as np
from ahead import compiled_ahead
from own_rows import write
from pool import ROOT, await_line, family, kill, spread

NODES, FEATURES, CLASSES = 8, 256, 10
HOSTED = "the members are setting up"
PROGRAM = """import gossip, numpy
class Node:
    def __init__(self, node): self.rows = numpy.load(f"node-{node}.npy").astype(float)
    def start(self): return numpy.zeros(self.rows.shape[1])
    def gradient(self, x, draw): return self.rows.T @ (self.rows @ x - 1) / len(self.rows)
    def measure(self, x): return numpy.mean((self.rows @ x - 1) ** 2) / 2
gossip.serve(Node)"""


def experiment_of(case: str, folder: Path, rows: int) -> dict[str, Any]:
    """Writes the data of a case."""
    sgd = {"name": "ad-psgd", "step-size": 0.01}
    if case == "program":
        shutil.copytree(ROOT / "python/gossip", Path(folder, "gossip"))
        (folder / "program.py").write_text(PROGRAM)
        for node in range(NODES):
            np.save(folder / f"node-{node}.npy", np.random.default_rng(node).standard_normal((rows // NODES, FEATURES), np.float32))
        return {"problem": {"loss": "process", "command": [sys.executable, "program.py"]}, "method": sgd}
    (folder / "rows").mkdir()
    files = NODES if case == "folder" else 1
    for k in range(files):
        write(folder / f"rows/part{k}.parquet", rows // files, FEATURES, CLASSES)
    data = {"data": "rows" if case == "folder" else "rows/part0.parquet", "standardise": True}
    if case == "network":
        return {"problem": {**data, "loss": "torch", "model": "mlp", "hidden": [16], "batch": 64}, "method": sgd}
    return {
        "problem": {**data, "loss": "softmax", "l2": 1e-4, "bias": True, "whiten": True},
        "method": {"name": "dadao", "constants": "auto"},
    }


def cpu_seconds(pid: int) -> float:
    """Those of a process and of its programs, also of those that have ended."""
    ticks = sum(int(field) for each in family(pid) for field in Path(f"/proc/{each}/stat").read_text().split()[13:17])
    return ticks / os.sysconf("SC_CLK_TCK")


def measure(gossip: str, case: str, folder: Path, rows: int, runs: int) -> None:
    common = {"purpose": "paper", "graph": f"ring:{NODES}", "stop": {"time": 1e9}, "cluster": {"min-time-scale": 1000}}
    (folder / "run.yaml").write_text(json.dumps(experiment_of(case, folder, rows) | common))
    log = folder / "a.log"
    shrinks, grows = [], []
    with contextlib.ExitStack() as stack:

        def start(name: str) -> subprocess.Popen[bytes]:
            command = [gossip, "node", "run.yaml", "--nodes", "any", "--name", name, "--out", "out", "--verbose"]
            lines = stack.enter_context((folder / f"{name}.log").open("a"))
            process = stack.enter_context(subprocess.Popen(command, cwd=folder, stdout=lines, stderr=lines))
            stack.callback(kill, process)
            return process

        def cost(deal: str, said: int) -> float:
            await_line(log, deal, said)
            began = cpu_seconds(first.pid)
            await_line(log, f"(?s){deal}.*{HOSTED}", said)
            seconds = cpu_seconds(first.pid) - began
            await_line(log, f"(?s){deal}.*{HOSTED}.*continues", said)
            return seconds

        first = start("a")
        await_line(log, "continues")
        for run in range(runs):
            said, second = len(log.read_text()), start(f"b{run}")
            shrinks.append(cost("pool: a has nodes 0-3", said))
            said = len(log.read_text())
            second.terminate()
            grows.append(cost("pool: a has nodes 0-7", said))
    print(f"{case}: from eight nodes to four: {spread(shrinks)}; from four to eight: {spread(grows)}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", default=["file", "folder", "network", "program"])
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--rows", type=int, default=100_000)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    for case in options.cases:
        with tempfile.TemporaryDirectory() as folder:
            measure(options.gossip or str(compiled_ahead()), case, Path(folder), options.rows, options.runs)


if __name__ == "__main__":
    main()
