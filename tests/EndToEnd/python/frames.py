"""Checks gossip.fit and its models on drawn frames. Usage: frames.py CHECK [SEED]

The references are the command on the Parquet file that pandas writes, and targets that are known by construction.
"""

import collections
import datetime
import decimal
import json
import os
import pickle
import shutil
import subprocess
import sys
import threading
import warnings
from pathlib import Path

import gossip
import numpy as np
import pandas as pd

ROWS, NEW = 600, 60
LABELS = {
    "texts": np.array([" no", "NA", "yes"], object),
    "digits": np.array(["01", "1", "10"], object),
    "whole": np.array([0, 1, 2], np.int8),
    "real": np.array([0.0, 1.0]),
    "truth": np.array([False, True]),
    "category": pd.Categorical([5, 20, 300]),
    "amounts": None,
}


def draw(random):
    """A frame with a column of each usual type, and a score to which every column adds."""
    count = ROWS + NEW
    level = {name: random.integers(0, 4, count) for name in ("text", "digits", "string", "store", "region", "version")}
    z = {name: random.normal(size=count) for name in ("double", "single", "nullable", "price")}
    whole = {name: random.integers(0, 100, count) for name in ("long", "byte", "count", "day", "time", "zoned", "wait")}
    truth = {name: random.random(count) < 0.5 for name in ("flag", "maybe")}
    vectors, start = random.normal(size=(count, 2)), pd.Timestamp("2023-01-01")
    frame = pd.DataFrame(
        {
            "text": pd.Series(np.array(["a", "b", "ü", "d e"])[level["text"]], dtype=object),
            "digits": np.array(["10", "20", "30", "040"])[level["digits"]],
            "string": pd.array(np.array(list("wxyz"))[level["string"]], "string"),
            "store": pd.Categorical(7 * level["store"]),
            "region": pd.Categorical(np.array(["NA", "EU", "None", "-"])[level["region"]]),
            "version": pd.Categorical(np.array(["1.1", "1.2", "1.5", "2.5"])[level["version"]]),
            "double": z["double"],
            "single": z["single"].astype(np.float32),
            "nullable": pd.array(z["nullable"], "Float64"),
            "price": [decimal.Decimal(f"{number:.2f}") for number in z["price"]],
            "long": whole["long"],
            "byte": whole["byte"].astype(np.uint8),
            "count": pd.array(whole["count"], "Int64"),
            "day": (start + pd.to_timedelta(whole["day"], "D")).date,
            "time": start + pd.to_timedelta(whole["time"] * 1440 + random.integers(0, 60, count), "min"),
            "zoned": (start + pd.to_timedelta(whole["zoned"], "D")).tz_localize("Etc/GMT-3"),
            "wait": pd.to_timedelta(whole["wait"], "h"),
            "flag": truth["flag"],
            "maybe": pd.array(truth["maybe"], "boolean"),
            "vector": list(vectors),
        }
    )
    parts = [np.array([0, 3, -2, 1])[each] for each in level.values()] + [*z.values(), *whole.values(), *truth.values(), vectors[:, 1]]
    for name in random.choice(frame.columns.drop(["long", "byte", "flag"]), 8, replace=False):
        frame.loc[random.random(count) < 0.01, name] = None
    return frame[random.permutation(frame.columns)], sum(part / np.std(part) - np.mean(part / np.std(part)) for part in parts)


def command(*words):
    subprocess.run([gossip._command.program(), *words], check=True, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)


def refusal(call, *arguments):
    try:
        call(*arguments)
    except gossip.Error as error:
        return str(error)
    raise AssertionError("nothing was refused")


def warned(call, *arguments):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        return call(*arguments), " | ".join(str(each.message) for each in caught)


