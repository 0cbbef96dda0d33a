"""Holds asynchronous FedAvg with latest models against FedBuff, where clients are many or late: python benchmarks/late_clients.py

All methods get the same rows, clients, local steps and simulated time. A loss is the mean over the last tenth of a run.
FedBuff has a buffer of a quarter of the clients at work, and the best of three server step sizes.
The settings with many clients need --adult, the Adult table with the label y. It needs numpy and pandas.
"""

import argparse
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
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
    local: dict[str, float]
    end: float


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


def loss(gossip: Path, folder: Path, setting: Setting, method: dict[str, Any]) -> float:
    limit = {"concurrency": setting.at_work} if setting.at_work < setting.clients["count"] else {}
    experiment = {
        "problem": setting.problem,
        "clients": setting.clients,
        "method": {**method, **limit, "local": setting.local},
        "stop": {"time": setting.end},
        "record": {"every": setting.end / 40, "optimum": "never"},
    }
    return float(run(gossip, folder, experiment)["loss"].tail(4).mean())


def fedbuff(setting: Setting, rate: float) -> dict[str, Any]:
    size = max(2, setting.at_work // 4)
    return {"name": "fedbuff", "buffer": size, "clients": "continue", "aggregation-weights": "identical", "server-step-size": rate}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--adult", type=Path)
    arguments = parser.parse_args()
    gossip = (arguments.gossip or compiled_ahead()).resolve()
    ratios = []
    with tempfile.TemporaryDirectory() as folder:
        for name, setting in settings(arguments.adult).items():
            latest = loss(gossip, Path(folder), setting, LATEST)
            best, rate = min((loss(gossip, Path(folder), setting, fedbuff(setting, rate)), rate) for rate in RATES)
            ratios.append(latest / best)
            print(f"{name:22} latest models {latest:.4f}, FedBuff {best:.4f} at the rate {rate}: {ratios[-1]:.3f}", flush=True)
    print(f"loss over FedBuff's: worst {max(ratios):.3f}, median {np.median(ratios):.3f}")


if __name__ == "__main__":
    main()
