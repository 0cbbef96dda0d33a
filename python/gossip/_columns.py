"""Turns the tables of all libraries into named columns of numpy's types. They keep their meaning here, or are refused."""

from __future__ import annotations

import collections
import contextlib
import datetime
import decimal
import math
from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np

from ._command import Error


class Column(NamedTuple):
    """A column of any library, in numpy's terms."""

    values: Any  # truth values, numbers, dates, or texts as objects; a matrix for a column of lists
    places: Any = None  # for each row, the place of its value, or -1 for a gap; None if `values` has the rows themselves
    is_category: bool = False


def is_frame(value: object) -> bool:
    """Whether a value has named columns: a DataFrame, an Arrow table, or an array of records."""
    is_of_records = isinstance(value, np.ndarray) and value.dtype.names is not None
    return hasattr(value, "columns") and (hasattr(value, "dtypes") or hasattr(value, "column_names")) or is_of_records


def is_series(value: object) -> bool:
    return hasattr(value, "index") and hasattr(value, "to_numpy") and not is_frame(value)


def is_sparse(value: object) -> bool:
    return hasattr(value, "tocsr")


def unmasked(cells: Any) -> Any:
    """The masked cells of an array, or of a list of arrays, as gaps. Other values stay as they are."""
    if isinstance(cells, (list, tuple)) and cells and isinstance(cells[0], np.ndarray):
        return [unmasked(row) for row in cells]
    if not isinstance(cells, np.ndarray) or not hasattr(cells, "mask") or cells.dtype.names:
        return cells
    mask, kind = np.ma.getmaskarray(cells), cells.dtype.kind
    data = np.ma.getdata(cells)
    if not mask.any():
        return data
    if kind in "Mm":
        return np.where(mask, np.array("NaT", data.dtype), data)
    if kind == "f" or (kind in "biu" and data.ndim > 1):
        return np.where(mask, math.nan, data)
    return np.where(mask, np.array(None), data.astype(object))


def require_same_order(X: Any, other: Any, name: str) -> None:
    """Refuses values whose index is that of the rows in another order. Nothing tells whether the index or the position is meant."""
    if not (hasattr(X, "iloc") and hasattr(other, "iloc")) or len(X) != len(other) or X.index.equals(other.index):
        return
    if X.index.nlevels == other.index.nlevels and X.index.isin(other.index).all() and other.index.isin(X.index).all():
        raise Error(
            f"{name}: found the index of X in another order, expected the same order; "
            f"{name}.loc[X.index] goes by the index, and {name}.to_numpy() by position"
        )


def names_of(frame: Any) -> list[Any]:
    """The names of a frame's columns, of which none may stand twice."""
    names = list(
        frame.column_names if hasattr(frame, "column_names") and not hasattr(frame, "iloc")
        else frame.dtype.names or () if isinstance(frame, np.ndarray)
        else frame.columns
    )  # fmt: skip
    if len(set(map(str, names))) < len(names):
        name, count = collections.Counter(map(str, names)).most_common(1)[0]
        raise Error(f"X: found {count} columns with the name {name!r}, expected a name of its own for each")
    return names


def of_frame(frame: Any) -> tuple[list[Any], list[Any]]:
    """The names and the columns of a frame."""
    names = names_of(frame)
    if hasattr(frame, "iloc"):
        return names, [cells for _, cells in frame.items()]
    return names, frame.columns if hasattr(frame, "column_names") else [frame[name] for name in names]


def numbered(prefix: str, count: int) -> list[str]:
    return [f"{prefix}{k}" for k in range(1, count + 1)]


def as_texts(names: list[Any], prefix: str) -> list[str]:
    """The names of columns. A frame that was made of an array has none, so its columns are called x1, x2, … or y1, y2, …"""
    return numbered(prefix, len(names)) if names == list(range(len(names))) else [str(name) for name in names]


def columns_of(part: Any, prefix: str) -> list[tuple[str, Any]]:
    """The named columns of a frame, a dict, a Series or an array."""
    if isinstance(part, Mapping):
        return [(str(name), cells) for name, cells in part.items()]
    if is_frame(part):
        names, cells = of_frame(part)
        return list(zip(as_texts(names, prefix), cells))
    part = unmasked(part)
    array = np.asarray(part) if hasattr(part, "__array__") else np.array(part, object)
    if array.ndim == 0 or array.size == 0:
        raise Error(f"(X, y): found a {type(part).__name__} of the shape {array.shape}, expected a frame, an array or a list with rows")
    if array.ndim == 1:
        name = getattr(part, "name", None)
        return [(name if isinstance(name, str) and name else prefix, part)]
    matrix = array.reshape(len(array), -1)
    return list(zip(numbered(prefix, matrix.shape[1]), matrix.T))


def targets_of(features: list[str], y: Any) -> list[tuple[str, Any]]:
    """The columns of y, with names that no feature has."""
    return [(f"{name}_target" if name in features else name, cells) for name, cells in columns_of(y, "y")]


def as_target(column: Column) -> Column:
    """Texts are labels, whatever they look like. So are the fractions of a category, which only texts can be."""
    if column.is_category and column.values.dtype.kind == "f" and np.any(column.values % 1):
        column = column._replace(values=np.array([str(level) for level in column.values.tolist()], object))
    return column._replace(is_category=True) if column.values.dtype == object else column


