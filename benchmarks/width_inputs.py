"""Writes the generated inputs of width.py. Usage: width_inputs.py KIND FILE ROWS COLUMNS SEED"""

import sys
from pathlib import Path
from typing import Any

import numpy as np
import polars
from numpy.typing import NDArray

Numbers = NDArray[np.float64]
NODES, NEIGHBOURS, WORDS_OF_ROW = 16, 3, 40


def dense(random: np.random.Generator, rows: int, columns: int) -> Numbers:
    """Columns that share a few factors, and have unlike units."""
    x = random.standard_normal((rows, columns)) + random.standard_normal((rows, 5)) @ random.normal(0, 0.45, (5, columns))
    return np.round(x * np.exp(random.normal(size=columns)) + random.normal(size=columns), 5)


def standardised(x: Numbers) -> Numbers:
    return np.asarray((x - x.mean(0)) / x.std(0))


def scores(random: np.random.Generator, x: Numbers) -> Numbers:
    return standardised(x @ (random.normal(size=x.shape[1]) / x.std(0)))


def labels(random: np.random.Generator, z: Numbers) -> NDArray[np.int64]:
    """0 or 1, by a logistic model."""
    return (2 * z + random.logistic(size=len(z)) > 0).astype(np.int64)


def write_table(path: Path, x: Numbers, **outcomes: NDArray[Any]) -> None:
    frame = polars.DataFrame(x, orient="row", schema=[f"c{k}" for k in range(x.shape[1])]).with_columns(**outcomes)
    (frame.write_csv if path.suffix == ".csv" else frame.write_parquet)(path)


def classes(random: np.random.Generator, path: Path, rows: int, columns: int) -> None:
    x = dense(random, rows, columns)
    write_table(path, x, y=labels(random, scores(random, x)))


def lines(random: np.random.Generator, path: Path, rows: int, columns: int) -> None:
    """A table of two classes, and the same rows beside it as Vowpal Wabbit reads them."""
    x = dense(random, rows, columns)
    y = labels(random, scores(random, x))
    write_table(path, x, y=y)
    np.savetxt(path.with_suffix(".vw"), np.column_stack([2 * y - 1, x]), "%d | " + " ".join(f"c{k}:%.5f" for k in range(columns)))


def survivals(random: np.random.Generator, path: Path, rows: int, columns: int) -> None:
    x = dense(random, rows, columns)
    event = random.exponential(np.exp(-scores(random, x)))
    end = random.exponential(2, rows)
    write_table(path, x, days=np.ceil(365 * np.minimum(event, end)), died=(event < end).astype(int))


def words(random: np.random.Generator, path: Path, rows: int, columns: int) -> None:
    """Sparse rows of length 1, with words by Zipf's law."""
    from scipy.sparse import csr_matrix
    from sklearn.datasets import dump_svmlight_file
    from sklearn.preprocessing import normalize

    entries = rows * WORDS_OF_ROW
    ranks = np.minimum((columns ** random.random(entries)).astype(np.int32), columns - 1)
    places = random.permutation(columns).astype(np.int32)[ranks]
    x = csr_matrix((random.random(entries) + 0.5, places, np.arange(0, entries + 1, WORDS_OF_ROW)), (rows, columns))
    x.sum_duplicates()
    x = normalize(x)
    x.data = x.data.round(4)
    y = labels(random, standardised(x @ random.normal(size=columns)))
    dump_svmlight_file(x, 2 * y - 1, str(path), zero_based=False)


def shards(random: np.random.Generator, path: Path, rows: int, columns: int) -> None:
    """Equally many rows for each node. In edges.txt, random places are linked to their nearest ones, and by a ring."""
    x = standardised(dense(random, rows - rows % NODES, columns))
    np.savez(path, x=x, y=2 * labels(random, scores(random, x)) - 1)
    places = random.random((NODES, 2))
    nearest = np.argsort(((places[:, None] - places) ** 2).sum(2), 1)[:, 1 : NEIGHBOURS + 1]
    tour = np.argsort(np.arctan2(places[:, 0] - 0.5, places[:, 1] - 0.5))
    pairs = [*zip(tour, np.roll(tour, 1), strict=True), *((i, j) for i in range(NODES) for j in nearest[i])]
    np.savetxt(path.with_name("edges.txt"), sorted({(min(pair), max(pair)) for pair in pairs}), "%d")


def main() -> None:
    kind, name, rows, columns, seed = sys.argv[1:]
    writers = {write.__name__: write for write in (classes, lines, survivals, words, shards)}
    writers[kind](np.random.default_rng(int(seed)), Path(name), int(rows), int(columns))


if __name__ == "__main__":
    main()
