"""A network with BatchNorm on machines that come and go, beside DistributedDataParallel. It needs PyTorch and dataset-fashion-mnist.

    python3 benchmarks/rented/run.py GOSSIP accuracy    the test accuracy of the file and of the joined loop under kills
    python3 benchmarks/rented/run.py GOSSIP pause       the longest pause of a surviving loop, beside that under torchrun
    python3 benchmarks/rented/run.py GOSSIP snapshots   steps a second with snapshots over those without, for ResNet-18

Each machine is a process on this computer. Only `pause` and `snapshots` need an idle computer.
"""

from __future__ import annotations

import argparse
import contextlib
import gzip
import itertools
import json
import os
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import numpy
import torch

HERE = Path(__file__).resolve().parent
PACKAGE = HERE.parents[1] / "python"
sys.path.insert(0, str(PACKAGE))

import worker  # noqa: E402

MACHINES = 4
TRAINS = r"(?m)^training$|: time \d"


class Machines:
    """Processes that run one command in a folder, each with its log."""

    def __init__(self, folder: Path, command: list[Any]) -> None:
        self.folder, self.command = folder, [str(word) for word in command]
        self.all: list[subprocess.Popen[bytes]] = []

    def start(self) -> int:
        with open(self.folder / f"log-{len(self.all)}", "wb") as log:
            self.all.append(subprocess.Popen(self.command, cwd=self.folder, stdout=log, stderr=log, start_new_session=True))
        return len(self.all) - 1

    def log(self, machine: int) -> str:
        return (self.folder / f"log-{machine}").read_text()

    def running(self) -> list[int]:
        return [machine for machine, process in enumerate(self.all) if process.poll() is None]

    def signal(self, machine: int, number: int) -> None:
        """Signals a process and all its descendants, as the loss of their machine would."""
        for process in family_of(self.all[machine].pid):
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, number)

    def kill(self, machine: int) -> None:
        self.signal(machine, signal.SIGKILL)
        self.all[machine].wait()

    def wait(self, holds: Callable[[], Any] = lambda: False, seconds: float = 3600) -> None:
        """Waits until something holds, or until no machine runs."""
        end = time.monotonic() + seconds
        while not holds() and self.running() and time.monotonic() < end:
            time.sleep(0.1)

    def trains(self, machine: int) -> bool:
        return bool(re.search(TRAINS, self.log(machine)))

    def stored(self) -> float:
        """The time of the furthest snapshot."""
        return max((float(file.name.split("-")[2].removeprefix("time")) for file in self.folder.rglob("*.gossip-snapshot")), default=0)

    def said(self, key: str) -> list[float]:
        """The values that the machines have printed in JSON under a key."""
        lines = (line for machine in range(len(self.all)) for line in self.log(machine).splitlines())
        return [json.loads(line)[key] for line in lines if line.startswith(f'{{"{key}"')]

    def require_success(self) -> None:
        self.wait()
        for machine, process in enumerate(self.all):
            assert process.returncode in (0, -signal.SIGKILL), self.log(machine)


def family_of(process: int) -> list[int]:
    children = []
    for thread in Path(f"/proc/{process}/task").glob("*/children"):
        with contextlib.suppress(OSError):
            children += thread.read_text().split()
    return [process, *(each for child in children for each in family_of(int(child)))]


@contextlib.contextmanager
def machines(command: Callable[[Path], list[Any]]) -> Iterator[Machines]:
    with tempfile.TemporaryDirectory() as folder:
        pool = Machines(Path(folder), command(Path(folder)))
        try:
            yield pool
        finally:
            for machine in pool.running():
                pool.kill(machine)


