"""Measures what accidents cost four real processes on a ring: python benchmarks/accidents.py [--constants tuned] [--runs 3] [FIGURE ...]

stalls  the longest time without any gradient after kill -9, after a freeze, and when a gradient hangs
job     a job's time to 1e-8 if a process is lost after every 20 s and stays away for 20 s, over its quiet time
pairs   the same with two nodes in each process
pauses  the time of a job with stop.time if a process stands still for 4 s in every 20, over its quiet time
quiet   the nodes that are set aside in ten minutes without an accident, beside two busy loops

With --earlier PATH, the gossip of another release is measured too. It needs numpy, Linux, and an idle machine.
"""

import argparse
import contextlib
import itertools
import json
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import numpy as np
from conditions import Vector, only_tensor, parse_figures, print_figures
from ports import free_ports

NODES, DIMENSION, GRADIENT_SECONDS = 4, 20, 0.05
PERIOD, PAUSE = 20, 4
TO_OPTIMUM = {"error": 1e-8, "time": 1e6}


class Parabola:
    """A node's objective, with L = 1. It writes down when it is asked, and hangs while a file says so."""

    def __init__(self, node: int, kappa: float) -> None:
        draws = np.random.default_rng(node)
        self.curvature = np.clip(np.geomspace(1 / kappa, 1, DIMENSION) * draws.uniform(0.5, 2, DIMENSION), 1 / kappa, 1)
        self.centre = draws.uniform(-1, 3, DIMENSION)
        self.node, self.mu, self.l = node, 1 / kappa, 1.0

    def start(self) -> Vector:
        return np.zeros(DIMENSION)

    def measure(self, x: Vector) -> float:
        return float(self.curvature @ (x - self.centre) ** 2 / 2)

    def loss(self, x: Vector, draw: int) -> float:
        return self.measure(x)

    def gradient(self, x: Vector, draw: int) -> Vector:
        with Path("asked").open("a") as times:
            print(time.monotonic(), file=times)
        time.sleep(GRADIENT_SECONDS)
        while Path(f"hang-{self.node}").exists():
            time.sleep(0.1)
        gradient: Vector = self.curvature * (x - self.centre)
        return gradient


class Ring:
    """Four processes of `gossip node`, each with so many nodes."""

    constants = "auto"

    def __init__(self, gossip: str, folder: Path, kappa: float, stop: dict[str, float] | None, each: int) -> None:
        self.gossip, self.folder, self.each, self.ports = gossip, folder, each, free_ports(NODES)
        self.is_job = stop is not None
        experiment = {
            "problem": {"loss": "process", "command": [sys.executable, str(Path(__file__).resolve()), "--serve", str(kappa)]},
            "graph": f"ring:{NODES * each}",
            "method": {"name": "dadao", "constants": self.constants},
            "stop": stop or TO_OPTIMUM,
        }
        (folder / "run.yaml").write_text(json.dumps(experiment))
        (folder / "asked").touch()
        self.processes = [self.start(node) for node in range(NODES)]

    def start(self, node: int) -> subprocess.Popen[bytes]:
        seeds = ",".join(f"127.0.0.1:{port}" for port in self.ports)
        nodes = ",".join(str(node * self.each + k) for k in range(self.each))
        command = [self.gossip, "node", "run.yaml", "--nodes", nodes, "--port", str(self.ports[node]), "--seeds", seeds]
        command += ["--out", f"out-{node}"] if self.is_job else []
        with (self.folder / "log").open("a") as log:
            return subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)

    def log(self) -> str:
        return (self.folder / "log").read_text()

    def asked(self) -> list[float]:
        return sorted(map(float, (self.folder / "asked").read_text().split()))

    def await_training(self) -> None:
        while self.log().count(f"{NODES * self.each} of {NODES * self.each} nodes") < NODES:
            if self.has_ended():
                raise RuntimeError(self.log())
            time.sleep(0.1)

    def has_ended(self) -> bool:
        return any(process.poll() not in (None, -signal.SIGKILL) for process in self.processes)

    def ends_within(self, seconds: float) -> bool:
        end = time.monotonic() + seconds
        while not self.has_ended() and time.monotonic() < end:
            time.sleep(0.1)
        return self.has_ended()


@contextlib.contextmanager
def training(gossip: str, kappa: float, stop: dict[str, float] | None = None, each: int = 1) -> Iterator[Ring]:
    with tempfile.TemporaryDirectory() as folder:
        ring = Ring(gossip, Path(folder), kappa, stop, each)
        try:
            ring.await_training()
            yield ring
        finally:
            for flag in ring.folder.glob("hang-*"):
                flag.unlink()
            for process in ring.processes:
                process.kill()
                process.wait()


