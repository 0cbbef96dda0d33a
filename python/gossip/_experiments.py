"""Runs experiments, sweeps and plans by the command."""

from __future__ import annotations

import contextlib
import csv
import json
import math
import os
import re
import tempfile
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _inputs
from ._columns import is_frame
from ._command import Error, Result, call
from ._model import files_of_model


class Table(dict[str, Any]):
    """The columns of a CSV file as numpy arrays; `frame` is the same for pandas."""

    @property
    def frame(self) -> Any:
        import pandas

        return pandas.DataFrame(self)


def run(
    experiment: Any = None,
    set: Mapping[str, Any] = {},
    out: Any = None,
    resume: Any = None,
    processes: int | None = None,
    replace: bool = False,
) -> Result:
    """Runs an experiment, a file or a dict of its keys, and returns its summary with the table `metrics`. A model of rows is in `model`,
    by the names of their columns; the arrays of a network or of your own program are in `parameters`.

    `set` overrides keys: {"problem.l2": 0.1}. An array, a DataFrame, a pair (X, y) or a networkx graph may stand where a file is expected.
    Ctrl-C ends the run and keeps its state: run(resume=folder) continues it. `processes` divides the nodes among as many processes of this
    machine; if some die, the others write a model of their own rows, and the call raises `Error`.
    Another result that is in the folder moves to its subfolder `earlier`, unless you ask to `replace` it."""
    processes = None if resume else processes  # the folder of a run says how many it has
    said = answer_to("cluster" if processes else "run", experiment, set, {"out": out, "resume": resume, "processes": processes}, replace)
    said["metrics"] = table_in(os.path.join(said.folder, "metrics.csv"))
    model, parameters = (os.path.join(said.folder, file) for file in ("model.json", "model.safetensors"))
    if os.path.exists(model):
        with open(model, encoding="utf-8") as file:
            said["model"] = json.load(file, object_hook=Result)
    if os.path.exists(parameters):
        said["parameters"] = arrays_in(parameters)
    # A later run may take the folder.
    said._files = files_of_model(said.folder)
    with contextlib.suppress(FileNotFoundError):
        said._picture = said._repr_svg_()
    return said


def sweep(experiment: Any = None, set: Mapping[str, Any] = {}, out: Any = None, resume: Any = None) -> Result:
    """Runs a sweep, a file or a dict of its keys, and returns its summary with the table `results`."""
    said = answer_to("sweep", with_named_graphs(experiment), set, {"out": out, "resume": resume})
    said["results"] = table_in(os.path.join(said.folder, "results.csv"))
    return said


def plan(graph: Any, **options: Any) -> Result:
    """Optimal rates for a graph: a generator such as "ring:16", a file, a networkx graph or a matrix. `rates` has them by edge."""
    given = np.array(graph) if isinstance(graph, (list, tuple)) else graph
    return rated("optimize-rates", graph, _inputs.plain(given, "graph"), options)


def design(places: Any, **options: Any) -> Result:
    """Which links to build, for a number of nodes, a file, rows of x and y in a plane, a DataFrame or a dict with the columns latitude and
    longitude (and name), or a networkx graph with the attributes that files have. `rates` has the links."""
    if _inputs.is_network(places):
        file = _inputs.file_of_network(places)
    elif isinstance(places, dict) or is_frame(places):
        file = _inputs.file_of_places(places)
    elif np.ndim(places) == 2:
        lines = "".join(",".join(repr(float(number)) for number in row) + "\n" for row in places)
        file = _inputs.keep("csv", f"x,y\n{lines}".encode())
    else:
        file = places
    return rated("design", places, str(file), options)


def forecast(experiment: Any, set: Mapping[str, Any] = {}) -> Result:
    """How fast an experiment converges, without running it."""
    return answer_to("forecast", experiment, set, {})


def audit(experiment: Any, set: Mapping[str, Any] = {}, out: Any = None) -> Result:
    """Runs a private experiment and attacks it; `privacy.audit` of the result has the lower bound on epsilon.
    A broken promise is an Error."""
    return answer_to("audit", experiment, set, {"out": out})


def worth(run: Any, validation: Any = None, retrain: bool = False) -> Result:
    """What each node of a finished run, or of its folder, contributes. `validation` is a file of rows with checked labels."""
    if hasattr(run, "_files") and run._files.get("model.json") != files_of_model(run.folder).get("model.json"):
        raise Error(f"{run.folder}: found another run than this result's, expected the same; give each run its own out=")
    flags = ([f"--validation={_inputs.plain(validation, 'test')}"] if validation is not None else []) + (["--retrain"] if retrain else [])
    return call("worth", os.fspath(getattr(run, "folder", run)), *flags, "--json")


