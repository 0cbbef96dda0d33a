"""D-SGD on softmax regression in plain numpy. It prints the figures that D_SGD_beside_numpy.cs compares, as JSON."""

import itertools
import json
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

import numpy as np

Rows = tuple[np.ndarray, np.ndarray]


def metropolis(n: int, edges: Iterable[Iterable[int]]) -> np.ndarray:
    links = np.zeros((n, n))
    for i, j in edges:
        links[i, j] = links[j, i] = 1
    weights = links / (1 + np.maximum.outer(links.sum(1), links.sum(1)))
    return weights + np.diag(1 - weights.sum(1))


def ring(n: int) -> np.ndarray:
    return metropolis(n, [(i, (i + 1) % n) for i in range(n)])


def one_peer(n: int) -> list[np.ndarray]:
    return [(np.eye(n) + np.roll(np.eye(n), 2**t, axis=1)) / 2 for t in range((n - 1).bit_length())]


def cubic(n: int, random: np.random.Generator) -> np.ndarray:
    """A random 3-regular graph, by pairing the ends of edges until none is a loop or double."""
    while True:
        pairs = np.sort(random.permutation(np.repeat(range(n), 3)).reshape(-1, 2))
        if (pairs[:, 0] != pairs[:, 1]).all() and len(np.unique(pairs, axis=0)) == len(pairs):
            return metropolis(n, pairs)


def softmax(scores: np.ndarray) -> np.ndarray:
    p = np.exp(scores - scores.max(-1, keepdims=True))
    return p / p.sum(-1, keepdims=True)


def gradient(x: np.ndarray, a: np.ndarray, y: np.ndarray) -> np.ndarray:
    """Of the mean loss of the rows a, for one model or for a stack of models with their own rows."""
    return a.swapaxes(-1, -2) @ (softmax(a @ x) - np.eye(x.shape[-1])[y]) / y.shape[-1]


def d_sgd(
    x: np.ndarray, gradients: Callable[[np.ndarray], np.ndarray], weights: Iterable[np.ndarray], step: float, momentum: float, steps: int
) -> np.ndarray:
    m = np.zeros_like(x)
    for w in weights:
        for _ in range(steps):
            m = momentum * m + gradients(x)
            x = x - step * m
        x = np.tensordot(w, x, 1)
    return x


def accuracies(x: np.ndarray, a: np.ndarray, y: np.ndarray) -> np.ndarray:
    return ((a @ x).argmax(-1) == y).mean(-1)


def losses(x: np.ndarray, a: np.ndarray, y: np.ndarray) -> np.ndarray:
    return -np.log(softmax(a @ x)[:, range(len(y)), y]).mean(-1)


def rows_of(table: np.ndarray) -> Rows:
    return table[:, :-1].astype(float), table[:, -1].astype(int)


def iterates(folder: Path, turns: str, momentum: str, steps: str, scored: str) -> dict[str, float]:
    n, l2 = 8, 0.01
    train = np.loadtxt(folder / "train.csv", str, delimiter=",", skiprows=1)
    nodes = [rows_of(train[train[:, 0] == f"s{i}", 1:]) for i in range(n)]
    graphs = {"ring": [ring(n)], "star": [metropolis(n, [(0, i) for i in range(1, n)])], "one-peer": one_peer(n)}
    weights = itertools.islice(itertools.cycle([w for name in turns.split(",") for w in graphs[name]]), 7)

    def gradients(x: np.ndarray) -> np.ndarray:
        return np.array([gradient(x[i], *nodes[i]) for i in range(n)]) + l2 * x

    x = d_sgd(np.zeros((n, 3, 3)), gradients, weights, 0.3, float(momentum), int(steps))
    state = np.loadtxt(folder / "out/state.csv", str, delimiter=",", skiprows=1)
    stored = state[(state == "x").any(1), -9:].astype(float).reshape(n, 3, 3).swapaxes(1, 2)
    rows = rows_of(np.loadtxt(folder / "test.csv", delimiter=",", skiprows=1) if scored == "test" else train[:, 1:])
    right, loss = accuracies(x, *rows), losses(x, *rows)
    return {
        "difference": abs(x - stored).max(),
        "node_accuracy_mean": right.mean(),
        "node_accuracy_median": np.median(right),
        "node_accuracy_worst": right.min(),
        "node_loss_mean": loss.mean(),
        "node_loss_median": np.median(loss),
        "node_loss_worst": loss.max(),
    }