def agree(seed):
    random, saved = np.random.default_rng(seed), []
    for kind, labels in LABELS.items():
        frame, score = draw(random)
        y = pd.Series(score if labels is None else labels[pd.qcut(score, len(labels), labels=False)], name="y")
        X, new = frame[:ROWS], frame[ROWS:]
        os.mkdir(kind)
        os.chdir(kind)
        keys = {"problem.loss": "softmax"} if kind == "whole" else {}
        model = gossip.fit(X, y[:ROWS], keys)
        assert os.listdir() == [], kind
        found = model.predict(new)
        assert model.score(new, y[ROWS:]) > (0.98 if labels is None else 0.75), (kind, model.score(new, y[ROWS:]))
        assert found.dtype == np.asarray(y).dtype and (labels is None or set(found) == set(labels)), (kind, found)

        # In a file, only a category says that NA is a label.
        X.assign(y=y[:ROWS].astype("category") if kind == "texts" else y[:ROWS]).to_parquet("rows.parquet")
        new.to_parquet("new.parquet")
        command("run", "rows.parquet", "--out=run", *(f"--set={key}={value}" for key, value in keys.items()))
        command("score", "run", "new.parquet", "--out=scores.csv")
        written = pd.read_csv("scores.csv", dtype=str, keep_default_na=False)
        if labels is None:
            assert np.allclose(written.prediction.astype(float), found, atol=1e-8), kind
        else:
            assert written.prediction.tolist() == [str(label) for label in found], kind
            names = [f"score_{str(label).strip()}" for label in model.classes_]
            scores = written[names if len(names) > 2 else ["score"]].to_numpy(float)
            assert np.allclose(scores, model.predict_proba(new)[:, -scores.shape[1] :], atol=1e-8), kind
            assert list(map(repr, gossip.load("run").classes_.tolist())) == list(map(repr, model.classes_.tolist())), kind
        os.chdir("..")
        shutil.rmtree(kind)
        saved.append((model, new, found))

    os.mkdir("elsewhere")
    Path("elsewhere/saved").write_bytes(pickle.dumps(saved))
    shutil.copytree(Path(gossip.__file__).parent, "elsewhere/gossip")
    alone = {**os.environ, "PYTHONPATH": "", "PATH": f"{os.path.dirname(gossip._command.program())}{os.pathsep}{os.environ['PATH']}"}
    later = """if 1:
        import gossip, pickle
        for model, rows, before in pickle.load(open("saved", "rb")):
            now = model.predict(rows)
            assert now.dtype == before.dtype and now.tolist() == before.tolist(), (now, before)
    """
    subprocess.run([sys.executable, "-c", later], cwd="elsewhere", env=alone, check=True)


def libraries():
    import polars
    import pyarrow
    import scipy.sparse
    from sklearn import inspection, linear_model, metrics, pipeline, preprocessing

    random = np.random.default_rng(1)
    frame, score = draw(random)
    y = np.where(score > 0, "up", "down")
    model, said = warned(gossip.fit, frame, y)
    assert said == "", said
    expected = model.predict_proba(frame)
    table = pyarrow.Table.from_pandas(frame)
    ours = pyarrow.ipc.open_stream(gossip._inputs.file_of_samples(frame)).read_all()
    ours.validate(full=True)
    for name in "text", "store", "region", "count", "time":
        assert ours[name].to_pylist() == table[name].to_pylist(), (name, ours[name].type, ours[name].to_pylist()[:5])
    in_polars = polars.from_pandas(frame.assign(store=frame.store.cat.rename_categories(str)))
    for rows, labels in (table, pyarrow.array(y)), (in_polars, polars.Series(y)):
        assert np.allclose(gossip.fit(rows, labels).predict_proba(rows), expected, atol=1e-8), type(rows)
    noon = [datetime.time(12 if label == "up" else 0) for label in y]
    for odd in polars.DataFrame({"at": noon}), pyarrow.table({"at": noon}), polars.DataFrame({"tags": [[label] for label in y.tolist()]}):
        assert gossip.fit(odd, y).predict(odd).tolist() == y.tolist(), odd
    Row, shuffled = collections.namedtuple("Row", frame.columns[::-1]), frame[frame.columns[::-1]]
    tuples = [Row(*cells) for cells in shuffled.itertuples(index=False)]
    for rows in table.select(list(shuffled)), in_polars.select(list(shuffled)), tuples, shuffled.to_records(index=False):
        assert np.allclose(model.predict_proba(rows), expected, atol=1e-8), type(rows)
    for row in tuples[0], shuffled.iloc[0]:
        assert np.allclose(model.predict_proba(row), expected[:1], atol=1e-8), type(row)

    numbers = random.normal(size=(500, 4)) * (random.random((500, 4)) < 0.6)
    labels = np.array(["c", "a", "b"])[np.digitize(numbers[:, 0] + random.normal(size=500) / 2, [-0.5, 0.5])]
    last = linear_model.LogisticRegression(tol=1e-10)
    peer = pipeline.make_pipeline(preprocessing.StandardScaler(), last).fit(numbers, labels)
    model = gossip.fit(numbers, labels)
    assert np.allclose(model.predict_proba(numbers), peer.predict_proba(numbers), atol=1e-4)
    for name in "accuracy", "f1_macro", "neg_log_loss", "roc_auc_ovr":
        assert abs(metrics.get_scorer(name)(model, numbers, labels) - metrics.get_scorer(name)(peer, numbers, labels)) < 1e-3, name
    own, other = (inspection.permutation_importance(each, numbers, labels, random_state=1).importances for each in (model, peer))
    assert np.allclose(own, other, atol=0.01)
    sparse = scipy.sparse.csr_matrix(numbers)
    model = gossip.fit(sparse, labels, out="sparse")
    assert np.allclose(model.predict_proba(sparse), last.fit(sparse, labels).predict_proba(sparse), atol=1e-4)
    assert gossip.load("sparse/run").predict(sparse).tolist() == last.predict(sparse).tolist()
    model = gossip.fit(numbers, numbers[:, 0] ** 3, set={"problem.l2": 0})
    assert np.isclose(model.score(numbers, numbers[:, 0] ** 3), metrics.r2_score(numbers[:, 0] ** 3, model.predict(numbers)))
    assert np.allclose(model.predict(numbers), linear_model.LinearRegression().fit(numbers, numbers[:, 0] ** 3).predict(numbers))


