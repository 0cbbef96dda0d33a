"""Prints the field of a FunBaT run at new places, as CSV: python3 funbat-map.py RUN places.csv east north

RUN is the folder of a `gossip run`. The last arguments name the coordinates' columns, in the order that the training rows had.
"""

import csv
import json
import re
import sys
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]


def arrays_of(run: Path) -> dict[str, Array]:
    """A safetensors file has the length of its header, the header as JSON, and the numbers."""
    content = (run / "model.safetensors").read_bytes()
    end = 8 + int.from_bytes(content[:8], "little")
    header = json.loads(content[8:end])
    if "functions" not in header:
        sys.exit(f"{run}: found another model, expected one of loss: functional-tucker")
    return {
        name: np.frombuffer(content[end:][slice(*header[name]["data_offsets"])], "<f8").reshape(header[name]["shape"])
        for name in ("mean", "core", "functions")
    }


def bound(run: Path, key: str, default: float) -> Array:
    given = re.search(rf"^  {key}: \[([^\]]*)\]", (run / "experiment.yaml").read_text(encoding="utf-8"), re.MULTILINE)
    return np.array(given[1].split(",") if given else default, float)


def field(model: dict[str, Array], shares: Array) -> float:
    """The field at a place, given as shares of the ranges. Each function follows its slope from the nearest grid point."""
    product = model["core"]
    for grid, share in zip(model["functions"], shares, strict=True):
        position = share * (len(grid) - 1)
        values, slopes = grid[round(position)]
        product = np.tensordot(values + (position - round(position)) * slopes, product, 1)
    return float(model["mean"][0] + product)


def main(run: Path, places: Path, columns: list[str]) -> None:
    model, low, high = arrays_of(run), bound(run, "low", 0), bound(run, "high", 1)
    with places.open(encoding="utf-8") as file:
        rows = csv.DictReader(file)
        if len(columns) != len(model["functions"]) or not set(columns) <= set(rows.fieldnames or []):
            sys.exit(f"found the columns {columns}, expected {len(model['functions'])} of {rows.fieldnames}")
        print(*columns, "field", sep=",")
        for row in rows:
            place = [row[column] for column in columns]
            shares = (np.array(place, float) - low) / (high - low)
            if not np.all((shares >= 0) & (shares <= 1)):
                sys.exit(f"{places}, line {rows.line_num}: found {', '.join(place)}, expected a place from {low} to {high}")
            print(*place, field(model, shares), sep=",")


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:])
