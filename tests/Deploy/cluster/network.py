"""The pods' network, which has no route out: a bridge, the names of headless Services, and load balancers."""

import contextlib
import itertools
import os
import socket
import struct
import subprocess
import time

from api import Api, Object, in_background

HOST = "10.77.0.1"

_numbers = itertools.count(258)
_slices: dict[str, Object] = {}
_balanced: set[str] = set()


def create() -> None:
    _ip("link set lo up", "link add pods address 02:00:0a:4d:00:01 type bridge", f"address add {HOST}/16 dev pods", "link set pods up")


def serve(api: Api) -> None:
    api.watch("/apis/discovery.k8s.io/v1/endpointslices", _remember)
    api.watch("/api/v1/services", _balance)
    in_background(_answer_names)


class Sandbox:
    """A pod's network namespace, with a new address each time."""

    def __init__(self) -> None:
        self._number = next(_numbers)
        self.address = f"10.77.{self._number // 256}.{self._number % 256}"
        self._holder = subprocess.Popen(["unshare", "--net", "sleep", "infinity"])
        while os.readlink(f"/proc/{self._holder.pid}/ns/net") == os.readlink("/proc/self/ns/net"):
            time.sleep(0.01)
        self.enter = ["nsenter", "--net", "--target", str(self._holder.pid)]
        _ip(f"link add v{self._number} master pods up type veth peer eth0 netns {self._holder.pid}")
        _ip(
            "link set lo up",
            f"address add {self.address}/16 dev eth0",
            "link set eth0 up",
            f"route add default via {HOST}",
            inside=self.enter,
        )

    def close(self) -> None:
        self._holder.kill()
        self._holder.wait()


def relay(source: socket.socket, target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while data := source.recv(1 << 16):
            target.sendall(data)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_WR)


def _ip(*commands: str, inside: list[str] | None = None) -> None:
    subprocess.run([*(inside or []), "ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


def _remember(part: Object, exists: bool) -> None:
    _slices[part["metadata"]["uid"]] = part if exists else {**part, "endpoints": []}


def _addresses(name: str) -> list[str]:
    """The addresses of a Service or of one of its pods, from the EndpointSlices that the real controller writes."""
    found = []
    for part in list(_slices.values()):
        service = f"{part['metadata']['labels']['kubernetes.io/service-name']}.{part['metadata']['namespace']}.svc.cluster.local"
        for endpoint in part.get("endpoints") or []:
            if endpoint["conditions"].get("ready") and name in (service, f"{endpoint.get('hostname')}.{service}"):
                found.append(endpoint["addresses"][0])
    return found


def _answer_names() -> None:
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((HOST, 53))
    while True:
        query, client = server.recvfrom(512)
        labels, end = [], 12
        while length := query[end]:
            labels.append(query[end + 1 : end + 1 + length].decode().lower())
            end += 1 + length
        found = _addresses(".".join(labels))
        wants_ipv4 = query[end + 1 : end + 3] == b"\0\1"
        records = [struct.pack(">HHHIH", 0xC00C, 1, 1, 5, 4) + socket.inet_aton(address) for address in found if wants_ipv4]
        flags = 0x8580 if found else 0x8583
        server.sendto(query[:2] + struct.pack(">5H", flags, 1, len(records), 0, 0) + query[12 : end + 5] + b"".join(records), client)


def _balance(service: Object, exists: bool) -> None:
    """Gives a Service the loadBalancerIP that it asks for, on this namespace's loopback device."""
    address = service["spec"].get("loadBalancerIP")
    if not exists or not address or address in _balanced:
        return
    _balanced.add(address)
    _ip(f"address add {address}/32 dev lo")
    name = f"{service['metadata']['name']}.{service['metadata']['namespace']}.svc.cluster.local"
    for port in service["spec"]["ports"]:
        in_background(_forward, socket.create_server((address, port["port"])), name, port["port"])


def _forward(server: socket.socket, name: str, port: int) -> None:
    while True:
        client, _ = server.accept()
        try:
            pod = socket.create_connection((_addresses(name)[0], port))
        except (IndexError, OSError):
            client.close()
            continue
        in_background(relay, client, pod)
        in_background(relay, pod, client)
