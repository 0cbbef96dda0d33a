"""Measures the memory of a process that has an eighth of a file's embeddings: python benchmarks/own_rows.py [--features 768] [20000 200000]

The file has float16 lists in one row group. Two processes share its rows on the CPU, and take a few gradients. The figure is the slope of
the smaller process's peak memory between two files, in bytes for each number of the file. It needs Linux, numpy and pyarrow.
"""

import argparse
import json
import subprocess
import tempfile
import time
from pathlib import Path

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
from ahead import compiled_ahead

PORT = 25300


def write(path: Path, rows: int, features: int) -> None:
    numbers = np.random.default_rng(1).standard_normal(rows * features, np.float32).astype(np.float16)
    lists = pa.FixedSizeListArray.from_arrays(pa.array(numbers), features)
    pq.write_table(pa.table({"e": lists, "label": np.arange(rows) % 10}), path, row_group_size=rows)


def peak_of(process: subprocess.Popen[bytes]) -> int:
    """The most bytes that a process holds until it ends. The system's own count would include this script's memory."""
    peak = 0
    while process.poll() is None:
        fields = Path(f"/proc/{process.pid}/status").read_text().split()
        if "VmHWM:" in fields:
            peak = 1024 * int(fields[fields.index("VmHWM:") + 1])
        time.sleep(0.1)
    if process.returncode != 0:
        raise SystemExit("the run has failed")
    return peak


def measure(gossip: str, rows: int, features: int) -> int:
    with tempfile.TemporaryDirectory() as folder:
        write(Path(folder, "rows.parquet"), rows, features)
        problem = {"data": "rows.parquet", "loss": "softmax", "l2": 1 / rows, "standardise": True, "bias": True, "whiten": True}
        experiment = {"problem": problem, "graph": "ring:8", "method": {"name": "dadao", "constants": "auto"}, "stop": {"time": 2}}
        Path(folder, "run.yaml").write_text(json.dumps(experiment))

        def start(nodes: str, port: int) -> subprocess.Popen[bytes]:
            command = [gossip, "node", "run.yaml", f"--nodes={nodes}", f"--port={port}", f"--seeds=127.0.0.1:{PORT}", f"--out=out{port}"]
            return subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

        with start("0", PORT) as small, start("1-7", PORT + 1) as large:
            try:
                return peak_of(small)
            finally:
                large.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("rows", nargs="*", type=int, default=[20_000, 200_000])
    parser.add_argument("--features", type=int, default=768)
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    gossip = options.gossip or str(compiled_ahead())
    few, many = options.rows
    first, second = (measure(gossip, rows, options.features) for rows in (few, many))
    slope = (second - first) / (many - few) / options.features
    print(f"{first / 1e6:.0f} MB and {second / 1e6:.0f} MB: {slope:.2f} bytes for each number of the file")


if __name__ == "__main__":
    main()
