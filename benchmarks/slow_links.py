"""Network namespaces whose links take their time, for root on Linux. A thread carries and delays their packets.

Start the program that uses it with `unshare --net`. No route leads out of the namespaces.
"""

import fcntl
import os
import select
import struct
import subprocess
import threading
import time
from collections import deque
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001
DEVICE = "cable"


def address(machine: int) -> str:
    return f"10.78.0.{machine + 1}"


def inside(machine: int) -> list[str]:
    """The words that run a command on a machine."""
    return ["ip", "netns", "exec", _space(machine)]


@contextmanager
def machines(count: int, delay: float, rate: str | None = None) -> Iterator[None]:
    """So many machines, whose packets take `delay` seconds each way. Each sends at most a `rate`, such as 100mbit."""
    with ExitStack() as cleanup:
        cables = [_connect(machine, rate, cleanup) for machine in range(count)]
        done = threading.Event()
        carrier = threading.Thread(target=_carry, args=(cables, delay, done))
        carrier.start()
        cleanup.callback(carrier.join)
        cleanup.callback(done.set)
        yield


def _ip(command: str) -> None:
    subprocess.run(["ip", *command.split()], check=True)


def _space(machine: int) -> str:
    return f"gossip-slow{os.getpid()}-{machine}"


def _connect(machine: int, rate: str | None, cleanup: ExitStack) -> int:
    """Makes a machine's namespace, and returns the other end of its cable."""
    cable, space = os.open("/dev/net/tun", os.O_RDWR), _space(machine)
    cleanup.callback(os.close, cable)
    fcntl.ioctl(cable, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), TUN_WITHOUT_HEADER))
    _ip(f"netns add {space}")
    cleanup.callback(_ip, f"netns delete {space}")
    _ip(f"link set {DEVICE} netns {space}")
    for command in ("link set lo up", f"addr add {address(machine)}/24 dev {DEVICE}", f"link set {DEVICE} up"):
        _ip(f"-n {space} {command}")
    if rate:
        # Large packets spare the carrier's CPU.
        _ip(f"-n {space} link set {DEVICE} mtu 9000")
        _ip(f"netns exec {space} tc qdisc add dev {DEVICE} root tbf rate {rate} burst 64kb latency 100ms")
    return cable


def _carry(cables: list[int], delay: float, done: threading.Event) -> None:
    """Hands each IPv4 packet to the machine of its address, after the delay."""
    under_way: deque[tuple[float, bytes]] = deque()
    while not done.is_set():
        wait = max(0.0, under_way[0][0] - time.monotonic()) if under_way else 0.1
        for cable in select.select(cables, [], [], wait)[0]:
            packet = os.read(cable, 65536)
            if packet[0] >> 4 == 4 and 1 <= packet[19] <= len(cables):
                under_way.append((time.monotonic() + delay, packet))
        while under_way and under_way[0][0] <= time.monotonic():
            packet = under_way.popleft()[1]
            os.write(cables[packet[19] - 1], packet)
