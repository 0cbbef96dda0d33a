"""Runs DADAO in four processes on a ring, each on a stand-in for CUDA: python benchmarks/cards.py [--earlier PATH] [--runs 1] [FIGURE ...]

busy  the fraction of the time in which the cards compute gradients, which take 500 ms each
hang  the longest time in which no node begins a gradient after a kernel hangs, also if that kernel holds up all streams of its card

The stand-in has CUDA's waits, and gives each product of two matrices a fixed time. It says nothing of a GPU's speed.
With --earlier, the gossip of another release is measured too. It needs numpy, Linux, tests/Torch/standin/build.sh and an idle machine.
"""

import argparse
import contextlib
import json
import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import numpy as np
from conditions import parse_figures, print_figures
from ports import free_ports

STAND_IN = Path(__file__).resolve().parent.parent / "tests/Torch/obj/standin/torch"
NODES, ROWS, FEATURES, PRODUCTS_OF_GRADIENT = 4, 400, 20, 2
WARM_GRADIENTS, BUSY_SECONDS, HUNG_SECONDS = 30, 30, 15
# Places among the stand-in's counters.
PRODUCTS, HUNG = 24, 25
EXPERIMENT = {
    "purpose": "paper",
    "problem": {"data": "rows.npy", "loss": "least-squares", "l2": 0.01, "dtype": "float32", "device": "cuda"},
    "graph": f"ring:{NODES}",
    "method": {"name": "dadao", "constants": "tuned"},
}


class Cards:
    """The counters of the processes' stand-ins, and their common log."""

    def __init__(self, folder: Path, processes: list[subprocess.Popen[bytes]]) -> None:
        self.folder = folder
        self.counters = [np.memmap(folder / str(process.pid), np.int64) for process in processes]

    def gradients(self) -> float:
        return sum(int(each[PRODUCTS]) for each in self.counters) / PRODUCTS_OF_GRADIENT

    def log(self) -> str:
        return (self.folder / "log").read_text()


@contextlib.contextmanager
def training(gossip: str, gradient_seconds: float, is_crowded: bool = False) -> Iterator[Cards]:
    with tempfile.TemporaryDirectory() as name, open(f"{name}/log", "w") as log:
        folder, ports = Path(name), free_ports(NODES)
        np.save(folder / "rows.npy", np.random.default_rng(0).normal(size=(ROWS, FEATURES + 1)))
        (folder / "run.yaml").write_text(json.dumps(EXPERIMENT))
        variables = os.environ | {
            "GOSSIP_LIBTORCH": str(STAND_IN),
            "STANDIN_FOLDER": name,
            "STANDIN_DEVICES": "1",
            "STANDIN_PRODUCT_MICROSECONDS": str(round(1e6 * gradient_seconds / PRODUCTS_OF_GRADIENT)),
            "STANDIN_CROWDED": str(int(is_crowded)),
        }
        processes: list[subprocess.Popen[bytes]] = []
        try:
            for node, port in enumerate(ports):
                command = [os.path.abspath(gossip), "node", "run.yaml", f"--nodes={node}", f"--port={port}"]
                command.append(f"--seeds=127.0.0.1:{ports[0]}")
                processes.append(subprocess.Popen(command, cwd=folder, env=variables, stdout=log, stderr=log))
            while (folder / "log").read_text().count(f"{NODES} of {NODES} nodes") < NODES:
                if any(process.poll() is not None for process in processes):
                    raise RuntimeError((folder / "log").read_text())
                time.sleep(0.1)
            cards = Cards(folder, processes)
            while cards.gradients() < NODES * WARM_GRADIENTS:
                time.sleep(0.1)
            yield cards
        finally:
            for process in processes:
                process.kill()
                process.wait()


def busy_fraction(gossip: str, gradient_seconds: float = 0.5) -> float:
    with training(gossip, gradient_seconds) as cards:
        began, before = time.monotonic(), cards.gradients()
        time.sleep(BUSY_SECONDS)
        return (cards.gradients() - before) * gradient_seconds / NODES / (time.monotonic() - began)


def busy(gossip: str, runs: int) -> str:
    return f"{100 * statistics.median(busy_fraction(gossip) for _ in range(runs)):.0f} %"


def stall(gossip: str, is_crowded: bool) -> tuple[float, int]:
    """The seconds, and the lines that blame a link after the hang."""
    with training(gossip, 0.2, is_crowded) as cards:
        earlier_log = len(cards.log())
        cards.counters[1][HUNG] = 1
        moves, count = [time.monotonic()], cards.gradients()
        while time.monotonic() < moves[0] + HUNG_SECONDS:
            time.sleep(0.01)
            if (latest := cards.gradients()) > count:
                count = latest
                moves.append(time.monotonic())
        return float(np.diff([*moves, time.monotonic()]).max()), cards.log().count("the link between", earlier_log)


def hang(gossip: str, runs: int) -> str:
    lines = []
    for name, is_crowded in ("its stream", False), ("its card", True):
        seconds, blames = zip(*(stall(gossip, is_crowded) for _ in range(runs)), strict=True)
        lines.append(f"{statistics.median(seconds):.1f} of {HUNG_SECONDS} s if it holds up {name}, with {sum(blames)} links blamed")
    return "; ".join(lines)


FIGURES = {"busy": busy, "hang": hang}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.set_defaults(serve=None)
    print_figures(parse_figures(parser, list(FIGURES), runs=1), FIGURES)


if __name__ == "__main__":
    main()
