"""Puts the program into the wheel, with its own .NET. GOSSIP_PLATFORM, such as linux-arm64, builds for another platform than this one."""

import glob
import os
import platform
import shutil
import subprocess
import sys
import tempfile
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

# The oldest systems that .NET 10 runs on.
TAGS = {
    "linux-x64": "manylinux_2_27_x86_64",
    "linux-arm64": "manylinux_2_27_aarch64",
    "osx-x64": "macosx_12_0_x86_64",
    "osx-arm64": "macosx_12_0_arm64",
    "win-x64": "win_amd64",
}


def own_platform() -> str:
    system = {"darwin": "osx", "win32": "win"}.get(sys.platform, sys.platform)
    return f"{system}-{'arm64' if platform.machine().lower() in ('arm64', 'aarch64') else 'x64'}"


class WithProgram(BuildHookInterface):  # type: ignore[misc]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        target = os.environ.get("GOSSIP_PLATFORM") or own_platform()
        if target not in TAGS:
            raise SystemExit(f"platform: found {target}, expected one of {', '.join(TAGS)}")
        if not shutil.which("dotnet"):
            raise SystemExit("building from the sources needs the .NET 10 SDK; install it, or install a wheel, which needs no .NET")
        self.folder = tempfile.mkdtemp(prefix="gossip-wheel-")
        options = ["-c", "Release", "-r", target, "--self-contained", "-o", self.folder, "--nologo", "-v", "q"]
        leave_out = ["-p:LibtorchLater=true", "-p:RunAnalyzers=false", "-p:DebugType=none", "-p:PublishDocumentationFiles=false"]
        subprocess.run(["dotnet", "publish", os.path.join(self.root, "src", "Cli"), *options, *leave_out], check=True)
        # The symbols of native libraries would take the wheel for Windows to PyPI's limit of 100 MB.
        for symbols in glob.glob(os.path.join(self.folder, "*.pdb")):
            os.remove(symbols)
        build_data["force_include"][self.folder] = "gossip_program"
        build_data["tag"] = f"py3-none-{TAGS[target]}"
        build_data["pure_python"] = False

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        shutil.rmtree(self.folder)
