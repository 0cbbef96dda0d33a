"""Generated tables for benchmarks/fits.py. Each has eight sites that differ in size, in labels and in features."""

from pathlib import Path

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy import sparse
from scipy.special import expit
from sklearn.datasets import dump_svmlight_file
from sklearn.feature_extraction.text import TfidfTransformer

Floats = NDArray[np.float64]
Integers = NDArray[np.int64]
SITES = 8


def unlike_sites(rng: np.random.Generator, strata: Integers) -> Integers:
    """Deals the rows of each stratum to the sites, in shares from Dirichlet(0.5)."""
    shares = rng.dirichlet(np.full(SITES, 0.5), strata.max() + 1).cumsum(axis=1)
    return np.asarray(np.minimum((rng.random((len(strata), 1)) > shares[strata]).sum(axis=1), SITES - 1))


def octiles(values: Floats) -> Integers:
    return np.asarray(values.argsort().argsort() * 8 // len(values))


def indicators(rng: np.random.Generator, traits: Floats, levels: int, decay: float) -> Floats:
    """One of some levels for each row. Their shares fall as a power of the rank, and depend on the row's traits."""
    taste = traits @ rng.normal(0, 0.6, (traits.shape[1], levels)) + rng.gumbel(size=(len(traits), levels))
    return np.asarray(np.eye(levels)[(taste - decay * np.log(1 + np.arange(levels))).argmax(axis=1)])


def frame(features: Floats, target: Floats, sites: Integers) -> pd.DataFrame:
    return pd.DataFrame(features.round(3)).add_prefix("x").assign(y=target, site=sites)


def forest(rows: int) -> pd.DataFrame:
    """The shape of forest cover data: 10 nearly collinear measures in their own units, 4 areas and 40 soils."""
    rng = np.random.default_rng(1)
    traits = rng.normal(size=(rows, 5))
    measures = traits @ rng.normal(size=(5, 10)) + rng.normal(size=(rows, 10)) * np.repeat([1, 0.05], [7, 3])
    measures[:, 9] = measures[:, 7] - measures[:, 8] + rng.normal(0, 0.03, rows)
    area, soil = indicators(rng, traits, 4, 1), indicators(rng, traits, 40, 1.6)
    odds = np.c_[measures / measures.std(axis=0), area, soil] @ rng.normal(0, 0.7, 54)
    target = (rng.random(rows) < expit(odds)) * 1
    features = np.c_[2000 + measures * np.geomspace(10, 1000, 10), area, soil]
    return frame(features, target, unlike_sites(rng, 4 * target + area.argmax(axis=1)))


def counts(rows: int) -> pd.DataFrame:
    """Poisson counts of 8 correlated measures and 20 regions, the first of which is the reference."""
    rng = np.random.default_rng(2)
    traits = rng.normal(size=(rows, 3))
    measures = traits @ rng.normal(size=(3, 8)) + rng.normal(0, 0.5, (rows, 8))
    features = np.c_[measures, indicators(rng, traits, 20, 1.2)[:, 1:]]
    target = rng.poisson(np.exp(0.7 + features @ rng.normal(0, np.repeat([0.15, 0.3], [8, 19]))))
    return frame(features, target, unlike_sites(rng, octiles(measures[:, 0])))


def lasso(rows: int) -> pd.DataFrame:
    """200 columns whose neighbours have the correlation 0.95; 15 of them matter."""
    rng = np.random.default_rng(3)
    apart = np.abs(np.subtract.outer(np.arange(200), np.arange(200)))
    features = rng.normal(size=(rows, 200)) @ np.linalg.cholesky(0.95**apart).T
    target = features[:, rng.choice(200, 15, replace=False)] @ rng.normal(size=15) + rng.normal(0, 2, rows)
    return frame(features, target.round(3), unlike_sites(rng, octiles(target)))


def write_text(path: Path, rows: int, columns: int) -> None:
    """LIBSVM rows of tf-idf weights with length 1: 24 topics, Zipf's law, and about 70 different words in a document."""
    rng = np.random.default_rng(4)
    topics = np.sort(rng.integers(24, size=rows))
    lengths = 5 + rng.poisson(rng.lognormal(4.45, 0.45, rows))
    words = []
    for topic in range(24):
        taste = rng.lognormal(0, 0.9, columns) * (8.0 + np.arange(columns)) ** -1.15
        words.append(rng.choice(columns, lengths[topics == topic].sum(), p=taste / taste.sum()))
    cells = (np.repeat(np.arange(rows), lengths), np.concatenate(words))
    cells[1][-1] = columns - 1
    matrix = TfidfTransformer(sublinear_tf=True).fit_transform(sparse.csr_matrix((np.ones(lengths.sum()), cells)))
    matrix.data = matrix.data.round(4)
    target = (rng.random(rows) < expit(np.where(topics < 12, 2.5, -2.5) + matrix @ rng.normal(0, 2, columns))) * 1
    dump_svmlight_file(matrix, target, str(path), zero_based=False)
