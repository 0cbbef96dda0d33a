"""Trains a model on a table in one call (docs/how-to/use-python.md). It chooses nothing itself: the library does (src/Cli/Library)."""

from __future__ import annotations

import contextlib
import functools
import json
import os
import re
import tempfile
import warnings
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import numpy as np

from . import _inputs
from ._calls import Host, hosts, long_call
from ._columns import Column, as_target, columns_of, factors, is_sparse, typed
from ._command import Error
from ._files import new_file
from ._model import Model, load
from ._tables import Loan, require_targets, samples

WEIGHTS = "problem.row-weights"


def fit(X: Any, y: Any, set: Mapping[str, Any] = {}, out: str | os.PathLike[str] | None = None, replace: bool = False) -> Model:
    """Trains a model on X, with the defaults of any experiment (docs/reference/defaults.md).

    X is a DataFrame of pandas or polars, an Arrow table, an array or a sparse matrix, and y has a label or a number for each row.
    `set` overrides keys: {"problem.l2": 0.1}. Only with `out` are files kept: that folder gets the data, the experiment and its run.
    Another model that is there moves to `run/earlier`, unless you ask to `replace` it."""
    return train(X, y, None, set, out, replace)


def train(X: Any, y: Any, weights: Any, keys: Mapping[str, Any], out: str | os.PathLike[str] | None, replace: bool) -> Model:
    """The same for rows that may have weights."""
    keys = with_places(flat(keys), words_in(y)) if is_sparse(X) else flat(keys)
    with workplace(out) as folder:

        def ask(host: Host, has_folder: bool) -> tuple[Any, bytes]:
            loan = Loan(host.is_in_process)
            head = request(loan, X, y, weights, keys, has_folder)
            if has_folder:
                head.update(folder=folder(), replace=bool(replace), is_apart=not host.is_in_process)
                head.update(temporary=folder() if out is None else None)
            try:
                return long_call(host, head, loan, saves=has_folder)
            except Error as error:
                raise Error(in_python(str(error))) from None

        answer, file = ask(hosts.get(), has_folder=out is not None)
        if "needs_worker" in answer:
            answer, file = ask(hosts.get(is_apart=True), has_folder=True)
        if not file and is_sparse(X):
            name_classes(Path(folder(), "run", "model.json"), words_in(y))
        model = Model._of_fit(file, answer["model"]) if file else load(Path(folder(), "run"), plugins_in(keys))
    notes = answer["notes"]
    if out is None:
        model._path = "gossip.fit"
    if file and is_sparse(X) and (words := words_in(y)):
        model._set_labels(np.array(labels_among(words, answer["model"]["classes"]), object))
    if hasattr(model, "classes_"):
        model._set_labels(as_given(model._labels, columns_of(y, "y")[0][1], notes))
    for note in notes:
        warnings.warn(in_python(note), stacklevel=3)
    return model


@contextlib.contextmanager
def workplace(out: str | os.PathLike[str] | None) -> Iterator[Callable[[], str]]:
    """Gives the folder for all files. Without `out`, it is made only for a graph, a network or a plug-in, and deleted afterwards."""
    with contextlib.ExitStack() as stack:

        @functools.cache
        def folder() -> str:
            path = os.path.abspath(stack.enter_context(tempfile.TemporaryDirectory()) if out is None else out)
            os.makedirs(path, exist_ok=True)
            return path

        stack.callback(_inputs.place.reset, _inputs.place.set(lambda: os.path.join(folder(), "inputs")))
        yield folder


def request(loan: Loan, X: Any, y: Any, weights: Any, keys: Mapping[str, Any], is_for_file: bool) -> dict[str, Any]:
    """The head of a call: the rows, test rows that are a pair, and the keys."""
    describe = functools.partial(sparse_samples if is_sparse(X) else dense_samples, loan, is_for_file)
    rows, own = describe(X, y, weights)
    head = {"call": "fit", "rows": rows}
    test = keys.get("problem.test")
    if isinstance(test, tuple) and len(test) == 2 and is_sparse(test[0]) == is_sparse(X):
        if is_sparse(X) and words_in(test[1]) != words_in(y):
            raise Error("problem.test: found other labels than in y, expected the same beside a sparse matrix")
        head["test"] = describe(*test, None if weights is None else np.ones(np.shape(test[1])[0]))[0]
        keys = {key: value for key, value in keys.items() if key != "problem.test"}
    return {**head, "changes": as_changes({**own, **keys})}