def answer_to(command: str, experiment: Any, keys: Mapping[str, Any], options: Mapping[str, Any], replace: bool = False) -> Result:
    """What a command says of an experiment with some other keys."""
    with tempfile.TemporaryDirectory() as folder:
        if isinstance(experiment, dict):
            name = experiment.get("name", command)
            experiment = {**experiment, "experiment": here(experiment["experiment"])} if "experiment" in experiment else here(experiment)
            text, experiment = json.dumps(_inputs.plain(experiment)), os.path.join(folder, f"{name}.yaml")
            with open(experiment, "w", encoding="utf-8") as file:
                file.write(text)
        words = [os.fspath(experiment)] if experiment else []
        for key, value in _inputs.with_target(keys, "problem.").items():
            words += ["--set", f"{key}={json.dumps(_inputs.plain(value, key.split('.')[-1]))}"]
        for option, value in options.items():
            words += [f"--{option}", str(value)] if value else []
        return call(command, *words, "--json", *["--replace"] * bool(replace))


def here(experiment: Any) -> Any:
    """An experiment, or the path of one, whose paths begin at the current folder."""
    return {"folder": os.getcwd(), **experiment} if isinstance(experiment, dict) else os.path.abspath(experiment)


def with_named_graphs(sweep: Any) -> Any:
    """A sweep whose networkx graphs are variants, so that tables and pictures call them by their names."""
    graphs = (sweep.get("sweep") or {}).get("graph") if isinstance(sweep, dict) else None
    if not isinstance(graphs, (list, tuple)) or not any(_inputs.is_network(graph) and getattr(graph, "name", "") for graph in graphs):
        return sweep
    names = [graph if isinstance(graph, str) else str(getattr(graph, "name", "") or "graph") for graph in graphs]
    labels = [name if names.count(name) == 1 else f"{name} {k + 1}" for k, name in enumerate(names)]
    named = {**sweep, "sweep": {key: values for key, values in sweep["sweep"].items() if key != "graph"}}
    named["variants"] = {"graph": {label: {"graph": graph} for label, graph in zip(labels, graphs)}, **(sweep.get("variants") or {})}
    baseline = (sweep.get("pair") or {}).get("graph")
    for label, graph in zip(labels, graphs):
        if graph is baseline:
            named["pair"] = {"graph": label}
    return named


def rated(command: str, graph: Any, file: str, options: Mapping[str, Any]) -> Result:
    try:
        said = call(command, file, *(f"--{name.replace('_', '-')}={value}" for name, value in options.items()), "--json")
    except Error as error:
        raise Error(with_arguments(str(error))) from None
    names = list(graph.nodes) if _inputs.is_network(graph) else said.get("names") or range(said.nodes)
    said["rates"] = {(names[edge["i"]], names[edge["j"]]): edge["rate"] for edge in said.edges}
    said.update({key: [(names[i], names[j]) for i, j in said[key]] for key in ("added", "removed") if key in said})
    return said


def with_arguments(message: str) -> str:
    """A message of the command, with Python's arguments in the place of its options."""

    def with_value(found: Any) -> str:
        return f'{found[1]}="{found[2] or found[3]}"'

    message = re.sub(r"(?<!\S)--(weight|columns|ends|decimal|part) (?:'([^']*)'|([^\s,;]+(?:,[^\s,;]+)*))", with_value, message)
    message = message.replace("'part: largest'", 'part="largest"')
    return re.sub(r"(?<!\S)--([a-z][a-z-]*)", lambda found: found[1].replace("-", "_"), message)


def table_in(path: str) -> Table:
    with open(path, newline="", encoding="utf-8") as file:
        heads, *rows = csv.reader(file)
    return Table((unguarded(head), column_of([unguarded(row[k]) for row in rows])) for k, head in enumerate(heads))


def unguarded(cell: str) -> str:
    """A cell without the apostrophe that keeps spreadsheets from taking it for a formula."""
    return cell[1:] if cell.startswith("'") and cell.lstrip("'").lstrip().startswith(("=", "+", "-", "@")) else cell


def column_of(cells: list[str]) -> Any:
    try:
        return np.array([float(cell) if cell else math.nan for cell in cells])
    except ValueError:
        return np.array(cells)


def arrays_in(path: str) -> Any:
    """The arrays of a safetensors file by name; the array itself where there is one without a name."""
    with open(path, "rb") as file:
        header = json.loads(file.read(int.from_bytes(file.read(8), "little")))
        numbers = file.read()
    header.pop("__metadata__", None)
    arrays = {
        name: np.frombuffer(numbers[slice(*of["data_offsets"])], "<f4" if of["dtype"] == "F32" else "<f8").reshape(of["shape"])
        for name, of in header.items()
    }
    return arrays["x"] if list(arrays) == ["x"] else arrays
