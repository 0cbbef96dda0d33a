"""One real machine: containerd with runc, the kubelet, kube-proxy and CoreDNS. Nothing enforces network policies."""

import contextlib
import itertools
import json
import os
import resource
import time
from pathlib import Path

import cgroups
import images
from api import Api, Object, in_background
from control_plane import HOST, launch, run

# The kubelet sets these at its start. It gets copies, so that the computer keeps its own values.
KERNEL_SETTINGS = [
    "vm/overcommit_memory",
    "vm/panic_on_oom",
    "kernel/panic",
    "kernel/panic_on_oops",
    "kernel/keys/root_maxkeys",
    "kernel/keys/root_maxbytes",
]

# No component asks to be spared by the OOM killer, which would need CAP_SYS_RESOURCE. Nothing listens at the only registry.
CONTAINERD = """
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
grpc = {{ address = "{state}/containerd.sock" }}
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{pause}"
restrict_oom_score_adj = true
disable_apparmor = true
disable_hugetlb_controller = true
cni = {{ bin_dir = "/usr/lib/cni", conf_dir = "{state}/cni" }}
registry = {{ config_path = "{state}/registries" }}
containerd.runtimes.runc = {{ runtime_type = "io.containerd.runc.v2", base_runtime_spec = "{state}/container.json" }}
"""

# Names are cached for 30 s, as in most clusters.
COREDNS = """
. {{
  bind {host}
  kubernetes cluster.local in-addr.arpa {{
    kubeconfig {state}/kubeconfig test
    ttl 30
  }}
  cache 30
}}
"""


def isolate(state: Path) -> None:
    """Gives the components a private view of all that they write to, and tries what they need of the kernel."""
    run("hostname", "node")
    for name in ("lib", "log"):
        (state / name).mkdir()
        run("mount", "--bind", state / name, f"/var/{name}")
    for folder in ("/run", "/var/cache"):
        run("mount", "-t", "tmpfs", "private", folder)
    _cover(Path("/etc/hosts"), state / "hosts", f"127.0.0.1 localhost\n{HOST} node\n")
    _cover(Path("/etc/resolv.conf").resolve(), state / "resolv.conf", f"nameserver {HOST}\n")
    _mount_cgroups()
    run("mount", "--bind", "/proc/sys", "/proc/sys")
    run("mount", "--bind", "/proc/sys/net", "/proc/sys/net")
    run("mount", "-o", "remount,bind,ro", "/proc/sys")
    for setting in (Path("/proc/sys", name) for name in KERNEL_SETTINGS):
        _cover(setting, state / setting.name, setting.read_text())
    run("mount", "--make-rshared", "/")
    run("ip", "link", "add", "trial", "type", "veth")
    run("ip", "link", "delete", "trial")
    run("iptables", "-t", "nat", "-N", "TRIAL")
    balanced = ["-p", "tcp", "-m", "comment", "--comment", "trial", "-m", "statistic", "--mode", "random", "--probability", "0.5"]
    run("iptables", "-t", "nat", "-A", "TRIAL", *balanced, "-j", "DNAT", "--to-destination", "127.0.0.1:1")


def start(api: Api, state: Path) -> None:
    """Returns when a first pod runs."""
    images.prepare(state)
    _start_containerd(state)
    _start_kubelet(state)
    network = {"cluster_cidr": f"{HOST}/16", "masquerade_all": "true", "conntrack_max_per_core": "0"}
    launch(state, "kube-proxy", kubeconfig="kubeconfig", oom_score_adj="0", **network)
    (state / "Corefile").write_text(COREDNS.format(state=state, host=HOST))
    launch(state, "coredns", conf="Corefile")
    api.watch("/api/v1/services", lambda service, _: _balance(api, service))
    in_background(_keep_logs, state)
    kubectl = ["kubectl", "--kubeconfig", state / "kubeconfig", "--cache-dir", state / "cache"]
    run(*kubectl, "wait", "--for=create", "serviceaccount/default", "--timeout=5m")
    run(*kubectl, "run", "trial", "--image", images.PAUSE)
    run(*kubectl, "wait", "--for=condition=Ready", "pod/trial", "--timeout=5m")


def _cover(file: Path, copy: Path, text: str) -> None:
    copy.write_text(text)
    if file.exists():
        run("mount", "--bind", copy, file)


