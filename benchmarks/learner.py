"""The learner on a file beside live lines, on unlike nodes, and at single moments: python benchmarks/learner.py [FOLDER]

file: the loss of one pass over a file that `gossip new` has described, over that of the same rows as live lines, without the first row.
    The tables are a generated one with thirty text columns, and the streams NAME.jsonl.gz of FOLDER that have one value in each column.
graph: the regret of sixteen learners on a ring after 16,000 rounds without drift, where the nodes' means differ.
moments: predicted over true positives of the same 300 rows after every 1,000 labels, in the second half of a stream that never changes.
It needs numpy and pandas.
"""

import argparse
import gzip
import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from ahead import compiled_ahead

Line = dict[str, Any]


def call(gossip: Path, folder: Path, words: list[str], lines: list[Line] | None = None) -> None:
    text = "\n".join(json.dumps(line) for line in lines or [])
    subprocess.run([gossip, *words], cwd=folder, input=text, text=True, capture_output=True, check=True)


def play(gossip: Path, folder: Path, keys: dict[str, Any], lines: list[Line]) -> Any:
    """The predictions of the service's learner, which standard input has too."""
    experiment = {"problem": {"stream": {"input": "stdin", "hash-bits": 20, **keys}, "bias": True}, "method": "sea-omd"}
    (folder / "live.yaml").write_text(json.dumps(experiment))
    call(gossip, folder, ["run", "live.yaml", "--out", "live"], lines)
    return pd.read_csv(folder / "live/predictions.csv")


def wide_table() -> list[Line]:
    chance = np.random.default_rng(1)
    numbers, texts = chance.normal(size=(1000, 10)).round(2), chance.integers(10, size=(1000, 30))
    effects = chance.normal(0, 2, (30, 10))[np.arange(30), texts].sum(1)
    targets = 200 + numbers @ chance.normal(0, 10, 10) + effects + chance.normal(0, 8, 1000)
    table = pd.DataFrame(numbers).add_prefix("x").join(pd.DataFrame(texts).add_prefix("c").map("t{}".format))
    return [{"x": x, "y": y} for x, y in zip(table.to_dict("records"), targets, strict=True)]


def file_over_lines(gossip: Path, folder: Path, lines: list[Line]) -> float:
    table = pd.DataFrame([line["x"] | {"y": line["y"]} for line in lines])
    loss = "logistic" if table["y"].nunique() == 2 else "least-squares"
    table.to_csv(folder / "rows.csv", index=False)
    (folder / "file.yaml").unlink(missing_ok=True)
    keys = [f"problem.stream.loss={loss}", "problem.stream.passes=1", "problem.stream.order=file", "record.predictions=true"]
    call(gossip, folder, ["new", "rows.csv", "--method", "sea-omd", "--out", "file.yaml", "--set", keys[0]])
    call(gossip, folder, ["run", "file.yaml", "--out", "file", *(word for key in keys for word in ("--set", key))])
    of_file = pd.read_csv(folder / "file/predictions.csv")
    return float(of_file["loss"][1:].mean() / play(gossip, folder, {"loss": loss}, lines)["loss"][1:].mean())


def compare_files(gossip: Path, folder: Path, streams: Path | None) -> None:
    tables = {"wide table": wide_table()}
    for path in sorted(streams.glob("*.jsonl.gz")) if streams else []:
        tables[path.name] = [json.loads(line) for line in gzip.decompress(path.read_bytes()).splitlines()]
    for name, lines in tables.items():
        print(f"{name:20} loss on a file over that on live lines: {file_over_lines(gossip, folder, lines):.4f}", flush=True)


def regret(gossip: Path, folder: Path, method: dict[str, str]) -> float:
    experiment = {
        "problem": {"stream": {"kind": "iid", "loss": "quadratic", "sigma": 0.05, "heterogeneity": 0.5}},
        "graph": "ring:16",
        "method": method,
        "stop": {"rounds": 16_000},
    }
    (folder / "graph.yaml").write_text(json.dumps(experiment))
    call(gossip, folder, ["run", "graph.yaml", "--out", "graph"])
    return float(pd.read_csv(folder / "graph/metrics.csv")["regret"].iloc[-1])


def compare_on_graph(gossip: Path, folder: Path) -> None:
    for schedule in "synchronous", "asynchronous":
        ours, plain = (regret(gossip, folder, {"name": name, "schedule": schedule}) for name in ("sea-omd", "ogd"))
        print(f"{schedule:13} regret on unlike nodes: sea-omd {ours:.2f}, ogd {plain:.2f}, {ours / plain:.2f} times", flush=True)


def measure_moments(gossip: Path, folder: Path, seed: int) -> None:
    chance = np.random.default_rng(seed)
    numbers = chance.normal(size=(40_300, 4)).round(2)
    truth = 1 / (1 + np.exp(4 - numbers @ [0.8, -0.6, 0.4, 0]))
    rows = [{"x": dict(zip("abcd", x, strict=True)), "y": int(chance.random() < p)} for x, p in zip(numbers.tolist(), truth, strict=True)]
    lines: list[Line] = []
    for count, row in enumerate(rows[300:], 1):
        lines.append(row)
        if count > 20_000 and count % 1000 == 0:
            lines += [{"x": probe["x"]} for probe in rows[:300]]
    answers = play(gossip, folder, {"loss": "logistic"}, lines)
    ratios = answers["prediction"][answers["target"].isna()].to_numpy().reshape(-1, 300).sum(1) / truth[:300].sum()
    print(f"seed {seed}, {truth.mean():.1%} positives: predicted over true from {ratios.min():.2f} to {ratios.max():.2f}", flush=True)


def main() -> None:
    parts = ["file", "graph", "moments"]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, nargs="?", help="real streams of numbers, or of two classes")
    parser.add_argument("--only", nargs="+", choices=parts, default=parts)
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = (options.gossip or compiled_ahead()).resolve()
    with tempfile.TemporaryDirectory() as scratch:
        if "file" in options.only:
            compare_files(gossip, Path(scratch), options.folder)
        if "graph" in options.only:
            compare_on_graph(gossip, Path(scratch))
        for seed in range(1, 6) if "moments" in options.only else ():
            measure_moments(gossip, Path(scratch), seed)


if __name__ == "__main__":
    main()
