"""Holds asynchronous FedAvg with latest models against FedAvg: python benchmarks/federated.py [simulated] [fashion] [gloo] [tuned]

simulated: the simulated time to the loss that fedavg ends with, over fedavg's time, without and with Nesterov's momentum.
    Two of the six settings need --adult, a table with the columns of ADULT_NUMBERS and ADULT_TEXTS, and the label y.
fashion: the test accuracy of softmax over the last third of twenty units of time, each method with its best step size.
gloo: real seconds of four processes, one five times slower, over those of FedAvg on PyTorch's gloo. Both take five local steps of
    the same size. A step sleeps for most of its time, so two cores can stand for four machines. Starting the processes is not counted.
tuned: that race in simulated seconds, with each side's best step size and number of local steps. All-reduce also gets its best momentum,
    Nesterov's or Polyak's, and its best step of the server. It may let the slow client take fewer, longer steps. Messages take no time.
It needs numpy, pandas and PyTorch. 'benchmarks/run.sh 9 server' measures the server's processor time.
"""

import argparse
import gzip
import itertools
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from ahead import compiled_ahead
from numpy.typing import NDArray

Array = NDArray[Any]
ROOT = Path(__file__).resolve().parent.parent
LATEST = {"name": "async-fedavg", "combine": "latest-models"}
ADULT_NUMBERS, ADULT_TEXTS = ["age", "eduyears", "gain", "loss", "hours"], ["marital", "occupation", "sex"]
L2 = 0.001
STEP_SECONDS, LOCAL_STEPS, STEP_SIZE, ROUNDS = (0.01, 0.01, 0.01, 0.05), 5, 0.05, 60


@dataclass
class Setting:
    data: str
    loss: str
    split: str
    round_times: Array
    end: float
    distribution: str = "fixed"
    local: dict[str, float] = field(default_factory=dict)


HEAVY_TAIL = np.exp(statistics.NormalDist().quantiles(100)[::-2])
SETTINGS = [
    Setting("digits", "softmax", "sorted", np.linspace(5, 1, 10), 100),
    Setting("digits", "softmax", "dirichlet", np.linspace(5, 1, 50), 40, local={"steps": 5, "step-size": 0.1}),
    Setting("adult", "logistic", "iid", HEAVY_TAIL, 60, "exponential"),
    Setting("adult", "logistic", "sorted", np.linspace(5, 1, 500), 40),
    Setting("generated", "least-squares", "sorted", np.array([20] + [1] * 9), 30),
    Setting("digits", "torch", "sorted", np.linspace(5, 1, 10), 50, local={"steps": 5, "batch": 16}),
]


def table(name: str, adult: Path | None = None) -> Array:
    """The rows of a data set, with the label last."""
    if name == "digits":
        digits = pd.read_csv(ROOT / "examples/data/digits.csv")
        return np.column_stack([digits.drop(columns="digit") / 16, digits["digit"]])
    if name == "adult":
        people = pd.read_csv(str(adult), nrows=3000)
        numbers = people[ADULT_NUMBERS]
        return np.column_stack([(numbers - numbers.mean()) / numbers.std(), pd.get_dummies(people[ADULT_TEXTS]), people["y"]])
    normal = np.random.default_rng(1).normal(size=(400, 4))
    return np.column_stack([normal[:, :3], normal @ [1, -0.5, 0.2, 1]])


def run(gossip: Path, folder: Path, experiment: dict[str, Any], command: str = "run") -> Any:
    """The measurements of a run."""
    (folder / "run.yaml").write_text(json.dumps({"purpose": "paper"} | experiment))
    ended = subprocess.run([gossip, *command.split(), "run.yaml", "--out", "out"], cwd=folder, capture_output=True, text=True, check=False)
    if ended.returncode != 0 and "diverged" not in ended.stderr:
        sys.exit(ended.stderr)
    return pd.read_csv(folder / "out/metrics.csv")


def time_ratio(curve: Array, rival: Array, goal: float = -np.inf) -> float:
    """Both have rows of time and loss. The time from which a curve stays below a loss, over the rival's time to it.

    The loss is the goal, or else the lowest that both reach.
    """
    goal = max(goal, rival[:, 1].min(), curve[-1, 1])
    last_above = np.flatnonzero(curve[:, 1] > goal)[-1]
    return float(curve[last_above + 1, 0] / rival[np.argmax(rival[:, 1] <= goal), 0])


