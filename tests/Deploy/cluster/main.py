"""A Kubernetes cluster for tests, in namespaces of its own. It needs root.

    python3 main.py STATE kubelet|idle

`kubelet` has one real machine. `idle` has six machines whose pods start no process, for what only the control plane does.
STATE is a new folder. The program prints "ready" and the process whose network the cluster has, or "refused" and what this computer
does not allow, or "failed" and why the kubelet did not start although it was allowed.
When its input closes, it removes the cluster with its cgroups and its folder. The network has no route out.
"""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import cgroups
import control_plane
import idle
import images
import node
import storage

NAMESPACES = ["--cgroup", "--mount-proc", "--net", "--pid", "--uts", "--ipc", "--fork", "--kill-child"]


def supervise(state: Path, is_real: bool) -> None:
    """Starts this program again in new namespaces. When their first process ends, all processes, mounts and links go with it."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with contextlib.ExitStack() as cleanup:
        state.mkdir()
        cleanup.callback(shutil.rmtree, state)
        try:
            subprocess.run(["unshare", *NAMESPACES, "true"], check=True, capture_output=True)
            groups = cleanup.enter_context(cgroups.create(state)) if is_real else []
        except (OSError, subprocess.CalledProcessError) as error:
            report("refused", error)
            return
        init = ["catatonit", "--"] if is_real else []
        command = ["unshare", *NAMESPACES, *init, sys.executable, "-B", *sys.argv, "inside"]
        cluster = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
            preexec_fn=lambda: cgroups.join(groups),
        )
        cleanup.enter_context(cluster)
        answer = cluster.stdout.readline().strip()
        if answer == "ready" and is_real:
            images.restore_packages(state)
        print(f"ready {cluster.pid}" if answer == "ready" else answer, flush=True)
        sys.stdin.read()


def serve(state: Path, is_real: bool) -> None:
    try:
        control_plane.create_network()
        if is_real:
            node.isolate(state)
    except (OSError, subprocess.CalledProcessError) as error:
        report("refused", error)
        return
    api = control_plane.start(state)
    storage.provision(api, state)
    if is_real:
        try:
            node.start(api, state)
        except (OSError, subprocess.CalledProcessError) as error:
            report("failed", error)
            return
    else:
        idle.start(api, state)
    print("ready", flush=True)
    sys.stdin.read()


def report(verdict: str, error: Exception) -> None:
    details = getattr(error, "stderr", None) or b""
    print(verdict, error, *details.decode().split(), flush=True)


if sys.argv[-1] == "inside":
    serve(Path(sys.argv[1]), sys.argv[2] == "kubelet")
    os._exit(0)
supervise(Path(sys.argv[1]), sys.argv[2] == "kubelet")