def consensus(folder: Path) -> dict[str, float]:
    """The errors of base-graphs.yaml after 20 rounds, on the graphs that are not exact."""
    n, l2 = 25, 0.01
    a, y = rows_of(np.loadtxt(folder / "breast_cancer.csv", delimiter=",", skiprows=1))
    a = np.c_[(a - a.mean(0)) / a.std(0), np.ones(len(y))]
    parts = np.split(np.argsort(y, kind="stable"), np.round(np.arange(1, n) / n * len(y)).astype(int))
    start = np.array([np.linalg.solve(a[p].T @ a[p] + l2 / 2 * len(p) * np.eye(a.shape[1]), a[p].T @ y[p]) for p in parts])
    exponential = metropolis(n, [(i, (i + 2**t) % n) for i in range(n) for t in range(5)])
    errors = {}
    for name, cycle in {"ring:25": [ring(n)], "exponential:25": [exponential], "one-peer-exponential:25": one_peer(n)}.items():
        x = d_sgd(start, np.zeros_like, itertools.islice(itertools.cycle(cycle), 20), 0, 0, 0)
        errors[name] = x.var(0).sum() / start.var(0).sum()
    return errors


def paper(name: str, folder: Path, seed: int) -> Iterator[tuple[str, float]]:
    """The mean test accuracy of the nodes' models on each topology of an example."""
    random = np.random.default_rng(seed)
    a, y = rows_of(random.permutation(np.loadtxt(folder / "digits.csv", delimiter=",", skiprows=1)))
    a = np.c_[a / 16, np.ones(len(y))]
    held = round(len(y) / 5)
    by_class = [held + np.flatnonzero(y[held:] == digit) for digit in range(10)]
    if name == "d-cliques":
        n, rounds, steps = 100, 200, 1
        nodes = [np.array_split(by_class[i % 10], 10)[i // 10] for i in range(n)]
        cliques = metropolis(n, np.loadtxt(folder / "d-cliques.edges", int))
        topologies = {"ring": [ring(n)] * rounds, "d-cliques": [cliques] * rounds}
    else:
        n, rounds, steps = 96, 100, 3
        shares = [np.split(rows, np.round(random.dirichlet([0.1] * n).cumsum()[:-1] * len(rows)).astype(int)) for rows in by_class]
        nodes = [np.concatenate(parts) for parts in zip(*shares, strict=True)]
        nodes = [own if len(own) else max(nodes, key=len)[-1:] for own in nodes]
        topologies = {"fixed": [cubic(n, random)] * rounds, "epidemic": [cubic(n, random) for _ in range(rounds)]}
    topologies["complete"] = [np.full((n, n), 1 / n)] * rounds
    counts = np.array([len(own) for own in nodes])
    padded = np.array([np.resize(own, counts.max()) for own in nodes])

    def gradients(x: np.ndarray) -> np.ndarray:
        batch = np.take_along_axis(padded, random.integers(counts[:, None], size=(n, 8)), 1)
        return gradient(x, a[batch], y[batch])

    for topology, weights in topologies.items():
        x = d_sgd(np.zeros((n, a.shape[1], 10)), gradients, weights, 0.5, 0, steps)
        yield topology, accuracies(x, a[:held], y[:held]).mean()


def main(task: str, folder: str, *arguments: str) -> dict[str, float]:
    if task == "iterates":
        return iterates(Path(folder), *arguments)
    if task == "consensus":
        return consensus(Path(folder))
    runs = [dict(paper(task, Path(folder), seed)) for seed in range(int(arguments[0]))]
    return {topology: np.median([run[topology] for run in runs]) for topology in runs[0]}


if __name__ == "__main__":
    print(json.dumps(main(*sys.argv[1:])))
