"""Measures the start of processes that share a file of embeddings. It needs Linux, numpy and pyarrow.

own_rows.py slopes [--features 768] [20000 200000]   the memory and the CPU time of a process with an eighth of the rows
own_rows.py million                                  four processes with a million rows, 1,000 classes and the chart's 8Gi each

The file has float16 lists in one row group. The device is the hollow runtime, which tests/Torch/hollow/build.sh builds. Each process is
measured at its first gradient. Slopes are taken between two files, so they leave out what does not depend on the rows.
"""

import argparse
import contextlib
import json
import os
import re
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import NamedTuple

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
from ahead import compiled_ahead
from ports import free_ports

ON_HOLLOW = Path(__file__).resolve().parent.parent / "tests/Torch/hollow/run.sh"


class Start(NamedTuple):
    seconds: float
    peak: int
    anonymous: int


def write(path: Path, rows: int, features: int, classes: int) -> None:
    random = np.random.default_rng(1)
    some = random.standard_normal((min(rows, 20_000), features), np.float32).astype(np.float16)
    lists = pa.FixedSizeListArray.from_arrays(pa.array(some[random.integers(len(some), size=rows)].ravel()), features)
    pq.write_table(pa.table({"e": lists, "label": np.arange(rows) % classes}), path, row_group_size=rows)


def seconds_of_pyarrow(path: Path) -> float:
    began = time.process_time()
    pq.read_table(path, use_threads=False)
    return time.process_time() - began


def has_gradient(page: int) -> bool:
    with contextlib.suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{page}/metrics") as metrics:
        return any(float(count) > 0 for count in re.findall(r"^gossip_node_gradients_total\S* (\S+)", metrics.read().decode(), re.M))
    return False


def start_of(process: subprocess.Popen[bytes]) -> Start:
    ticks = sum(map(int, Path(f"/proc/{process.pid}/stat").read_text().split()[13:15]))
    sizes = dict(re.findall(r"(\w+):\s*(\d+) kB", Path(f"/proc/{process.pid}/status").read_text()))
    return Start(ticks / os.sysconf("SC_CLK_TCK"), 1024 * int(sizes["VmHWM"]), 1024 * int(sizes["RssAnon"]))


def start(gossip: str, folder: Path, nodes: int, shares: list[str]) -> list[Start]:
    """Starts a process for each share of the nodes. Without a folder for results they score nothing, which would be left to the CPU."""
    columns = {"standardise": True, "bias": True, "whiten": True}
    problem = {"data": "rows.parquet", "loss": "softmax", "l2": 1e-6, "device": "cuda", "dtype": "float32", **columns}
    experiment = {"purpose": "paper", "problem": problem, "graph": f"complete:{nodes}", "method": {"name": "dadao", "constants": "auto"}}
    (folder / "run.yaml").write_text(json.dumps(experiment))
    ports = free_ports(2 * len(shares))
    pages = ports[len(shares) :]
    variables = os.environ | {"GOSSIP_MEMORY_LIMIT": str(8 << 30)}
    found: dict[int, Start] = {}
    with contextlib.ExitStack() as stack:
        log = stack.enter_context((folder / "log").open("w"))
        processes = []
        for share, port, page in zip(shares, ports, pages, strict=False):
            command = [str(ON_HOLLOW), gossip, "node", "run.yaml", f"--nodes={share}", f"--port={port}", f"--http=127.0.0.1:{page}"]
            command.append(f"--seeds=127.0.0.1:{ports[0]}")
            processes.append(stack.enter_context(subprocess.Popen(command, cwd=folder, env=variables, stdout=log, stderr=log)))
            stack.callback(processes[-1].kill)
        while len(found) < len(shares):
            time.sleep(0.3)
            for k, process in enumerate(processes):
                if process.poll() is not None:
                    raise SystemExit((folder / "log").read_text())
                if k not in found and has_gradient(pages[k]):
                    found[k] = start_of(process)
    return [found[k] for k in range(len(shares))]


def slopes(gossip: str, folder: Path, few: int, many: int, features: int) -> None:
    def measure(rows: int) -> tuple[Start, float]:
        write(folder / "rows.parquet", rows, features, classes=10)
        return start(gossip, folder, 8, ["0", "1-7"])[0], seconds_of_pyarrow(folder / "rows.parquet")

    (small, short), (large, long) = measure(few), measure(many)
    each = (large.peak - small.peak) / (many - few) / features
    print(f"peak memory: {small.peak / 1e6:.0f} and {large.peak / 1e6:.0f} MB, or {each:.2f} bytes for each number of the file")
    ratio = (large.seconds - small.seconds) / (long - short)
    print(f"CPU: {small.seconds:.1f} and {large.seconds:.1f} s, pyarrow {short:.2f} and {long:.2f} s, ratio {ratio:.2f}")


def million(gossip: str, folder: Path, features: int) -> None:
    write(folder / "rows.parquet", 1_000_000, features, classes=1000)
    for each in start(gossip, folder, 4, ["0", "1", "2", "3"]):
        print(f"{each.seconds:.1f} s of CPU, a peak of {each.peak / 1e6:.0f} MB, then {each.anonymous / 1e6:.0f} MB without libraries")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("part", choices=["slopes", "million"])
    parser.add_argument("rows", nargs="*", type=int, default=[20_000, 200_000])
    parser.add_argument("--features", type=int, default=768)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    with tempfile.TemporaryDirectory() as folder:
        if options.part == "million":
            million(gossip, Path(folder), options.features)
        else:
            slopes(gossip, Path(folder), options.rows[0], options.rows[1], options.features)


if __name__ == "__main__":
    main()
