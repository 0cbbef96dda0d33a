"""Times DADAO on real processes behind slow links: python benchmarks/links.py [--earlier PATH] [--runs 1] [FIGURE ...]

centres    two centres of two nodes, with a round trip of 80 ms between them
slow       six nodes with one round trip of 300 ms, and without it
thin       four nodes with 20,000 numbers and one link of 10 Mbit/s, with measured and with equal rates
constants  the simulated units of the quickstart with each set of constants

A time runs from the first step until every node has been within 1e-6 of the optimum, by the clock of the nodes' own objectives.
With --earlier, the gossip of another release is measured too. It needs numpy, Linux, and an idle machine.
"""

import argparse
import asyncio
import json
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path

import numpy as np
from conditions import ROOT, Relays, Vector, behind, logs_of_failed, parse_figures, print_figures, summary_of

GOAL, PATIENCE = 1e-6, 600


@dataclass(frozen=True)
class Scenario:
    """A graph of a family. `cable` gives the seconds of one way and of a byte between two nodes."""

    nodes: int
    cable: Callable[[set[int]], tuple[float, float]]
    numbers: int = 8
    condition: int = 20
    family: str = "complete"
    rates: str | dict[str, str] = field(default_factory=lambda: {"kind": "optimal", "costs": "measured"})


class Parabolas:
    """A parabola in each coordinate. A gradient takes 20 ms, so two cores can stand for many machines."""

    def __init__(self, node: int, nodes: int, numbers: int, condition: int) -> None:
        random = np.random.default_rng(1)
        curvatures = np.geomspace(1, condition, numbers) ** random.uniform(0.8, 1, (nodes, 1))
        centres = 1 + random.normal(size=(nodes, numbers))
        self.optimum = (curvatures * centres).sum(0) / curvatures.sum(0)
        self.node, self.curvatures, self.centre = node, curvatures[node], centres[node]
        self.mu, self.l = 1.0, float(condition)

    def start(self) -> Vector:
        return np.zeros(len(self.centre))

    def measure(self, x: Vector) -> float:
        return float(self.curvatures @ (x - self.centre) ** 2 / 2)

    def loss(self, x: Vector, draw: int) -> float:
        return self.measure(x)

    def gradient(self, x: Vector, draw: int) -> Vector:
        began = time.monotonic()
        is_near = ((x - self.optimum) ** 2).sum() < GOAL * (self.optimum**2).sum()
        mark = Path(f"{'ended' if is_near else 'began'}-{self.node}")
        if x.any() and not mark.exists():
            mark.touch()
        gradient: Vector = self.curvatures * (x - self.centre)
        time.sleep(max(0, began + 0.02 - time.monotonic()))
        return gradient


class Network(Relays):
    def __init__(self, scenario: Scenario) -> None:
        super().__init__()
        self.scenario = scenario

    def caller(self, port: int) -> int:
        """Where all cables are alike, the caller does not matter. Looking it up would keep many processes from connecting in time."""
        cables = {self.cable({i, j}) for j in range(self.scenario.nodes) for i in range(j)}
        return super().caller(port) if len(cables) > 1 else -1

    def cable(self, ends: set[int]) -> tuple[float, float]:
        return self.scenario.cable(ends)


async def play(gossip: str, scenario: Scenario, folder: Path) -> float:
    shape = [scenario.nodes, scenario.numbers, scenario.condition]
    experiment = {
        "problem": {"loss": "process", "command": [sys.executable, str(Path(__file__).resolve()), "--serve", *map(str, shape)]},
        "graph": f"{scenario.family}:{scenario.nodes}",
        "method": {"name": "dadao", "constants": "tuned"},
        "edge-rates": scenario.rates,
    }
    (folder / "run.yaml").write_text(json.dumps(experiment))
    deadline = time.monotonic() + PATIENCE
    async with behind(Network(scenario), gossip, str(folder), scenario.nodes, writes_results=False) as processes:
        while len(ends := list(folder.glob("ended-*"))) < scenario.nodes:
            if time.monotonic() > deadline or any(process.returncode is not None for process in processes):
                print(logs_of_failed(folder, processes), file=sys.stderr)
                return float("nan")
            await asyncio.sleep(0.2)
    print(*(f"  {line}\n" for line in (folder / "log-0").read_text().splitlines() if "new rates" in line), sep="", end="")
    return max(end.stat().st_mtime for end in ends) - min(start.stat().st_mtime for start in folder.glob("began-*"))


def seconds(gossip: str, runs: int, scenario: Scenario) -> float:
    values = []
    for _ in range(runs):
        with tempfile.TemporaryDirectory() as folder:
            values.append(asyncio.run(play(gossip, scenario, Path(folder))))
    return statistics.median(values)


def centres(gossip: str, runs: int) -> str:
    return f"{seconds(gossip, runs, Scenario(4, lambda ends: (0.04 * (min(ends) < 2 <= max(ends)), 0))):.1f} s"


def slow(gossip: str, runs: int) -> str:
    scenario = Scenario(6, lambda ends: (0.15 * (ends == {2, 4}), 0), condition=1000)
    beside, without = seconds(gossip, runs, scenario), seconds(gossip, runs, replace(scenario, cable=lambda _: (0, 0)))
    return f"{beside:.1f} s with the link, {without:.1f} s without: {beside / without:.2f}"


def thin(gossip: str, runs: int) -> str:
    scenario = Scenario(4, lambda ends: (0, 8 / 10e6 * (ends == {1, 3})), numbers=20_000)
    measured, equal = seconds(gossip, runs, scenario), seconds(gossip, runs, replace(scenario, rates="uniform"))
    return f"{measured:.1f} s with measured rates, {equal:.1f} s with equal ones: {measured / equal:.2f}"


# The objective of the recorded figures: nodes count alike, and l2 covers the intercept.
PLAIN_QUICKSTART = ["--set", "clients.weights=uniform", "--set", "problem.free-intercept=false"]


def constants(gossip: str, runs: int) -> str:
    units = {}
    for name in ("paper", "certified", "tuned"):
        with tempfile.TemporaryDirectory() as folder:
            command = [gossip, "run", str(ROOT / "examples/quickstart.yaml"), *PLAIN_QUICKSTART, "--set", f"method.constants={name}"]
            units[name] = summary_of(command, folder)["time"]
    return f"{units}; paper over certified: {units['paper'] / units['certified']:.2f}"


FIGURES = {"centres": centres, "slow": slow, "thin": thin, "constants": constants}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--serve", type=int, nargs=3, help=argparse.SUPPRESS)
    arguments = parse_figures(parser, list(FIGURES), runs=1)
    if arguments.serve:
        import gossip

        gossip.serve(lambda node: Parabolas(node, *arguments.serve))
    else:
        print_figures(arguments, FIGURES)


if __name__ == "__main__":
    main()
