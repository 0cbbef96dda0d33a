#!/usr/bin/env python3
"""The online service with its defaults, beside Vowpal Wabbit with its defaults, and with a step that does not fall.

The table is a CSV file with a header and two classes, such as Adult of the UCI Machine Learning Repository. Both programs get its raw
columns and an intercept. CPU seconds are those of the server's processes, without their start. It reads /proc, and so needs Linux.
"""

import argparse
import http.client
import json
import math
import os
import random
import re
import shlex
import signal
import socket
import statistics
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from ahead import compiled_ahead
from online import feature, read_rows
from ports import free_ports

Row = tuple[dict[str, float | str], int]
TOKEN = {"Authorization": "Bearer benchmark"}
BATCH = 1000


def table_rows(path: Path, target: str, dropped: list[str]) -> list[Row]:
    def cell(text: str) -> float | str:
        return int(text) if text.isdigit() else text

    rows = read_rows(path, dropped)
    positive = max(row[target] for row in rows)
    return [({name: cell(text) for name, text in row.items() if name != target}, int(row[target] == positive)) for row in rows]


def drifting_rows(count: int) -> list[Row]:
    """Eight numbers in unlike units and one text, whose true weights turn once in 20,000 rows."""
    chance = random.Random(1)
    units = [10 ** chance.uniform(-2, 4) for _ in range(8)]
    ends = [(chance.gauss(0, 1), chance.gauss(0, 1)) for _ in range(28)]
    rows: list[Row] = []
    for t in range(count):
        weights = [a * math.cos(math.tau * t / 20_000) + b * math.sin(math.tau * t / 20_000) for a, b in ends]
        numbers, kind = [chance.gauss(0, 1) for _ in units], chance.randrange(20)
        odds = sum(w * z for w, z in zip(weights, numbers, strict=False)) + weights[8 + kind]
        x: dict[str, float | str] = {f"f{k}": z * unit for k, (z, unit) in enumerate(zip(numbers, units, strict=True))}
        rows.append((x | {"kind": f"k{kind}"}, int(chance.random() < 1 / (1 + math.exp(-odds)))))
    return rows


def bodies(rows: list[Row], size: int = BATCH) -> list[bytes]:
    return ["\n".join(json.dumps({"x": x, "y": y}) for x, y in rows[k : k + size]).encode() for k in range(0, len(rows), size)]


def vw_lines(rows: list[Row]) -> bytes:
    return "".join(f"{2 * y - 1} | {' '.join(feature(name, str(cell)) for name, cell in x.items())}\n" for x, y in rows).encode()


def cpu_seconds(session: int) -> float:
    """Of all processes of a session."""
    ticks = 0
    for stat in Path("/proc").glob("[0-9]*/stat"):
        try:
            fields = stat.read_text().rpartition(")")[2].split()
        except OSError:
            continue
        ticks += int(fields[11]) + int(fields[12]) if int(fields[3]) == session else 0
    return ticks / os.sysconf("SC_CLK_TCK")


@contextmanager
def started(command: list[str], folder: str) -> Iterator[int]:
    """Runs a command in a session of its own, and gives its id."""
    quiet = subprocess.DEVNULL
    with subprocess.Popen(command, cwd=folder, stdout=quiet, stderr=quiet, start_new_session=True) as process:
        try:
            yield process.pid
        finally:
            os.killpg(process.pid, signal.SIGKILL)


