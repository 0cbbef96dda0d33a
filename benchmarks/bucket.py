"""Gives the machines of a benchmark their own mounts of one S3 server on loopback. It needs FUSE and rclone."""

import os
import shutil
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from ports import free_ports

TOOLS = Path(__file__).resolve().parent.parent / "tests/Cluster/obj/tools/bin"


class Bucket:
    """The server, and mounts with rclone's default options."""

    def __init__(self, home: Path) -> None:
        rclone = shutil.which("rclone", path=f"{TOOLS}:{os.environ['PATH']}")
        if rclone is None:
            raise SystemExit(f"found no rclone, expected it on the PATH or in {TOOLS}")
        self.rclone, self.home, self.port = rclone, home, free_ports(1)[0]
        self.mounts: dict[Path, subprocess.Popen[bytes]] = {}
        (home / "store/bucket").mkdir(parents=True)
        address = f"127.0.0.1:{self.port}"
        self.server = self.start("serve", "s3", "store", "--addr", address, "--auth-key", "key,secret")

    def start(self, *arguments: str) -> subprocess.Popen[bytes]:
        """rclone gets none of the user's variables and files, so it finds no credentials and asks no other host for any."""
        variables = {"PATH": os.environ["PATH"], "HOME": str(self.home), "RCLONE_CONFIG": os.devnull, "AWS_EC2_METADATA_DISABLED": "true"}
        with (self.home / "rclone.log").open("a") as log:
            return subprocess.Popen([self.rclone, *arguments], cwd=self.home, env=variables, stdout=log, stderr=log)

    def wait(self, holds: Callable[[], bool]) -> None:
        end = time.monotonic() + 30
        while not holds():
            if time.monotonic() > end:
                raise SystemExit(f"rclone does not start:\n{(self.home / 'rclone.log').read_text()}")
            time.sleep(0.02)

    def listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def mount(self, machine: str) -> Path:
        self.wait(self.listens)
        place = self.home / f"mount-{machine}"
        place.mkdir()
        keys = f"env_auth=false,access_key_id=key,secret_access_key=secret,endpoint='http://127.0.0.1:{self.port}'"
        self.mounts[place] = self.start("mount", f":s3,provider=Rclone,{keys}:bucket", str(place))
        self.wait(lambda: f" {place} " in Path("/proc/self/mounts").read_text())
        return place

    def kill_mounts(self) -> None:
        """Whatever they have not uploaded is lost."""
        for mount in self.mounts.values():
            mount.kill()
        for place, mount in self.mounts.items():
            mount.wait()
            subprocess.run(["fusermount3", "-uz", place], check=False)
        self.mounts.clear()

    def close(self) -> None:
        self.kill_mounts()
        self.server.kill()
        self.server.wait()
