"""Embeddings for a linear probe, and the judge of its model. Both work in the current folder.

python3 probe.py write        writes train.parquet and test.parquet
python3 probe.py judge MODEL  prints the test accuracy of a model.json, and that of scikit-learn
"""

import json
import sys
from pathlib import Path

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

FEATURES = 768
CLASSES = 1000
ROWS = {"train": 2000, "test": 1000}


def write() -> None:
    """As in real embeddings, the classes overlap, the features are correlated, and their mean is far from zero."""
    random = np.random.default_rng(1)
    centres = random.normal(size=(CLASSES, FEATURES))
    rotation, _ = np.linalg.qr(random.normal(size=(FEATURES, FEATURES)))
    spectrum = 1 / np.sqrt(np.arange(1, FEATURES + 1))
    mean = 0.1 * random.normal(size=FEATURES)
    for name, rows in ROWS.items():
        labels = random.permutation(rows) % CLASSES
        hidden = centres[labels] + 1.7 * random.normal(size=(rows, FEATURES))
        numbers = (hidden * spectrum @ rotation + mean).astype(np.float16)
        lists = pa.FixedSizeListArray.from_arrays(pa.array(numbers.ravel()), FEATURES)
        pq.write_table(pa.table({"embedding": lists, "label": labels}), f"{name}.parquet")


def read(name: str) -> tuple[np.ndarray, np.ndarray]:
    table = pq.read_table(f"{name}.parquet")
    return np.stack(table["embedding"].to_numpy()).astype(float), table["label"].to_numpy()


def judge(model: Path) -> None:
    rows, labels = read("test")
    outputs = json.loads(model.read_text())["outputs"]
    weights = np.array([list(output["coefficients"].values()) for output in outputs])
    intercepts = np.array([output["intercept"] for output in outputs])
    predicted = (rows @ weights.T + intercepts).argmax(axis=1)
    reference = make_pipeline(StandardScaler(), LogisticRegression(tol=1e-6, max_iter=1000)).fit(*read("train"))
    print(np.mean(predicted == labels), reference.score(rows, labels))


if sys.argv[1] == "write":
    write()
else:
    judge(Path(sys.argv[2]))
