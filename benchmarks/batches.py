"""DADAO beside ad-psgd on minibatches: python benchmarks/batches.py [--batch 32] [--time 1000] [--seeds 1]

Each table gets the file of `gossip new --method dadao` on a ring of eight, and every method draws the same number of rows.
The figure is the fraction of the first excess loss that is left in the last tenth of the run, as a median over the seeds.
ad-psgd runs with a constant step and with a falling one, and the better of the two counts. It needs numpy and pandas.
"""

import argparse
import subprocess
import tempfile
from pathlib import Path

import numpy as np
import pandas as pd
from ahead import compiled_ahead

DATA = Path(__file__).resolve().parent.parent / "examples/data"
METHODS = ("{name: dadao, constants: auto}", "{name: dadao, constants: tuned, falling-mu: true}", "ad-psgd", "{name: ad-psgd, decay: 1}")


def write_skewed_counts(path: Path) -> None:
    """A few rows are far longer than all others, as in counts of words."""
    random = np.random.default_rng(0)
    counts = random.lognormal(0, 1, (4000, 30)) * (random.random((4000, 30)) < 0.3)
    scores = (counts - counts.mean(0)) @ random.normal(0, 0.7, 30) + random.logistic(size=4000)
    pd.DataFrame(counts.round(3)).add_prefix("c").assign(y=1 * (scores > 0)).to_csv(path, index=False)


def excess_left(gossip: str, file: Path, changes: list[str]) -> float:
    with tempfile.TemporaryDirectory() as out:
        options = [word for change in changes for word in ("--set", change)]
        subprocess.run([gossip, "run", file, "--out", out, *options], check=True, capture_output=True)
        rows = pd.read_csv(f"{out}/metrics.csv")
    excess = rows["suboptimality"]
    return float(excess[rows["time"] > 0.9 * rows["time"].max()].mean() / excess[0])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--batch", type=int, default=32)
    parser.add_argument("--time", type=int, default=1000)
    parser.add_argument("--seeds", type=int, default=1)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    keys = [f"problem.batch={options.batch}", f"stop.time={options.time}", f"record={{every: {options.time / 50}, optimum: always}}"]
    with tempfile.TemporaryDirectory() as folder:
        write_skewed_counts(Path(folder, "counts.csv"))
        tables = (
            ("skewed counts", Path(folder, "counts.csv"), "y", "logistic"),
            ("breast cancer", DATA / "breast_cancer.csv", "benign", "logistic"),
            ("least squares, breast cancer", DATA / "breast_cancer.csv", "worst_radius", "least-squares"),
            ("digits", DATA / "digits.csv", "digit", "softmax"),
        )
        for name, data, target, loss in tables:
            file = Path(folder, f"{target}.yaml")
            new = [gossip, "new", str(data), "--target", target, "--method", "dadao", "--network", "ring:8", "--out", str(file)]
            # All methods get the same objective and columns; l2 is 1/N for the N training rows.
            problem = {"loss": loss, "test": 0.2, "l2": f"{1 / round(0.8 * len(pd.read_csv(data))):.6e}", "whiten": "true"}
            new += [f"--set=problem.{key}={value}" for key, value in problem.items()]
            subprocess.run(new, check=True, capture_output=True)
            auto, tuned, constant, falling = (
                float(np.median([excess_left(gossip, file, [*keys, f"method={method}", f"seed={k + 1}"]) for k in range(options.seeds)]))
                for method in METHODS
            )
            opponent = min(constant, falling)
            print(f"{name}: auto {auto:.2g}; tuned {tuned:.2g}; ad-psgd {opponent:.2g}; ratio {auto / opponent:.2f}", flush=True)


if __name__ == "__main__":
    main()
