"""Addition modulo 17 by two layers with a square between them (Gromov, 2023): f(a, b) = (U[a] + V[b])² W, against 1 at a + b and 0 elsewhere.

The nodes share 80 % of the 289 sums. The others are the test.
"""
import numpy as np, gossip

p, width, share, scale, decay = 17, 96, 0.8, 0.15, 3e-4
pairs = np.random.default_rng([gossip.seed, 0]).permutation(p * p)
known, held_out = np.split(pairs, [int(share * p * p)])


def table(pairs):
    a, b = np.divmod(pairs, p)
    return np.hstack([np.eye(p)[a], np.eye(p)[b]]), np.eye(p)[(a + b) % p]


class Addition:
    def __init__(self, node):
        self.own, self.test = table(known[node::gossip.nodes]), table(held_out)

    def start(self):
        """Rows of U, V and W; a column for each neuron."""
        return np.random.default_rng([gossip.seed, 1]).normal(0, scale, (3 * p, width))

    def gradient(self, w, draw):
        x, y = self.own
        h = x @ w[:2 * p]
        r = (h * h @ w[2 * p:].T - y) / len(y)
        return np.vstack([x.T @ (2 * h * (r @ w[2 * p:])), r.T @ (h * h)]) + decay * w

    def measure(self, w):
        measured = {}
        for prefix, (x, y) in ("", self.own), ("test_", self.test):
            f = (x @ w[:2 * p]) ** 2 @ w[2 * p:].T
            measured[prefix + "loss"] = np.sum((f - y) ** 2) / (2 * len(y)) + decay / 2 * np.sum(w * w)
            measured[prefix + "accuracy"] = np.mean(f.argmax(1) == y.argmax(1))
        return measured

    def save(self, w, folder):
        np.savetxt(f"{folder}/weights.csv", w.T, delimiter=",", header="a line for each neuron: U, V, W", encoding="utf-8")


gossip.serve(Addition)