def stall(gossip: str, accident: Callable[[Ring], None]) -> float:
    with training(gossip, kappa=1e5) as ring:
        time.sleep(5)
        began = time.monotonic()
        accident(ring)
        time.sleep(PERIOD)
        return float(np.diff([began, *(at for at in ring.asked() if at > began), time.monotonic()]).max())


def stalls(gossip: str, runs: int) -> str:
    accidents: dict[str, Callable[[Ring], None]] = {
        "kill -9": lambda ring: ring.processes[1].kill(),
        "a freeze": lambda ring: ring.processes[1].send_signal(signal.SIGSTOP),
        "a hung gradient": lambda ring: (ring.folder / "hang-1").touch(),
    }
    medians = {name: statistics.median(stall(gossip, accident) for _ in range(runs)) for name, accident in accidents.items()}
    return ", ".join(f"{seconds:.1f} s after {name}" for name, seconds in medians.items())


def job_seconds(gossip: str, kappa: float, has_losses: bool, each: int = 1) -> float:
    """The seconds until a result, which must be the pooled optimum."""
    with training(gossip, kappa, TO_OPTIMUM, each) as ring:
        began = time.monotonic()
        for node in itertools.cycle(range(NODES)):
            if ring.ends_within(PERIOD):
                break
            if has_losses:
                ring.processes[node].kill()
                if ring.ends_within(PERIOD):
                    break
                ring.processes[node] = ring.start(node)
        seconds = time.monotonic() - began
        model = only_tensor(next(ring.folder.glob("out-*/model.safetensors")))
    parabolas = [Parabola(node, kappa) for node in range(NODES * each)]
    optimum = np.average([one.centre for one in parabolas], axis=0, weights=[one.curvature for one in parabolas])
    if np.sum((model - optimum) ** 2) > 1e-8 * np.sum(optimum**2):
        raise RuntimeError(f"the model {model} is not the optimum {optimum}")
    return seconds


def job(gossip: str, runs: int) -> str:
    lines = []
    for kappa in (300, 7500):
        calm, lossy = (statistics.median(job_seconds(gossip, kappa, losses) for _ in range(runs)) for losses in (False, True))
        lines.append(f"{lossy / calm:.2f} at L/mu = {kappa} ({lossy:.0f} s over {calm:.0f} s)")
    return ", ".join(lines)


def pairs(gossip: str, runs: int) -> str:
    calm, lossy = (statistics.median(job_seconds(gossip, 7500, losses, each=2) for _ in range(runs)) for losses in (False, True))
    return f"{lossy / calm:.2f} at L/mu = 7500 ({lossy:.0f} s over {calm:.0f} s)"


def paused_seconds(gossip: str, has_pauses: bool) -> float:
    with training(gossip, kappa=1e5, stop={"time": 1200}) as ring:
        began = time.monotonic()
        while not ring.ends_within(PERIOD - PAUSE):
            if has_pauses:
                ring.processes[3].send_signal(signal.SIGSTOP)
                time.sleep(PAUSE)
                ring.processes[3].send_signal(signal.SIGCONT)
        return time.monotonic() - began


def pauses(gossip: str, runs: int) -> str:
    calm, paused = (statistics.median(paused_seconds(gossip, has_pauses) for _ in range(runs)) for has_pauses in (False, True))
    return f"{paused / calm:.2f} ({paused:.0f} s over {calm:.0f} s)"


def quiet(gossip: str, runs: int) -> str:
    with training(gossip, kappa=1e5) as ring:
        loops = [subprocess.Popen([sys.executable, "-c", "while True: pass"]) for _ in range(2)]
        try:
            time.sleep(600)
        finally:
            for loop in loops:
                loop.kill()
        return f"{ring.log().count(' is away')} notices of a node that is away"


FIGURES = {"stalls": stalls, "job": job, "pairs": pairs, "pauses": pauses, "quiet": quiet}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--serve", type=float, help=argparse.SUPPRESS)
    parser.add_argument("--constants", default=Ring.constants, help="those of DADAO")
    arguments = parse_figures(parser, list(FIGURES), runs=3)
    Ring.constants = arguments.constants
    if arguments.serve is not None:
        import gossip

        gossip.serve(lambda node: Parabola(node, arguments.serve))
    else:
        print_figures(arguments, FIGURES)


if __name__ == "__main__":
    main()
