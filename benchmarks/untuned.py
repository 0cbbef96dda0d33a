"""The comparison of late_clients.py on sixteen harder settings: python benchmarks/untuned.py --adult adult.csv

Clients differ much in size, or the slow ones hold a class of their own, or they slow down in mid-run. Two settings train a network,
and compare whole losses. Eight need --adult, the Adult table with the columns of ADULT_COLUMNS. It needs numpy, pandas and the .NET SDK.
"""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from federated import ROOT, Array
from late_clients import Setting, compare

ADULT_COLUMNS = ["age", "eduyears", "marital", "sex", "gain", "hours", "y"]
OF_ROWS = {"data": "rows.csv", "client-column": "client"}
DIGITS = {**OF_ROWS, "loss": "softmax", "target": "digit", "scale": 16, "bias": True, "l2": 1e-2}
ADULT = {**OF_ROWS, "loss": "logistic", "target": "y", "standardise": True, "bias": True, "l2": 1e-3}
NETWORK = {**OF_ROWS, "loss": "torch", "model": "mlp", "hidden": [24], "target": "digit", "scale": 16}
SHORT = {"steps": 4, "step-size": 0.05}
SCAFFOLD = {**SHORT, "correction": "scaffold"}
BATCHES = {"steps": 5, "batch": 16, "step-size": 0.1}


def zipf(count: int, power: float = 1) -> Array:
    return np.arange(1.0, count + 1) ** -power


def dealt(table: Any, label: str, sizes: Array, alpha: float) -> Any:
    """Each client gets rows by its size, and a mixture of the labels from a Dirichlet law. It gets at least one row."""
    chance, labels = np.random.default_rng(1), table[label].unique()
    wishes = (chance.dirichlet([alpha] * len(labels), len(sizes)) + 1e-9) * sizes[:, None]
    owners = np.zeros(len(table), int)
    for k, value in enumerate(labels):
        rows = np.flatnonzero(table[label] == value)
        owners[rows] = chance.choice(len(sizes), len(rows), p=wishes[:, k] / wishes[:, k].sum())
    owners[chance.choice(len(table), len(sizes), replace=False)] = np.arange(len(sizes))
    return table.assign(client=owners)


def sorted_by(table: Any, label: str, count: int) -> Any:
    return table.sort_values(label, kind="stable").assign(client=np.arange(len(table)) * count // len(table))


def steady(count: int, slow: int = 0, factor: float = 1) -> dict[str, Any]:
    """Clients with round times around 1, of which the last ones are slower by a factor."""
    times = np.random.default_rng(2).uniform(0.7, 1.3, count)
    times[count - slow :] *= factor
    return {"count": count, "weights": "samples", "round-times": times.round(3).tolist()}


def noisy(count: int) -> dict[str, Any]:
    return {**steady(count), "distribution": "log-normal"}


def slowing(first: int, length: int, factor: float) -> dict[str, Any]:
    return {**steady(20), "distribution": "slowdown", "slowed": 4, "first": first, "length": length, "factor": factor}


def on_digits() -> dict[str, Setting]:
    digits = pd.read_csv(ROOT / "examples/data/digits.csv")
    by_digit = sorted_by(digits, "digit", 20)
    return {
        "zipf-20-of-100-digits": Setting(DIGITS, noisy(100), 20, SHORT, 120, dealt(digits, "digit", zipf(100, 1.2), 0.3), seeds=2),
        "two-digits-20-times-slower": Setting(DIGITS, steady(20, 4, 20), 20, SHORT, 200, by_digit),
        "two-digits-20-times-slower-10-of-20": Setting(DIGITS, steady(20, 4, 20), 10, SHORT, 200, by_digit),
        "slow-down": Setting(DIGITS, slowing(10, 10**6, 8), 20, SHORT, 120, by_digit),
        "slow-down-much": Setting(DIGITS, slowing(10, 10**6, 25), 20, SHORT, 120, by_digit),
        "away-and-back": Setting(DIGITS, slowing(60, 1, 40), 20, SHORT, 160, by_digit),
        "network-8-of-80": Setting(NETWORK, noisy(80), 8, BATCHES, 40, dealt(digits, "digit", zipf(80, 0.7), 0.3), seeds=2),
        "network-slow-labels": Setting(NETWORK, steady(10, 2, 8), 10, BATCHES, 40, sorted_by(digits, "digit", 10)),
    }


def on_adult(path: Path) -> dict[str, Setting]:
    adult = pd.get_dummies(pd.read_csv(path, nrows=4000)[ADULT_COLUMNS], dtype=int, drop_first=True)
    by_label, by_zipf = sorted_by(adult, "y", 20), dealt(adult, "y", zipf(200), 1)
    half_in_one, equal = dealt(adult, "y", np.array([49] + [1] * 49), 2), dealt(adult, "y", np.ones(100), 0.3)
    by_size = {**noisy(40), "round-times": (40 * zipf(40) / zipf(40).sum()).round(3).tolist()}
    return {
        "zipf-10-of-200": Setting(ADULT, noisy(200), 10, SHORT, 300, by_zipf, seeds=2),
        "half-in-one-5-of-50": Setting(ADULT, noisy(50), 5, SHORT, 300, half_in_one, seeds=2),
        "large-are-slow-10-of-40": Setting(ADULT, by_size, 10, SHORT, 300, dealt(adult, "y", zipf(40), 1), seeds=2),
        "positives-10-times-slower": Setting(ADULT, steady(20, 5, 10), 20, SHORT, 300, by_label),
        "positives-10-times-slower-10-of-20": Setting(ADULT, steady(20, 5, 10), 10, SHORT, 300, by_label),
        "scaffold-zipf-10-of-200": Setting(ADULT, noisy(200), 10, SCAFFOLD, 300, by_zipf, seeds=2),
        "scaffold-10-of-100": Setting(ADULT, noisy(100), 10, {**SCAFFOLD, "step-size": 0.15}, 300, equal, seeds=2),
        "scaffold-positives-slower": Setting(ADULT, steady(20, 5, 10), 20, SCAFFOLD, 300, by_label),
    }


if __name__ == "__main__":
    compare(__doc__, lambda adult: on_digits() | (on_adult(adult) if adult else {}))
