"""One rank of a training run: alone, with DDP or local SGD on gloo, or with gossip.join. It prints its figures as one line of JSON."""

import argparse
import contextlib
import json
import os
import time
from pathlib import Path
from typing import Any

import gossip
import torch
import torch.distributed as dist
from tasks import TASKS

RANK, RANKS = int(os.environ["GOSSIP_REPLICA"]), int(os.environ["GOSSIP_REPLICAS"])


def family() -> list[str]:
    """The ids of this process and of its children."""
    own = os.getpid()
    return [str(own), *Path(f"/proc/{own}/task/{own}/children").read_text().split()]


def cpu_seconds() -> float:
    fields = [Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split() for process in family()]
    return sum(int(each[11]) + int(each[12]) for each in fields) / os.sysconf("SC_CLK_TCK")


def peak_bytes() -> int:
    """The peaks of the processes, with the memory that they share counted once."""
    lines = [Path(f"/proc/{process}/status").read_text().splitlines() for process in family()]
    sizes = [{line.split(":")[0]: 1024 * int(line.split()[1]) for line in each if line.endswith("kB")} for each in lines]
    return sum(each["VmHWM"] for each in sizes) - sum(each["RssShmem"] for each in sizes[1:])


def average(model: Any) -> None:
    for weights in model.parameters():
        dist.all_reduce(weights.data)
        weights.data /= RANKS


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("task", choices=TASKS)
    parser.add_argument("way", choices=["alone", "ddp", "local", "join"])
    parser.add_argument("steps", type=int)
    parser.add_argument("--every", type=int, default=6)
    parser.add_argument("--sleep", default="0", help="seconds that a step waits, as for a GPU, for each rank")
    given = parser.parse_args()
    task = TASKS[given.task](RANK, RANKS)
    model = task.model
    optimizer = torch.optim.AdamW(model.parameters(), task.rate) if task.rate else torch.optim.SGD(model.parameters(), 1e-3)
    if given.way in ("ddp", "local"):
        dist.init_process_group("gloo", f"file://{os.environ['RENDEZVOUS']}", rank=RANK, world_size=RANKS)
    wrapped = torch.nn.parallel.DistributedDataParallel(model) if given.way == "ddp" else model
    sleep = float(given.sleep.split(",")[RANK % len(given.sleep.split(","))])

    with gossip.join(model, optimizer, every=given.every) if given.way == "join" else contextlib.nullcontext() as peer:
        began, cpu, busy, step = time.perf_counter(), cpu_seconds(), 0.0, 0
        while (clock := peer.steps if peer and sleep else step) < given.steps:
            start = time.perf_counter()
            if task.rate:
                optimizer.param_groups[0]["lr"] = task.rate * min((clock + 1) / (0.05 * given.steps), 1 - clock / given.steps)
            optimizer.zero_grad(set_to_none=False)
            task.loss(wrapped).backward()
            if task.rate:
                torch.nn.utils.clip_grad_norm_(model.parameters(), 1)
            time.sleep(sleep)
            busy += time.perf_counter() - start
            optimizer.step()
            step += 1
            if given.way == "local" and step % given.every == 0:
                average(model)
        figures = {"cpu_ms": 1e3 * (cpu_seconds() - cpu) / step, "busy": busy / (time.perf_counter() - began), "peak": peak_bytes()}

    count = sum(weights.numel() for weights in model.parameters())
    ring = 2 * 4 * count * (RANKS - 1) / RANKS
    sent = peer.bytes_sent if peer else {"alone": 0, "ddp": ring * step, "local": ring * (step // given.every)}[given.way]
    figures |= {"rank": RANK, "parameters": count, "sent": sent, "every": peer.every if peer else given.every, "score": task.score()}
    print(json.dumps(figures))


main()
