"""Least squares on the first p of 60 Gaussian features, from n = 20 rows (Belkin, Hsu and Xu, 2020).

One run fits 200 independent data sets side by side, so that its risk is a mean. Each node has some rows of each.
"""
import sys, numpy as np, gossip

p, n, sets, sigma = int(sys.argv[1]), 20, 200, 0.2
beta = np.arange(1, 61) ** -0.5
beta /= np.linalg.norm(beta)
seen, unseen = beta[:p] @ beta[:p], beta[p:] @ beta[p:] + sigma ** 2

# the expected risk of the solution of least norm; infinite within 1 of p = n
closed_form = unseen * (1 + p / (n - p - 1)) if p < n - 1 else seen * (1 - n / p) + unseen * (1 + n / (p - n - 1)) if p > n + 1 else np.inf


class Regressions:
    def __init__(self, node):
        random = np.random.default_rng([gossip.seed, node])
        x = random.normal(size=(sets, len(range(node, n, gossip.nodes)), 60))
        self.x, self.y = x[:, :, :p].copy(), x @ beta + random.normal(0, sigma, x.shape[:2])

    def start(self):
        return np.zeros((sets, p))

    def residuals(self, w):
        return np.einsum("srp,sp->sr", self.x, w) - self.y

    def gradient(self, w, draw):
        return np.einsum("srp,sr->sp", self.x, self.residuals(w) * (gossip.nodes / n))

    def measure(self, w):
        """The test loss is the exact risk: the expected squared error on a new row."""
        return {"loss": np.sum(self.residuals(w) ** 2) * gossip.nodes / (2 * n), "test_loss": np.sum((w - beta[:p]) ** 2) / sets + unseen, "closed_form": closed_form}


gossip.serve(Regressions)
