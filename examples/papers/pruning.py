"""Pruning with M-FAC (Frantar, Kurtic and Alistarh, 2021). Nodes train one small network on digits, and each prunes its copy.

F = λI + GᵀG/m is the Fisher matrix of the gradients G of a node's m rows. It is never formed: m updates of rank one give
F⁻¹ = I/λ − VᵀV. As in the optimal brain surgeon, the weights with the least w²/[F⁻¹]ₖₖ go, and the others make up for them.
"""

from pathlib import Path

import gossip
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

PIXELS, HIDDEN, CLASSES = 64, 12, 10
SPARSITY, STAGES, DAMPING = 0.8, 8, 1e-3

DIGITS = np.loadtxt(Path(__file__).parent.parent / "data" / "digits.csv", delimiter=",", skiprows=1, encoding="utf-8")
DIGITS = DIGITS[np.random.default_rng(gossip.seed).permutation(len(DIGITS))]
TRAIN, TEST = DIGITS[:800], DIGITS[800:]


def forward(w: Array, rows: Array) -> tuple[Array, Array, Array]:
    """The inputs, the hidden layer and the logarithms of the classes' probabilities."""
    inputs = rows[:, :PIXELS] / 16
    hidden = np.tanh(inputs @ w[:PIXELS])
    logits = hidden @ w[PIXELS:].T
    return inputs, hidden, logits - np.logaddexp.reduce(logits, axis=1, keepdims=True)


def row_gradients(w: Array, rows: Array) -> Array:
    inputs, hidden, logs = forward(w, rows)
    outer = np.exp(logs) - np.eye(CLASSES)[rows[:, -1].astype(int)]
    inner = outer @ w[PIXELS:] * (1 - hidden**2)
    return np.hstack([inputs[:, :, None] * inner[:, None], outer[:, :, None] * hidden[:, None]])


def accuracy(w: Array) -> float:
    return float(np.mean(forward(w, TEST)[2].argmax(1) == TEST[:, -1]))


def inverse_factor(gradients: Array) -> Array:
    """V, by the formula of Sherman and Morrison for one gradient after another."""
    v = np.zeros_like(gradients)
    for j, g in enumerate(gradients):
        u = g / DAMPING - v[:j] @ g @ v[:j]
        v[j] = u / np.sqrt(len(gradients) + g @ u)
    return v


def pruned_by_fisher(w: Array, rows: Array) -> Array:
    kept = np.ones(w.size, bool)
    for stage in range(1, STAGES + 1):
        v = inverse_factor(row_gradients(w, rows).reshape(len(rows), -1) * kept)
        diagonal = 1 / DAMPING - np.sum(v**2, axis=0)
        flat = w.ravel()
        kept[np.argsort(flat**2 / diagonal)[: int(w.size * (1 - (1 - SPARSITY) ** (stage / STAGES)))]] = False
        push = np.where(kept, 0, flat / diagonal)
        w = np.where(kept, flat + v @ push @ v, 0).reshape(w.shape)
    return w


def pruned_by_size(w: Array) -> Array:
    return np.where(np.abs(w) > np.quantile(np.abs(w), SPARSITY), w, 0)


class Network:
    def __init__(self, node: int) -> None:
        self.rows = TRAIN[node :: gossip.nodes]

    def start(self) -> Array:
        """A column for each hidden neuron: its weights from the pixels, then its weights to the classes."""
        return np.random.default_rng([gossip.seed, 1]).normal(0, 0.1, (PIXELS + CLASSES, HIDDEN))

    def gradient(self, w: Array, draw: int) -> Array:
        return np.asarray(row_gradients(w, self.rows).mean(0))

    def measure(self, w: Array) -> dict[str, float]:
        logs = forward(w, self.rows)[2]
        return {
            "loss": -np.mean(logs[np.arange(len(logs)), self.rows[:, -1].astype(int)]),
            "test_accuracy": accuracy(w),
            "pruned_by_fisher": accuracy(pruned_by_fisher(w, self.rows)),
            "pruned_by_size": accuracy(pruned_by_size(w)),
        }


if __name__ == "__main__":
    gossip.serve(Network)
