"""What the identity of a run adds to a whole command on a million rows.

Usage: identity.py GOSSIP [EARLIER_GOSSIP]

A simulation takes its identity only for a checkpoint, so a run with one stands beside a run without any.
A process of a cluster always takes it, so it stands beside another build of the program, if one is given.
"""

import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np

ROUNDS = 5
NODES = 4
# An earlier build may not know `purpose: paper`, so its keys are written out.
EXPERIMENT = f"""
problem: {{ loss: least-squares, data: tables, l2: 1, bias: false, missing: refuse, dates: text }}
clients: {{ weights: uniform }}
graph: ring:{NODES}
method: {{ name: dadao, constants: paper }}
stop: {{ time: 100 }}
"""


def write_inputs(folder: Path) -> None:
    (folder / "run.yaml").write_text(EXPERIMENT)
    (folder / "tables").mkdir()
    random = np.random.default_rng(1)
    for node in range(NODES):
        np.savetxt(folder / "tables" / f"{node}.csv", random.normal(size=(1_000_000 // NODES, 11)), fmt="%.4f", delimiter=",")


def measure_seconds(command: list[str], folder: Path) -> float:
    shutil.rmtree(folder / "out", ignore_errors=True)
    began = time.perf_counter()
    subprocess.run([*command, "--out", "out"], cwd=folder, check=True, capture_output=True)
    return time.perf_counter() - began


def print_ratio(title: str, command: list[str], yardstick: list[str], folder: Path) -> None:
    ratios = [measure_seconds(command, folder) / measure_seconds(yardstick, folder) for _ in range(ROUNDS)]
    print(f"{title}: {statistics.median(ratios):.3f} ({min(ratios):.3f} to {max(ratios):.3f})", flush=True)


def main() -> None:
    gossip, *earlier = (str(Path(program).resolve()) for program in sys.argv[1:])
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        write_inputs(folder)
        run = [gossip, "run", "run.yaml"]
        print_ratio("a simulation with a checkpoint, over one without", [*run, "--set", "checkpoint.every=60"], run, folder)
        node = ["node", "run.yaml", "--replicas", "1", "--replica", "0"]
        for other in earlier:
            print_ratio("a job, over the other build's", [gossip, *node], [other, *node], folder)


if __name__ == "__main__":
    main()
