"""Jointly learned codebooks and mappings (after Yvinec, Dapogny and Bailly, 2023): a layer with 2 bits a weight keeps its outputs.

All nodes know the layer. Each has calibration rows of its own, which are digits. Each neuron has a codebook of four levels.
A weight maps to the level nearest to its latent value, which gets the weight's gradient. So mappings move to neighbouring
levels, as the paper intends; the paper itself learns a softmax over the levels. The argument is `joint` or `levels`.
"""

import sys
from pathlib import Path

import gossip
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

PIXELS, NEURONS, LEVELS = 64, 16, 4

DIGITS = np.loadtxt(Path(__file__).parent.parent / "data" / "digits.csv", delimiter=",", skiprows=1, encoding="utf-8")[:, :PIXELS] / 16
CALIBRATION, TEST = np.split(DIGITS - DIGITS[:1200].mean(0), [1200])
LAYER = np.random.default_rng(gossip.seed).normal(size=(NEURONS, PIXELS))


def mapping(latent: Array, levels: Array) -> Array:
    """For each neuron and weight, 1 at its level and 0 at the others."""
    return np.asarray(np.eye(LEVELS)[np.abs(latent[:, :, None] - levels[:, None]).argmin(2)])


def clustered() -> Array:
    """The levels of Lloyd's algorithm, which looks at the weights alone."""
    levels: Array = np.quantile(LAYER, (np.arange(LEVELS) + 0.5) / LEVELS, axis=1).T
    for _ in range(30):
        chosen = mapping(LAYER, levels)
        levels = np.einsum("np,npl->nl", LAYER, chosen) / chosen.sum(1)
    return levels


class Quantised:
    def __init__(self, node: int) -> None:
        rows = CALIBRATION[node :: gossip.nodes]
        self.moments = rows.T @ rows / len(rows)
        self.first_levels = clustered()
        self.is_joint = {"joint": True, "levels": False}[sys.argv[1]]

    def start(self) -> dict[str, Array]:
        return {"levels": self.first_levels, "latent": LAYER}

    def errors(self, x: dict[str, Array]) -> tuple[Array, Array]:
        """The mapping, and the errors of the weights."""
        chosen = mapping(x["latent"], x["levels"] if self.is_joint else self.first_levels)
        return chosen, np.einsum("npl,nl->np", chosen, x["levels"]) - LAYER

    def gradient(self, x: dict[str, Array], draw: int) -> dict[str, Array]:
        chosen, errors = self.errors(x)
        slopes = errors @ self.moments
        return {"levels": np.einsum("np,npl->nl", slopes, chosen), "latent": slopes * self.is_joint}

    def measure(self, x: dict[str, Array]) -> dict[str, float]:
        """The test loss is the squared error of the outputs, as a share of their square."""
        errors = self.errors(x)[1]
        share = np.sum((TEST @ errors.T) ** 2) / np.sum((TEST @ LAYER.T) ** 2)
        return {"loss": np.sum(errors @ self.moments * errors) / 2, "test_loss": share}


if __name__ == "__main__":
    gossip.serve(Quantised)
