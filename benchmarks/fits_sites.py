"""Fits a table at eight real sites whose links take 50 ms each way, and prints the seconds from the last join to the last result.

Usage, as root on Linux: unshare --net python3 benchmarks/fits_sites.py GOSSIP TABLE.csv [key=value ...]
The table has the target y, and its last column is the site, 0 to 7. Each site has a network namespace, and this script carries its packets.
"""

import fcntl
import os
import select
import struct
import subprocess
import sys
import tempfile
import threading
import time
from collections import deque
from contextlib import ExitStack
from pathlib import Path

SITES = 8
DELAY = 0.05
TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001
EXPERIMENT = """
name: study
problem: { data: tables, target: y, drop: site, loss: logistic, l2: 3.07e-5, standardise: true, bias: true, free-intercept: true }
graph: ring:8
method: newton
"""


def ip(command: str) -> None:
    subprocess.run(["ip", *command.split()], check=True)


def space(site: int) -> str:
    return f"gossip-fit{os.getpid()}-{site}"


def connect(site: int, cleanup: ExitStack) -> int:
    """Makes a site's namespace with the address 10.78.0.(site + 1), and returns the other end of its cable."""
    cable = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(cable, TUNSETIFF, struct.pack("16sH22x", f"cable{site}".encode(), TUN_WITHOUT_HEADER))
    ip(f"netns add {space(site)}")
    cleanup.callback(ip, f"netns delete {space(site)}")
    ip(f"link set cable{site} netns {space(site)}")
    for command in ("link set lo up", f"addr add 10.78.0.{site + 1}/24 dev cable{site}", f"link set cable{site} up"):
        ip(f"-n {space(site)} {command}")
    return cable


def carry(cables: list[int], done: threading.Event) -> None:
    """Hands each IPv4 packet to the site of its address, after the delay."""
    under_way: deque[tuple[float, bytes]] = deque()
    while not done.is_set():
        wait = max(0.0, under_way[0][0] - time.monotonic()) if under_way else 0.1
        for cable in select.select(cables, [], [], wait)[0]:
            packet = os.read(cable, 65536)
            if packet[0] >> 4 == 4 and 1 <= packet[19] <= SITES:
                under_way.append((time.monotonic() + DELAY, packet))
        while under_way and under_way[0][0] <= time.monotonic():
            packet = under_way.popleft()[1]
            os.write(cables[packet[19] - 1], packet)


def join(gossip: str, site: int, lines: list[str], cleanup: ExitStack) -> subprocess.Popen[bytes]:
    Path(f"site{site}.csv").write_text("\n".join([lines[0], *(line for line in lines if line.endswith(f",{site}"))]) + "\n")
    command = f"join study.gossip --data site{site}.csv --name site{site} --out out{site} --port 4053".split()
    with open(f"site{site}.log", "w") as log:
        process = subprocess.Popen(["ip", "netns", "exec", space(site), gossip, *command], stdout=log, stderr=log)
    cleanup.callback(process.kill)
    return process


def main() -> None:
    gossip, lines = str(Path(sys.argv[1]).resolve()), Path(sys.argv[2]).read_text().splitlines()
    with ExitStack() as cleanup:
        os.chdir(cleanup.enter_context(tempfile.TemporaryDirectory()))
        Path("run.yaml").write_text(EXPERIMENT)
        changes = [f"--set={change}" for change in sys.argv[3:]]
        subprocess.run([gossip, "invite", "run.yaml", "--seeds", "10.78.0.1:4053", *changes], check=True, stdout=subprocess.DEVNULL)
        done = threading.Event()
        carrier = threading.Thread(target=carry, args=([connect(site, cleanup) for site in range(SITES)], done))
        carrier.start()
        cleanup.callback(carrier.join)
        cleanup.callback(done.set)
        sites = [join(gossip, site, lines, cleanup) for site in range(SITES - 1)]
        while "7 of 8 sites" not in Path("site0.log").read_text() and all(site.poll() is None for site in sites):
            time.sleep(0.2)
        joined = time.monotonic()
        sites.append(join(gossip, SITES - 1, lines, cleanup))
        for site, process in enumerate(sites):
            if process.wait() != 0:
                sys.exit(Path(f"site{site}.log").read_text())
        seconds, used = time.monotonic() - joined, os.times()
        print(next(line for line in Path("site7.log").read_text().splitlines() if line.startswith("study: reached")))
        models = {Path(f"out{site}/model.json").read_text() for site in range(SITES)}
        print(f"{seconds:.0f} s from the last join; {len(models)} different model file")
        print(f"CPU of all sites since their start: {used.children_user + used.children_system:.0f} s; load {os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    main()
