"""Trained models, whose predictions the library computes."""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import re
import tempfile
import warnings
import weakref
from collections.abc import Iterable
from typing import Any

import numpy as np

from ._calls import Host, call, hosts, numbers
from ._columns import listed, require_same_order, unmasked
from ._command import Error
from ._files import new_file
from ._tables import Loan, new_rows

PICKLE_VERSION = 1
PREDICTIONS, PROBABILITIES, OUTPUTS = range(3)


def load(run: Any, plugins: Iterable[Any] = ()) -> Model:
    """The model of a run: of the result of `run`, of its folder, or of its model.json. `plugins` are the files that bring its loss."""
    path = os.path.abspath(getattr(run, "folder", run))
    return Model(path, [os.path.abspath(plugin) for plugin in plugins], files=getattr(run, "_files", None))


class Model:
    """A trained model, which gives the numbers of `gossip score`. It holds the bytes of its files, so it can be pickled and needs no
    folder. It holds no process and no open file.

    Rows are a DataFrame, an Arrow table, a dict of columns or of one row's values, or a list of such rows. These go by their names.
    An array or a sparse matrix has the features in the order of training. A row that cannot be predicted gets NaN, or None among
    texts, and a warning counts such rows. A model of classes has their sorted labels in `classes_`."""

    def __init__(self, path: str, plugins: list[str], digest: str = "", files: dict[str, bytes] | None = None) -> None:
        # A pickle of release 0.7.0 has only a path and a digest.
        if digest and digest_of_model(path) != digest:
            raise Error(f"{path}: found another model than was loaded, or none, expected the same; load it again")
        self._hold(path, plugins, files_of_model(path) if files is None else files)
        if not self._files and os.path.exists(os.path.join(path, "model.json")):
            raise Error(f"{path}: found only the model of a later run, expected a result of a run that trained a model on rows")
        self._describe(self._load(self._host()))

    @classmethod
    def _of_fit(cls, file: bytes, description: dict[str, Any]) -> Model:
        model = cls.__new__(cls)
        model._hold("gossip.fit", [], {"model.json": file})
        model._describe(description)
        return model

    def _hold(self, path: str, plugins: list[str], files: dict[str, bytes]) -> None:
        self._path, self._plugins, self._files = path, plugins, files
        self._number = next(numbers)
        self._holder: weakref.ref[Host] | None = None

    def _describe(self, description: dict[str, Any]) -> None:
        self._has_probabilities, self._lists, self._words = description["has_probabilities"], description["lists"], description["words"]
        self._outputs = description["outputs"]
        self._estimator_type = "classifier" if description["classes"] else "regressor"
        if texts := description["classes"]:
            self._set_labels(np.array(texts, object) if description["has_text_labels"] else labels_of(texts))

    def _set_labels(self, labels: Any) -> None:
        """Gives the classes other values, in the order of the model's file. A file knows fewer types than Python does."""
        self._labels = labels
        self._order = getattr(self, "_order", np.arange(len(labels)))
        with contextlib.suppress(TypeError):  # not all values have an order
            self._order = np.argsort(labels)
        self.classes_ = labels[self._order]

    def __getstate__(self) -> dict[str, Any]:
        labels = self._labels if hasattr(self, "classes_") else None
        return {"version": PICKLE_VERSION, "files": self._files, "plugins": self._plugins, "labels": labels}

    def __setstate__(self, state: dict[str, Any]) -> None:
        if "version" not in state:  # release 0.8.0 has pickled its attributes
            state = {"version": 1, "files": state["_files"], "plugins": state["_plugins"], "labels": state.get("_labels")}
        if state["version"] not in range(1, PICKLE_VERSION + 1):
            raise Error(f"a pickled model: found version {state['version']!r}, expected at most {PICKLE_VERSION}; upgrade Gossip")
        Model.__init__(self, os.path.join("<pickle>", next(iter(state["files"]))), state["plugins"], files=state["files"])
        if state["labels"] is not None:
            self._set_labels(state["labels"])

    def __repr__(self) -> str:
        return f"<gossip.Model: {self._estimator_type}>"

    def __sklearn_is_fitted__(self) -> bool:
        return True

    def __sklearn_tags__(self) -> Any:
        from sklearn.utils import ClassifierTags, RegressorTags, Tags, TargetTags

        own = {"classifier_tags": ClassifierTags()} if hasattr(self, "classes_") else {"regressor_tags": RegressorTags()}
        return Tags(estimator_type=self._estimator_type, target_tags=TargetTags(required=True), **own)

    def fit(self, X: Any = None, y: Any = None) -> Model:
        """Refuses: a model never changes. scikit-learn accepts only objects that have this method."""
        raise Error("this model is trained already; gossip.fit(X, y) trains another")

    def predict(self, rows: Any) -> Any:
        """The class or the number of each row; with several targets, a row of numbers."""
        if not hasattr(self, "classes_"):
            found = self._ask(rows, PREDICTIONS, self._outputs)
            return found[:, 0] if self._outputs == 1 else found
        places = self._ask(rows, PREDICTIONS, 1)[:, 0]
        is_left_out = np.isnan(places)
        if not is_left_out.any():
            return self._labels[places.astype(int)]
        labels = self._labels[np.nan_to_num(places).astype(int)]
        return np.where(is_left_out, np.array(np.nan if labels.dtype.kind in "iuf" else None), labels)

    def predict_proba(self, rows: Any) -> Any:
        """The probabilities of `classes_` in each row."""
        if not self._has_probabilities:
            raise Error(f"{self._path}: found a model without probabilities, expected the loss logistic or softmax; use predict")
        return self._in_order(self._ask(rows, PROBABILITIES, len(self._labels)))

    def score(self, X: Any, y: Any, sample_weight: Any = None) -> float:
        """The accuracy of classes, or the R² of numbers, as scikit-learn's models give them. As in training, a row needs its targets."""
        require_same_order(X, y, "y")
        require_same_order(X, sample_weight, "sample_weight")
        found = self.predict(X)
        known = np.asarray(unmasked(y))
        if known.size != found.size:
            raise Error(f"(X, y): found {len(found)} rows and {len(known)} targets, expected a target for each row")
        is_gap = np.array([cell is None for cell in listed(known.ravel())]) if known.dtype.kind in "OMm" else known != known
        rows = ~is_gap.reshape(len(found), -1).any(1)
        found, known = found[rows], known.reshape(found.shape)[rows]
        sample_weight = None if sample_weight is None else np.asarray(sample_weight)[rows]
        if hasattr(self, "classes_"):
            return float(np.average(found == known, weights=sample_weight))
        known = known.astype(float)
        errors = np.average((known - found) ** 2, 0, sample_weight)
        spreads = np.average((known - np.average(known, 0, sample_weight)) ** 2, 0, sample_weight)
        return float(np.mean(1 - errors / spreads))

    def _in_order(self, by_class: Any) -> Any:
        return by_class if self._order.tolist() == list(range(len(self._order))) else by_class[:, self._order]

    def _host(self) -> Host:
        """Only a network has several files."""
        return hosts.get(is_apart=bool(self._plugins) or len(self._files) != 1)

    def _load(self, host: Host) -> Any:
        """Lets a host read the model, and returns what it says of it."""
        loan = Loan(host.is_in_process)
        head = {"call": "load", "model": self._number, "plugins": self._plugins}
        origin = self._path if os.path.isdir(self._path) else os.path.dirname(self._path)
        if len(self._files) == 1:
            ((name, content),) = self._files.items()
            said = call(host, {**head, "path": os.path.join(origin, name), "file": loan.lend(np.frombuffer(content, np.uint8))}, loan)[0]
        else:
            said = self._load_network(host, head, origin)
        weakref.finalize(self, host.forgotten.append, self._number)
        self._holder = weakref.ref(host)
        return said

    def _load_network(self, host: Host, head: dict[str, Any], origin: str) -> Any:
        """Libtorch reads files. Without any, the command says what the path has instead of a model."""
        with tempfile.TemporaryDirectory() as folder:
            for name, content in self._files.items():
                with new_file(os.path.join(folder, name)) as file:
                    file.write(content)
            path = os.path.join(folder, next(iter(self._files))) if self._files else self._path
            try:
                return call(host, {**head, "path": path, "temporary": folder}, Loan(is_in_process=False))[0]
            except Error as error:
                raise Error(str(error).replace(folder, origin)) from None

    def _ask(self, rows: Any, asked: int, width: int) -> Any:
        host = self._host()
        if self._holder is None or self._holder() is not host:
            self._load(host)
        loan = Loan(host.is_in_process)
        table, count = new_rows(loan, rows, self._lists, self._words)
        found = np.empty((count, width))
        head = {"call": "predict", "model": self._number, "rows": table, "asked": asked, "result": loan.lend(found)}
        for note in call(host, head, loan)[0]["notes"]:
            warnings.warn(note, stacklevel=3)
        return found


