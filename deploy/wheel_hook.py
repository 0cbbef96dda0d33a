"""Puts the program into the wheel, with its own .NET. GOSSIP_PLATFORM, such as linux-arm64, builds for another platform than this one."""

import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface

# .NET needs glibc 2.27, and TorchSharp's binding 2.34. That binding and Parquet's library need macOS 15.
WITHOUT_NETWORKS = "linux-x64-without-networks"
TAGS = {
    "linux-x64": "manylinux_2_34_x86_64",
    WITHOUT_NETWORKS: "manylinux_2_27_x86_64",
    "linux-arm64": "manylinux_2_27_aarch64",
    "osx-x64": "macosx_15_0_x86_64",
    "osx-arm64": "macosx_15_0_arm64",
    "win-x64": "win_amd64",
}


def own_platform() -> str:
    system = {"darwin": "osx", "win32": "win"}.get(sys.platform, sys.platform)
    name = f"{system}-{'arm64' if platform.machine().lower() in ('arm64', 'aarch64') else 'x64'}"
    glibc = [int(number) for number in re.findall(r"\d+", platform.libc_ver()[1])]
    return WITHOUT_NETWORKS if name == "linux-x64" and glibc < [2, 34] else name


class WithProgram(BuildHookInterface):  # type: ignore[misc]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        target = os.environ.get("GOSSIP_PLATFORM") or own_platform()
        if target not in TAGS:
            raise SystemExit(f"platform: found {target}, expected one of {', '.join(TAGS)}")
        if not shutil.which("dotnet"):
            raise SystemExit("building from the sources needs the .NET 11 SDK; install it, or install a wheel, which needs no .NET")
        self.folder = tempfile.mkdtemp(prefix="gossip-wheel-")
        runtime = "linux-x64" if target == WITHOUT_NETWORKS else target
        options = ["-c", "Release", "-r", runtime, "--self-contained", "-o", self.folder, "--nologo", "-v", "q"]
        leave_out = ["-p:LibtorchLater=true", "-p:RunAnalyzers=false", "-p:DebugType=none", "-p:PublishDocumentationFiles=false"]
        subprocess.run(["dotnet", "publish", os.path.join(self.root, "src", "Cli"), *options, *leave_out], check=True)
        # Symbols would take the wheel for Windows to PyPI's limit of 100 MB. The tracer needs liblttng, which no tag promises.
        unwanted = ["*.pdb", "libcoreclrtraceptprovider.so"] + (["libLibTorchSharp.so"] if target == WITHOUT_NETWORKS else [])
        for file in [file for pattern in unwanted for file in Path(self.folder).glob(pattern)]:
            file.unlink()
        # An editable install gets the program too, but no copy of the modules.
        for files in ("force_include", "force_include_editable"):
            build_data[files][self.folder] = "gossip_program"
        build_data["tag"] = f"py3-none-{TAGS[target]}"
        build_data["pure_python"] = False

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        shutil.rmtree(self.folder)


class WithLinks(MetadataHookInterface):  # type: ignore[misc]
    """Points the README's relative links at this commit on GitHub, where a workflow builds the wheel. Elsewhere only their words stay."""

    def update(self, metadata: dict[str, Any]) -> None:
        server, repository, commit = (os.environ.get(f"GITHUB_{name}") for name in ("SERVER_URL", "REPOSITORY", "SHA"))
        home = f"{server}/{repository}" if server and repository and commit else None

        def absolute(link: re.Match[str]) -> str:
            picture, words, path = link.groups()
            return f"{picture}[{words}]({home}/{'raw' if picture else 'blob'}/{commit}/{path})" if home else words

        text = Path(self.root, "README.md").read_text(encoding="utf-8")
        metadata["readme"] = {"text": re.sub(r"(!?)\[([^]]+)\]\(([^):]+)\)", absolute, text), "content-type": "text/markdown"}
        metadata["urls"] = {"Source": home} if home else {}