def dense_samples(loan: Loan, is_for_file: bool, X: Any, y: Any, weights: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns the table of the rows, and the keys that describe it."""
    found = samples(loan, X, y, weights, is_for_file)
    # New rows without names go by position, so the model must take every column.
    keys: dict[str, Any] = {"problem.target": found.targets, **({} if found.has_names else {"problem.drop": []})}
    return found.table, {**keys, **({WEIGHTS: found.weights} if found.weights else {})}


def sparse_samples(loan: Loan, is_for_file: bool, X: Any, y: Any, weights: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """The same for a sparse matrix. It has only numbers beside it, so other labels go by their places in sorted order."""
    targets = columns_of(y, "y")
    require_targets(X.shape[0], targets)
    columns = [as_target(typed(cells)) for _, cells in targets]
    keys: dict[str, Any] = {}
    if len(columns) > 1:
        keys["problem.loss"] = "multi-output-least-squares"
    elif (columns[0].is_category or columns[0].values.dtype.kind in "OM") and len(columns[0].values) > 2:
        keys["problem.loss"] = "softmax"
    if weights is not None:
        import scipy.sparse

        X = scipy.sparse.hstack([X.tocsr(), scipy.sparse.csr_matrix(weights[:, None])], format="csr")
        keys[WEIGHTS] = f"x{X.shape[1]}"
    described = [loan.column(f"y{k}", Column(numbers_of(column))) for k, column in enumerate(columns)]
    return {"sparse": loan.sparse(X), "columns": described}, keys


def numbers_of(column: Column) -> Any:
    values = np.unique(column.values, return_inverse=True)[1] if column.values.dtype.kind in "OM" else column.values
    return values.astype(float) if column.places is None else np.append(values, np.nan)[column.places]


def words_in(y: Any) -> list[str]:
    """The labels that go beside a sparse matrix as their places; none for numbers."""
    values = as_target(typed(columns_of(y, "y")[0][1])).values
    return [str(label) for label in np.unique(values)] if values.dtype.kind in "OM" else []


def with_places(keys: Mapping[str, Any], words: list[str]) -> dict[str, Any]:
    """Keys that name such labels by their places too."""

    def place_of(label: Any, key: str) -> Any:
        if isinstance(label, (list, tuple)):
            return [place_of(each, key) for each in label]
        if str(label) not in words:
            raise Error(f"{key}: found {label!r}, expected one of the labels {', '.join(words[:10])}")
        return words.index(str(label))

    naming = [key for key in ("problem.positive", "problem.classes") if words and keys.get(key) is not None]
    return {**keys, **{key: place_of(keys[key], key) for key in naming}}


def labels_among(words: list[str], classes: list[str] | None) -> list[str]:
    """The labels of classes that are such places. A class may also be "not 1"."""
    if not classes:
        raise Error(f"y: found texts such as {words[0]!r}, expected numbers for this loss")
    return [re.sub(r"\d+", lambda place: words[int(place[0])], re.sub(r"\.0$", "", name)) for name in classes]


def name_classes(path: Path, words: list[str]) -> None:
    """Gives the stored model of a sparse matrix the labels that its archive could not hold."""
    if not words or not path.exists():
        return
    model = json.loads(path.read_text(encoding="utf-8"))
    if not model.get("classes"):
        path.unlink()
    model.update(labels=labels_among(words, model.get("classes")), labels_are_texts=True)
    with new_file(path, mode=0o666) as file:
        file.write(json.dumps(model).encode())


def as_given(labels: Any, y: Any, notes: list[str]) -> Any:
    """The model's labels as the values in y that they stand for. A file knows fewer types than Python does."""
    if getattr(getattr(y, "dtype", None), "kind", "") == "S":
        return np.char.encode(labels.astype(str))
    column = typed(y)
    kind = column.values.dtype
    given = np.array(factors(y)[0], object) if kind.kind == "O" else distinct(column.values)
    common = {"O": "U", "M": "M8[us]"}.get(kind.kind, "f8")
    places = {value: place for place, value in enumerate(given.astype(common).tolist())}
    if kind.kind in "iu" and len(places) < len(given):
        raise Error("y: found whole numbers that differ only beyond 15 digits, expected shorter labels; give them as texts")
    try:
        found = [places[label] for label in labels.astype(common).tolist()]
    except (KeyError, ValueError):
        # With problem.positive or problem.classes, a class may be no value of y.
        return labels
    if kind.kind == "M" and any(getattr(time, "tzinfo", None) for time in factors(y)[0]):
        given = np.array(sorted(factors(y)[0]), object)
    if kind.kind == "O" and (lost := np.delete(given, found).tolist()):
        notes.append(f"the model never predicts the labels {lost[:5]}; texts that differ only in spaces or encoding are one label")
    return given[found]


def flat(keys: Mapping[str, Any]) -> dict[str, Any]:
    """Keys in which a dict for `problem` adds to that section, which has the data."""
    inner = {f"problem.{key}": value for key, value in keys.get("problem", {}).items()}
    return {**inner, **{key: value for key, value in keys.items() if key != "problem"}}


def distinct(values: Any) -> Any:
    """The different values in their order. Small whole numbers, as most labels are, need no sorting."""
    if values.dtype.kind == "i" and values.min() >= 0 and values.max() < 1000:
        return np.flatnonzero(np.bincount(values)).astype(values.dtype)
    return np.unique(values)


def plugins_in(keys: Mapping[str, Any]) -> list[Any]:
    plugins = keys.get("plugins") or []
    return list(plugins) if isinstance(plugins, (list, tuple)) else [plugins]


def as_changes(keys: Mapping[str, Any]) -> list[str]:
    """The keys as --set takes them. Paths begin at the current folder, and not at that of the experiment."""
    changes = []
    for key, given in keys.items():
        value = _inputs.plain(given, key.split(".")[-1])
        if key in ("graph", "graph.spec", "problem.test", "start.from") and isinstance(value, str) and os.path.exists(value):
            value = os.path.abspath(value)
        is_word = isinstance(value, str) and key in ("method", "method.name", "problem.loss")
        changes.append(f"{key}={value if is_word else json.dumps(value)}")
    return changes


def in_python(message: str) -> str:
    """A message of the command, with Python's arguments in the place of its file and its options."""
    message = re.sub(r"--set ([\w.-]+)=([^\s;]+)", r'set={"\1": "\2"}', message)
    return re.sub(r"(?:(?:/|\w:\\)[^;:]*?)?fit-rows\.\w+", "(X, y)", message).replace("in --target", "as y")