class Service:
    """A process of Gossip that serves, until the stack ends."""

    def __init__(self, stack: ExitStack, command: list[str], graph: str | None = None, keys: dict[str, object] | None = None) -> None:
        self.folder, self.port = stack.enter_context(tempfile.TemporaryDirectory()), free_ports(1)[0]
        experiment = {"problem": {"stream": {"input": "http", "loss": "logistic", **(keys or {})}, "bias": True}, "method": "sea-omd"}
        Path(self.folder, "service.yaml").write_text(json.dumps(experiment | ({"graph": graph} if graph else {})))
        address = ["--http", f"127.0.0.1:{self.port}", "--http-token", "benchmark"]
        self.id = stack.enter_context(started([*command, "service.yaml", *address], self.folder))
        self.connection = self.connect()

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.port)

    def ask(self, path: str, body: bytes | None = None) -> tuple[int, bytes]:
        self.connection.request("GET" if body is None else "POST", path, body, TOKEN)
        answer = self.connection.getresponse()
        return answer.status, answer.read()

    def ready(self) -> "Service":
        while True:
            try:
                if self.ask("/health/ready")[0] == 200:
                    return self
            except OSError:
                self.connection = self.connect()
            time.sleep(0.2)

    def metric(self, name: str, family: str = "learner") -> float:
        return sum(float(value) for value in re.findall(rf"^gossip_{family}_{name}\S* (\S+)", self.ask("/metrics")[1].decode(), re.M))

    def send(self, batch: bytes) -> None:
        while self.ask("/api/learn", batch)[0] == 429:
            time.sleep(0.01)

    def learn(self, batches: list[bytes]) -> None:
        """Sends batches, and waits until they are learned."""
        rows = self.metric("rows_total") + sum(batch.count(b"\n") + 1 for batch in batches)
        for batch in batches:
            self.send(batch)
        while self.metric("rows_total") < rows:
            time.sleep(0.05)

    def loss(self, rows: list[Row]) -> float:
        """The mean logistic loss of the present model."""
        chances = [json.loads(line)["prediction"] for batch in bodies(rows) for line in self.ask("/api/predict", batch)[1].splitlines()]
        return statistics.mean(-math.log(p if y else 1 - p) for p, (_, y) in zip(chances, rows, strict=True))

    def progressive_loss(self) -> float:
        """Stops the service, and reads its summary."""
        summary = Path(self.folder, "runs/service/summary.json")
        os.kill(self.id, signal.SIGTERM)
        while not summary.exists():
            time.sleep(0.1)
        return float(json.loads(summary.read_text())["loss"])

    def sizes(self) -> str:
        """Its peak memory, and its last whole checkpoint."""
        memory = int(Path(f"/proc/{self.id}/status").read_text().partition("VmHWM:")[2].split()[0])
        state = next(Path(self.folder).rglob("*.checkpoint.service"))
        return f"{memory / 1024:.0f} MB and {state.stat().st_size / 1000:.1f} kB"


def compare_losses(name: str, rows: list[Row], gossip: str, vw: list[str]) -> None:
    with ExitStack() as stack:
        service = Service(stack, [gossip, "run"]).ready()
        service.learn(bodies(rows))
        ours = service.progressive_loss()
        Path(service.folder, "rows.vw").write_bytes(vw_lines(rows))
        for options in ("", "--power_t 0"):
            command = [*vw, "--loss_function", "logistic", "--data", "rows.vw", *options.split()]
            said = subprocess.run(command, cwd=service.folder, capture_output=True, check=True)
            theirs = float(re.findall(rb"average loss = (\S+)", said.stdout + said.stderr)[0])
            comparison = f"{ours:.4f} against {theirs:.4f} with {options or 'the defaults'}"
            print(f"progressive loss, {name}: {comparison}, {ours / theirs:.2f} times", flush=True)


