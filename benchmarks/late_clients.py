"""Holds asynchronous FedAvg with latest models against FedBuff, where clients are many or late: python benchmarks/late_clients.py

All methods get the same rows, clients, local steps and simulated time.
A figure is the loss above the pooled fit's, in the last fifth of a run.
FedBuff has a buffer of a quarter of the clients at work, the best of three server step sizes, and identical or estimated weights.
The settings with many clients need --adult, the Adult table with the label y. It needs numpy and pandas.
"""

import argparse
import itertools
import json
import subprocess
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from ahead import compiled_ahead
from federated import LATEST, ROOT, run

RATES = (0.5, 1, 2)
DIGITS = {"loss": "softmax", "data": str(ROOT / "examples/data/digits.csv"), "scale": 16, "bias": True, "l2": 1e-3}
ADULT = {"loss": "logistic", "target": "y", "missing": "indicator", "standardise": True, "bias": True, "l2": 1e-4}
ADULT_UNUSED = ["site", "fnlwgt", "country", "education"]
UNLIKE = {"kind": "dirichlet", "alpha": 0.1}


@dataclass
class Setting:
    problem: dict[str, Any]
    clients: dict[str, Any]
    at_work: int
    local: dict[str, Any]
    end: float
    rows: Any = None
    """The table that the problem reads as rows.csv, if it does."""
    seeds: int = 1


def late(round_times: list[float], split: object, end: float) -> Setting:
    clients = {"count": len(round_times), "round-times": round_times}
    return Setting({**DIGITS, "split": split}, clients, len(round_times), {"steps": 5, "step-size": 0.1}, end)


def many(adult: Path, count: int, at_work: int) -> Setting:
    problem = {**ADULT, "data": str(adult.resolve()), "drop": ADULT_UNUSED, "split": "iid"}
    clients = {"count": count, "round-times": "F80", "distribution": "log-normal"}
    return Setting(problem, clients, at_work, {"steps": 3, "step-size": 0.03}, 100)


def some(at_work: int, round_times: object, end: float) -> Setting:
    clients = {"count": 100, "round-times": round_times, "distribution": "log-normal"}
    return Setting({**DIGITS, "split": UNLIKE}, clients, at_work, {"steps": 5, "step-size": 0.1}, end)


def settings(adult: Path | None) -> dict[str, Setting]:
    chosen = {
        "speeds-1:100": late(np.geomspace(1, 0.01, 20).round(5).tolist(), UNLIKE, 20),
        "one-100-times-slower": late([100.0] + [1.0] * 19, UNLIKE, 300),
        "one-never-answers": late([1e5] + [1.0] * 19, "iid", 200),
    }
    for at_work in (25, 50, 75):
        chosen[f"digits-{at_work}-of-100"] = some(at_work, "F80", 100)
        chosen[f"digits-{at_work}-spread"] = some(at_work, np.geomspace(1, 0.01, 100).round(6).tolist(), 40)
    for count, at_work in ((100, 10), (100, 25), (1000, 20), (1000, 250), (10000, 100)) if adult else ():
        chosen[f"{at_work}-of-{count}"] = many(Path(str(adult)), count, at_work)
    return chosen


def rules(setting: Setting) -> dict[str, dict[str, Any]]:
    """Latest models, and all variants of FedBuff, which has no SCAFFOLD."""
    limit = {"concurrency": setting.at_work} if setting.at_work < setting.clients["count"] else {}
    plain = {key: value for key, value in setting.local.items() if key != "correction"}
    fedbuff = {"name": "fedbuff", "buffer": max(2, setting.at_work // 4), "clients": "continue", "local": plain, **limit}
    methods: dict[str, dict[str, Any]] = {"latest": {**LATEST, "local": setting.local, **limit}}
    for weights, rate in itertools.product(("identical", "estimated"), RATES):
        methods[f"{weights} weights at the rate {rate}"] = {**fedbuff, "aggregation-weights": weights, "server-step-size": rate}
    return methods


def pooled_loss(gossip: Path, folder: Path, experiment: dict[str, Any]) -> float:
    """The least loss of all rows; 0 for a network, whose least loss nobody knows."""
    if experiment["problem"]["loss"] == "torch":
        return 0
    first = run(gossip, folder, {**experiment, "stop": {"rounds": 1}, "record": {"optimum": "always"}}).iloc[0]
    return float(first["loss"] - first["suboptimality"])


def excess_losses(gossip: Path, folder: Path, setting: Setting) -> Any:
    """The loss of each rule above the pooled fit's."""
    methods = rules(setting)
    experiment = {
        "purpose": "paper",
        "plugins": [str(ROOT / "benchmarks/Slowdown.cs")] if setting.clients.get("distribution") == "slowdown" else [],
        "problem": setting.problem,
        "clients": setting.clients,
        "method": methods["latest"],
        "stop": {"time": setting.end},
        "record": {"every": setting.end / 30, "optimum": "never"},
    }
    if setting.rows is not None:
        setting.rows.to_csv(folder / "rows.csv", index=False)
    least = pooled_loss(gossip, folder, experiment)
    variants = {"rule": {label: {"method": method} for label, method in methods.items()}}
    (folder / "sweep.yaml").write_text(
        json.dumps({"experiment": experiment, "variants": variants, "seeds": setting.seeds, "measure": "loss"})
    )
    subprocess.run(
        [gossip, "sweep", "sweep.yaml", "--out", "sweep", "--threads", "1", "--fresh"], cwd=folder, capture_output=True, check=True
    )
    curves = pd.read_csv(folder / "sweep/curves.csv")
    return curves[curves["time"] >= 0.8 * setting.end].groupby("rule")["center"].mean() - least


def compare(description: str | None, settings_of: Callable[[Path | None], dict[str, Setting]]) -> None:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--adult", type=Path)
    parser.add_argument("--only", nargs="+", help="the names of some settings")
    arguments = parser.parse_args()
    gossip = (arguments.gossip or compiled_ahead()).resolve()
    ratios = []
    for name, setting in settings_of(arguments.adult).items():
        if arguments.only and name not in arguments.only:
            continue
        with tempfile.TemporaryDirectory() as folder:
            losses = excess_losses(gossip, Path(folder), setting)
        latest, others = losses["latest"], losses.drop("latest")
        ratios.append(latest / others.min())
        print(f"{name:36} latest models {latest:.2e}, FedBuff {others.min():.2e} with {others.idxmin()}: {ratios[-1]:.2f}", flush=True)
    above = sum(ratio > 1.2 for ratio in ratios)
    print(f"excess loss over FedBuff's: worst {max(ratios):.2f}, median {np.median(ratios):.2f}, {above} of {len(ratios)} above 1.2")


if __name__ == "__main__":
    compare(__doc__, settings)
