"""Holds DADAO on real processes against its simulation: python benchmarks/order.py [--earlier PATH] [--runs 3] [FIGURE ...]

units      the units to 1e-8 over those of the simulation, on the largest example of each family of graphs
seconds    the seconds of training with cheap gradients, over those of the same processes in virtual time
memory     the peak memory of a process with one node of a million parameters
torus      1,024 nodes in four processes
barbell    sixteen processes, with a round trip of 40 ms on every link
accidents  ring:32 in four processes, with a slow node, a link that slows and heals, and a process that is killed and returns

With --earlier, the gossip of another release is measured too. It needs numpy, Linux, and an idle machine.
"""

import argparse
import asyncio
import json
import re
import statistics
import subprocess
import sys
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import Any

import links
import numpy as np
from conditions import ROOT, Relays, behind, logs_of_failed, only_tensor, parse_figures, print_figures, summary_of
from race import Logistic, Race, first_is_slow, optimum_of

TABLE = {"loss": "logistic", "l2": 0.1, "data": str(ROOT / "examples/data/breast_cancer.csv"), "standardise": True, "bias": True}
SLOW_RING = Race("ring:32", 0.004, first_is_slow)


def experiment_on(graph: str, problem: dict[str, Any] = TABLE) -> dict[str, Any]:
    method = {"name": "dadao", "constants": "certified"}
    return {
        "purpose": "paper",
        "problem": problem,
        "graph": graph,
        "method": method,
        "stop": {"error": 1e-8, "time": 5000},
        "record": {"every": 1},
    }


def trained(gossip: str, experiment: dict[str, Any] | Path, *command: str) -> dict[str, Any]:
    """The summary of a run, whose time is infinite if it has missed its goal."""
    with tempfile.TemporaryDirectory() as folder:
        file = experiment if isinstance(experiment, Path) else Path(folder, "run.yaml")
        if file is not experiment:
            file.write_text(json.dumps(experiment))
        summary = summary_of([gossip, *command, str(file)], folder)
    return summary if summary["stop_reason"] == "error" else summary | {"time": float("inf")}


def units(gossip: str, runs: int) -> str:
    listing = subprocess.check_output([gossip, "list", "graphs"], text=True)
    largest = {family: graph for graph, family in re.findall(r" (([a-z-]+):\S+) +\d+ +\d+ ", listing)}
    ratios = {}
    for graph in largest.values():
        real = max(trained(gossip, experiment_on(graph), "cluster", "--processes", "2")["time"] for _ in range(runs))
        ratios[graph] = real / trained(gossip, experiment_on(graph), "run")["time"]
        print(f"  {graph}: {ratios[graph]:.2f}", flush=True)
    return f"{min(ratios.values()):.2f} to {max(ratios.values()):.2f} on {len(ratios)} families"


def seconds(gossip: str, runs: int) -> str:
    quickstart = ROOT / "examples/quickstart.yaml"
    certified = [*links.PLAIN_QUICKSTART, "--set", "method.constants=certified"]
    settings: dict[str, tuple[dict[str, Any] | Path, str]] = {
        "quickstart on two": (quickstart, "2"),
        "quickstart on four": (quickstart, "4"),
        "torus:8x8 on two": (experiment_on("torus:8x8"), "2"),
    }
    parts = []
    for name, (experiment, processes) in settings.items():
        command = ["cluster", *(certified if experiment == quickstart else []), "--processes", processes, "--time"]
        pairs = [[trained(gossip, experiment, *command, time)["seconds"] for time in ("real", "virtual")] for _ in range(runs)]
        real, virtual = np.median(pairs, axis=0)
        parts.append(f"{name} {real:.2f} s over {virtual:.2f} s: {real / virtual:.2f}")
    return "; ".join(parts)


