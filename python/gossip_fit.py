"""Trains a model on a table in one call (docs/how-to/use-python.md). Use it as `gossip.fit`.

It chooses nothing itself: `gossip new` writes the experiment and runs it as `gossip run` does, and `gossip.load` gives its model.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import tempfile
import warnings
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import gossip
import numpy as np

# The note of an export that nobody reads here. All other notes become warnings.
ROUTINE = re.compile(r"in CSV, ")


def fit(X: Any, y: Any, keys: Mapping[str, Any], out: str | os.PathLike[str] | None, replace: bool) -> gossip.Model:
    notes: list[str] = []
    with workplace(out) as folder:
        is_sparse = hasattr(X, "tocsr")
        data, own = write_sparse(X, y, folder) if is_sparse else write_table(X, y, folder)
        experiment = folder / "fit.yaml"
        if experiment.exists() and data.stem in experiment.read_text(encoding="utf-8", errors="replace"):
            experiment.unlink()  # of an earlier fit; the command refuses to replace any other
        given = with_places(flat(keys), words_in(y)) if is_sparse else flat(keys)
        changes = as_options({**own, **given})
        words = ["new", str(data), f"--out={experiment}", f"--run-into={folder / 'run'}", *changes]
        words += ["--replace"] if replace else []
        try:
            summary = json.loads(gossip._output(words, notes.append, stdin=subprocess.DEVNULL))
        except gossip.Error as error:
            raise gossip.Error(in_python(str(error), data)) from None
        if is_sparse:
            name_classes(folder / "run" / "model.json", words_in(y))
        model = gossip.load(folder / "run")
    if out is None:
        model._path = "gossip.fit"
    if hasattr(model, "classes_"):
        model._set_labels(as_given(model._labels, gossip._columns(y, "y")[0][1], notes))
    for warning in warnings_among(notes, summary):
        warnings.warn(in_python(warning, data), stacklevel=3)
    return model


@contextlib.contextmanager
def workplace(out: str | os.PathLike[str] | None) -> Iterator[Path]:
    """The folder for all files, also for arrays and graphs among the keys. Without `out`, it is deleted afterwards."""
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()) if out is None else out).absolute()
        folder.mkdir(parents=True, exist_ok=True)
        stack.callback(gossip._inputs.reset, gossip._inputs.set(str(folder / "inputs")))
        yield folder


def write_table(X: Any, y: Any, folder: Path) -> tuple[Path, dict[str, Any]]:
    """Returns the file of the rows, and the keys that describe it."""
    if isinstance(X, (list, tuple)):
        X = gossip._by_names(X)
    columns = gossip._samples((X, y))
    targets = [name for name, _ in columns[-len(gossip._columns(y, "y")) :]]
    path = folder / "fit-rows.arrow"
    with gossip._new_file(path) as file:
        file.writelines(gossip._arrow(columns))
    # New rows without names go by position, so the model must take every column.
    has_names = [name for name, _ in columns[: -len(targets)]] != [f"x{k + 1}" for k in range(len(columns) - len(targets))]
    return path, {"problem.target": targets, **({} if has_names else {"problem.drop": []})}


def write_sparse(X: Any, y: Any, folder: Path) -> tuple[Path, dict[str, Any]]:
    """The same for a sparse matrix, in SciPy's archive. That has only numbers, so other labels go by their places in sorted order."""
    columns = [gossip._as_target(gossip._typed(cells)) for _, cells in gossip._columns(y, "y")]
    has_classes = len(columns) == 1 and (columns[0].is_category or columns[0].values.dtype.kind in "OM")
    targets = np.column_stack([numbers_of(column) for column in columns])
    if len(targets) != X.shape[0]:
        raise gossip.Error(f"(X, y): found {X.shape[0]} rows and {len(targets)} targets, expected a target for each row")
    rows = X.tocsr()
    path = folder / "fit-rows.npz"
    with gossip._new_file(path) as file:
        np.savez(file, format="csr", shape=rows.shape, data=rows.data.astype(float), indices=rows.indices, indptr=rows.indptr, y=targets)
    if len(columns) > 1:
        return path, {"problem.loss": "multi-output-least-squares"}
    return path, {"problem.loss": "softmax"} if has_classes and len(columns[0].values) > 2 else {}


def numbers_of(column: gossip._Column) -> Any:
    values = np.unique(column.values, return_inverse=True)[1] if column.values.dtype.kind in "OM" else column.values
    return values.astype(float) if column.places is None else np.append(values, np.nan)[column.places]


def words_in(y: Any) -> list[str]:
    """The labels that go into the archive of a sparse matrix as their places; none for numbers."""
    values = gossip._as_target(gossip._typed(gossip._columns(y, "y")[0][1])).values
    return [str(label) for label in np.unique(values)] if values.dtype.kind in "OM" else []