def write_rows(given: argparse.Namespace) -> None:
    for name, stem, count in ("train", "train", given.images), ("test", "t10k", min(10_000, given.images)):
        images = numpy.frombuffer(gzip.decompress((given.source / f"{stem}-images-idx3-ubyte.gz").read_bytes()), numpy.uint8, offset=16)
        labels = numpy.frombuffer(gzip.decompress((given.source / f"{stem}-labels-idx1-ubyte.gz").read_bytes()), numpy.uint8, offset=8)
        numpy.savez(given.data / f"{name}.npz", X=images.reshape(-1, 784)[:count], y=labels[:count].astype(numpy.int64))


def of_loop(given: argparse.Namespace, loop: str, batches: int, *words: Any) -> list[Any]:
    return [HERE / "worker.py", loop, "--data", given.data, "--batches", batches, *words]


def of_file(given: argparse.Namespace, folder: Path, model: Any, batches: int, **keys: Any) -> list[Any]:
    torch.jit.script(model).save(str(folder / "module.pt"))
    problem = {"loss": "torch", "module": "module.pt", "data": f"{given.data}/train.npz", "test": f"{given.data}/test.npz"}
    problem |= {"shape": [1, 28, 28], "scale": 255, "batch": worker.BATCH}  # type: ignore[dict-item]
    experiment = {"problem": problem, "graph": f"complete:{MACHINES}", "method": "peers", "stop": {"time": batches // MACHINES}}
    (folder / "run.yaml").write_text(json.dumps({"purpose": "paper"} | experiment | keys))
    return [given.gossip, "node", "run.yaml", "--nodes", "any", "--out", "result"]


def read_safetensors(path: Path) -> dict[str, Any]:
    data = path.read_bytes()
    start = 8 + int.from_bytes(data[:8], "little")
    arrays = {name: each for name, each in json.loads(data[8:start]).items() if name != "__metadata__"}
    types = {"F32": "<f4", "F64": "<f8", "I64": "<i8"}
    return {
        name: torch.tensor(numpy.frombuffer(data[start:][slice(*each["data_offsets"])], types[each["dtype"]]).reshape(each["shape"]))
        for name, each in arrays.items()
    }


def keep_one_away(pool: Machines, end: float) -> None:
    """Kills the oldest machine whenever all four train, so one of them is always starting."""
    while len(pool.running()) == MACHINES and pool.stored() < end:
        if all(map(pool.trains, pool.running())):
            pool.kill(pool.running()[0])
            pool.start()
        time.sleep(0.1)


def kill_all_twice(pool: Machines, end: float) -> None:
    for share in 1 / 4, 1 / 2:
        goal = max(share * end, pool.stored() + 1)
        pool.wait(lambda: pool.stored() >= goal)  # noqa: B023
        time.sleep(1)
        assert pool.stored() < end, "the job is too short to be killed twice"
        for machine in pool.running():
            pool.kill(machine)
        for _ in range(MACHINES):
            pool.start()


def under_accidents(given: argparse.Namespace, way: str, accidents: Callable[[Machines, float], None], seed: int, rate: float) -> Any:
    """The test accuracy that PyTorch finds with the saved model, and the number of killed machines."""

    def command(folder: Path) -> list[Any]:
        if way == "file":
            return of_file(given, folder, worker.small_network(seed), given.batches, seed=seed, method={"name": "peers", "step-size": rate})
        return [sys.executable, *of_loop(given, "joined", given.batches, "--seed", seed, "--rate", rate, "--folder", folder / "pool")]

    with machines(command) as pool:
        for _ in range(MACHINES):
            pool.start()
        accidents(pool, given.batches / (MACHINES if way == "file" else 1))
        pool.require_success()
        model = worker.small_network(seed)
        if way == "file":
            model.load_state_dict(read_safetensors(pool.folder / "result/model.safetensors"), strict=True)
            reported = [json.loads((pool.folder / "result/summary.json").read_text())["test_accuracy"]]
        else:
            model.load_state_dict(torch.load(next(pool.folder.glob("model-*.pt"))), strict=True)
            reported = pool.said("accuracy")
        found = worker.accuracy_of(model, given.data / "test.npz")
        assert all(abs(each - found) < 2.5e-4 for each in reported), f"the run reports {reported}, and PyTorch finds {found}"
        return found, len(pool.all) - MACHINES


def of_opponent(given: argparse.Namespace, seed: int, rate: float) -> Any:
    torchrun = [sys.executable, "-m", "torch.distributed.run", "--nproc-per-node", MACHINES]
    torchrun += ["--master-addr", "127.0.0.1", "--master-port", free_port()]
    with machines(lambda _: [*torchrun, *of_loop(given, "distributed", given.batches, "--seed", seed, "--rate", rate)]) as pool:
        pool.start()
        pool.require_success()
        return pool.said("accuracy")[0], 0


def accuracy(given: argparse.Namespace) -> None:
    for rate, way in itertools.product(given.rates, given.ways):
        for accidents in [None] if way == "ddp" else [keep_one_away, kill_all_twice]:
            runs = [
                under_accidents(given, way, accidents, seed, rate) if accidents else of_opponent(given, seed, rate)
                for seed in range(given.seeds)
            ]
            found = [100 * each for each, _ in runs]
            name = f"{way}, {accidents.__name__.replace('_', ' ')}" if accidents else way
            each = ", ".join(f"{each:.2f}" for each in found)
            print(f"rate {rate}, {name}: {statistics.mean(found):.2f} % ({each}); killed {[killed for _, killed in runs]}", flush=True)


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def pulses(pool: Machines, machine: int) -> list[float]:
    return [int(each) / 1e9 for each in re.findall(r"pulse (\d+)\n", pool.log(machine))]


def has_begun(pool: Machines, machine: int) -> bool:
    """A file's module is also tried a few times before its training."""
    return len(pulses(pool, machine)) > 20


def longest_pause(given: argparse.Namespace, pool: Machines, event: Callable[[], Any], watch: float) -> str:
    """The longest time without a step of the first machine, from an event until all machines have trained for a while."""
    began = time.monotonic()
    pool.wait(lambda: pulses(pool, 0)[-1] > began, 120)
    assert pulses(pool, 0)[-1] > began, f"the first machine does not train:\n{pool.log(0)[-3000:]}"
    began = time.monotonic()
    event()
    pool.wait(seconds=watch)
    pool.wait(lambda: pulses(pool, 0)[-1] > time.monotonic() - 1 and has_begun(pool, pool.running()[-1]), given.patience)
    assert has_begun(pool, pool.running()[-1]) or pulses(pool, 0)[-1] < time.monotonic() - 1, "the newcomer needs more --patience"
    steps = pulses(pool, 0)
    times = [max(each for each in steps if each < began), *(each for each in steps if each >= began), time.monotonic()]
    pause = max(later - earlier for earlier, later in itertools.pairwise(times))
    return f"over {pause:.0f} s" if pause == times[-1] - times[-2] > 1 else f"{pause:.2f} s"


def pause(given: argparse.Namespace) -> None:
    def command(folder: Path) -> list[Any]:
        if way == "loop":
            return [sys.executable, *of_loop(given, "joined", 10**9, "--pulse", 0.05, "--folder", folder / "pool")]
        if way == "file":
            model = torch.nn.Sequential(worker.Pulse(), worker.small_network(0))
            return ["stdbuf", "--output=L", *of_file(given, folder, model, 10**9)]
        torchrun = [sys.executable, "-m", "torch.distributed.run", "--nnodes", "1:4", "--nproc-per-node", 1, "--max-restarts", 100]
        torchrun += ["--rdzv-backend", "c10d", "--rdzv-endpoint", f"127.0.0.1:{free_port()}", "--local-addr", "127.0.0.1"]
        # By default, a rendezvous waits 30 s for further machines, and 15 s for silent ones.
        torchrun += ["--rdzv-id", "pause", "--rdzv-conf", "last_call_timeout=1,keep_alive_interval=1,keep_alive_max_attempt=3"]
        return [*torchrun, *of_loop(given, "distributed", 10**9, "--pulse", 0.05)]

    for way in given.ways:
        with machines(command) as pool:
            for machine in range(MACHINES - 1):
                pool.start()
                pool.wait(lambda: has_begun(pool, machine), 300)  # noqa: B023
            comes = longest_pause(given, pool, pool.start, watch=0)
            killed = longest_pause(given, pool, lambda: pool.kill(1), given.watch)  # noqa: B023
            silent = longest_pause(given, pool, lambda: pool.signal(2, signal.SIGSTOP), given.watch)  # noqa: B023
            print(f"{way}: a machine comes {comes}, is killed {killed}, falls silent {silent}", flush=True)


def snapshots(given: argparse.Namespace) -> None:
    def command(folder: Path) -> list[Any]:
        if way == "loop":
            return [sys.executable, *of_loop(given, "timed", given.steps, *(["--folder", folder / "pool"] if saves else []))]
        return of_file(given, folder, worker.resnet_18(), given.steps, cluster={"checkpoint-every": 2 if saves else 86_400})

    for way in (way for way in given.ways if way != "ddp"):
        seconds: dict[bool, list[float]] = {True: [], False: []}
        written = []
        for saves in itertools.islice(itertools.cycle([True, False, False, True]), 2 * given.pairs):
            with machines(command) as pool:
                pool.start()
                pool.require_success()
                summary = pool.folder / "result/summary.json"
                seconds[saves] += [json.loads(summary.read_text())["seconds"]] if way == "file" else pool.said("seconds")
                written += [int(file.name.split("-")[4]) - 1 for file in pool.folder.rglob("*-result.gossip-snapshot") if saves]
        ratio = sum(seconds[False]) / sum(seconds[True])
        print(f"{way}: {ratio:.3f}; seconds with {numpy.round(seconds[True], 1)}, without {numpy.round(seconds[False], 1)}", end="")
        print(f"; snapshots {written}", flush=True)


if __name__ == "__main__":
    figures = {figure.__name__: figure for figure in (accuracy, pause, snapshots)}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("gossip", type=lambda path: Path(path).resolve())
    parser.add_argument("figure", choices=figures)
    parser.add_argument("--ways", nargs="+", choices=["ddp", "file", "loop"], default=["ddp", "file", "loop"])
    parser.add_argument("--source", type=Path, default=Path("/usr/share/datasets/fashion-mnist"))
    parser.add_argument("--images", type=int, default=12_000, help="the training images, and the most test images")
    parser.add_argument("--batches", type=int, default=4000, help="accuracy: the batches of 32 images of all machines together")
    parser.add_argument("--seeds", type=int, default=3)
    parser.add_argument("--rates", nargs="+", type=float, default=[0.003], help="accuracy: the learning rates")
    parser.add_argument("--watch", type=float, default=20, help="pause: the least seconds after a loss")
    parser.add_argument("--patience", type=float, default=40, help="pause: the further seconds for a machine that stands still")
    parser.add_argument("--steps", type=int, default=200, help="snapshots: the steps of a run")
    parser.add_argument("--pairs", type=int, default=2, help="snapshots: each pair has a run with snapshots, and one without")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    torch.set_num_threads(1)
    with tempfile.TemporaryDirectory() as data:
        arguments.data = Path(data)
        # In a clone, the package would build and start the clone's program. This copy takes the given one from the PATH.
        package = shutil.copytree(PACKAGE, arguments.data / "package/python")
        os.environ.update(PYTHONPATH=str(package), PATH=f"{arguments.gossip.parent}{os.pathsep}{os.environ['PATH']}")
        os.environ.update(OMP_NUM_THREADS="1", GLOO_SOCKET_IFNAME="lo")
        # Otherwise, restarted ranks may read the addresses of their earlier group, and hang.
        os.environ["TORCH_DISABLE_SHARE_RDZV_TCP_STORE"] = "1"
        write_rows(arguments)
        figures[arguments.figure](arguments)