def _mount_cgroups() -> None:
    """In its own cgroup namespace, the cluster sees its groups as the roots."""
    run("umount", "--recursive", "--lazy", "/sys")
    run("mount", "-t", "sysfs", "-o", "ro", "sys", "/sys")
    run("mount", "-t", "tmpfs", "-o", "mode=755", "cgroups", "/sys/fs/cgroup")
    for controllers in cgroups.hierarchies():
        folder = Path("/sys/fs/cgroup", controllers)
        folder.mkdir()
        run("mount", "-t", "cgroup", "-o", "none,name=systemd" if controllers == "systemd" else controllers, "cgroup", folder)


def _start_containerd(state: Path) -> None:
    addresses = {"type": "host-local", "subnet": "10.77.0.0/16", "routes": [{"dst": "0.0.0.0/0"}]}
    bridge = {"type": "bridge", "bridge": "pods", "isGateway": True, "hairpinMode": True, "ipam": addresses}
    (state / "cni").mkdir()
    (state / "cni/pods.conflist").write_text(json.dumps({"cniVersion": "0.4.0", "name": "pods", "plugins": [bridge]}))
    (state / "registries/_default").mkdir(parents=True)
    (state / "registries/_default/hosts.toml").write_text('server = "http://127.0.0.1:1"\n')
    (state / "containerd.toml").write_text(CONTAINERD.format(state=state, pause=images.PAUSE))
    (state / "container.json").write_text(json.dumps(_container_defaults()))
    launch(state, "containerd", config="containerd.toml")
    run(*images.ctr(state), "--connect-timeout", "5m", "version")
    images.load_pause(state)


def _container_defaults() -> Object:
    """containerd's own defaults, with the folder of the Python that stands in for that of an image."""
    defaults = json.loads(run("ctr", "oci", "spec"))
    del defaults["process"]["rlimits"]
    defaults["mounts"] = [mount for mount in defaults["mounts"] if mount["destination"] != "/run"]
    if images.PYTHON.exists():
        defaults["mounts"].append({"destination": "/opt/python", "type": "bind", "source": str(images.PYTHON), "options": ["rbind", "ro"]})
    return defaults


def _start_kubelet(state: Path) -> None:
    settings = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "containerRuntimeEndpoint": f"unix://{state}/containerd.sock",
        "address": HOST,
        "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        "cgroupDriver": "cgroupfs",
        "failCgroupV1": False,
        "failSwapOn": False,
        "oomScoreAdj": 0,
        "maxOpenFiles": resource.getrlimit(resource.RLIMIT_NOFILE)[1],
        "clusterDNS": [HOST],
        "clusterDomain": "cluster.local",
        "resolvConf": "",
        "volumePluginDir": f"{state}/flex",
        "imageGCHighThresholdPercent": 100,
        "imageGCLowThresholdPercent": 99,
        "evictionHard": {"memory.available": "100Mi"},
    }
    (state / "kubelet.json").write_text(json.dumps(settings))
    in_background(_keep_kubelet, state)


def _keep_kubelet(state: Path) -> None:
    """The kubelet ends if containerd is slow to answer its first call. It relies on being started again, as systemd would do."""
    while True:
        launch(state, "kubelet", config="kubelet.json", kubeconfig="kubeconfig", node_ip=HOST).wait()
        time.sleep(1)


def _balance(api: Api, service: Object) -> None:
    """Grants a Service the loadBalancerIP that it asks for; kube-proxy does the rest."""
    if address := service["spec"].get("loadBalancerIP"):
        path = "/api/v1/namespaces/{namespace}/services/{name}/status".format(**service["metadata"])
        api.call("PATCH", path, {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}})


def _keep_logs(state: Path) -> None:
    """The kubelet deletes the logs of a pod with the pod. STATE/logs/NAMESPACE keeps a link to each, numbered in their order."""
    numbers, seen = itertools.count(), set()
    while True:
        # A folder may go while it is listed.
        with contextlib.suppress(FileNotFoundError):
            for log in sorted(set(state.glob("log/pods/*/*/*.log")) - seen):
                namespace, pod, _ = log.parent.parent.name.split("_")
                (state / "logs" / namespace).mkdir(parents=True, exist_ok=True)
                os.link(log, state / "logs" / namespace / f"{next(numbers):05}_{pod}.log")
                seen.add(log)
        time.sleep(0.25)
