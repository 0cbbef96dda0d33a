#!/usr/bin/env python3
"""The online service on real streams: alone, and dealt to three nodes. On generated ones: its calibration, old age and costs.

The folder has NAME.jsonl.gz with the lines for /api/learn, and peers.json with the keys of each stream and the progressive losses of other
programs: {"NAME": {"keys": {"loss": "logistic"}, "peers": {"vw": 0.12}}}. It reads /proc, and so needs Linux.
"""

import argparse
import csv
import gzip
import json
import math
import random
import statistics
import subprocess
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from ahead import compiled_ahead
from ports import free_ports
from service import BATCH, Row, Service, bodies, cpu_seconds


def batches(lines: list[bytes], size: int = BATCH) -> list[bytes]:
    return [b"\n".join(lines[k : k + size]) for k in range(0, len(lines), size)]


def cluster(stack: ExitStack, gossip: str, count: int, keys: dict[str, object]) -> list[Service]:
    [seed] = free_ports(1)
    commands = [[gossip, "node", "--nodes", str(k), "--seeds", f"127.0.0.1:{seed}", "--port", str(0 if k else seed)] for k in range(count)]
    nodes = [Service(stack, command, f"complete:{count}", keys) for command in commands]
    return [node.ready() for node in nodes]


def loss_alone(gossip: str, keys: dict[str, object], lines: list[bytes]) -> float:
    """The summed progressive loss of one learner."""
    with ExitStack() as stack:
        service = Service(stack, [gossip, "run"], keys=keys).ready()
        service.learn(batches(lines))
        return len(lines) * service.progressive_loss()


def loss_dealt(gossip: str, keys: dict[str, object], lines: list[bytes], rate: float) -> float:
    """The summed loss in the second half, where the nodes get one row each in turn. A row is predicted, and then its label is sent."""
    total = 0.0
    with ExitStack() as stack:
        nodes = cluster(stack, gossip, 3, keys)
        for k, line in enumerate(lines):
            due = time.monotonic() + 1 / rate
            if k >= len(lines) // 2:
                answer, y = json.loads(nodes[k % 3].ask("/api/predict", line)[1]), json.loads(line)["y"]
                total += (
                    -math.log(max(1e-16, answer["probabilities"][str(y)])) if "probabilities" in answer else (answer["prediction"] - y) ** 2
                )
            nodes[k % 3].send(line)
            time.sleep(max(0, due - time.monotonic()))
    return total