def files_of_model(path: str) -> dict[str, bytes]:
    """The files that predictions need, by name: first that of the model, and then those of a network. Empty where there is no model."""
    model = os.path.join(path, "model.json") if os.path.isdir(path) else path
    files: dict[str, bytes] = {}

    def add(name: str, kept_as: str = "") -> None:
        with contextlib.suppress(OSError), open(os.path.join(os.path.dirname(model), name), "rb") as file:
            files[kept_as or name] = file.read()

    add(os.path.basename(model))
    # Only a network names the file of its parameters. Its layers are keys of its experiment.
    if network := re.search(rb'"loss":\s*"torch",\s*"parameters":\s*"([\w.-]+)"', next(iter(files.values()), b"")):
        add(network[1].decode())
        add("experiment.yaml")
    # The experiment may name a file with the layers, from a folder of its own.
    keys = files.get("experiment.yaml", b"").decode()
    if (module := re.search(r"(?m)^  module: (.+)", keys)) and (folder := re.search(r"(?m)^folder: (.+)", keys)):
        source = os.path.join(*(json.loads(word) if word.startswith('"') else word for word in (folder[1], module[1])))
        add(source, "module.pt")
        files["experiment.yaml"] = keys.replace(module[0], "  module: module.pt", 1).replace(folder[0], "folder: .", 1).encode()
    return files


def digest_of_model(path: str) -> str:
    """A hash of the files that hold a model, as release 0.7.0 has put it into its pickles."""
    files = [path]
    if os.path.isdir(path):
        files = [os.path.join(path, name) for name in sorted(os.listdir(path)) if name.startswith(("model", "parameters"))]
    digest = hashlib.sha256()
    for file in filter(os.path.isfile, files):
        with open(file, "rb") as stream:
            for block in iter(lambda: stream.read(1 << 20), b""):
                digest.update(block)
    return digest.hexdigest()


def labels_of(texts: list[str]) -> Any:
    """Labels as whole numbers, other numbers or truth values, if all are spelt so; else as texts."""
    for kind in int, float:
        with contextlib.suppress(ValueError):
            if all(str(kind(text)) in (text.lstrip("+"), f"{text}.0") for text in texts):
                return np.array([kind(text) for text in texts])
    if sorted(text.lower() for text in texts) == ["false", "true"]:
        return np.array([text.lower() == "true" for text in texts])
    return np.array(texts, object)
