"""The commands `docker build` and `docker push` for the real machine, by buildah and without a network.

    python3 images.py STATE build|push ...

deploy/Dockerfile is built as it is, once, on stand-ins for its base images: these have this computer's glibc, OpenSSL and .NET.
GOSSIP_IMAGE may name the archive of an image that was built before, or a new file for it.
The stage `python` needs PyPI, so a stand-in takes its place.
"""

import argparse
import fcntl
import json
import os
import platform
import shutil
import subprocess
import sys
from pathlib import Path

from control_plane import run

ROOT = Path(__file__).resolve().parents[3]
PAUSE = "localhost/pause:1"
PLAIN = "localhost/plain"
ARCHIVE = os.environ.get("GOSSIP_IMAGE", "")

# The Python with PyTorch that .ci/run installs. Containers see it at /opt/python.
PYTHON = ROOT / "tests/EndToEnd/obj/python"

LIBRARIES = "c.so.6 m.so.6 dl.so.2 pthread.so.0 rt.so.1 resolv.so.2 util.so.1 gcc_s.so.1 stdc++.so.6 ssl.so.3 crypto.so.3"
LOCAL_PACKAGES = '<configuration><packageSources><clear/><add key="here" value="/packages"/></packageSources></configuration>'


def prepare(state: Path) -> None:
    """Writes the command STATE/bin/docker. It runs in namespaces of its own, where buildah's mounts stay."""
    (state / "bin").mkdir()
    (state / "tmp").mkdir()
    (state / "containers.conf").write_text(f'[network]\nnetwork_config_dir = "{state}/networks"\n')
    command = f'unshare --mount-proc --net --pid --uts --fork --kill-child "{sys.executable}" -B "{Path(__file__).resolve()}" "{state}"'
    (state / "bin/docker").write_text(f'#!/bin/sh\nexec {command} "$@"\n')
    (state / "bin/docker").chmod(0o755)


def restore_packages(state: Path) -> None:
    """Fetches the packages that the Dockerfile needs into NuGet's folder. This step alone has the computer's network."""
    if not os.path.exists(ARCHIVE):
        runtime = "linux-arm64" if platform.machine() == "aarch64" else "linux-x64"
        options = ["-p:TorchBackend=none", "-p:PublishReadyToRun=true", "--disable-build-servers", "--artifacts-path", state / "restore"]
        run("dotnet", "restore", ROOT / "src/Cli", "-r", runtime, *options)


def ctr(state: Path) -> list[str]:
    return ["ctr", "--address", f"{state}/containerd.sock", "--namespace", "k8s.io"]


def load_pause(state: Path) -> None:
    """The image of the process that holds the namespaces of a pod."""
    container = _buildah(state, "from", "scratch")
    _buildah(state, "copy", container, shutil.which("catatonit"), "/pause")
    _buildah(state, "config", "--entrypoint", '["/pause", "-P"]', "--user", "65535:65535", container)
    _buildah(state, "commit", container, PAUSE)
    _push(state, PAUSE)


def _buildah(state: Path, *arguments: object) -> str:
    variables = [f"CONTAINERS_CONF={state}/containers.conf", f"TMPDIR={state}/tmp"]
    store = ["--root", state / "images", "--runroot", state / "images-run", "--storage-driver", "overlay"]
    return run("env", *variables, "buildah", *store, *arguments).decode().strip()


def _push(state: Path, name: str) -> None:
    """The machine's own store is the registry."""
    image = _buildah(state, "inspect", "--type", "image", "--format", "{{.FromImageID}}", name)
    pushed = state / f"pushed-{image}-{name.replace('/', '-')}"
    if not pushed.exists():
        archive = state / "image.tar"
        _buildah(state, "push", name, f"docker-archive:{archive}:{name}")
        run(*ctr(state), "images", "import", archive)
        archive.unlink()
        pushed.touch()


def _build(state: Path, dockerfile: Path, context: Path, name: str, *options: str) -> None:
    _buildah(state, "build", "--pull-never", "--isolation", "chroot", "--format", "docker", *options, "-f", dockerfile, "-t", name, context)


def _build_plain(state: Path) -> None:
    if PLAIN in _buildah(state, "images"):
        return
    if os.path.exists(ARCHIVE):
        _buildah(state, "tag", _buildah(state, "pull", "--quiet", f"docker-archive:{ARCHIVE}"), PLAIN)
        return
    dotnet = Path(shutil.which("dotnet")).resolve().parent
    packages = run("dotnet", "nuget", "locals", "global-packages", "--list").decode().split(": ", 1)[1].strip()
    _make_bases(state, dotnet)
    mounts = [f"--volume={dotnet}:/usr/share/dotnet:ro", f"--volume={packages}:/packages:ro"]
    bases = ["--build-arg=SDK=localhost/sdk", "--build-arg=RUNTIME=localhost/runtime"]
    _build(state, ROOT / "deploy/Dockerfile", ROOT, PLAIN, *mounts, *bases)
    if ARCHIVE:
        _buildah(state, "push", PLAIN, f"docker-archive:{ARCHIVE}")


