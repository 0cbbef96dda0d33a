"""Describes tables to the library, which reads their numbers where they are (src/Cli/Library)."""

from __future__ import annotations

import ctypes
import datetime
import math
import re
from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np

from ._columns import (
    Column,
    as_target,
    as_texts,
    by_names,
    cell_of,
    columns_of,
    is_frame,
    is_sparse,
    listed,
    names_of,
    numbered,
    of_frame,
    require_same_order,
    targets_of,
    typed,
    unmasked,
)
from ._command import Error

MOST_INDEX = 2**31 - 1

BECOME_TEXTS = r"(?i)struct|object|\bmap|\btime(32|64|\b)|list\W+(\w+: )?(large_)?(str|bin|cat|enum|list|dict)"
"""The types of polars and Arrow that only Python can spell: records, objects, times of day, and lists of other things than numbers."""


class Loan:
    """The memory that the library reads during one call. It stays alive as long as this object does."""

    def __init__(self, is_in_process: bool) -> None:
        self.is_in_process = is_in_process
        self.buffers: list[tuple[int, int]] = []  # the address and the bytes of each
        self.owners: list[Any] = []

    @property
    def is_kept_alive(self) -> bool:
        """Whether nobody else can free this memory, as the owner of a mapping or of shared memory can."""
        return all(map(is_numpys, self.owners))

    def lend(self, array: Any, length: int | None = None) -> int:
        """Returns the number by which a request names an array. One that is not contiguous spans `length` bytes."""
        self.owners.append(array)
        self.buffers.append((array.ctypes.data, array.nbytes if length is None else length))
        return len(self.buffers) - 1

    def numbers(self, array: Any, kind: Any) -> int:
        return self.lend(np.require(array, kind, ["C", "A"]))

    def matrix(self, array: Any) -> dict[str, Any]:
        """Floating-point numbers stay where they are, in rows or in columns. Others are copied."""
        if array.dtype not in (np.float64, np.float32) or not array.flags.aligned or min(array.strides) < 0:
            array = np.array(array, np.float64, order="C")
        (rows, width), (row_step, column_step) = array.shape, array.strides
        if array.size > MOST_INDEX:
            raise Error(f"X: found {rows:,} times {width:,} numbers, expected at most {MOST_INDEX:,}")
        buffer = self.lend(array, (rows - 1) * row_step + (width - 1) * column_step + array.itemsize)
        return dict(buffer=buffer, rows=rows, width=width, row_step=row_step, column_step=column_step, is_single=array.itemsize == 4)

    def sparse(self, matrix: Any) -> dict[str, Any]:
        if len(matrix.shape) != 2 or 0 in matrix.shape or matrix.dtype.kind not in "biuf":
            raise Error(f"X: found a sparse matrix of {matrix.dtype} and the shape {matrix.shape}, expected rows of real numbers")
        rows = matrix.tocsr()
        entries = int(rows.indptr[-1])
        if max(entries, rows.shape[1]) > MOST_INDEX:
            raise Error(f"X: found {entries:,} entries in {rows.shape[1]:,} columns, expected at most {MOST_INDEX:,} of both")
        starts, columns = self.numbers(rows.indptr, np.int32), self.numbers(rows.indices[:entries], np.int32)
        return dict(width=int(rows.shape[1]), starts=starts, columns=columns, values=self.numbers(rows.data[:entries], np.float64))

    def takes_stream(self, frame: Any) -> bool:
        """Whether a frame can pass through Arrow's C interface. pandas would import pyarrow for that, and copy its columns."""
        if not (self.is_in_process and is_frame(frame) and hasattr(frame, "__arrow_c_stream__")) or hasattr(frame, "iloc"):
            return False
        return not re.search(BECOME_TEXTS, str(frame.dtypes if hasattr(frame, "dtypes") else frame.schema.types))

    def stream(self, frame: Any) -> int:
        self.owners.append(frame.__arrow_c_stream__())
        address_in = ctypes.PYFUNCTYPE(ctypes.c_void_p, ctypes.py_object, ctypes.c_char_p)(("PyCapsule_GetPointer", ctypes.pythonapi))
        return int(address_in(self.owners[-1], b"arrow_array_stream"))

    def column(self, name: str, column: Column) -> dict[str, Any]:
        values, places = column.values, column.places
        kind = values.dtype.kind
        if kind in "OS" and places is None:
            values, places = np.unique(values, return_inverse=True)
        said: dict[str, Any] = {"name": spelt(name), "is_category": column.is_category}
        said.update({} if places is None else {"places": self.numbers(places, np.int32)})
        if kind in "OS":
            texts = [text.decode() if kind == "S" else spelt(text) for text in values.tolist()]
            return {**said, "type": "bytes" if kind == "S" else "text", "texts": texts}
        stored = "M8[us]" if kind == "M" else "b1" if kind == "b" else "f4" if values.dtype == np.float32 else f"{kind}8"
        return {**said, "type": stored, "values": self.numbers(values, stored), "width": values.shape[1] if values.ndim == 2 else None}


