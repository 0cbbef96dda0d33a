"""The learner on a file beside live lines, on unlike nodes, and at single moments: python benchmarks/learner.py [FOLDER]

file: the loss of one pass over a file that `gossip new` has described, over that of the same rows as live lines, without the first row.
    The tables are a generated one with thirty text columns, and the streams NAME.jsonl.gz of FOLDER that have one value in each column.
graph: the regret of sixteen learners on a ring after 16,000 rounds without drift, where the nodes' means differ.
moments: predicted over true positives of the same 300 rows after every 1,000 labels, in the second half of a stream that never changes.
weak: the loss over the base rate's on rows of forty words, for several strengths of the signal. The saved model is scored on new rows.
wide: rows of 120 words in a CPU second, over Vowpal Wabbit's, which reads its own format. Both write predictions, and start-up is left out.
It needs numpy and pandas.
"""

import argparse
import gzip
import itertools
import json
import resource
import shlex
import statistics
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
        ours = regret(gossip, folder, {"name": "sea-omd", "schedule": schedule, "optimism": "average"})
        plain = regret(gossip, folder, {"name": "ogd", "schedule": schedule})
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


def texts(count: int, length: int, vocabulary: int, strength: float, level: float) -> list[tuple[int, list[int]]]:
    """Labels of a logistic model, and their words. The k-th word is about as frequent as 1/k, and its effect has a given deviation."""
    chance = np.random.default_rng(1)
    effects = chance.normal(0, strength, vocabulary + 1)
    often = np.cumsum(1 / np.arange(20, vocabulary + 20))
    rows = [np.unique(1 + np.searchsorted(often, often[-1] * chance.random(length))) for _ in range(count)]
    return [(int(chance.random() < 1 / (1 + np.exp(level - effects[words].sum()))), words.tolist()) for words in rows]


def log_loss(chances: Any, labels: Any) -> float:
    return float(-np.log(np.where(labels, chances, 1 - chances)).mean())


def compare_with_base_rate(gossip: Path, folder: Path, count: int = 2500) -> None:
    ratios = []
    for strength, level in itertools.product((0, 0.06, 0.12, 0.5), (0, 2, 3.5)):
        rows = texts(3 * count, 40, 2000, strength, level)
        for name, part in ("rows.svm", rows[:count]), ("new.svm", rows[count:]):
            (folder / name).write_text("".join(f"{y} {':1 '.join(map(str, sorted({*words, 2001})))}:1\n" for y, words in part))
        (folder / "weak.yaml").unlink(missing_ok=True)
        call(gossip, folder, ["new", "rows.svm", "--method", "sea-omd", "--out", "weak.yaml"])
        call(gossip, folder, ["run", "weak.yaml", "--out", "weak", "--set", "record.predictions=true"])
        call(gossip, folder, ["score", "weak", "new.svm", "--out", "scores.csv"])
        first = pd.read_csv(folder / "weak/predictions.csv").head(count)
        known, new = (first["target"] > 0).to_numpy(), np.array([y for y, _ in rows[count:]])
        running = (np.cumsum(known) - known + 0.5) / np.arange(1, count + 1)
        of_pass = first["loss"].mean() / log_loss(running, known)
        of_model = log_loss(pd.read_csv(folder / "scores.csv")["score"], new) / log_loss(known.mean(), new)
        ratios.append((of_pass, of_model))
        print(f"strength {strength:4}, {known.mean():4.0%} positives: first pass {of_pass:.3f}, saved model {of_model:.3f}", flush=True)
    print("loss over the base rate's at worst: first pass {:.3f}, saved model {:.3f}".format(*np.max(ratios, axis=0)), flush=True)


def cpu_seconds(command: list[str], folder: Path, file: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open(folder / file) as lines:
        subprocess.run(command, cwd=folder, stdin=lines, capture_output=True, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def compare_speeds(gossip: Path, folder: Path, vw: list[str], count: int = 20_000) -> None:
    """The seconds of five passes over the lines, less those of one, are the seconds of four passes without start-up."""
    rows = texts(count, 130, 30_000, 0.12, 0)
    own = "".join(json.dumps({"x": {"w": [f"w{word}" for word in words]}, "y": y}, separators=(",", ":")) + "\n" for y, words in rows)
    theirs = "".join(f"{2 * y - 1} | w{' w'.join(map(str, words))}\n" for y, words in rows)
    experiment = {"problem": {"stream": {"input": "stdin", "loss": "logistic"}, "bias": True}, "method": "sea-omd"}
    (folder / "wide.yaml").write_text(json.dumps(experiment))

    def speed(command: list[str], text: str) -> float:
        (folder / "short").write_text(text)
        (folder / "long").write_text(5 * text)
        return 4 * count / statistics.median(cpu_seconds(command, folder, "long") - cpu_seconds(command, folder, "short") for _ in range(3))

    ours = speed([str(gossip), "run", "wide.yaml", "--out", "wide"], own)
    peer = speed([*vw, "--quiet", "--loss_function", "logistic", "--data", "/dev/stdin", "--predictions", "vw.txt"], theirs)
    print(f"rows of wide text in a CPU second: {ours:,.0f}, Vowpal Wabbit {peer:,.0f}, {ours / peer:.2f} times", flush=True)


def main() -> None:
    parts = ["file", "graph", "moments", "weak", "wide"]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, nargs="?", help="real streams of numbers, or of two classes")
    parser.add_argument("--only", nargs="+", choices=parts, default=parts)
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--vw", default="vw", help="the command of Vowpal Wabbit, such as 'python -m vowpalwabbit'")
    options = parser.parse_args()
    gossip = (options.gossip or compiled_ahead()).resolve()
    with tempfile.TemporaryDirectory() as scratch:
        if "file" in options.only:
            compare_files(gossip, Path(scratch), options.folder)
        if "graph" in options.only:
            compare_on_graph(gossip, Path(scratch))
        if "weak" in options.only:
            compare_with_base_rate(gossip, Path(scratch))
        if "wide" in options.only:
            compare_speeds(gossip, Path(scratch), shlex.split(options.vw))
        for seed in range(1, 6) if "moments" in options.only else ():
            measure_moments(gossip, Path(scratch), seed)


if __name__ == "__main__":
    main()
