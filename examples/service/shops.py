#!/usr/bin/env python3
"""Starts three services, feeds each the orders of one shop with late labels, kills one and starts it again.

The shops sell different goods, at very different rates, and the chance of a return drifts. In the end, every node is asked about the orders
of all three shops. It needs only Python's standard library.
"""

import argparse
import json
import math
import random
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from collections import deque
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
SHOPS = {"books": 1000, "shoes": 200, "tools": 50}  # the orders of a shop in one step
STEPS, KILLED_AT, BACK_AT = 90, 30, 45
LABEL_DELAY = 5  # steps
Line = dict[str, Any]


def order(shop: str, step: int) -> tuple[Line, float]:
    """The features of an order, and its true chance of a return."""
    item, price, age = random.randrange(10), random.lognormvariate(3.5, 0.5), random.gauss(45, 12)
    quality = 3 * math.sin(7 * item + 2 * list(SHOPS).index(shop))
    odds = quality + math.cos(math.pi * step / STEPS) * (price - 37) / 30 - (age - 45) / 20
    return {"item": f"{shop}-{item}", "price": price, "age": age}, 1 / (1 + math.exp(-odds))


def label(chance: float) -> str:
    return "returned" if random.random() < chance else "kept"


class Service:
    """One process of the cluster, with the labels that it is still owed."""

    def __init__(self, gossip: str, node: int, port: int, folder: str) -> None:
        self.node, self.folder, self.address = node, folder, f"127.0.0.1:{port + 10 + node}"
        self.command = [gossip, "node", str(HERE / "orders.yaml"), "--nodes", str(node), "--http", self.address]
        self.command += ["--port", str(port + node), "--seeds", ",".join(f"127.0.0.1:{port + each}" for each in range(len(SHOPS)))]
        self.labels: deque[list[Line]] = deque()
        self.start()

    def start(self) -> None:
        with open(Path(self.folder, f"node-{self.node}.log"), "a", encoding="utf-8") as log:
            self.process = subprocess.Popen(self.command, cwd=self.folder, stdout=log, stderr=log)

    def wait_until_ready(self) -> None:
        while self.process.poll() is None:
            try:
                urllib.request.urlopen(f"http://{self.address}/health/ready").close()
                return
            except urllib.error.URLError:
                time.sleep(0.2)
        raise SystemExit(Path(self.folder, f"node-{self.node}.log").read_text(encoding="utf-8"))

    def post(self, route: str, lines: list[Line]) -> list[Line]:
        body = "\n".join(json.dumps(line) for line in lines).encode()
        with urllib.request.urlopen(f"http://{self.address}/api/{route}", body) as answer:
            return [json.loads(line) for line in answer]

    def metric(self, name: str) -> float:
        with urllib.request.urlopen(f"http://{self.address}/metrics") as answer:
            return next(float(line.split()[1]) for line in answer.read().decode().splitlines() if line.startswith(f"{name}{{"))

    def serve(self, shop: str, step: int) -> int:
        """Asks for predictions, and sends the labels that are due. Returns how many of these named a prediction that a crash has lost."""
        orders = {f"{step}-{k}": order(shop, step) for k in range(SHOPS[shop])}
        self.post("predict", [{"x": x, "id": name} for name, (x, _) in orders.items()])
        self.labels.append([{"id": name, "y": label(chance)} for name, (_, chance) in orders.items()])
        answers = self.post("learn", self.labels.popleft()) if len(self.labels) > LABEL_DELAY else []
        return sum("error" in answer for answer in answers)


def feed(services: list[Service]) -> None:
    victim, lost = services[1], 0
    for step in range(STEPS):
        if step == KILLED_AT:
            victim.process.kill()
            victim.process.wait()
            print(f"step {step}: node 1 is killed", flush=True)
        if step == BACK_AT:
            victim.start()
            victim.wait_until_ready()
            print(f"step {step}: node 1 is back, with {victim.metric('gossip_learner_open_ids'):.0f} open ids", flush=True)
            # The others have to expel its earlier life before it gossips again.
            while not is_member(victim):
                time.sleep(0.5)
        lost += sum(service.serve(shop, step) for service, shop in zip(services, SHOPS, strict=True) if service.process.poll() is None)
        time.sleep(0.15)
    print(f"{lost} labels found no prediction, because of the crash")


def is_member(service: Service) -> bool:
    try:
        return service.metric("gossip_members") == len(SHOPS)
    except StopIteration:
        return False


def examine(services: list[Service]) -> None:
    """Prints the accuracy of each node on new orders of each shop, beside that of the true chances."""
    print("accuracy  " + "".join(f"{shop:>7}" for shop in SHOPS))
    orders = [[order(shop, STEPS) for _ in range(2000)] for shop in SHOPS]
    labels = [[label(chance) for _, chance in of_shop] for of_shop in orders]
    guesses = {
        f"node {each.node}": [[line["prediction"] for line in each.post("predict", [{"x": x} for x, _ in of_shop])] for of_shop in orders]
        for each in services
    }
    guesses["best"] = [["returned" if chance > 0.5 else "kept" for _, chance in of_shop] for of_shop in orders]
    for name, of_shops in guesses.items():
        shares = [sum(a == b for a, b in zip(said, true, strict=True)) / len(true) for said, true in zip(of_shops, labels, strict=True)]
        print(f"{name:<10}" + "".join(f"{share:>7.2f}" for share in shares))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--gossip", default=str(HERE.parent.parent / "gossip"), help="the command")
    parser.add_argument("--port", type=int, default=4053, help="the first of 13 free ports")
    options = parser.parse_args()
    random.seed(1)
    with tempfile.TemporaryDirectory() as folder:
        services = [Service(options.gossip, node, options.port, folder) for node in range(len(SHOPS))]
        try:
            for service in services:
                service.wait_until_ready()
            feed(services)
            time.sleep(2)
            examine(services)
        finally:
            for service in services:
                service.process.terminate()
            for service in services:
                service.process.wait()


if __name__ == "__main__":
    main()
