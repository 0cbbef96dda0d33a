"""Makes the cluster's network, starts etcd, the API server, the controller manager and the scheduler, and writes STATE/kubeconfig."""

import json
import secrets
import subprocess
import time
from pathlib import Path

from api import Api

# The address of the machines, and the pods' gateway.
HOST = "10.77.0.1"


def create_network() -> None:
    """The default route leads nowhere. It lets addresses of Services reach the rules of kube-proxy."""
    commands = [
        "link set lo up",
        "link add pods address 02:00:0a:4d:00:01 type bridge",
        f"address add {HOST}/16 dev pods",
        "link set pods up",
    ]
    run("ip", "-batch", "-", text="\n".join([*commands, "route add default dev pods"]))


def run(*command: object, text: str = "") -> bytes:
    """What a command prints; a CalledProcessError where it fails."""
    return subprocess.run(list(map(str, command)), input=text.encode(), check=True, capture_output=True).stdout


def start(state: Path) -> Api:
    token = secrets.token_hex(16)
    _write_credentials(state, token)
    # In memory, etcd never waits for a busy disk.
    (state / "etcd").mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=700", "etcd", state / "etcd"], check=True)
    local = "http://127.0.0.1"
    launch(state, "etcd", data_dir="etcd", listen_client_urls=f"{local}:2379", advertise_client_urls=f"{local}:2379")
    server = launch(
        state,
        "kube-apiserver",
        etcd_servers=f"{local}:2379",
        advertise_address=HOST,
        tls_cert_file="tls.crt",
        tls_private_key_file="tls.key",
        cert_dir=".",
        token_auth_file="tokens.csv",
        authorization_mode="RBAC",
        service_account_issuer="https://kubernetes.default.svc",
        service_account_key_file="tls.key",
        service_account_signing_key_file="tls.key",
        service_cluster_ip_range="10.96.0.0/16",
        kubelet_preferred_address_types="InternalIP",
        enable_priority_and_fairness="false",
        # This etcd is too old for streamed lists.
        feature_gates="WatchList=false",
    )
    api = Api(state / "tls.crt", token)
    while not _is_ready(api):
        if server.poll() is not None:
            raise SystemExit((state / "kube-apiserver.log").read_text()[-2000:])
        time.sleep(0.5)
    alone = {"kubeconfig": "kubeconfig", "leader_elect": "false", "secure_port": "0"}
    # Idle machines send no heartbeats, and on a busy computer a late one would end a test.
    launch(
        state,
        "kube-controller-manager",
        **alone,
        node_monitor_grace_period="24h",
        pvclaimbinder_sync_period="2s",
        flex_volume_plugin_dir="flex",
        root_ca_file="tls.crt",
    )
    launch(state, "kube-scheduler", **alone)
    return api


def _write_credentials(state: Path, token: str) -> None:
    key = ["-newkey", "rsa:2048", "-nodes", "-keyout", "tls.key"]
    names = ["-subj", "/CN=cluster", "-addext", f"subjectAltName=IP:127.0.0.1,IP:{HOST}"]
    subprocess.run(["openssl", "req", "-x509", *key, *names, "-out", "tls.crt"], cwd=state, check=True, capture_output=True)
    (state / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "test",
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "default"}}],
        "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:6443", "certificate-authority": str(state / "tls.crt")}}],
        "users": [{"name": "test", "user": {"token": token}}],
    }
    (state / "kubeconfig").write_text(json.dumps(config))


def launch(state: Path, program: str, **options: str) -> subprocess.Popen[bytes]:
    flags = [f"--{name.replace('_', '-')}={value}" for name, value in options.items()]
    with open(state / f"{program}.log", "a") as log:
        return subprocess.Popen([program, *flags], cwd=state, stdin=subprocess.DEVNULL, stdout=log, stderr=log)


def _is_ready(api: Api) -> bool:
    try:
        return api.request("GET", "/readyz").status == 200
    except OSError:
        return False
