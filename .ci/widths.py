"""Fails if a file has a line of more than 140 columns that LIST does not exempt. Usage: widths.py LIST FILE...

An older line is known by its checksum, so the check needs no history. Such a line may move or change its indentation.
"""

import sys
import zlib
from pathlib import Path

COLUMNS = 140


def checksum(line: str) -> str:
    return f"{zlib.crc32(line.strip().encode()):08x}"


def read_checksums(path: str) -> set[str]:
    lines = Path(path).read_text(encoding="utf-8").splitlines()
    return {word for line in lines if not line.startswith("#") for word in line.split()}


def main(exemptions: str, *files: str) -> int:
    exempt = read_checksums(exemptions)
    code = 0
    for file in files:
        lines = Path(file).read_text(encoding="utf-8-sig", errors="replace").split("\n")
        for number, line in enumerate(lines, start=1):
            if len(line) > COLUMNS and checksum(line) not in exempt:
                cure = f"break the line, or if that is impossible add {checksum(line)} to {exemptions}"
                print(f"{file}:{number}: found {len(line)} columns, expected at most {COLUMNS}; {cure}", file=sys.stderr)
                code = 1
    return code


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
