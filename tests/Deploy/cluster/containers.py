"""One start of a container: a process with the manifest's user, variables and mounts, in a root that holds only its image."""

import base64
import contextlib
import http.client
import os
import re
import shutil
import signal
import subprocess
from pathlib import Path

import volumes
from api import Api, Object
from network import Sandbox

DEVICES = ["/dev/null", "/dev/zero", "/dev/random", "/dev/urandom"]


class Container:
    def __init__(self, api: Api, pod: Object, spec: Object, image: Object, sandbox: Sandbox, home: Path, folders: dict[str, Path]) -> None:
        self.spec, self._api, self._pod, self._address = spec, api, pod, sandbox.address
        self._is_shared = pod["spec"].get("shareProcessNamespace", False)
        self._is_killed = False
        self._user = str(pod["spec"]["securityContext"]["runAsUser"])
        self._env = self._variables(image)
        mounts = [(source, target, "ro") for target, source in image["files"].items()]
        mounts += [(device, device, "rw") for device in DEVICES]
        mounts += [(home / name, f"/etc/{name}", "ro") for name in ("hosts", "resolv.conf")]
        for mount in spec["volumeMounts"]:
            folder = folders[mount["name"]] / mount.get("subPath", self._expand(mount.get("subPathExpr", "")))
            mounts.append((volumes.make(folder, pod), mount["mountPath"], "ro" if mount.get("readOnly") else "rw"))
        # The working directory exists in every image.
        mounts.insert(0, (volumes.make(home / "empty", pod), image["workdir"], "ro"))
        # Outer folders come first, or the pod's /tmp would cover a Python that is installed below /tmp.
        mounts.sort(key=lambda mount: len(Path(mount[1]).parts))
        root = volumes.make(home / "root", pod)
        script = ["bash", Path(__file__).with_name("container.sh"), root, hostname(pod), "child" if self._is_shared else "first"]
        variables = ["env", "-i", *(f"{name}={value}" for name, value in self._env.items())]
        enter = [shutil.which("unshare"), f"--root={root}", f"--wd={image['workdir']}", f"--setgid={self._user}", f"--setuid={self._user}"]
        command = map(self._expand, spec["command"] + spec.get("args", []))
        isolate = [*sandbox.enter, "unshare", "--mount", "--uts", "--pid", "--fork"]
        with open(home / f"{spec['name']}.log", "w") as log:
            line = [*isolate, *script, *(part for mount in mounts for part in mount), "--", *variables, *enter, *command]
            self.process = subprocess.Popen(line, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def send(self, number: int) -> None:
        with contextlib.suppress(OSError, IndexError):
            os.kill(self._pid(), number)
            self._is_killed |= number == signal.SIGKILL

    def exit_code(self) -> int:
        code = -signal.SIGKILL if self._is_killed else self.process.returncode
        return code if code >= 0 else 128 - code

    def execute(self, command: list[str]) -> subprocess.CompletedProcess[bytes]:
        enter = [shutil.which("nsenter"), f"--target={self._pid()}", "--net", "--mount", "--uts", "--pid", "--root", "--wd"]
        line = [*enter, f"--setgid={self._user}", f"--setuid={self._user}", *command]
        return subprocess.run(line, env=self._env, stdin=subprocess.DEVNULL, capture_output=True)

    def passes(self, probe: Object) -> bool:
        with contextlib.closing(
            http.client.HTTPConnection(self._address, self.port("http"), timeout=probe["timeoutSeconds"])
        ) as connection:
            try:
                connection.request("GET", probe["httpGet"]["path"])
                return connection.getresponse().status < 400
            except (OSError, http.client.HTTPException):
                return False

    def port(self, name: str) -> int:
        return next(port["containerPort"] for port in self.spec["ports"] if port["name"] == name)

    def _pid(self) -> int:
        pid = self.process.pid
        for _ in range(2 if self._is_shared else 1):
            pid = int(Path(f"/proc/{pid}/task/{pid}/children").read_text().split()[0])
        return pid

    def _expand(self, text: str) -> str:
        return re.sub(r"\$\((\w+)\)", lambda used: self._env.get(used[1], used[0]), text)

    def _variables(self, image: Object) -> dict[str, str]:
        self._env = {"DOTNET_ROOT": "/usr/share/dotnet", "HOSTNAME": hostname(self._pod), **image["env"]}
        # Compiling hot code a second time does not pay in a test.
        self._env["DOTNET_TC_CallCounting"] = "0"
        if limit := self._memory_limit():
            # .NET derives this limit of its heap from the container's cgroup.
            self._env["DOTNET_GCHeapHardLimit"] = hex(limit * 3 // 4)
        for variable in self.spec.get("env", []):
            value = self._look_up(variable["valueFrom"]) if "valueFrom" in variable else self._expand(variable.get("value", ""))
            if value is not None:
                self._env[variable["name"]] = value
        return self._env

    def _look_up(self, source: Object) -> str | None:
        if "resourceFieldRef" in source:
            return str(self._memory_limit())
        if key := source.get("secretKeyRef"):
            value = volumes.read(self._api, self._pod, "secrets", key["name"])["data"].get(key["key"])
            return value and base64.b64decode(value).decode()
        field, key = re.fullmatch(r"metadata\.(\w+)(?:\['(.*)'\])?", source["fieldRef"]["fieldPath"]).groups()
        return self._pod["metadata"][field][key] if key else self._pod["metadata"][field]

    def _memory_limit(self) -> int:
        limit = self.spec["resources"].get("limits", {}).get("memory", "0Mi")
        return int(limit[:-2]) << {"Mi": 20, "Gi": 30}[limit[-2:]]


def hostname(pod: Object) -> str:
    return pod["spec"].get("hostname", pod["metadata"]["name"])
