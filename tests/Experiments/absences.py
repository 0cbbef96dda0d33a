"""Replays a trace of absences in plain numpy: absences.py FOLDER. It prints the figures that Recorded_absences.cs compares, as JSON."""

import json
import sys
from pathlib import Path

import numpy as np

folder = Path(sys.argv[1])
trace = np.loadtxt(folder / "trace.csv", delimiter=",", skiprows=1)
targets = np.loadtxt(folder / "nodes.csv", delimiter=",")[:, 1:]
n = len(targets)


def is_away(node: int, time: float) -> bool:
    return bool(((trace[:, 0] == node) & (trace[:, 1] <= time) & (time < trace[:, 2])).any())


def ad_psgd(step: float) -> list[float]:
    """The models on the losses |x - target|²/2, after those events of a run without absences whose nodes are there."""
    x = np.zeros_like(targets)
    for line in (folder / "events.csv").read_text().splitlines()[1:]:
        time, _, *names = line.rstrip(",").split(",")
        nodes = [int(name) for name in names]
        if not any(is_away(node, float(time)) for node in nodes):
            x[nodes] = x[nodes].mean(0) if len(nodes) == 2 else x[nodes] - step * (x[nodes] - targets[nodes])
    return x.ravel().tolist()


def end_of_gradient(node: int, time: float) -> float:
    """A gradient needs one unit of time in which its node is there."""
    work = 1.0
    borders = np.unique(trace[trace[:, 0] == node, 1:])
    for border in borders[borders > time]:
        if not is_away(node, time):
            if time + work <= border:
                break
            work -= border - time
        time = border
    return time + work


def rounds_on_ring(rounds: int) -> float:
    """When the last node is done. Each takes its gradient, and then waits for both neighbours."""
    done = np.zeros(n)
    for _ in range(rounds):
        done = np.array([end_of_gradient(node, time) for node, time in enumerate(done)])
        done = np.max([done, np.roll(done, 1), np.roll(done, -1)], axis=0)
    return float(done.max())


print(json.dumps({"models": ad_psgd(0.1), "simulated_time": [rounds_on_ring(30)]}))