class Samples(NamedTuple):
    """Rows with their targets, as a request describes them."""

    table: dict[str, Any]
    targets: list[str]
    has_names: bool
    weights: str | None  # the column of the rows' weights


def is_numpys(array: Any) -> bool:
    return isinstance(array, np.ndarray) and (array.base is None or is_numpys(array.base))


def spelt(text: str) -> str:
    """A text that UTF-8 can hold."""
    return text if text.isascii() else text.encode(errors="replace").decode()


def samples(loan: Loan, X: Any, y: Any, weights: Any = None, is_for_file: bool = False) -> Samples:
    """Dense rows with their targets. A file is written from columns alone."""
    require_same_order(X, y, "y")
    X = unmasked(by_names(X) if isinstance(X, (list, tuple)) else X)
    matrix = None if is_for_file else numbers_in(X)
    table: dict[str, Any] = {}
    columns: list[tuple[str, Column]] = []
    if matrix is not None:
        names, count = as_texts(names_of(X), "x") if is_frame(X) else numbered("x", matrix.shape[1]), len(matrix)
        table = {"matrix": loan.matrix(matrix), "names": [spelt(name) for name in names]}
    elif not is_for_file and loan.takes_stream(X) and len(X) > 0 and (names := names_of(X)):
        table, count = {"stream": loan.stream(X)}, len(X)
    else:
        features = columns_of(X, "x")
        names, count = [name for name, _ in features], length_of(features)
        columns = [(name, typed(cells)) for name, cells in features]
    targets = targets_of(names, y)
    require_targets(count, targets)
    of_weights = None if weights is None else next(name for name in numbered("weight", len(names) + 1) if name not in names)
    columns += [] if of_weights is None else [(of_weights, Column(weights))]
    columns += [(name, as_target(typed(cells))) for name, cells in targets]
    table["columns"] = [loan.column(name, column) for name, column in columns]
    return Samples(table, [name for name, _ in targets], names != numbered("x", len(names)), of_weights)


def numbers_in(X: Any) -> Any:
    """An array of numbers, or a frame of floating-point ones, as a matrix; None for other rows."""
    if is_frame(X):
        is_plain = hasattr(X, "iloc") and all(kind == np.float64 or kind == np.float32 for kind in set(X.dtypes))
        array = X.to_numpy() if is_plain else None
    else:
        array = np.asarray(X) if hasattr(X, "__array__") else None
    if array is None or array.dtype.kind not in "biuf" or array.ndim < 2 or array.size == 0:
        return None
    return array.reshape(len(array), -1)


def length_of(columns: list[tuple[str, Any]]) -> int:
    lengths = sorted({len(cells) for _, cells in columns})
    if len(lengths) != 1 or lengths == [0]:
        raise Error(f"X: found columns of the lengths {lengths}, expected at least one row and one column, and one length")
    return lengths[0]


def require_targets(rows: int, targets: list[tuple[str, Any]]) -> None:
    for count in {len(cells) for _, cells in targets} - {rows} or ([] if targets else [0]):
        raise Error(f"(X, y): found {rows} rows and {count} targets, expected a target for each row")