def by_names(rows: Any) -> Any:
    """A row with names as a dict, and a list of such rows as a dict of columns. Other rows stay as they are."""
    if hasattr(rows, "_asdict"):
        return rows._asdict()
    if isinstance(rows, np.void) and rows.dtype.names:
        return dict(zip(rows.dtype.names, rows.item()))
    if hasattr(rows, "iloc") and not is_frame(rows) and all(isinstance(name, str) for name in rows.index):
        return rows.to_dict()
    if not isinstance(rows, (list, tuple)) or not rows or not isinstance(by_names(rows[0]), Mapping):
        return rows
    named = [by_names(row) for row in rows]
    if not all(isinstance(row, Mapping) for row in named):
        raise Error("rows: found rows with names and rows without, expected one kind")
    return {name: [row.get(name) for row in named] for name in {name: None for row in named for name in row}}


def cell_of(value: Any) -> Any:
    """A value as the csv module writes it without loss; None for a missing one."""
    value = value.item() if isinstance(value, (np.number, np.bool_, np.str_, np.bytes_)) and value.dtype.kind != "m" else value
    value = value.astype(f"{value.dtype.kind}8[us]").item() if isinstance(value, (np.datetime64, np.timedelta64)) else value
    is_gap = type(value).__name__ in ("NoneType", "NAType", "NaTType", "MaskedConstant")
    if is_gap or isinstance(value, float) and math.isnan(value):
        return None
    return value.decode() if isinstance(value, bytes) else value


def typed(column: Any) -> Column:
    """A column of pandas, polars, Arrow or numpy, or a list. Durations become days, and times with a zone those of UTC."""
    column = unmasked(column)
    declared = str(getattr(column, "dtype", getattr(column, "type", ""))).lower()
    is_category = declared.startswith(("categor", "enum", "dictionary"))
    if hasattr(column, "__array__") and not is_category and "str" not in declared:
        array = np.asarray(column.values if hasattr(column, "iloc") else column)
        # Libraries turn whole numbers with gaps into real ones.
        if array.ndim <= 2 and (array.dtype.kind in "biu" or array.dtype.kind == "f" and (array.ndim == 2 or "int" not in declared)):
            return Column(array)
        if array.dtype.kind == "c":
            raise Error("X: found complex numbers, expected real ones")
        if array.dtype.kind == "m":
            return Column(array / np.timedelta64(1, "D"))
        if array.dtype.kind == "M":
            times, places = np.unique(array if array.dtype == "M8[D]" else array.astype("M8[us]"), return_inverse=True)
            return Column(times[~np.isnat(times)], np.where(np.isnat(array), -1, places))
    try:
        levels, places = factors(column)
    except (TypeError, NotImplementedError):  # lists and the like have no hash
        return of_lists(listed(column))
    if levels and isinstance(levels[0], (tuple, list, np.ndarray)) and not is_category:
        return of_lists(listed(column))
    return Column(array_of(levels), places, is_category) if levels else Column(np.full(len(places), math.nan))


def listed(column: Any) -> list[Any]:
    """The cells of a column as Python's objects; None for a gap."""
    return [cell_of(cell) for cell in (column.to_pylist() if hasattr(column, "to_pylist") else column)]


def factors(column: Any) -> tuple[list[Any], Any]:
    """The different values of a column, and the place of each row's value among them; -1 for a gap."""
    if hasattr(column, "factorize"):  # pandas does it faster
        rows, distinct = column.factorize()
    else:
        is_plain = isinstance(column, np.ndarray) and column.dtype.kind in "OUS"
        cells = column.tolist() if is_plain else column.to_pylist() if hasattr(column, "to_pylist") else list(column)
        distinct = {cell: place for place, cell in enumerate(dict.fromkeys(cells))}
        rows = np.fromiter(map(distinct.__getitem__, cells), np.int32, len(cells))
    known: dict[Any, int] = {}
    places = [-1 if cell is None else known.setdefault(cell, len(known)) for cell in listed(distinct)]
    return list(known), np.array([*places, -1], np.int32)[rows]


def array_of(levels: list[Any]) -> Any:
    """Values as an array of their common type. Those of other or of several types become texts."""
    kinds = set(map(type, levels))

    def are(*wanted: type) -> bool:
        return all(issubclass(kind, wanted) for kind in kinds)

    if are(bool):
        return np.array(levels, bool)
    if are(int) and max(map(abs, levels)) < 2**63:
        return np.array(levels, np.int64)
    if are(int, float, decimal.Decimal):
        return np.array(levels, float)
    if are(datetime.timedelta):
        return np.array([level / datetime.timedelta(1) for level in levels])
    if are(datetime.date):
        times = [level.replace(tzinfo=None) - level.utcoffset() if getattr(level, "tzinfo", None) else level for level in levels]
        return np.array(times, "M8[D]" if kinds == {datetime.date} else "M8[us]")
    return np.array([str(level) for level in levels], object)


def of_lists(cells: list[Any]) -> Column:
    """Equally long lists of numbers as a matrix, in which a missing list is a row of gaps. Other cells become texts."""
    with contextlib.suppress(TypeError, ValueError):
        length = len(next(cell for cell in cells if cell is not None))
        matrix = np.array([np.full(length, math.nan) if cell is None else cell for cell in cells], float)
        if matrix.ndim == 2 and length > 0:
            return Column(matrix)
    return typed([None if cell is None else str(cell) for cell in cells])
