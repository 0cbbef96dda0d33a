"""Cooldown (Li et al., 2024) on a linear model that can learn a rare client's noisy rows by heart.

Client 0 has 380 rows, and client 1 has 20. Both use the shared features, and each has further features of its own.
The test loss is the mean of the two clients' excess risks.
"""

import sys

import gossip
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

ROWS = (380, 20)
NOISE = 1.0

# The features' deviations at each client: the first ten are shared. The rare client's own are two strong and many weak ones.
SCALES = np.array([[0.5] * 10 + [0.3] * 20 + [0] * 42, [0.5] * 10 + [0] * 20 + [1] * 2 + [0.25] * 40])
TRUTH = np.array([0.5] * 10 + [1] * 20 + [1] * 2 + [0] * 40)


def rows_of(seed: int, client: int) -> tuple[Array, Array]:
    random = np.random.default_rng([seed, client])
    x = random.normal(size=(ROWS[client], len(TRUTH))) * SCALES[client]
    return x, x @ TRUTH + random.normal(0, NOISE, len(x))


class Domain:
    def __init__(self, node: int) -> None:
        if gossip.nodes != len(ROWS):
            sys.exit(f"found {gossip.nodes} clients, expected {len(ROWS)}: a common and a rare one")
        self.x, self.y = rows_of(gossip.seed, node)

    def start(self) -> Array:
        return np.zeros(len(TRUTH))

    def gradient(self, w: Array, draw: int) -> Array:
        return np.asarray((self.x @ w - self.y) @ self.x / len(self.y))

    def measure(self, w: Array) -> dict[str, float]:
        risks = SCALES**2 @ (w - TRUTH) ** 2
        return {"loss": np.mean((self.x @ w - self.y) ** 2) / 2, "test_loss": risks.mean(), "rare_risk": risks[1]}


if __name__ == "__main__":
    gossip.serve(Domain)
