#!/usr/bin/env python3
"""How much less load the busiest node of each network of the Internet Topology Zoo could have: with better rates, and with as many other links.

Usage: benchmarks/zoo.py ZOO [effort of each design, default 0.5s] [names ...]
ZOO is a folder or a tar file with the Zoo's GML files. A gradient takes 20 ms, an exchange 5 ms and the way.
"""
import json, os, pathlib, statistics, subprocess, sys, tarfile, tempfile
from concurrent.futures import ThreadPoolExecutor

from ahead import compiled_ahead

if len(sys.argv) < 2 or not os.path.exists(sys.argv[1]):
    print("error: expected the path of the Zoo: a folder or a tar file with its GML files", file=sys.stderr)
    sys.exit(2)
ZOO = pathlib.Path(sys.argv[1])
EFFORT, *NAMES = sys.argv[2:] or ["0.5s"]


def gossip(command, file, *options):
    times = ["--gradient", "20ms", "--exchange", "5ms", "--weight", "ignore"]
    done = subprocess.run([GOSSIP, command, file, "--part", "largest", *times, *options, "--json"], capture_output=True, text=True)
    if done.returncode:
        sys.exit(f"{file.stem}, {command}: {done.stderr}")
    return json.loads(done.stdout)


def measure(file):
    graph = gossip("graph", file)
    plan = gossip("optimize-rates", file, "--objective", "time", "--gap", "5e-3")
    design = gossip("design", file, "--links", str(graph["edges"]), "--effort", EFFORT)
    return file.stem, graph["nodes"], graph["edges"], graph["busiest_node"], plan["value"], design["value"], design["bound"]


with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as pool:
    if ZOO.is_file():
        with tarfile.open(ZOO) as zoo:
            for member in filter(tarfile.TarInfo.isfile, zoo):
                pathlib.Path(folder, pathlib.Path(member.name).name).write_bytes(zoo.extractfile(member).read())
    files = [file for file in sorted((ZOO if ZOO.is_dir() else pathlib.Path(folder)).rglob("*.gml")) if not NAMES or file.stem in NAMES]
    if not files:
        print(f"error: {ZOO}: found no GML file{' of these names' if NAMES else ''}, expected the Internet Topology Zoo", file=sys.stderr)
        sys.exit(2)
    GOSSIP = os.environ.get("GOSSIP") or compiled_ahead()
    print(f"{'network':<26}{'nodes':>6}{'links':>6}{'equal rates':>12}{'best rates':>12}{'designed':>12}{'bound':>8}{'less load':>10}")
    by_rates, by_links = [], []
    for name, nodes, links, equal, best, designed, bound in pool.map(measure, files):
        by_rates.append(max(0, 100 * (1 - best / equal)))
        by_links.append(100 * (1 - designed / best))
        print(f"{name:<26}{nodes:>6}{links:>6}{equal:>12.3f}{best:>12.3f}{designed:>12.3f}{bound:>8.3f}{by_links[-1]:>8.0f} %", flush=True)
for what, gains in ("the best rates against equal rates", by_rates), ("other links against the best rates", by_links):
    print(f"{len(gains)} networks, {what}: {statistics.median(gains):.0f} % less load in the median, from {min(gains):.0f} to {max(gains):.0f} %")