def compare_streams(gossip: str, folder: Path, rate: float | None) -> None:
    """Without a rate, one learner against the best peer. With one, three nodes against one learner."""
    ratios = []
    for name, stream in json.loads((folder / "peers.json").read_text()).items():
        lines, keys = gzip.decompress((folder / f"{name}.jsonl.gz").read_bytes()).splitlines(), stream["keys"]
        whole = loss_alone(gossip, keys, lines)
        if rate is None:
            ratios.append(whole / len(lines) / min(stream["peers"].values()))
        else:
            ratios.append(loss_dealt(gossip, keys, lines, rate) / (whole - loss_alone(gossip, keys, lines[: len(lines) // 2])))
        print(f"  {name:12} {ratios[-1]:.2f}", flush=True)
    what = "loss over the best peer's" if rate is None else f"loss of three nodes over one learner's, at {rate:.0f} rows a second"
    print(f"{what}: worst {max(ratios):.2f}, median {statistics.median(ratios):.2f}", flush=True)


def rows_to_follow(gossip: str, age: int) -> int:
    """The slope of y = 2a + b + noise turns to -2 after so many rows. Counts the rows until nine tenths of that are followed."""
    chance = random.Random(1)

    def rows(slope: float, count: int) -> list[bytes]:
        draws = ([chance.gauss(0, 1) for _ in range(3)] for _ in range(count))
        return batches([b'{"x": {"a": %f, "b": %f}, "y": %f}' % (a, b, slope * a + b + noise) for a, b, noise in draws])

    def predicted(a: float) -> float:
        return float(json.loads(service.ask("/api/predict", b'{"x": {"a": %f, "b": 0}}' % a)[1])["prediction"])

    with ExitStack() as stack:
        service = Service(stack, [gossip, "run"], keys={"loss": "least-squares"}).ready()
        service.learn(rows(2, age))
        while predicted(1) - predicted(0) > -1.6:
            service.learn(rows(-2, 20))
        return int(service.metric("rows_total")) - age


def clicks(share: float, texts: int, numbers: int, count: int) -> list[Row]:
    """Rows of a logistic model that never changes, with about this share of positives. A few of each field's 2,000 texts are frequent."""
    chance = random.Random(1)
    effects = [[chance.gauss(0, 0.4) for _ in range(2000)] for _ in range(texts)]
    slopes = [chance.gauss(0, 0.5) for _ in range(numbers)]
    drawn: list[tuple[dict[str, float | str], float]] = []
    for _ in range(count):
        kinds = [min(int(chance.paretovariate(0.3)), 2000) - 1 for _ in effects]
        values = [round(chance.gauss(0, 1), 2) for _ in slopes]
        x: dict[str, float | str] = {f"t{k}": f"k{kind}" for k, kind in enumerate(kinds)}
        x |= {f"n{k}": value for k, value in enumerate(values)}
        score = sum(effect[kind] for effect, kind in zip(effects, kinds, strict=True))
        score += sum(slope * value for slope, value in zip(slopes, values, strict=True))
        drawn.append((x, math.exp(score)))
    factor = 1.0
    for _ in range(20):
        factor *= share / statistics.fmean(factor * odds / (1 + factor * odds) for _, odds in drawn[:5000])
    return [(x, int(chance.random() < factor * odds / (1 + factor * odds))) for x, odds in drawn]


def measure_calibration(gossip: str, count: int = 120_000) -> None:
    """Standard input has the service's learner, and records the prediction before each label. The first third of the rows is left out."""
    experiment = {"problem": {"stream": {"input": "stdin", "loss": "logistic"}, "bias": True}, "method": "sea-omd"}
    for texts, numbers in (10, 0), (3, 5):
        ratios = []
        for share in 0.1, 0.02, 0.003:
            rows = clicks(share, texts, numbers, count)
            with tempfile.TemporaryDirectory() as folder:
                Path(folder, "run.yaml").write_text(json.dumps(experiment))
                lines = b"\n".join(bodies(rows))
                subprocess.run([gossip, "run", "run.yaml", "--out", "out"], cwd=folder, input=lines, capture_output=True, check=True)
                table = csv.DictReader(Path(folder, "out/predictions.csv").read_text().splitlines())
                chances = [float(line["prediction"]) for line in table]
            ratios.append(f"{sum(chances[count // 3 :]) / sum(y for _, y in rows[count // 3 :]):.2f} at {share:.1%}")
        print(f"predicted over true positives, with {texts} texts and {numbers} numbers: {', '.join(ratios)}", flush=True)


def measure_slots(gossip: str, bits: int = 22) -> None:
    """The growth of resident memory from 200,000 to three million different texts. A small nursery keeps garbage out of the figure."""
    points = []
    with ExitStack() as stack:
        service = Service(stack, ["env", "DOTNET_GCgen0size=400000", gossip, "run"], keys={"hash-bits": bits}).ready()
        for first, end in (0, 200_000), (200_000, 3_000_000):
            rows = ({"x": {"item": [f"i{k + j}" for j in range(100)]}, "y": k // 100 % 2} for k in range(first, end, 100))
            for batch in batches([json.dumps(row).encode() for row in rows], 200):
                service.learn([batch])
            resident = 1024 * int(Path(f"/proc/{service.id}/status").read_text().partition("VmRSS:")[2].split()[0])
            points.append((resident, 2**bits * -math.expm1(-end / 2**bits)))
    (memory, slots), (later_memory, later_slots) = points
    print(f"bytes for a used slot of a binary model: {(later_memory - memory) / (later_slots - slots):.0f}", flush=True)


def deal(nodes: list[Service], requests: list[bytes], seconds: float) -> None:
    """Sends a request every so many seconds, to the nodes in turn."""
    began = time.monotonic()
    for k, request in enumerate(requests):
        time.sleep(max(0, began + k * seconds - time.monotonic()))
        nodes[k % len(nodes)].send(request)


def compare_replicas(gossip: str, rate: int = 5000, size: int = 25) -> None:
    """Rows of twenty texts come in requests of 25. Forty seconds let the runtime compile its code, and the next twenty count."""
    requests, costs = bodies(clicks(0.1, 20, 0, 20 * rate), size), []
    # With the long pause, replicas exchange no weights, which leaves the cost of three runtimes and their membership.
    for count, pause in (1, []), (3, []), (3, ["--set", "cluster.min-time-scale=600"]):
        [seed] = free_ports(1)
        places = [["--replica", str(k), "--replicas", str(count), "--port", str(0 if k else seed)] for k in range(count)]
        with ExitStack() as stack:
            nodes = [Service(stack, [gossip, "node", "--seeds", f"127.0.0.1:{seed}", *place, *pause], "complete:2") for place in places]
            deal([node.ready() for node in nodes], 2 * requests, size / rate)
            before = sum(cpu_seconds(node.id) for node in nodes)
            deal(nodes, requests, size / rate)
            costs.append(1e6 * (sum(cpu_seconds(node.id) for node in nodes) - before) / (20 * rate))
    one, three, apart = costs
    print(f"CPU for a row: {three:.0f} µs with three replicas, {one:.0f} µs with one, {three / one:.2f} times", flush=True)
    print(f"the same if the replicas exchange no weights: {apart:.0f} µs, {apart / one:.2f} times", flush=True)


def measure_idle(gossip: str, seconds: float = 20) -> None:
    """Two nodes have learned ten thousand features. The runtime compiles its code once more in the first minute, which is left out."""
    with ExitStack() as stack:
        node, _ = cluster(stack, gossip, 2, {})
        node.learn(batches([b'{"x": {"item": "i%d"}, "y": %d}' % (k, k % 2) for k in range(10_000)]))
        time.sleep(60)
        sent, used = node.metric("bytes_total", "sent"), cpu_seconds(node.id)
        time.sleep(seconds)
        used, sent = cpu_seconds(node.id) - used, node.metric("bytes_total", "sent") - sent
    print(f"an idle node: {sent / seconds:,.0f} bytes a second, {used / seconds:.1%} of a core", flush=True)


def main() -> None:
    parts = ["peers", "dealt", "drift", "calibration", "slots", "replicas", "idle"]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, nargs="?", help="the real streams, which only the parts peers and dealt need")
    parser.add_argument("--only", nargs="+", choices=parts, default=parts)
    parser.add_argument("--rate", type=float, default=250, help="the rows a second that are dealt to three nodes")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    options = parser.parse_args()
    if options.folder is None and {"peers", "dealt"} & set(options.only):
        parser.error("the parts peers and dealt need the folder of the streams")
    options.gossip = options.gossip or str(compiled_ahead())
    if "peers" in options.only:
        compare_streams(options.gossip, options.folder, None)
    if "dealt" in options.only:
        compare_streams(options.gossip, options.folder, options.rate)
    if "drift" in options.only:
        young, old = rows_to_follow(options.gossip, 1000), rows_to_follow(options.gossip, 1_000_000)
        print(f"rows to follow a drift: {old} after a million, {young} after a thousand, {old / young:.1f} times", flush=True)
    if "calibration" in options.only:
        measure_calibration(options.gossip)
    if "slots" in options.only:
        measure_slots(options.gossip)
    if "replicas" in options.only:
        compare_replicas(options.gossip)
    if "idle" in options.only:
        measure_idle(options.gossip)


if __name__ == "__main__":
    main()