def held():
    rows = pd.DataFrame(np.random.default_rng(1).normal(size=(50, 2)), columns=["a", "b"])
    keys = {"graph": "path:2", "method": "newton"}
    first, second = (gossip.run({"problem": {"loss": "least-squares", "data": (rows, k * rows.a)}, **keys}) for k in (10, -10))
    assert "another run" in refusal(gossip.worth, first)
    # What pickle calls for a model of release 0.7.0.
    earlier = second.folder, [], gossip._model.digest_of_model(second.folder)
    assert np.allclose(gossip.Model(*earlier).predict(rows), -10 * rows.a)
    shutil.rmtree("runs")
    assert "load it again" in refusal(gossip.Model, *earlier)
    model = gossip.load(pickle.loads(pickle.dumps(first)))
    state = model.__getstate__()
    assert sorted(state) == ["files", "labels", "plugins", "version"], state
    assert "found version 2, expected at most 1" in refusal(model.__setstate__, {**state, "version": 2})
    assert first._repr_svg_().startswith("<")

    def is_right():
        return np.allclose(model.predict(rows), 10 * rows.a)

    answers, done = [], threading.Event()

    def ask():
        while not done.is_set():
            answers.append(is_right())

    threads = [threading.Thread(target=ask, daemon=True) for _ in range(2)]
    for thread in threads:
        thread.start()
    for _ in range(3):
        if (child := os.fork()) == 0:
            os._exit(int(not is_right()))
        assert os.waitpid(child, 0)[1] == 0
    done.set()
    for thread in threads:
        thread.join()
    assert set(answers) == {True}


def network():
    rows = np.random.default_rng(1).normal(size=(100, 64))
    shutil.copy(Path(__file__).parents[2] / "Torch/data/mlp.pt", "my layers.pt")
    problem = {"loss": "torch", "module": "my layers.pt", "data": (rows, np.arange(100) % 3)}
    run = gossip.run({"problem": problem, "clients": 2, "method": "fedavg", "stop": {"rounds": 2}})
    np.save("new.npy", rows)
    command("score", run.folder, "new.npy", "--out=scores.csv")
    shutil.rmtree("runs")
    os.remove("my layers.pt")
    model = pickle.loads(pickle.dumps(gossip.load(run)))
    assert np.allclose(model.predict_proba(rows), pd.read_csv("scores.csv").filter(like="score"))


