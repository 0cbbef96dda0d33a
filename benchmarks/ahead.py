"""Gives a benchmark the programs that this clone has built."""

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent


def output_of(project: str) -> Path:
    """The folder of the Release build of a project, such as src/Cli."""
    return ROOT / subprocess.check_output([ROOT / "tests/output-of.sh", project], text=True).strip()


def compiled_ahead() -> Path:
    """The first build of a clone has no machine code, so its commands start more slowly than those of an installed program."""
    subprocess.run([ROOT / "gossip", "--compile-ahead"], check=True)
    return output_of("src/Cli") / "gossip"