def vw_seconds(vw: list[str], file: Path) -> float:
    """The CPU seconds of learning a file of JSON, without writing predictions."""
    before = os.times()
    subprocess.run([*vw, "--loss_function", "logistic", "--json", "--quiet", "--data", str(file)], capture_output=True, check=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def compare_speeds(rows: list[Row], gossip: str, vw: list[str]) -> None:
    """Both learn the table eight times in a turn, from JSON. Three turns warm them up, and nine count."""
    batches = 8 * bodies(rows)
    with ExitStack() as stack:
        service = Service(stack, [gossip, "run"]).ready()
        lines, empty = Path(service.folder, "rows.json"), Path(service.folder, "empty.json")
        lines.write_text(8 * "".join(json.dumps({"_label": 2 * y - 1, "x": x}) + "\n" for x, y in rows))
        empty.touch()
        turns, sizes = [], []
        for _ in range(12):
            before = cpu_seconds(service.id)
            service.learn(batches)
            turns.append((cpu_seconds(service.id) - before, vw_seconds(vw, lines) - vw_seconds(vw, empty)))
            sizes.append(service.sizes())
        ours, theirs = (8 * len(rows) / statistics.median(seconds) for seconds in zip(*turns[3:], strict=True))
        print(f"rows for each CPU second: {ours:,.0f} against {theirs:,.0f}, {ours / theirs:.2f} times", flush=True)
        service.learn(8 * batches)
        print(
            f"peak memory and checkpoint: {sizes[1]} after {16 * len(rows):,} rows, {service.sizes()} after ten times as many", flush=True
        )
        compare_routes(service, rows)


def requests_per_second(port: int, request: bytes, seconds: float = 2) -> float:
    """Four connections, each with one request under way. The client parses nothing, so that it costs less than the server."""
    with ExitStack() as stack:
        lines = [stack.enter_context(socket.create_connection(("127.0.0.1", port))) for _ in range(4)]
        count, end = 0, time.monotonic() + seconds
        while time.monotonic() < end:
            for line in lines:
                line.sendall(request)
            for line in lines:
                answer = line.recv(4096)
                assert answer.startswith(b"HTTP/1.1 200"), answer
            count += len(lines)
    return count / seconds


def compare_routes(service: Service, rows: list[Row]) -> None:
    """The route that does least is that of the page's icon. The service learns 10,000 rows a second throughout."""
    head = "HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer benchmark\r\n"
    body = json.dumps({"x": rows[0][0]})
    requests = [f"POST /api/predict {head}Content-Length: {len(body)}\r\n\r\n{body}", f"GET /favicon.svg {head}\r\n"]
    done, batch = threading.Event(), bodies(rows)[0]

    def keep_learning() -> None:
        while not done.wait(0.1):
            service.send(batch)

    learning = threading.Thread(target=keep_learning)
    learning.start()
    turns = [[requests_per_second(service.port, request.encode()) for request in requests] for _ in range(5)]
    done.set()
    learning.join()
    ours, empty = (statistics.median(rates) for rates in zip(*turns[2:], strict=True))
    print(f"single predictions a second: {ours:,.0f} against {empty:,.0f} of the icon, {ours / empty:.2f} times", flush=True)


def compare_cluster(rows: list[Row], column: str, gossip: str) -> None:
    """The rows of one value of a column all go to one node, so the streams differ in kind and in rate."""
    values = sorted({str(x[column]) for x, _ in rows})
    [port] = free_ports(1)
    with ExitStack() as stack:
        ports = [["--port", str(port)], *3 * [["--port", "0"]]]
        commands = [[gossip, "node", "--nodes", str(k), "--seeds", f"127.0.0.1:{port}", *ports[k]] for k in range(4)]
        nodes = [Service(stack, command, "ring:4") for command in commands]
        alone = Service(stack, [gossip, "run"])
        for service in (*nodes, alone):
            service.ready()
        alone.learn(bodies(rows))
        for first in range(0, len(rows), 200):
            for k, node in enumerate(nodes):
                for batch in bodies([(x, y) for x, y in rows[first : first + 200] if values.index(str(x[column])) % 4 == k]):
                    node.send(batch)
            time.sleep(0.1)
        time.sleep(3)
        worst, pooled = max(node.loss(rows) for node in nodes), alone.loss(rows)
        counts = ", ".join(f"{node.metric('rows_total'):.0f}" for node in nodes)
    print(f"loss on all rows, the worst of four nodes with {counts} rows: {worst:.4f} against {pooled:.4f}, {worst / pooled:.2f} times")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("table", type=Path)
    parser.add_argument("--target", default="y", help="the column of the classes")
    parser.add_argument("--drop", nargs="*", default=[], help="columns to leave out")
    parser.add_argument("--split", default="marital", help="the column by which four nodes divide the rows")
    parser.add_argument("--gossip", help="the program; by default that of this clone, compiled ahead")
    parser.add_argument("--vw", default="vw", help="the command of Vowpal Wabbit, such as 'python -m vowpalwabbit'")
    options = parser.parse_args()
    options.gossip = options.gossip or str(compiled_ahead())
    rows, vw = table_rows(options.table, options.target, options.drop), shlex.split(options.vw)
    compare_losses("the table", rows, options.gossip, vw)
    compare_losses("a drifting stream", drifting_rows(30_000), options.gossip, vw)
    compare_speeds(rows, options.gossip, vw)
    compare_cluster(rows, options.split, options.gossip)


if __name__ == "__main__":
    main()