def mistakes():
    random = np.random.default_rng(1)
    frame = pd.DataFrame({"id": range(200), "a": random.normal(size=200), "shop": pd.Categorical(random.integers(0, 3, 200))})
    y = 2 * frame.a + np.array([0, 9, -6])[frame.shop]
    model, said = warned(gossip.fit, frame, y.where(frame.id > 0))
    assert "1 of 200 rows are not used" in said and "/" not in said, said
    assert np.allclose(model.predict(frame.drop(columns="id")), model.predict(frame))
    assert model.score(frame, y) > 0.999
    tagged = frame.assign(tags=[[f"t{k}"] * (k % 3) for k in range(200)])
    assert np.allclose(gossip.fit(tagged, y, {"problem.drop": ["tags"]}).predict(tagged), y, atol=0.1)
    assert 'for amounts: set={"problem.loss": "least-squares"}' in refusal(gossip.fit, frame, random.poisson(2, 200))
    assert "200 rows and 3 targets" in refusal(gossip.fit, frame, [1, 2, 3])
    assert "problem.l3" in refusal(gossip.fit, frame, y, {"problem.l3": 1})
    for labels in pd.Categorical((frame.a > 0) * 1.5), pd.cut(frame.a, [-9, -0.5, 0.5, 9]), np.where(frame.a > 0, b"a", b"b"):
        model = gossip.fit(frame, labels)
        assert model.classes_.tolist() == sorted(set(labels)) and model.score(frame, labels) > 0.9, labels
    assert gossip.fit([[0], [1], [2], [3]], ["a", "a", "b", "b"]).predict([[-5], [9]]).tolist() == ["a", "b"]

    numbers = random.normal(size=(100, 3))
    model = gossip.fit(numbers, numbers @ [1, 2, 3], set={"problem": {"l2": 0}}, out="kept")
    assert json.loads(Path("kept/run/summary.json").read_text())["fit"]["rows"] == 100
    found, said = warned(model.predict, pd.DataFrame(numbers, columns=list("pqr")))
    assert np.allclose(found, numbers @ [1, 2, 3]) and "in their order" in said, said
    assert "no column 'x3'" in refusal(model.predict, pd.DataFrame(numbers, columns=["x2", "x1", "r"]))
    found, said = warned(model.predict, pd.DataFrame(numbers)[[2, 0, 1]])
    assert np.allclose(found, numbers @ [1, 2, 3]) and said == "", said


def earlier():
    random = np.random.default_rng(1)
    frame = pd.DataFrame({"a": random.normal(size=90), "k": random.integers(0, 3, 90).astype(str), "flag": random.random(90) < 0.5})
    truth = frame.a + random.normal(size=90) > 0

    def model(data, **problem):
        experiment = {"problem": {"loss": "logistic", "data": data, **problem}, "graph": "path:2", "method": "newton"}
        return gossip.run(experiment).model

    typed = model((frame, truth), header=True, decimal="point", encoding="utf-8")
    assert typed.classes == model(frame.assign(y=truth)).classes == ["False", "True"]
    assert list(typed.outputs[0].coefficients) == ["a", "k=0", "k=1", "k=2", "flag"], typed
    assert model((frame[["a"]].to_numpy(), truth.to_numpy())).classes == ["0", "1"]


def labels():
    import scipy.sparse

    random = np.random.default_rng(1)
    numbers = np.c_[np.arange(120), random.normal(size=120)]
    assert gossip.fit(numbers, numbers @ [0.1, 2]).score(numbers, numbers @ [0.1, 2]) > 0.999
    place = np.digitize(numbers[:, 1], [-0.5, 0.5])
    assert "never predicts" in warned(gossip.fit, numbers, np.array(["a", "a ", "c"])[place])[1]
    zoned = pd.Series(pd.date_range("2020", periods=3, tz="Etc/GMT-3")[::-1][place])
    with_gaps, prices = np.array(["a", "b", None])[place], [decimal.Decimal(f"{number:.3f}") for number in numbers[:, 1]]
    for y in zoned, with_gaps, prices, np.where(place == 0, np.nan, numbers[:, 1]):
        assert gossip.fit(numbers[:, 1:], y).score(numbers[:, 1:], y) > 0.9, y
    hashes = pd.DataFrame({"shop": pd.Categorical(2**60 + place)})
    assert "16 digits" in refusal(gossip.fit, hashes, numbers[:, 1])
    assert gossip.fit(hashes.astype(str).astype("category"), numbers[:, 1]).score(hashes.astype(str), numbers[:, 1]) > 0.6
    sparse, digits = scipy.sparse.csr_matrix(numbers[:, 1:]), np.array(["1", "2", "3"])[place]
    model = gossip.fit(sparse, digits, {"problem.loss": "logistic", "problem.positive": "1"})
    assert np.mean(model.predict(sparse) == np.where(digits == "1", "1", "not 1")) > 0.9, model.classes_
    assert "one of the labels 1, 2, 3" in refusal(gossip.fit, sparse, digits, {"problem.loss": "logistic", "problem.positive": "0"})
    assert "expected numbers" in refusal(gossip.fit, sparse, digits, {"problem.loss": "least-squares"})


warnings.simplefilter("ignore")
globals()[sys.argv[1]](*map(int, sys.argv[2:]))
