"""A Kubernetes cluster for tests: a real control plane, and a stand-in for the kubelets.

    unshare --net --mount-proc --pid --fork python3 main.py STATE PROGRAM DOTNET [PYTHON]

STATE is an empty folder. Images consist of the folders PROGRAM (gossip), DOTNET and PYTHON (with PyTorch).
It prints "ready", and ends when its input closes. As process 1 of its namespace, it takes all other processes with it.
It leaves out NetworkPolicy, cluster addresses of Services, CPU limits and OOM kills.
"""

import os
import sys
from pathlib import Path

import control_plane
import images
import machines
import network
import pods
import streams


def main() -> None:
    state = Path(sys.argv[1])
    images.prepare(state, *sys.argv[2:])
    network.create()
    api = control_plane.start(state)
    machines.register(api, state)
    network.serve(api)
    streams.serve(pods.Kubelet(api, state), state)
    print("ready", flush=True)
    sys.stdin.read()
    os._exit(0)


main()