def with_places(keys: Mapping[str, Any], words: list[str]) -> dict[str, Any]:
    """Keys that name such labels by their places too."""

    def place_of(label: Any, key: str) -> Any:
        if isinstance(label, (list, tuple)):
            return [place_of(each, key) for each in label]
        if str(label) not in words:
            raise gossip.Error(f"{key}: found {label!r}, expected one of the labels {', '.join(words[:10])}")
        return words.index(str(label))

    naming = [key for key in ("problem.positive", "problem.classes") if words and keys.get(key) is not None]
    return {**keys, **{key: place_of(keys[key], key) for key in naming}}


def name_classes(path: Path, words: list[str]) -> None:
    """Gives the model of a sparse matrix the labels that its archive could not hold."""
    if not words or not path.exists():
        return
    model = json.loads(path.read_text(encoding="utf-8"))
    if not model.get("classes"):
        path.unlink()
        raise gossip.Error(f"y: found texts such as {words[0]!r}, expected numbers for the loss {model['loss']}")
    # A class may also be "not 1".
    labels = [re.sub(r"\d+", lambda place: words[int(place[0])], name) for name in model["classes"]]
    model.update(labels=labels, labels_are_texts=True)
    with gossip._new_file(path, mode=0o666) as file:
        file.write(json.dumps(model).encode())


def as_given(labels: Any, y: Any, notes: list[str]) -> Any:
    """The model's labels as the values in y that they stand for. A file knows fewer types than Python does."""
    if getattr(getattr(y, "dtype", None), "kind", "") == "S":
        return np.char.encode(labels.astype(str))
    column = gossip._typed(y)
    kind = column.values.dtype
    given = np.array(gossip._factors(y)[0], object) if kind.kind == "O" else np.unique(column.values)
    common = {"O": "U", "M": "M8[us]"}.get(kind.kind, "f8")
    places = {value: place for place, value in enumerate(given.astype(common).tolist())}
    if kind.kind in "iu" and len(places) < len(given):
        raise gossip.Error("y: found whole numbers that differ only beyond 15 digits, expected shorter labels; give them as texts")
    try:
        found = [places[label] for label in labels.astype(common).tolist()]
    except (KeyError, ValueError):
        # With problem.positive or problem.classes, a class may be no value of y.
        return labels
    if kind.kind == "M" and any(getattr(time, "tzinfo", None) for time in gossip._factors(y)[0]):
        given = np.array(sorted(gossip._factors(y)[0]), object)
    if kind.kind == "O" and (lost := np.delete(given, found).tolist()):
        notes.append(f"warning: the model never predicts the labels {lost[:5]}; texts that differ only in spaces or encoding are one label")
    return given[found]


def flat(keys: Mapping[str, Any]) -> dict[str, Any]:
    """Keys in which a dict for `problem` adds to that section, which has the data."""
    inner = {f"problem.{key}": value for key, value in keys.get("problem", {}).items()}
    return {**inner, **{key: value for key, value in keys.items() if key != "problem"}}


def as_options(keys: Mapping[str, Any]) -> list[str]:
    """The options --set. Paths begin at the current folder, and not at that of the experiment."""
    options = []
    for key, given in keys.items():
        value = gossip._plain(given, key.split(".")[-1])
        if key in ("graph", "graph.spec", "problem.test", "start.from") and isinstance(value, str) and os.path.exists(value):
            value = os.path.abspath(value)
        is_word = isinstance(value, str) and key in ("method", "method.name", "problem.loss")
        options += ["--set", f"{key}={value if is_word else json.dumps(value)}"]
    return options


def warnings_among(lines: list[str], summary: Mapping[str, Any]) -> list[str]:
    """The warnings of the commands, and their notes on what may have been meant otherwise."""
    said = [line.strip().split(": ", 1)[1] for line in lines if line.startswith(("note: ", "warning: "))]
    advice = [summary["advice"]] if summary.get("advice") else []
    return [text for text in dict.fromkeys([*said, *advice]) if not ROUTINE.match(text)]


def in_python(message: str, data: Path) -> str:
    """A message of the command, with Python's arguments in the place of its file and its options."""
    message = re.sub(r"gossip new (?:(?!; for ).)* --set '?([\w.-]+)=([^\s;']+)'?", r'set={"\1": "\2"}', message)
    message = re.sub(r"--set ([\w.-]+)=([^\s;]+)", r'set={"\1": "\2"}', message)
    return message.replace(str(data), "(X, y)").replace(data.name, "(X, y)").replace("in --target", "as y")
