"""Robust regression: the loss grows like |r| for large errors r, so that a few wrong rows do not spoil the line."""
import numpy as np, gossip


class Robust:
    mu, l = 0.01, 1.2    # strong convexity and smoothness, if you know them

    def __init__(self, node):
        random = np.random.default_rng([gossip.seed, node])
        self.a = np.column_stack([random.uniform(-1, 1, 50), np.ones(50)])
        self.b = self.a @ [3, 1] + random.normal(0, 0.1, 50)
        self.b[:5] += 50                              # a tenth of the rows is wrong

    def start(self):
        return np.zeros(2)

    def gradient(self, x, draw):
        r = self.a @ x - self.b
        return self.a.T @ (r / np.sqrt(1 + r ** 2)) / 50 + self.mu * x

    def measure(self, x):
        r = self.a @ x - self.b
        return {"loss": np.mean(np.sqrt(1 + r ** 2) - 1) + self.mu / 2 * x @ x, "slope": x[0]}


gossip.serve(Robust)