def simulate(gossip: Path, folder: Path, setting: Setting, method: dict[str, str]) -> Array:
    is_network = setting.loss == "torch"
    model = {"model": "mlp", "hidden": [32]} if is_network else {"bias": True, "l2": L2}
    split = {"kind": "dirichlet", "alpha": 0.1} if setting.split == "dirichlet" else setting.split
    times = (setting.round_times / setting.round_times.max()).round(5).tolist()
    experiment = {
        "problem": {"loss": setting.loss, "data": "rows.csv", "split": split, **model},
        "clients": {"count": len(times), "round-times": times, "distribution": setting.distribution},
        "method": {**method, "local": setting.local},
        "stop": {"time": setting.end},
        "record": {"every": 0.5, "optimum": "never", **({"one-process": False} if is_network else {})},
    }
    return np.array(run(gossip, folder, experiment)[["time", "loss"]])


def compare_simulated(gossip: Path, folder: Path, adult: Path | None) -> None:
    ratios = []
    for setting in SETTINGS:
        if setting.data == "adult" and adult is None:
            print("a setting is left out: it needs --adult")
            continue
        np.savetxt(folder / "rows.csv", table(setting.data, adult), fmt="%.5g", delimiter=",")
        latest = simulate(gossip, folder, setting, LATEST)
        rivals = [simulate(gossip, folder, setting, {"name": "fedavg", "server": server}) for server in ("plain", "nesterov")]
        ratios.append([time_ratio(latest, rival) for rival in rivals])
        print(f"{setting.data}, {setting.loss}, {len(setting.round_times)} clients, {setting.split}: {np.round(ratios[-1], 2)}", flush=True)
    for name, column in zip(("fedavg", "fedavg with Nesterov's momentum"), np.transpose(ratios), strict=True):
        print(f"time over that of {name}: worst {column.max():.2f}, median {np.median(column):.2f}")


def compare_fashion(gossip: Path, folder: Path, source: Path) -> None:
    for part, count in (("train", 6000), ("t10k", 2000)):
        for name, head, size in ((f"{part}-images-idx3-ubyte", 16, 784), (f"{part}-labels-idx1-ubyte", 8, 1)):
            with gzip.open(source / f"{name}.gz") as packed:
                first = packed.read(head + size * count)
            (folder / name).write_bytes(first[:4] + count.to_bytes(4, "big") + first[8:])
    images = {"data": "train-images-idx3-ubyte", "test": "t10k-images-idx3-ubyte", "scale": 255}
    for method in ({"name": "fedavg"}, LATEST):
        results = []
        for step in (0.005, 0.015, 0.05, 0.15, 0.5):
            experiment = {
                "problem": {"loss": "torch", "model": "softmax", "split": {"kind": "dirichlet", "alpha": 0.1}, **images},
                "clients": {"count": 20, "round-times": "F80"},
                "method": {**method, "local": {"steps": 10, "batch": 32, "step-size": step}},
                "stop": {"time": 20},
                "record": {"every": 1, "optimum": "never", "one-process": False},
            }
            late = run(gossip, folder, experiment)["test_accuracy"][-7:]
            results.append((late.mean(), late.std(ddof=0), step))
        print("{}: accuracy {:.1%} ± {:.1%} at the step size {}".format(method["name"], *max(results)), flush=True)


