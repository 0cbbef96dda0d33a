"""Stands in for `docker build`, `docker push` and a registry. An image is a list of this computer's files, with its variables.

An image of deploy/Dockerfile holds the program, glibc, libstdc++, OpenSSL and .NET. The Python image adds the package and PyTorch.
None has a shell. RUN lines and copies between stages are skipped.
"""

import argparse
import json
import os
import platform
import re
import shutil
import string
import sys
from pathlib import Path
from urllib.parse import quote

from api import Object

LIBRARIES = "c.so.6 m.so.6 dl.so.2 pthread.so.0 rt.so.1 resolv.so.2 util.so.1 gcc_s.so.1 stdc++.so.6 ssl.so.3 crypto.so.3"


def prepare(state: Path, program: str, dotnet: str, python: str = "") -> None:
    """Writes the files of each base image, and the command STATE/bin/docker."""
    system = Path(f"/usr/lib/{platform.machine()}-linux-gnu")
    loader = next(path for path in (Path("/lib64/ld-linux-x86-64.so.2"), Path("/lib/ld-linux-aarch64.so.1")) if path.exists())
    bare = {str(path): str(path.resolve()) for path in [loader, *(system / f"lib{name}" for name in LIBRARIES.split())]}
    (state / "passwd").write_text("root:x:0:0::/root:/bin/false\napp:x:1654:1654::/tmp:/bin/false\n")
    (state / "group").write_text("root:x:0:\napp:x:1654:\n")
    bare |= {"/opt/gossip": program, "/usr/share/dotnet": dotnet, "/etc/passwd": str(state / "passwd"), "/etc/group": str(state / "group")}
    package = state / "package"
    shutil.copytree(Path(program, "python"), package)
    (package / "gossip_program").symlink_to("/opt/gossip")
    with_python = {python: python, **bare, "/opt/package": str(package)}
    variables = {"PATH": f"{python}/bin:/opt/gossip", "PYTHONPATH": "/opt/package", "OMP_NUM_THREADS": "1"}
    bases = {"${RUNTIME}": {"files": bare, "env": {}}, "${PYTHON}": {"files": with_python, "env": variables}}
    for folder in ("bin", "built", "registry"):
        (state / folder).mkdir()
    (state / "bases.json").write_text(json.dumps(bases))
    (state / "bin/docker").write_text(f'#!/bin/sh\nexec "{sys.executable}" -B "{Path(__file__).resolve()}" "{state}" "$@"\n')
    (state / "bin/docker").chmod(0o755)


def pull(state: Path, name: str) -> Object | None:
    file = state / "registry" / quote(name, safe="")
    return json.loads(file.read_text()) if file.exists() else None


def _build(state: Path, dockerfile: Path, target: str | None, arguments: list[str], context: Path) -> Object:
    head, *parts = re.split(r"^FROM (?:--\S+ )?", dockerfile.read_text().replace("\\\n", " "), flags=re.MULTILINE)
    values = dict(re.findall(r"^ARG (\w+)=(.*)", head, flags=re.MULTILINE)) | dict(argument.split("=") for argument in arguments)
    stages = {part.split("\n")[0].split()[-1]: part for part in parts}
    bases = json.loads((state / "bases.json").read_text())

    def image_of(name: str) -> Object:
        first, *lines = stages[name].split("\n")
        base = first.split()[0]
        parent = string.Template(base).substitute(values)
        image = bases.get(base) or (image_of(parent) if parent in stages and parent != name else pull(state, parent))
        if image is None:
            raise SystemExit(f"the registry has no image {parent}")
        for instruction, *words in filter(None, map(str.split, lines)):
            if instruction == "ENV":
                image["env"] |= dict(word.split("=", 1) for word in words)
            elif instruction == "WORKDIR":
                image["workdir"] = words[0]
            elif instruction == "COPY" and not words[0].startswith("--from"):
                image["files"] |= {words[-1] + Path(source).name: str((context / source).resolve(strict=True)) for source in words[:-1]}
        return image

    return image_of(target or list(stages)[-1])


def _docker() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("state", type=Path)
    parser.add_argument("verb", choices=["build", "push"])
    parser.add_argument("subject")
    parser.add_argument("-f", type=Path, default="Dockerfile")
    parser.add_argument("-t")
    parser.add_argument("--target")
    parser.add_argument("--build-arg", action="append", default=[])
    given = parser.parse_intermixed_args()
    if given.verb == "build":
        image = _build(given.state, given.f, given.target, given.build_arg, Path(given.subject))
        (given.state / "built" / quote(given.t, safe="")).write_text(json.dumps(image))
    else:
        name = quote(given.subject, safe="")
        # A pod may pull the same name meanwhile.
        unfinished = shutil.copy(given.state / "built" / name, given.state / f"pushed-{os.getpid()}")
        os.replace(unfinished, given.state / "registry" / name)


if __name__ == "__main__":
    _docker()