def new_rows(loan: Loan, rows: Any, embeddings: list[str], words: list[str]) -> tuple[dict[str, Any], int]:
    """Rows to predict, and their number. The model has lists in the columns `embeddings`, and levels that are no numbers in `words`."""
    if is_sparse(rows):
        return {"sparse": loan.sparse(rows)}, rows.shape[0]
    if loan.takes_stream(rows) and len(rows) > 0 and names_of(rows):
        return {"stream": loan.stream(rows)}, len(rows)
    rows = unmasked(by_names(rows))
    if isinstance(rows, Mapping):
        is_one_row = any(is_one_cell(cells, name in embeddings) for name, cells in rows.items())
        names, columns = list(rows), [[cells] if is_one_row else cells for cells in rows.values()]
    elif hasattr(rows, "iloc") and is_frame(rows) and all(isinstance(kind, np.dtype) and kind.kind in "biuf" for kind in set(rows.dtypes)):
        return as_matrix(loan, rows.to_numpy(float), names_of(rows))
    elif is_frame(rows):
        names, columns = of_frame(rows)
    elif (matrix := np.asarray(rows)).ndim < 2:
        raise Error(f"rows: found the shape {matrix.shape}, expected rows and columns; reshape(1, -1) makes one row")
    elif matrix.dtype.kind in "biuf":
        return as_matrix(loan, matrix.reshape(len(matrix), math.prod(matrix.shape[1:])), [])
    else:
        names, columns = [], [cells for _, cells in columns_of(rows, "x")]
    return of_columns(loan, names, columns, embeddings, words)


def of_columns(loan: Loan, names: list[Any], columns: list[Any], embeddings: list[str], words: list[str]) -> tuple[dict[str, Any], int]:
    """Columns as a matrix, in which a text stands as its place among the texts of its column."""
    heads: list[Any] = []
    parts, texts, lists = [], [], []
    for name, cells in zip(names or range(len(columns)), columns):
        column = typed(cells)
        if name in words and column.values.dtype.kind == "f" and column.values.ndim == 1:  # release 0.7.0 made texts of durations
            column = typed([str(cell) if isinstance(cell, datetime.timedelta) else cell for cell in listed(cells)])
        if name in embeddings and column.values.dtype == object:
            raise Error(f"rows: found other cells in column {name}, expected equally long lists of numbers")
        if column.values.dtype.kind in "OM":
            texts.append([len(heads), [spelt(str(value)) for value in column.values.tolist()]])
            column = column._replace(values=np.arange(len(column.values)))
        numbers = np.asarray(column.values, float)
        numbers = numbers if column.places is None else np.append(numbers, math.nan)[column.places]
        if numbers.ndim > 1:
            lists.append([str(name), len(heads), numbers.shape[1]])
        heads += [f"{name}{k + 1}" for k in range(numbers.shape[1])] if numbers.ndim > 1 else [name]
        parts.append(numbers.T)
    if len(lengths := sorted({part.shape[-1] for part in parts})) != 1:
        raise Error(f"rows: found columns of the lengths {lengths}, expected one length")
    table, count = as_matrix(loan, np.vstack(parts).T, heads if names else [])
    return {**table, "texts": texts, "lists": lists}, count


def as_matrix(loan: Loan, matrix: Any, names: list[Any]) -> tuple[dict[str, Any], int]:
    """The model decides whether 0, 1, 2, … are names."""
    if matrix.size == 0:
        raise Error(f"rows: found the shape {matrix.shape}, expected at least one row and one column")
    is_numbered = bool(names) and all(isinstance(name, (int, np.integer)) for name in names) and sorted(names) == list(range(len(names)))
    return {"matrix": loan.matrix(matrix), "names": [spelt(str(name)) for name in names] or None, "numbered": is_numbered}, len(matrix)


def is_one_cell(cells: Any, is_embedding: bool) -> bool:
    """Whether a value of a dict is a cell, and no column. The cell of an embedding is a list of numbers."""
    if isinstance(cells, (str, bytes)) or not hasattr(cells, "__len__"):
        return True
    return is_embedding and any(isinstance(cell_of(cell), (int, float)) for cell in cells)
