"""Measures what a move of nodes costs a pool with large tables: python benchmarks/moves.py [--runs 3] [--rows 100000] [CASE ...]

file     one Parquet file of embeddings, softmax and whitening
folder   the same rows in a file for each node
network  a small network on the one file
program  a program that loads each node's rows with numpy

Two processes share eight nodes. The second gets SIGTERM, and the first takes its nodes. Then the second comes again. The figures are the
seconds that the pool gives as the cost of each change. It needs Linux, numpy, pyarrow and an idle machine.
"""

import argparse
import contextlib
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import numpy as np
from ahead import compiled_ahead
from own_rows import write
from pool import ROOT, await_line, kill, spread

NODES, FEATURES, CLASSES = 8, 256, 10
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
        shutil.copy(ROOT / "python/gossip.py", folder)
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
    return {"problem": {**data, "loss": "softmax", "l2": 1e-4, "bias": True, "whiten": True}, "method": {"name": "dadao", "constants": "auto"}}


def measure(gossip: str, case: str, folder: Path, rows: int, runs: int) -> None:
    (folder / "run.yaml").write_text(json.dumps({**experiment_of(case, folder, rows), "graph": f"ring:{NODES}", "stop": {"time": 1e9}}))
    log = folder / "log"
    costs: dict[str, list[float]] = {"went": [], "came": []}
    with contextlib.ExitStack() as stack:
        lines = stack.enter_context(log.open("a"))

        def start(name: str) -> subprocess.Popen[bytes]:
            command = [gossip, "node", "run.yaml", "--nodes", "any", "--name", name, "--out", "out"]
            process = stack.enter_context(subprocess.Popen(command, cwd=folder, stdout=lines, stderr=lines))
            stack.callback(kill, process)
            return process

        start("a")
        await_line(log, f"{NODES} of {NODES} nodes")
        for run in range(runs):
            for change in "came", "went":
                said = len(log.read_text())
                if change == "came":
                    second = start(f"b{run}")
                else:
                    second.terminate()
                pattern = rf"b{run} {change}, which cost ([\d.]+) s"
                await_line(log, pattern, said)
                costs[change].append(float(re.findall(pattern, log.read_text())[0]))
    print(f"{case}: a machine goes: {spread(costs['went'])}; a machine comes: {spread(costs['came'])}", flush=True)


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
