"""Measures what the ends of stages cost on many nodes in real time: python benchmarks/stages.py [--runs 3] [24 32]

One process hosts a torus with so many nodes on a side, and fits five coefficients for 30 units of time. The figures are the whole
command's CPU seconds and peak memory, with adaptive constants over tuned ones, which have no stages. It needs numpy.
"""

import argparse
import json
import os
import subprocess
import tempfile
from pathlib import Path

import numpy as np
from ahead import compiled_ahead

ROWS_OF_NODE = 20


def cost(gossip: str, folder: str, side: int, constants: str) -> tuple[float, float]:
    """The CPU seconds and the megabytes of one run."""
    experiment = {
        "purpose": "paper",
        "problem": {"data": "rows.npy", "loss": "least-squares", "l2": 0.1},
        "graph": f"torus:{side}x{side}",
        "method": {"name": "dadao", "constants": constants},
        "stop": {"time": 30},
        "record": {"every": 10},
    }
    Path(folder, "run.yaml").write_text(json.dumps(experiment))
    with tempfile.TemporaryDirectory() as out:
        command = [gossip, "node", f"{folder}/run.yaml", "--nodes", f"0-{side * side - 1}", "--out", out]
        _, status, usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).pid, 0)
    if status != 0:
        raise SystemExit(f"the run with {constants} constants has failed")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sides", nargs="*", type=int, default=[24, 32])
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    random = np.random.default_rng(1)
    for side in options.sides:
        with tempfile.TemporaryDirectory() as folder:
            features = random.standard_normal((ROWS_OF_NODE * side * side, 5))
            np.save(f"{folder}/rows.npy", np.c_[features, features.sum(1) + random.standard_normal(len(features))])
            pairs = [[cost(gossip, folder, side, constants) for constants in ("tuned", "adaptive")] for _ in range(options.runs)]
        tuned, adaptive = np.median(pairs, 0)
        cpu, memory = adaptive / tuned
        print(
            f"{side * side} nodes: CPU {adaptive[0]:.1f} s over {tuned[0]:.1f} s, {cpu:.2f}; "
            f"memory {adaptive[1]:.0f} MB over {tuned[1]:.0f} MB, {memory:.2f}",
            flush=True,
        )


if __name__ == "__main__":
    main()
