"""Turns Python's tables and graphs into the files that an experiment names. A file is called by a hash of its content."""

from __future__ import annotations

import contextvars
import csv
import hashlib
import io
import json
import math
import os
import re
import shutil
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np

from ._calls import call, hosts
from ._columns import Column, as_target, columns_of, is_frame, is_series, is_sparse, listed, require_same_order, targets_of, typed, unmasked
from ._command import Result
from ._files import new_file
from ._tables import Loan, length_of, require_targets

place: contextvars.ContextVar[Callable[[], str]] = contextvars.ContextVar("place", default=lambda: os.path.join("runs", "inputs"))
"""Gives the folder for these files."""


def plain(value: Any, key: Any = "") -> Any:
    """A value as an experiment file has it. Arrays and graphs become files."""
    if value is None or type(value) in (str, int, float, bool):
        return value
    if isinstance(value, Result) and "rates" in value:
        return keep("txt", "".join(f"{edge['i']} {edge['j']} {edge['rate']!r} {edge.get('time', '')}\n" for edge in value.edges).encode())
    if isinstance(value, dict):
        return {str(name) if isinstance(name, np.generic) else name: plain(inner, name) for name, inner in with_target(value).items()}
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if key == "data" and is_list_of_samples(value):
        return folder_of_nodes(value)
    if is_named_pair(value) or is_frame(value) and names_rows(key):
        return file_of_samples(value)
    if is_frame(value):
        return file_of_columns(columns_of(value, "x"))
    if is_series(value):
        is_named = list(value.index) != list(range(len(value)))
        return plain(dict(zip(value.index.tolist(), value.tolist())) if is_named else value.to_numpy(), key)
    if is_network(value):
        return file_of_graph(value)
    if is_sparse(value) and not names_rows(key):
        return file_of_sparse(value)
    if isinstance(value, tuple) and any(isinstance(part, np.ndarray) for part in value):
        value = np.column_stack([unmasked(part.astype(float) if hasattr(part, "filled") else part) for part in value])
    if isinstance(value, np.ndarray) and value.ndim > 0:
        return of_array(unmasked(value), key)
    if isinstance(value, (list, tuple)):
        return [plain(inner, "test" if names_rows(key) else "") for inner in value]
    return value.item() if isinstance(value, (np.generic, np.ndarray)) else value


def of_array(array: Any, key: Any) -> Any:
    if array.ndim == 1 and key in ("weights", "round-times", "speed"):
        return array.tolist()
    file = io.BytesIO()
    np.save(file, array.astype(float) if key in ("graph", "spec") else array)
    return keep("npy", file.getvalue())


def names_rows(key: Any) -> bool:
    """Whether a key names a table of samples. Other tables, such as those of links, are read as text."""
    return str(key).split(".")[-1] in ("data", "test", "file")


def is_network(value: object) -> bool:
    return not is_frame(value) and hasattr(value, "nodes") and hasattr(value, "edges")


def is_named_pair(value: object) -> bool:
    """Whether a pair (X, y) has names, texts or true and false as labels, which an array of numbers would lose."""
    if not isinstance(value, tuple) or len(value) != 2 or not any(hasattr(part, "shape") and np.ndim(part) > 0 for part in value):
        return False
    return has_words(value) or np.asarray(value[1]).dtype.kind == "b"


def has_words(pair: tuple[Any, Any]) -> bool:
    """Whether a pair (X, y) has names or texts."""
    return any(is_frame(part) or is_series(part) or hasattr(part, "categories") or np.asarray(part).dtype.kind in "OUS" for part in pair)


def is_list_of_samples(value: object) -> bool:
    """Whether a value is a list with a DataFrame or a pair (X, y) for each node."""
    return (
        isinstance(value, list) and len(value) > 0 and all(is_frame(part) or isinstance(part, tuple) and len(part) == 2 for part in value)
    )


def with_target(keys: Mapping[str, Any], section: str = "") -> Mapping[str, Any]:
    """Keys in which a pair (X, y) as data also names the target: a feature may be called y or label."""
    data: Any = keys.get(f"{section}data")
    if is_list_of_samples(data) and isinstance(data[0], tuple):
        data = data[0]
    elif not is_named_pair(data):
        return keys
    features = [name for name, _ in columns_of(data[0], "x")]
    return {f"{section}target": [name for name, _ in targets_of(features, data[1])], **keys}


def file_of_samples(value: Any) -> str:
    """Keeps a frame or a pair (X, y) with its types, as an Arrow file that the library writes."""
    is_pair = isinstance(value, tuple)
    features = columns_of(value[0] if is_pair else value, "x")
    count = length_of(features)
    columns = [(name, typed(cells)) for name, cells in features]
    if is_pair:
        require_same_order(value[0], value[1], "y")
        targets = targets_of([name for name, _ in features], value[1])
        require_targets(count, targets)
        columns += [(name, as_target(typed(cells))) for name, cells in targets]
    if not is_pair or has_words(value):
        columns = [(name, with_spelt_truths(column)) for name, column in columns]
    host = hosts.get()
    loan = Loan(host.is_in_process)
    stem = path_of(f".{os.urandom(8).hex()}")
    written = call(host, {"call": "keep", "rows": {"columns": [loan.column(*each) for each in columns]}, "stem": stem}, loan)[0]["path"]
    digest = hashlib.sha256()
    with open(written, "rb") as file:
        while block := file.read(1 << 20):
            digest.update(block)
    path = path_of(f"{digest.hexdigest()[:16]}.arrow")
    os.replace(written, path)
    return path