class Client:
    """Softmax on a quarter of the digits, sorted by their label. It writes down the time and the model of each local round."""

    def __init__(self, node: int) -> None:
        rows = table("digits")
        own = np.array_split(rows[rows[:, -1].argsort(kind="stable")], len(STEP_SECONDS))[node]
        self.node, self.features, self.labels = node, own[:, :-1], np.eye(10)[own[:, -1].astype(int)]
        self.received, self.steps_in_row = np.zeros(0), 0

    def start(self) -> Array:
        return np.zeros(640)

    def log_probabilities(self, x: Array) -> Array:
        scores = self.features @ x.reshape(64, 10)
        return np.asarray(scores - np.logaddexp.reduce(scores, 1, keepdims=True))

    def measure(self, x: Array) -> float:
        return float(L2 / 2 * x @ x - (self.labels * self.log_probabilities(x)).sum(1).mean())

    def gradient(self, x: Array, draw: int) -> Array:
        began = time.time()
        if draw % LOCAL_STEPS == 0:
            self.received = np.r_[began, x]
        self.steps_in_row = self.steps_in_row + 1 if draw % LOCAL_STEPS else 1
        if self.steps_in_row == draw % LOCAL_STEPS + 1 == LOCAL_STEPS:  # the checks before the training take no whole round
            with open(f"models-{self.node}", "ab") as models:
                self.received.tofile(models)
        slope = self.slope(x)
        time.sleep(max(0, began + STEP_SECONDS[self.node] - time.time()))
        return slope

    def slope(self, x: Array) -> Array:
        slopes = self.features.T @ (np.exp(self.log_probabilities(x)) - self.labels) / len(self.labels)
        return np.asarray(slopes.ravel() + L2 * x)


def train_on_gloo(rank: int, momentum: float) -> None:
    import torch
    import torch.distributed as dist

    client = Client(rank)
    x = before = client.start()
    dist.init_process_group("gloo", f"file://{Path.cwd()}/ranks-{momentum}", rank=rank, world_size=len(STEP_SECONDS))
    dist.barrier()
    for _ in range(ROUNDS + 1):
        for step in range(LOCAL_STEPS):
            x = x - STEP_SIZE * client.gradient(x, step)
        dist.all_reduce(torch.from_numpy(x))
        mean = x / len(STEP_SECONDS)
        x, before = mean + momentum * (mean - before), mean
    dist.destroy_process_group()


def take_curve(folder: Path) -> Array:
    """The seconds and the losses of the models that the clients wrote down, whose files are removed."""
    files = list(folder.glob("models-*"))
    rows = np.concatenate([np.fromfile(file).reshape(-1, 641) for file in files])
    rows = rows[rows[:, 0].argsort()]
    for file in files:
        file.unlink()
    clients = [Client(node) for node in range(len(STEP_SECONDS))]
    return np.array([(row[0] - rows[0, 0], np.mean([client.measure(row[1:]) for client in clients])) for row in rows])


def compare_gloo(gossip: Path, folder: Path) -> None:
    script = [sys.executable, str(Path(__file__).resolve())]
    experiment = {
        "problem": {"loss": "process", "command": [*script, "--serve"]},
        "clients": {"count": len(STEP_SECONDS)},
        "method": {**LATEST, "local": {"steps": LOCAL_STEPS, "step-size": STEP_SIZE}},
        "stop": {"rounds": 40 * ROUNDS},
    }
    run(gossip, folder, experiment, f"cluster --processes {len(STEP_SECONDS)}")
    latest = take_curve(folder)
    variables = os.environ | {"GLOO_SOCKET_IFNAME": "lo"}
    rivals = {}
    for momentum in (0, 0.9):
        commands = [[*script, "--rank", str(rank), "--momentum", str(momentum)] for rank in range(len(STEP_SECONDS))]
        ranks = [subprocess.Popen(command, cwd=folder, env=variables) for command in commands]
        if any(rank.wait() for rank in ranks):
            sys.exit("gloo failed")
        rivals[momentum] = take_curve(folder)
    for momentum, ended in ((0, 0), (0.9, 0), (0.9, 0.9)):
        loss = max(rivals[ended][:, 1].min(), latest[-1, 1])
        print(f"seconds to the loss {loss:.3f}, over gloo's with momentum {momentum}: {time_ratio(latest, rivals[momentum], loss):.2f}")


@dataclass(frozen=True)
class Tuning:
    size: float
    momentum: float
    is_nesterov: bool = True
    server_step: float = 1


def all_reduce_curve(clients: list[Client], steps: tuple[int, ...], tuning: Tuning, seconds: float) -> Array:
    """The seconds and the losses of FedAvg. A client with fewer steps takes longer ones, so that each counts alike."""
    x = before = clients[0].start()
    round_seconds = max(np.multiply(steps, STEP_SECONDS))
    curve = []
    for done in range(1, round(seconds / round_seconds) + 1):
        models = [x] * len(clients)
        for node, client in enumerate(clients):
            for _ in range(steps[node]):
                models[node] = models[node] - tuning.size * max(steps) / steps[node] * client.slope(models[node])
        model = x + tuning.server_step * (np.mean(models, axis=0) - x)
        if tuning.is_nesterov:
            x, before = model + tuning.momentum * (model - before), model
        else:
            model = model + tuning.momentum * (x - before)
            x, before = model, x
        curve.append((done * round_seconds, np.mean([client.measure(model) for client in clients])))
    return np.array(curve)


