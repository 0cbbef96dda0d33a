"""Machines whose pods start no process, and are ready at once. They show what one real machine cannot: GPUs, and a machine that dies."""

from pathlib import Path

from api import Api, Object, now

NAMES = [f"machine-{number}" for number in range(4)]

# Only pods that ask for this machine run on it, so a test may let it die.
SPARE = NAMES[-1]

# Machines with four GPUs each, which are tainted as those of a cloud are.
POOL = [f"gpus-{number}" for number in range(2)]
GPU = "nvidia.com/gpu"


def start(api: Api, state: Path) -> None:
    for name in NAMES + POOL:
        _register(api, name)
    _write_docker(state)
    api.watch("/api/v1/pods", lambda pod, exists: _see(api, state, pod) if exists and "nodeName" in pod["spec"] else None)


def _register(api: Api, name: str) -> None:
    room = {"cpu": "64", "memory": "256Gi", "pods": "110"} | ({GPU: "4"} if name in POOL else {})
    status = {"capacity": room, "allocatable": room, "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": now()}]}
    labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": "only"}
    taints = [{"key": "spare", "effect": "NoSchedule"}] if name == SPARE else []
    if name in POOL:
        taints.append({"key": GPU, "value": "present", "effect": "NoSchedule"})
    api.call("POST", "/api/v1/nodes", {"metadata": {"name": name, "labels": labels}, "spec": {"taints": taints}, "status": status})


def _write_docker(state: Path) -> None:
    """This `docker` builds nothing, and notes the names that are pushed."""
    (state / "registry").touch()
    (state / "bin").mkdir()
    (state / "bin/docker").write_text(f'#!/bin/sh\n[ "$1" != push ] || echo "$2" >>"{state}/registry"\n')
    (state / "bin/docker").chmod(0o755)


def _see(api: Api, state: Path, pod: Object) -> None:
    """A machine is dead while the file STATE/dead-NAME exists: it then confirms no deletion."""
    meta, spec = pod["metadata"], pod["spec"]
    path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
    if (state / f"dead-{spec['nodeName']}").exists():
        return
    if "deletionTimestamp" in meta:
        _report(api, path, pod, "Failed")
        api.call("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}})
    elif pod["status"]["phase"] == "Pending" and spec["containers"][0]["image"] in (state / "registry").read_text().split():
        _report(api, path, pod, "Running")


def _report(api: Api, path: str, pod: Object, phase: str) -> None:
    conditions = [{"type": kind, "status": str(phase == "Running")} for kind in ("ContainersReady", "Ready")]
    status = {"phase": phase, "conditions": conditions}
    api.call("PATCH", f"{path}/status", {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status})
