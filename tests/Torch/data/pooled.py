"""Embeddings for a pool, and the judge of its model. Both work in the current folder.

python3 pooled.py write ROWS FEATURES  writes rows.parquet
python3 pooled.py judge MODEL L2       prints the relative distance of a model.json from numpy's logistic fit
"""

import json
import sys
from pathlib import Path

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq


def write(rows: int, features: int) -> None:
    random = np.random.default_rng(1)
    numbers = random.normal(size=(rows, features)).astype(np.float32)
    labels = numbers @ random.normal(size=features) / np.sqrt(features) + random.logistic(size=rows) > 0
    lists = pa.FixedSizeListArray.from_arrays(pa.array(numbers.ravel()), features)
    pq.write_table(pa.table({"embedding": lists, "label": labels.astype(int)}), "rows.parquet")


def judge(model: Path, l2: float) -> None:
    table = pq.read_table("rows.parquet")
    rows, labels = np.stack(table["embedding"].to_numpy()).astype(float), table["label"].to_numpy()
    fit = np.zeros(rows.shape[1])
    for _ in range(20):
        p = 1 / (1 + np.exp(-rows @ fit))
        hessian = (rows.T * (p * (1 - p))) @ rows / len(rows) + l2 * np.eye(len(fit))
        fit -= np.linalg.solve(hessian, rows.T @ (p - labels) / len(rows) + l2 * fit)
    found = np.array(list(json.loads(model.read_text())["outputs"][0]["coefficients"].values()))
    print(np.linalg.norm(found - fit) / np.linalg.norm(fit))


if sys.argv[1] == "write":
    write(int(sys.argv[2]), int(sys.argv[3]))
else:
    judge(Path(sys.argv[2]), float(sys.argv[3]))