def latest_curve(gossip: Path, folder: Path, steps: int, size: float, seconds: float) -> Array:
    unit = steps * max(STEP_SECONDS)
    experiment = {
        "problem": {"loss": "softmax", "data": "rows.csv", "split": "sorted", "l2": L2},
        "clients": {"count": len(STEP_SECONDS), "round-times": [each / max(STEP_SECONDS) for each in STEP_SECONDS]},
        "method": {**LATEST, "local": {"steps": steps, "step-size": size}},
        "stop": {"time": seconds / unit},
        "record": {"every": 0.2, "optimum": "never"},
    }
    return np.array(run(gossip, folder, experiment)[["time", "loss"]]) * [unit, 1]


def compare_tuned(gossip: Path, folder: Path, seconds: float = 2.5) -> None:
    """The goal is the loss of the race on gloo, after its rounds with momentum."""
    np.savetxt(folder / "rows.csv", table("digits"), fmt="%.5g", delimiter=",")
    clients = [Client(node) for node in range(len(STEP_SECONDS))]
    equal, single, uneven = (LOCAL_STEPS,) * 4, (1,) * 4, (LOCAL_STEPS,) * 3 + (1,)
    goal = all_reduce_curve(clients, equal, Tuning(STEP_SIZE, 0.9), ROUNDS * LOCAL_STEPS * max(STEP_SECONDS))[-1, 1]
    sizes = (0.3, 0.4, 0.5, 0.6, 0.7, 0.9, 1.1, 1.4, 1.8, 2.4, 3.0, 3.8, 4.8)

    def report(side: str, curves: dict[str, Array]) -> None:
        times = {name: min(curve[curve[:, 1] <= goal, 0], default=np.inf) for name, curve in curves.items()}
        best = min(times, key=lambda name: times[name])
        print(f"{side}: the loss {goal:.3f} after {times[best]:.2f} s, with {best}", flush=True)

    for steps in (LOCAL_STEPS, 1):
        curves = {f"the step size {size}": latest_curve(gossip, folder, steps, size, seconds) for size in sizes}
        report(f"latest models, {steps} local steps", curves)
    for each in (equal, single, uneven):
        grid = itertools.product(sizes, (0.6, 0.65, 0.7, 0.75, 0.8, 0.85, 0.9), (True, False), (1,) if each == single else (1, 10))
        tunings = [Tuning(size / server_step, momentum, is_nesterov, server_step) for size, momentum, is_nesterov, server_step in grid]
        curves = {str(tuning): all_reduce_curve(clients, each, tuning, 2 * seconds if each == equal else 1) for tuning in tunings}
        report(f"all-reduce, local steps {each}", curves)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", default=["simulated", "fashion", "gloo", "tuned"])
    parser.add_argument("--gossip", type=Path, help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--adult", type=Path)
    parser.add_argument("--fashion", type=Path, default=Path("/usr/share/datasets/fashion-mnist"))
    parser.add_argument("--serve", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--rank", type=int, help=argparse.SUPPRESS)
    parser.add_argument("--momentum", type=float, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.serve:
        import gossip

        gossip.serve(Client)
    elif arguments.rank is not None:
        train_on_gloo(arguments.rank, arguments.momentum)
    else:
        program = (arguments.gossip or compiled_ahead()).resolve()
        with tempfile.TemporaryDirectory() as folder:
            if "simulated" in arguments.parts:
                compare_simulated(program, Path(folder), arguments.adult)
            if "fashion" in arguments.parts:
                compare_fashion(program, Path(folder), arguments.fashion)
            if "gloo" in arguments.parts:
                compare_gloo(program, Path(folder))
            if "tuned" in arguments.parts:
                compare_tuned(program, Path(folder))


if __name__ == "__main__":
    main()
