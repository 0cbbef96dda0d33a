"""The lives of pods: init containers, probes, restarts, signals, and the status that the controllers read.

Pods of a namespace whose name begins with "idle-" start no process, and are ready at once.
"""

import signal
import threading
import time
from pathlib import Path

import images
import machines
import volumes
from api import Api, Object, in_background, now
from containers import Container, hostname
from network import HOST, Sandbox

GLANCE = 0.5


class Pod:
    def __init__(self, api: Api, state: Path, manifest: Object) -> None:
        self._api, self._state, self.manifest = api, state, manifest
        self._meta, self._spec = manifest["metadata"], manifest["spec"]
        self._main = self._spec["containers"][0]
        self._path = f"/api/v1/namespaces/{self._meta['namespace']}/pods/{self._meta['name']}"
        self.home = volumes.make(state / "pods" / self._meta["namespace"] / f"{self._meta['name']}_{self._meta['uid']}", manifest)
        self.container: Container | None = None
        self.sandbox = Sandbox()
        self._deleted = threading.Event()
        self._grace = 0
        self._restarts = 0
        self._began = now()

    def delete(self, grace: int) -> None:
        self._grace = grace
        self._deleted.set()

    def live(self) -> None:
        self._write_names()
        code = self._run_to_end()
        self.sandbox.close()
        volumes.release(self.manifest)
        if machines.is_dead(self._state, self._spec["nodeName"]):
            return
        ending = {"exitCode": code, "reason": "Error" if code else "Completed", "finishedAt": now()}
        self._report("Failed" if code else "Succeeded", {"terminated": ending})
        self._deleted.wait()
        self._api.call("DELETE", self._path, {"gracePeriodSeconds": 0, "preconditions": {"uid": self._meta["uid"]}})

    def _run_to_end(self) -> int:
        code, pending = 128 + signal.SIGKILL, [*self._spec.get("initContainers", []), self._main]
        while not self._deleted.is_set():
            try:
                code = self._run(pending[0])
            except volumes.NotReady as reason:
                self._report("Pending", {"waiting": {"reason": "ContainerCreating", "message": str(reason)}})
                self._deleted.wait(1)
                continue
            if code == 0 and pending[0] is not self._main:
                pending.pop(0)
            elif self._spec["restartPolicy"] == "Never":
                break
            elif not self._deleted.is_set():
                self._report("Running", {"waiting": {"reason": "CrashLoopBackOff"}})
                self._deleted.wait(2**self._restarts)
                self._restarts += 1
        return code

    def _run(self, spec: Object) -> int:
        image = images.pull(self._state, spec["image"])
        if image is None:
            raise volumes.NotReady(f"the registry has no image {spec['image']}")
        folders = volumes.prepare(self._api, self._state, self.manifest, self.home)
        if self._meta["namespace"].startswith("idle-"):
            self._report("Running", {"running": {"startedAt": now()}}, is_ready=True)
            self._deleted.wait()
            return 128 + signal.SIGTERM
        self.container = Container(self._api, self.manifest, spec, image, self.sandbox, self.home, folders)
        self._watch(self.container)
        deadline = time.monotonic() + self._grace
        self.container.send(signal.SIGTERM if self._grace else signal.SIGKILL)
        while self.container.process.poll() is None:
            if time.monotonic() > deadline:
                self.container.send(signal.SIGKILL)
            time.sleep(GLANCE / 5)
        return self.container.exit_code()

    def _watch(self, container: Container) -> None:
        """Until the container ends, or has to. Readiness is probed more often than the manifest says, to save time."""
        running, probe = {"running": {"startedAt": now()}}, container.spec.get("readinessProbe")
        was_ready, alive_at = None, time.monotonic()
        patience = container.spec.get("startupProbe")
        while container.process.poll() is None:
            is_ready = container.spec is self._main and (probe is None or container.passes(probe))
            if is_ready != was_ready:
                self._report("Running" if container.spec is self._main else "Pending", running, was_ready := is_ready)
            if patience and (is_ready or container.passes(patience)):
                patience, alive_at = container.spec["livenessProbe"], time.monotonic()
            if patience and time.monotonic() - alive_at > patience["periodSeconds"] * patience["failureThreshold"]:
                return
            if self._deleted.wait(4 * GLANCE if is_ready else GLANCE):
                return

    def _report(self, phase: str, state: Object, is_ready: bool = False) -> None:
        container = {"name": self._main["name"], "image": self._main["image"], "imageID": "", "restartCount": self._restarts}
        status = {
            "phase": phase,
            "startTime": self._began,
            "podIP": self.sandbox.address,
            "podIPs": [{"ip": self.sandbox.address}],
            "containerStatuses": [container | {"ready": is_ready, "state": state}],
            "conditions": [{"type": kind, "status": str(is_ready), "lastTransitionTime": now()} for kind in ("ContainersReady", "Ready")],
        }
        self._api.call("PATCH", f"{self._path}/status", {"metadata": {"uid": self._meta["uid"]}, "status": status})

    def _write_names(self) -> None:
        name, domain = hostname(self.manifest), f"{self._meta['namespace']}.svc.cluster.local"
        (self.home / "hosts").write_text(
            f"127.0.0.1 localhost\n{self.sandbox.address} {name}.{self._spec.get('subdomain')}.{domain} {name}\n"
        )
        (self.home / "resolv.conf").write_text(f"search {domain} svc.cluster.local cluster.local\nnameserver {HOST}\noptions ndots:5\n")


class Kubelet:
    """Runs the pods that the scheduler has given to any machine."""

    def __init__(self, api: Api, state: Path) -> None:
        self._api, self._state = api, state
        self._pods: dict[str, Pod] = {}
        api.watch("/api/v1/pods", self._see)

    def find(self, namespace: str, name: str) -> Pod:
        latest_first = reversed(list(self._pods.values()))
        return next(
            pod for pod in latest_first if (pod.manifest["metadata"]["namespace"], pod.manifest["metadata"]["name"]) == (namespace, name)
        )

    def _see(self, manifest: Object, exists: bool) -> None:
        meta = manifest["metadata"]
        if meta["uid"] not in self._pods and exists and "nodeName" in manifest["spec"]:
            self._pods[meta["uid"]] = Pod(self._api, self._state, manifest)
            in_background(self._pods[meta["uid"]].live)
        if meta["uid"] in self._pods and (not exists or "deletionTimestamp" in meta):
            self._pods[meta["uid"]].delete(meta.get("deletionGracePeriodSeconds", 0))
