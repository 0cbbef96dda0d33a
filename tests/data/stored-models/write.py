"""Trains a model under each rule that can touch a prediction, and stores what the same program predicts for new rows.

Usage: write.py GOSSIP, where GOSSIP is the program of release 0.8.0.
"""

import csv
import json
import random
import shutil
import struct
import subprocess
import sys
import tempfile
import unicodedata
from pathlib import Path

import pyarrow as pa

ROWS = 18
GOSSIP = sys.argv[1]
draws = random.Random(1)
A = [round(draws.gauss(0, 1), 3) for _ in range(ROWS)]
B = [round(draws.gauss(0, 0.1), 3) for _ in range(ROWS)]


def cycle(*levels):
    return [levels[k % len(levels)] for k in range(ROWS)]


def table(*levels, name="kind", **more):
    """Each level adds its own amount to the target."""
    cells = cycle(*levels)
    return {
        "a": A,
        name: cells,
        **more,
        "y": [round(a + b + 1 + 2 * levels.index(cell), 3) for a, b, cell in zip(A, B, cells, strict=True)],
    }


def declared(columns):
    return pa.table({**columns, "kind": pa.array(columns["kind"]).dictionary_encode()})


def decomposed(text):
    return unicodedata.normalize("NFD", text)


PLAIN = {"a": A, "b": B, "y": [round(a + 5 * b, 3) for a, b in zip(A, B, strict=True)]}
TIMES = {"g": cycle("u", "v", "w"), "a": A, "t": [round(draws.expovariate(1) + 0.01, 3) for _ in A], "y": cycle(1, 1, 0, 1)}
FACTOR = {"formula": "y ~ a + factor(kind)"}
GAPS = {"missing": "indicator"}
# The name, the value of `reading`, the training rows, the keys of the problem, and the new rows where they differ.
CASES = [
    ("decomposed-level", 1, table(decomposed("Zürich"), "Zürich", "New\u00a0York"), {}, None),
    ("spellings-of-true", 1, table("True", "TRUE", "false", "unknown"), {}, None),
    ("decomposed-name", 1, table("u", "v", name=decomposed("größe")), {}, None),
    ("guarded-level", 1, table("'=a", "=a", "b", name="'=kind"), {}, None),
    ("typeset-level", 1, table("\u22123", "\u22125", "b"), {}, None),
    ("header-in-a-comment", 1, {"# a": A, "b": B, "y": PLAIN["y"]}, {}, {"# a": A, "b": B}),
    ("none-as-a-gap", 2, table("None", "mild", "bad"), GAPS, None),
    ("codes-by-value", 2, table("038", "38", "V1", "250.10"), {"categories": 10}, None),
    ("factor-as-spelt", 3, table("1", "1.0", "02"), FACTOR, None),
    ("truths-as-numbers", 3, table("true", "false"), {"formula": "y ~ a * kind"}, None),
    ("removed-column", 3, table("u", "v", z=cycle(1, None, 2)), {"formula": "y ~ . - z"}, None),
    ("cox-with-all-levels", 3, TIMES, {"formula": "Surv(t, y) ~ 0 + g + a", "loss": "cox"}, None),
    ("category-as-amounts", 8, declared(table(10, 20, 35)), {}, None),
    ("category-with-a-gap", 8, declared(table("NA", "EU", "AS")), GAPS, None),
    ("dates-for-a-number", 8, PLAIN, {}, {**PLAIN, "b": [f"2024-01-{1 + k:02}" for k in range(ROWS)]}),
    ("dates-without-prediction", 9, PLAIN, {}, {**PLAIN, "b": cycle("2024-01-01", "0.5")}),
    ("category-of-numbers", 9, declared(table(10, 20, 35)), {}, None),
    ("category-of-fractions", 9, declared(table("1.50", "2.25")), {}, None),
    ("none-as-a-level", 9, table("None", "mild", None), GAPS, None),
    ("codes-as-spelt", 9, table("038", "38", "V1"), {"categories": 10}, None),
    ("grouped-amounts", 9, table(10, 2000, 35), {"categories": 10}, table("10", "2,000.5", "lost")),
    ("factor-by-value", 9, table("1", "1.0", "2"), FACTOR, None),
    ("cut-of-a-category", 9, table(1.5, 2.5), {"formula": "y ~ a + cut(kind, c(0, 2, 4))"}, declared(table("1.5", "2.5"))),
    (
        "cox-with-codes",
        9,
        {**TIMES, "g": cycle("038", "38", "w")},
        {"formula": "Surv(t, y) ~ 0 + g + a", "loss": "cox", "categories": 9},
        None,
    ),
]


def save(rows, folder):
    if isinstance(rows, pa.Table):
        with pa.ipc.new_file(folder / "rows.arrow", rows.schema) as file:
            file.write_table(rows)
        return folder / "rows.arrow"
    with open(folder / "rows.csv", "w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([list(rows), *zip(*rows.values(), strict=True)])
    return folder / "rows.csv"


def request(rows):
    """What Python sends for a frame: the numbers, and for each column of texts the places of its cells among them."""
    columns = rows.to_pydict() if isinstance(rows, pa.Table) else dict(rows)
    texts = []
    for k, (name, cells) in enumerate(list(columns.items())):
        if any(isinstance(cell, str) for cell in cells):
            levels = [cell for cell in dict.fromkeys(cells) if cell is not None]
            texts.append([k, levels])
            columns[name] = [None if cell is None else levels.index(cell) for cell in cells]
    head = {"rows": ROWS, "width": len(columns), "names": list(columns), "texts": texts, "lists": []}
    return head, [cell for row in zip(*columns.values(), strict=True) for cell in row]


def answers(model, rows, frame):
    """The predictions for a file and for a frame, with None for a row without one."""
    head, cells = frame
    sent = message({"file": str(rows)}, []) + message(head, [float("nan") if cell is None else cell for cell in cells])
    rest = subprocess.run([GOSSIP, "predictor", model], input=sent, capture_output=True, check=True).stdout
    found = []
    while rest:
        (length,) = struct.unpack_from("<i", rest)
        head, rest = json.loads(rest[4 : 4 + length]), rest[4 + length :]
        assert "error" not in head, head
        count = head.get("rows", 0) * head.get("width", 0)
        found.append([None if number != number else number for number in struct.unpack_from(f"<{count}d", rest)])
        rest = rest[8 * count :]
    return found[1:]


def message(head, numbers):
    text = json.dumps(head).encode()
    return struct.pack("<i", len(text)) + text + struct.pack(f"<{len(numbers)}d", *numbers)


for name, reading, rows, keys, new in CASES:
    folder = Path(__file__).parent / name
    if folder.exists():
        continue
    with tempfile.TemporaryDirectory() as work:
        problem = {"data": str(save(rows, Path(work))), "loss": "least-squares", "l2": 1e-3, "bias": "formula" not in keys or None, **keys}
        experiment = Path(work) / "run.yaml"
        experiment.write_text(json.dumps({"reading": reading, "problem": problem, "graph": "complete:2", "method": "newton"}))
        subprocess.run([GOSSIP, "run", experiment, "--out", f"{work}/run"], stdout=subprocess.DEVNULL, check=True)
        folder.mkdir()
        model = shutil.copy(f"{work}/run/model.json", folder)
    frame = request(new or rows)
    of_file, of_frame = answers(model, save(new or rows, folder), frame)
    expected = {"of_file": of_file, "head": frame[0], "cells": frame[1], "of_frame": of_frame}
    (folder / "expected.json").write_text(json.dumps(expected) + "\n")
