"""A cheap model with an expensive loss: it sets the dose of a drug from a patient's features, and a simulator tells what the dose does."""
import numpy as np
import gossip


def level(dose, clearance):
    """The level in the blood after a day of infusion, in 500 steps; the body clears the drug at a rate that saturates."""
    blood = np.zeros_like(dose)
    for _ in range(500):
        blood += (dose - clearance * blood / np.sqrt(1 + blood * blood)) / 500
    return blood


class Doses:
    def __init__(self, node):
        chance = np.random.default_rng([gossip.seed, node])
        self.a = chance.normal(size=(64, 6)) * [1, 0.5, 0.3, 0.2, 0.1, 0.1]
        self.clearance = chance.uniform(0.9, 1.1, 64)
        self.wanted = level(self.a.sum(1), self.clearance)

    def start(self):
        return np.zeros(6)

    def losses(self, z):
        return (level(z, self.clearance) - self.wanted) ** 2 / 2

    def outputs(self, x, draw):
        return self.a @ x

    def slopes(self, z, draw):
        return (self.losses(z + 1e-5) - self.losses(z - 1e-5)) / 2e-5

    def backward(self, x, draw, slopes):
        return slopes @ self.a / len(slopes)

    def gradient(self, x, draw):
        return self.backward(x, draw, self.slopes(self.outputs(x, draw), draw))

    def measure(self, x):
        return self.losses(self.outputs(x, 0)).mean()


gossip.serve(Doses)