async def peak_megabytes(gossip: str, folder: str) -> float:
    program = [sys.executable, links.__file__, "--serve", "3", "1000000", "20"]
    experiment = {"problem": {"loss": "process", "command": program}, "graph": "ring:3", "method": "dadao"}
    Path(folder, "run.yaml").write_text(json.dumps(experiment))
    async with behind(Relays(), gossip, folder, 3, writes_results=False) as processes:
        await asyncio.sleep(30)
        states = [Path(f"/proc/{process.pid}/status").read_text() for process in processes]
    return statistics.mean(int(state.split("VmHWM:")[1].split()[0]) for state in states) / 1024


def memory(gossip: str, runs: int) -> str:
    peaks = []
    for _ in range(runs):
        with tempfile.TemporaryDirectory() as folder:
            peaks.append(asyncio.run(peak_megabytes(gossip, folder)))
    return f"{statistics.median(peaks):.0f} MB"


def torus(gossip: str, runs: int) -> str:
    with tempfile.TemporaryDirectory() as folder:
        rows = np.random.default_rng(1).normal(size=(20 * 1024, 11))
        rows[:, -1] += rows[:, :-1].sum(1)
        np.save(f"{folder}/rows.npy", rows)
        experiment = experiment_on("torus:32x32", {"loss": "least-squares", "l2": 0.1, "data": f"{folder}/rows.npy"})
        simulated = trained(gossip, experiment, "run")["time"]
        real = [trained(gossip, experiment, "cluster", "--processes", "4") for _ in range(runs)]
    return "; ".join(f"{run['time']:.0f} units for {simulated:.0f}, in {run['seconds']:.1f} s" for run in real)


def barbell(gossip: str, runs: int) -> str:
    equal = links.Scenario(16, lambda _: (0.02, 0), family="barbell", rates="uniform")
    planned = replace(equal, rates={"kind": "optimal", "objective": "time"})
    return f"{links.seconds(gossip, runs, equal):.0f} s with equal rates, {links.seconds(gossip, runs, planned):.0f} s with optimal ones"


async def distance_after_accidents(gossip: str, folder: str) -> float:
    program = {"loss": "process", "command": [sys.executable, str(Path(__file__).resolve()), "--serve", folder]}
    experiment = experiment_on(SLOW_RING.graph, program) | {"stop": {"time": 2500}, "record": {"every": 100}}
    Path(folder, "run.yaml").write_text(json.dumps(experiment))
    relays = Relays()
    async with behind(relays, gossip, folder, 4, writes_results=True, nodes_each=8) as processes:
        while processes[0].returncode is None and not Path(folder, "out-0/metrics.csv").exists():
            await asyncio.sleep(0.05)
        for relays.delay, pause in (0, 2), (0.15, 8), (0, 2):
            await asyncio.sleep(pause)
        command = Path(f"/proc/{processes[2].pid}/cmdline").read_text().split("\0")[:-1]
        processes[2].kill()
        await asyncio.sleep(15)
        processes[2] = await asyncio.create_subprocess_exec(*command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        codes = await asyncio.wait_for(asyncio.gather(*(process.wait() for process in processes)), 600)
    print(logs_of_failed(folder, processes), file=sys.stderr)
    if any(codes):
        return float("nan")
    optimum = optimum_of(SLOW_RING)
    return float(np.linalg.norm(only_tensor(Path(folder, "out-2/model.safetensors")) - optimum) / np.linalg.norm(optimum))


def accidents(gossip: str, runs: int) -> str:
    distances = []
    for _ in range(runs):
        with tempfile.TemporaryDirectory() as folder:
            distances.append(asyncio.run(distance_after_accidents(gossip, folder)))
    return f"a relative distance of at most {np.max(distances):.1e} from numpy's fit"


FIGURES = {"units": units, "seconds": seconds, "memory": memory, "torus": torus, "barbell": barbell, "accidents": accidents}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--serve", help=argparse.SUPPRESS)
    arguments = parse_figures(parser, list(FIGURES), runs=3)
    if arguments.serve:
        import gossip

        gossip.serve(lambda node: Logistic(SLOW_RING, node, arguments.serve))
    else:
        print_figures(arguments, FIGURES)


if __name__ == "__main__":
    main()