def with_spelt_truths(column: Column) -> Column:
    """The classes of a frame are called False and True, and not 0 and 1. Bytes are words that declare no type."""
    is_of_truths = column.values.dtype == bool and column.values.ndim == 1
    return column._replace(values=np.where(column.values, b"True", b"False")) if is_of_truths else column


def folder_of_nodes(parts: list[Any]) -> str:
    """Keeps a table for each node in one folder, which is named by their contents."""
    tables = [file_of_samples(part) for part in parts]
    folder = os.path.join(os.path.dirname(tables[0]), hashlib.sha256(" ".join(map(os.path.basename, tables)).encode()).hexdigest()[:16])
    os.makedirs(folder, exist_ok=True)
    for node, table in enumerate(tables):
        with open(table, "rb") as rows, new_file(os.path.join(folder, f"{node}{os.path.splitext(table)[1]}")) as file:
            shutil.copyfileobj(rows, file)
    return folder


def file_of_places(table: Any) -> str:
    """Keeps a table of places. An index of texts names them."""
    names = [] if isinstance(table, dict) else list(getattr(table, "index", []))
    return file_of_columns(columns_of(table, "x") + ([("name", names)] if names and all(isinstance(name, str) for name in names) else []))


def file_of_columns(columns: list[tuple[str, Any]]) -> str:
    """Keeps named columns as a CSV file."""
    text = io.StringIO()
    writer = csv.writer(text, quoting=csv.QUOTE_NONNUMERIC, lineterminator="\n")
    writer.writerow(name for name, _ in columns)
    writer.writerows(zip(*(listed(cells) for _, cells in columns)))
    return keep("csv", text.getvalue().encode())


def file_of_sparse(matrix: Any) -> str:
    """Keeps a sparse matrix of links in the format Matrix Market."""
    import scipy.io

    file = io.BytesIO()
    scipy.io.mmwrite(file, matrix.astype(float))
    return keep("mtx", file.getvalue())


def file_of_graph(graph: Any) -> str:
    """Keeps a networkx graph. A list of its links suffices if its nodes are 0, 1, 2, …, and each has a link and nothing else."""
    has_facts = any(numbers_in(facts) for _, facts in graph.nodes(data=True)) or any(
        numbers_in(facts) or quantities_in(facts) for *_, facts in graph.edges(data=True)
    )
    linked = {node for i, j in graph.edges() if i != j for node in (i, j)}
    if has_facts or list(graph.nodes) != list(range(len(linked))):
        return file_of_network(graph)
    return keep("txt", "".join(f"{int(i)} {int(j)}\n" for i, j in graph.edges()).encode(), getattr(graph, "name", ""))


def file_of_network(graph: Any) -> str:
    """Keeps a networkx graph as JSON, with the order and the names of its nodes, and the numbers at its nodes and edges."""
    ids = {node: number for number, node in enumerate(graph.nodes)}
    nodes = [{**numbers_in(facts), "id": ids[node], "name": str(node)} for node, facts in graph.nodes(data=True)]
    links = [{**numbers_in(facts), **quantities_in(facts), "source": ids[i], "target": ids[j]} for i, j, facts in graph.edges(data=True)]
    return keep("json", json.dumps({"nodes": nodes, "links": links}).encode(), getattr(graph, "name", ""))


def numbers_in(facts: Mapping[Any, Any]) -> dict[str, float]:
    """The attributes of a node or an edge that are finite numbers; `pos` gives x and y."""
    merged = {**dict(zip("xy", facts.get("pos", ()))), **facts}
    return {str(key): float(value) for key, value in merged.items() if isinstance(value, (int, float, np.number)) and math.isfinite(value)}


def quantities_in(facts: Mapping[Any, Any]) -> dict[str, str]:
    """The attributes of an edge that are numbers with a unit, such as "10 ms"."""
    return {str(key): value for key, value in facts.items() if isinstance(value, str) and re.fullmatch(r"[\d.]+ ?[A-Za-zµ/]+", value)}


def keep(ending: str, content: bytes, name: Any = "") -> str:
    """Keeps an input by its content, so that a run can be resumed and replayed. A named input gets a file of that name."""
    digest = hashlib.sha256(content).hexdigest()[:16]
    name = "".join(letter if letter.isalnum() else "-" for letter in str(name)[:60]).strip("-")
    path = path_of(f"{os.path.join(digest, name) if name else digest}.{ending}")
    with new_file(path) as file:
        file.write(content)
    return path


def path_of(name: str) -> str:
    path = os.path.abspath(os.path.join(place.get()(), name))
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return path
