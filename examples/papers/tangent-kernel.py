"""A ReLU network f(x) = a·relu(Wx)/√m of width m (Jacot, Gabriel and Hongler, 2018). Each node sees one arc of 32 points on the circle.

The width `infinite` is the linear model whose kernel is the limit of the network's: K = (sin θ + 2(π − θ) cos θ)/2π at the angle θ between two points.
"""
import sys, numpy as np, gossip

angles = 2 * np.pi * np.arange(32) / 32
points = np.column_stack([np.cos(angles), np.sin(angles)])
targets = (np.cos(angles) + np.cos(2 * angles) + np.cos(4 * angles)) / 4


def arc(node):
    return np.array_split(np.arange(32), gossip.nodes)[node]


class Network:
    def __init__(self, node):
        self.x, self.y, self.m = points[arc(node)], targets[arc(node)], int(sys.argv[1])

    def start(self):
        """Neurons come in pairs that cancel, so that f = 0."""
        random = np.random.default_rng(gossip.seed)
        w, a = random.normal(size=(2, self.m // 2)), random.choice([-1.0, 1.0], self.m // 2)
        return {"w": np.hstack([w, w]), "a": np.hstack([a, -a])}

    def gradient(self, p, draw):
        h = np.maximum(self.x @ p["w"], 0)
        r = (h @ p["a"] / self.m ** 0.5 - self.y) / (len(self.y) * self.m ** 0.5)
        return {"w": (self.x.T * r) @ (h > 0) * p["a"], "a": r @ h}

    def measure(self, p):
        return np.mean((np.maximum(self.x @ p["w"], 0) @ p["a"] / self.m ** 0.5 - self.y) ** 2) / 2


class Kernel:
    def __init__(self, node):
        theta = np.arccos(np.clip(points @ points.T, -1, 1))
        values, vectors = np.linalg.eigh((np.sin(theta) + 2 * (np.pi - theta) * np.cos(theta)) / (2 * np.pi))
        self.features, self.y = (vectors * np.sqrt(np.maximum(values, 0)))[arc(node)], targets[arc(node)]

    def start(self):
        return np.zeros(32)

    def gradient(self, p, draw):
        return (self.features @ p - self.y) @ self.features / len(self.y)

    def measure(self, p):
        return np.mean((self.features @ p - self.y) ** 2) / 2


gossip.serve(Kernel if sys.argv[1] == "infinite" else Network)
