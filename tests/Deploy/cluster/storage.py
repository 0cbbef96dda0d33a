"""The cluster's class of storage. The volume of a claim is the folder STATE/volumes/NAMESPACE/CLAIM."""

import shutil
from pathlib import Path

from api import Api, Object

ANY_MACHINE = {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}]}}


def provision(api: Api, state: Path) -> None:
    """Gives each new claim a local volume. As a new disk does, it belongs to root, has lost+found, and is subject to a pod's fsGroup."""
    default = {"name": "folder", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    api.call("POST", "/apis/storage.k8s.io/v1/storageclasses", {"metadata": default, "provisioner": "example.com/folder"})

    def see(claim: Object, exists: bool) -> None:
        owner = {key: claim["metadata"][key] for key in ("namespace", "name", "uid")}
        folder = state / "volumes" / owner["namespace"] / owner["name"]
        if not exists:
            shutil.rmtree(folder, ignore_errors=True)
        if not exists or "volumeName" in claim["spec"]:
            return
        (folder / "lost+found").mkdir(mode=0o700, parents=True, exist_ok=True)
        volume = {
            "storageClassName": "folder",
            "accessModes": claim["spec"]["accessModes"],
            "capacity": claim["spec"]["resources"]["requests"],
            "local": {"path": str(folder)},
            "nodeAffinity": ANY_MACHINE,
            "claimRef": owner,
        }
        api.call("POST", "/api/v1/persistentvolumes", {"metadata": {"name": f"pvc-{owner['uid']}"}, "spec": volume})

    api.watch("/api/v1/persistentvolumeclaims", see)
