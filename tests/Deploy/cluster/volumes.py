"""A pod's volumes as folders."""

import base64
import os
import threading
from pathlib import Path

import machines
from api import Api, Object

_lock = threading.Lock()

# The machine of each pod that uses a claim of ReadWriteOnce, by the claim's folder.
_users: dict[Path, dict[str, str]] = {}


class NotReady(Exception):
    """The pod has to wait, for the reason in the message."""


def prepare(api: Api, state: Path, pod: Object, home: Path) -> dict[str, Path]:
    """The folder of each volume. ConfigMaps and Secrets are read anew, as a kubelet does periodically."""
    namespace, folders = pod["metadata"]["namespace"], {}
    for volume in pod["spec"]["volumes"]:
        claim = volume.get("persistentVolumeClaim", {}).get("claimName")
        folder = folders[volume["name"]] = machines.folder_of(state, namespace, claim) if claim else home / volume["name"]
        make(folder, pod)
        if claim and read(api, pod, "persistentvolumeclaims", claim)["spec"]["accessModes"] == ["ReadWriteOnce"]:
            _attach(folder, pod)
        elif source := volume.get("configMap"):
            _fill(folder, {key: text.encode() for key, text in read(api, pod, "configmaps", source["name"])["data"].items()}, source)
        elif source := volume.get("secret"):
            _fill(
                folder,
                {key: base64.b64decode(text) for key, text in read(api, pod, "secrets", source["secretName"])["data"].items()},
                source,
            )
    return folders


def release(pod: Object) -> None:
    with _lock:
        for users in _users.values():
            users.pop(pod["metadata"]["uid"], None)


def make(folder: Path, pod: Object) -> Path:
    """A folder that the pod's fsGroup may write to."""
    folder.mkdir(parents=True, exist_ok=True)
    os.chown(folder, 0, pod["spec"]["securityContext"]["fsGroup"])
    folder.chmod(0o2775)
    return folder


def read(api: Api, pod: Object, kind: str, name: str) -> Object:
    found = api.call("GET", f"/api/v1/namespaces/{pod['metadata']['namespace']}/{kind}/{name}")
    if found["kind"] == "Status":
        raise NotReady(found["message"])
    return found


def _attach(folder: Path, pod: Object) -> None:
    with _lock:
        users = _users.setdefault(folder, {})
        if set(users.values()) - {pod["spec"]["nodeName"]}:
            raise NotReady(f"Multi-Attach error for {folder.name}")
        users[pod["metadata"]["uid"]] = pod["spec"]["nodeName"]


def _fill(folder: Path, files: dict[str, bytes], source: Object) -> None:
    for name, content in files.items():
        (folder / name).write_bytes(content)
        (folder / name).chmod(source["defaultMode"])
