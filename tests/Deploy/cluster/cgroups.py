"""The cluster's own cgroups, of version 1, below those of the caller."""

import contextlib
import os
import time
from collections.abc import Iterator
from pathlib import Path

CONTROLLERS = ["cpu", "cpuacct", "cpuset", "memory", "devices", "freezer", "blkio", "pids", "systemd"]


@contextlib.contextmanager
def create(state: Path) -> Iterator[list[Path]]:
    """Makes a group in each hierarchy, and removes it with all that the kubelet has made below. STATE/memory leads to that of memory."""
    with contextlib.ExitStack() as cleanup:
        groups = []
        for controllers, parent in hierarchies().items():
            group = Path("/sys/fs/cgroup", controllers, parent.lstrip("/"), state.name)
            group.mkdir()
            cleanup.callback(_remove, group)
            groups.append(group)
            if controllers == "cpuset":
                for name in ("cpuset.cpus", "cpuset.mems"):
                    (group / name).write_text((group.parent / name).read_text())
            # Beside other tests, the cluster weighs as much as four threads instead of one.
            if "cpu" in controllers.split(","):
                (group / "cpu.shares").write_text("4096")
            if controllers == "memory":
                (state / "memory").symlink_to(group)
        yield groups


def join(groups: list[Path]) -> None:
    for group in groups:
        (group / "cgroup.procs").write_text(str(os.getpid()))


def hierarchies() -> dict[str, str]:
    """The caller's group in each hierarchy that the kubelet needs, by the controllers of the hierarchy, such as "cpu,cpuacct"."""
    lines = [line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines()]
    found = {controllers.removeprefix("name="): group for _, controllers, group in lines}
    if missing := set(CONTROLLERS) - set(",".join(found).split(",")):
        raise OSError(f"no cgroups of version 1 for {', '.join(sorted(missing))}")
    return {controllers: group for controllers, group in found.items() if controllers.split(",")[0] in CONTROLLERS}


def _remove(group: Path) -> None:
    """A group is busy until the kernel has taken its last process away."""
    deadline = time.monotonic() + 60
    while group.exists():
        try:
            for folder, _, _ in os.walk(group, topdown=False):
                os.rmdir(folder)
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)