def _make_bases(state: Path, dotnet: Path) -> None:
    """The runtime's image has no shell, as the real one. The SDK's image gets its SDK and its packages by mounts."""
    container = _buildah(state, "from", "scratch")
    root = Path(_buildah(state, "mount", container))
    _copy_runtime(root, dotnet)
    usual = [
        "--env=ASPNETCORE_HTTP_PORTS=8080",
        "--env=DOTNET_RUNNING_IN_CONTAINER=true",
        "--env=DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true",
    ]
    _buildah(state, "config", "--user=1654", *usual, container)
    _buildah(state, "commit", container, "localhost/runtime")

    _add_shell(root)
    (root / "root/.nuget/NuGet").mkdir(parents=True)
    (root / "root/.nuget/NuGet/NuGet.Config").write_text(LOCAL_PACKAGES)
    # The analyzers have seen the sources in the build of the tests.
    variables = "PATH=/usr/bin NUGET_PACKAGES=/packages NuGetAudit=false RunAnalyzers=false DOTNET_CLI_TELEMETRY_OPTOUT=1"
    # as in tests/build.sh
    variables += " DOTNET_TieredPGO=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x8000000"
    _buildah(
        state,
        "config",
        "--user=0",
        *(f"--env={each}" for each in variables.split()),
        "--env=DOTNET_GENERATE_ASPNET_CERTIFICATE=false",
        container,
    )
    _buildah(state, "commit", container, "localhost/sdk")


def _copy_runtime(root: Path, dotnet: Path) -> None:
    for folder in ("etc", "tmp", "home/app", "usr/bin", "usr/lib", "usr/lib64", "usr/share/dotnet"):
        (root / folder).mkdir(parents=True)
    (root / "tmp").chmod(0o1777)
    for folder in ("bin", "lib", "lib64"):
        (root / folder).symlink_to(f"usr/{folder}")
    system = Path(f"/usr/lib/{platform.machine()}-linux-gnu")
    loader = next(path for path in (Path("/lib64/ld-linux-x86-64.so.2"), Path("/lib/ld-linux-aarch64.so.1")) if path.exists())
    (root / system.relative_to("/")).mkdir()
    for file in (loader, *(system / f"lib{name}" for name in LIBRARIES.split())):
        shutil.copy(file, root / file.relative_to("/"))
    run("cp", "-a", *(dotnet / part for part in ("dotnet", "host", "shared")), root / "usr/share/dotnet")
    (root / "usr/bin/dotnet").symlink_to("/usr/share/dotnet/dotnet")
    (root / "etc/passwd").write_text("root:x:0:0::/root:/bin/false\napp:x:1654:1654::/home/app:/bin/false\n")
    (root / "etc/group").write_text("root:x:0:\napp:x:1654:\n")


def _add_shell(root: Path) -> None:
    shutil.copy(shutil.which("busybox"), root / "usr/bin")
    run("chroot", root, "/usr/bin/busybox", "--install", "-s", "/usr/bin")


def _make_python(state: Path, name: str) -> None:
    """The plain image with a shell, the package, and the paths of /opt/python."""
    container = _buildah(state, "from", PLAIN)
    root = Path(_buildah(state, "mount", container))
    _add_shell(root)
    shutil.copytree(root / "opt/gossip/python", root / "opt/package")
    (root / "opt/package/gossip_program").symlink_to("/opt/gossip")
    (root / "usr/bin/pip").write_text('#!/bin/sh\nexec python -m pip "$@"\n')
    (root / "usr/bin/pip").chmod(0o755)
    variables = "PATH=/usr/bin:/opt/python/bin:/opt/gossip PYTHONPATH=/opt/package PYTHONUNBUFFERED=1 OMP_NUM_THREADS=1"
    _buildah(state, "config", "--user=0", f"--entrypoint={json.dumps([])}", *(f"--env={each}" for each in variables.split()), container)
    _buildah(state, "commit", container, name)


def _docker() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("state", type=Path)
    parser.add_argument("verb", choices=["build", "push"])
    parser.add_argument("subject")
    parser.add_argument("-f", type=Path)
    parser.add_argument("-t")
    parser.add_argument("--target", choices=["python"])
    given = parser.parse_intermixed_args()
    # buildah keeps locks and caches there, whatever its store.
    for folder in ("/run", "/var/lib", "/var/cache"):
        run("mount", "-t", "tmpfs", "private", folder)
    run("ip", "link", "set", "lo", "up")
    with open(given.state / "docker.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if given.verb == "push":
            _push(given.state, given.subject)
        elif given.f != Path("deploy/Dockerfile"):
            _build(given.state, given.f, Path(given.subject), given.t, f"--volume={PYTHON}:/opt/python:ro")
        else:
            _build_plain(given.state)
            if given.target:
                _make_python(given.state, given.t)
            else:
                _buildah(given.state, "tag", PLAIN, given.t)


if __name__ == "__main__":
    try:
        _docker()
    except subprocess.CalledProcessError as failure:
        sys.exit(f"{failure}\n{failure.stdout.decode()[-4000:]}{failure.stderr.decode()[-4000:]}")
