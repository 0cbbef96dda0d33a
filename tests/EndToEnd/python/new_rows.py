"""Draws tables and new rows, and checks what Gossip predicts of these.

Usage: new_rows.py draw SEED | check pandas|sklearn RUN...

A run's name is KIND_METHOD, and RUN.csv has its predictions. The reference is scikit-learn's pipeline of an imputer, indicators, a scaler
of the numbers, and a linear model with C = 1. Beside pandas, numpy computes the same pipeline.
"""

import csv
import json
import pickle
import sys
import warnings
from pathlib import Path
from typing import Any

import gossip
import numpy as np

KINDS = {"numbers": 0, "two": 2, "three": 3}
NUMBERS, TEXTS = ["a", "b", "c"], ["ward", "shift"]
# The root of the mean squared difference from the reference, in probability or in deviations of the target.
MARGINS = {"newton": 1e-4, "lbfgs": 1e-3, "dadao": 1e-3, "async-fedavg": 0.01, "sea-omd": 0.1}


def draw(random: Any, rows: int, classes: int, gapped: list[str]) -> dict[str, list[Any]]:
    z = random.normal(size=(3, rows))
    ward = random.integers(0, 3, rows)
    score = z[0] - z[1] / 2 + z[2] / 2 + ward / 2 + random.normal(size=rows)
    table = {name: (cells * unit + 5 * unit).tolist() for name, cells, unit in zip(NUMBERS, z, [1e-2, 1, 1e3], strict=True)}
    table["ward"] = [["east", "north", "west"][k] for k in ward]
    table["shift"] = random.choice(["day", "night"], rows).tolist()
    for name in gapped:
        table[name] = [None if random.random() < 0.1 else cell for cell in table[name]]
    labels = np.array(["low", "mid", "high"])[np.digitize(score, [0, 1][: classes - 1])]
    return {**table, "y": (labels if classes else 100 + 7 * score).tolist()}


def write(path: str, table: dict[str, list[Any]]) -> None:
    with open(path, "w", newline="") as file:
        csv.writer(file).writerows([list(table), *zip(*table.values(), strict=True)])
    Path(f"{path}.json").write_text(json.dumps(table))


def draw_all(seed: int) -> None:
    random = np.random.default_rng(seed)
    for kind, classes in KINDS.items():
        gapped = random.choice(NUMBERS + TEXTS, 2, replace=False).tolist()
        ids = np.sort(random.choice(500, 400, replace=False)).tolist()
        table = draw(random, 400, classes, gapped)
        write(f"{kind}.csv", {"id": ids, **table})
        write(f"{kind}-remarks.csv", {"remark": [f"seen by {k}" for k in ids], **table})
        new = {"id": [f"{k:04}" for k in range(60)], **draw(random, 60, classes, NUMBERS + TEXTS)}
        new["ward"][:3] = ["south", "7", None]
        write(f"{kind}-new.csv", {name: new[name] for name in random.permutation(list(new)).tolist()})


def features(table: dict[str, list[Any]], training: dict[str, list[Any]]) -> Any:
    numbers = [np.array(table[name], float) for name in NUMBERS]
    levels = [[cell == level for cell in table[name]] for name in TEXTS for level in dict.fromkeys(training[name])]
    return np.array([*numbers, *levels], float).T


def by_sklearn(x: Any, y: Any, new: Any) -> Any:
    from sklearn import compose, impute, linear_model, pipeline, preprocessing

    is_number = y.dtype.kind == "f"
    last = linear_model.Ridge(0.5) if is_number else linear_model.LogisticRegression(tol=1e-10, max_iter=1000)
    scaler = compose.make_column_transformer((preprocessing.StandardScaler(), slice(len(NUMBERS))), remainder="passthrough")
    model = pipeline.make_pipeline(impute.SimpleImputer(), scaler, last).fit(x, y)
    return model.predict(new) if is_number else model.predict_proba(new)


