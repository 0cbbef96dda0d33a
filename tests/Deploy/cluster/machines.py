"""The cluster's machines and its class of storage, whose volumes are folders in STATE/volumes."""

from pathlib import Path

from api import Api, Object, now
from network import HOST

NAMES = [f"machine-{number}" for number in range(4)]

# Only pods that ask for this machine run on it, so a test may let it die.
SPARE = NAMES[-1]


def register(api: Api, state: Path) -> None:
    room = {"cpu": "64", "memory": "256Gi", "pods": "110", "nvidia.com/gpu": "2"}
    for name in NAMES:
        status = {
            "capacity": room,
            "allocatable": room,
            "addresses": [{"type": "InternalIP", "address": HOST}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
            "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": now()}],
        }
        labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": "only"}
        taints = [{"key": "spare", "effect": "NoSchedule"}] if name == SPARE else []
        api.call("POST", "/api/v1/nodes", {"metadata": {"name": name, "labels": labels}, "spec": {"taints": taints}, "status": status})
    default = {"name": "folder", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    api.call("POST", "/apis/storage.k8s.io/v1/storageclasses", {"metadata": default, "provisioner": "example.com/folder"})

    def provision(claim: Object, exists: bool) -> None:
        if not exists or "volumeName" in claim["spec"]:
            return
        owner = {key: claim["metadata"][key] for key in ("namespace", "name", "uid")}
        volume = {
            "storageClassName": "folder",
            "accessModes": claim["spec"]["accessModes"],
            "capacity": claim["spec"]["resources"]["requests"],
            "hostPath": {"path": str(folder_of(state, owner["namespace"], owner["name"]))},
            "claimRef": owner,
        }
        api.call("POST", "/api/v1/persistentvolumes", {"metadata": {"name": f"pvc-{owner['uid']}"}, "spec": volume})

    api.watch("/api/v1/persistentvolumeclaims", provision)


def folder_of(state: Path, namespace: str, claim: str) -> Path:
    return state / "volumes" / namespace / claim


def is_dead(state: Path, machine: str) -> bool:
    """A machine is dead while the file STATE/dead-NAME exists: it confirms no deletion."""
    return (state / f"dead-{machine}").exists()