def by_numpy(x: Any, y: Any, new: Any) -> Any:
    means = np.nanmean(x, 0)
    x, new = (np.nan_to_num(rows - means) for rows in (x, new))
    scales = np.where(np.arange(len(means)) < len(NUMBERS), x.std(0), 1)
    x, new = (np.column_stack([rows / scales, np.ones(len(rows))]) for rows in (x, new))
    penalty = np.diag([1.0] * len(means) + [0.0])
    if y.dtype.kind == "f":
        return new @ np.linalg.solve(x.T @ x + penalty / 2, x.T @ y)
    wanted = y[:, None] == np.unique(y)
    # Two classes have one vector of coefficients.
    is_free = np.array([0, 1]) if wanted.shape[1] == 2 else 1
    w, inverse = np.zeros((x.shape[1], wanted.shape[1])), np.linalg.inv(x.T @ x / 2 + penalty)
    for _ in range(500):
        w -= inverse @ (x.T @ (shares(x @ w) - wanted) + penalty @ w) * is_free
    return shares(new @ w)


def shares(scores: Any) -> Any:
    return np.exp(scores) / np.exp(scores).sum(1, keepdims=True)


def check(run: str, library: str) -> None:
    kind, method = run.split("_")
    training, new = (json.loads(Path(f"{name}.csv.json").read_text()) for name in (kind, f"{kind}-new"))
    with open(f"{run}.csv", newline="") as file:
        lines = list(csv.DictReader(file))
    assert [line["id"] for line in lines] == new["id"], run
    model = gossip.load(run)
    predict = model.predict_proba if KINDS[kind] else model.predict
    found = predict(new)
    if KINDS[kind]:
        classes = model.classes_.tolist()
        assert classes == sorted(set(training["y"])), run
        assert model.predict(new).tolist() == [line["prediction"] for line in lines] == model.classes_[found.argmax(1)].tolist(), run
        columns = {"score": 1} if len(classes) == 2 else {f"score_{label}": k for k, label in enumerate(classes)}
        assert all(found[:, k].tolist() == [float(line[name]) for line in lines] for name, k in columns.items()), run
    else:
        assert found.tolist() == [float(line["prediction"]) for line in lines], run
    y = np.array(training["y"])
    expected = (by_sklearn if library == "sklearn" else by_numpy)(features(training, training), y, features(new, training))
    distance = np.sqrt(np.mean((found - expected) ** 2)) / (1 if KINDS[kind] else y.std())
    print(run, distance)
    assert distance < MARGINS[method], (run, distance)
    assert np.array_equal(predict([dict(zip(new, cells, strict=True)) for cells in zip(*new.values(), strict=True)]), found), run
    assert np.array_equal(predict(np.array([new[name] for name in NUMBERS + TEXTS], object).T), found), run
    for row in range(4):
        assert np.array_equal(predict({name: cells[row] for name, cells in new.items()}), found[[row]]), run
    if library == "pandas":
        import pandas

        frame = pandas.read_csv(f"{kind}-new.csv", float_precision="round_trip")
        for rows in frame, frame.convert_dtypes(), frame.astype({"ward": "category"}):
            assert np.array_equal(predict(rows), found), run


def check_mistakes(run: str) -> None:
    model = pickle.loads(pickle.dumps(gossip.load(gossip.Result(folder=run))))
    row = {"a": 0.05, "b": 5, "c": 5000, "ward": "east", "shift": "day"}
    for rows, words in ({"a": 1}, "no column 'b'"), (np.zeros((2, 6)), "6 columns"), ({**row, "a": "much"}, "much"), ([1, 2], "shape"):
        try:
            model.predict(rows)
        except gossip.Error as error:
            assert words in str(error), error
        else:
            raise AssertionError(rows)
    assert len(model.predict(row)) == 1


if sys.argv[1] == "draw":
    draw_all(int(sys.argv[2]))
else:
    warnings.simplefilter("ignore")
    for each in sys.argv[3:]:
        check(each, sys.argv[2])
    check_mistakes(sys.argv[3])
