"""f-distill (Xu, Nie and Vahdat, 2025): a generator of one step, x = m + s·z, imitates a teacher with two modes.

With noise added, p and q are the densities of teacher and student, and r = p/q. The gradient of an f-divergence is
−E[h(r) (∇log p − ∇log q) ∂x/∂θ], with h = f″(r) r². Scores and ratios are exact here; the paper learns them.

Three students learn side by side, one for each divergence. Forward KL is linear in p, so each node needs only its own part
of the teacher. For the others, each node has the whole teacher and one level of noise.
"""

import sys
from collections.abc import Callable

import gossip
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

CENTRES = np.array([-2.0, 2.0, 2.0, 2.0])
WIDTH = 0.5
LEVELS = np.array([0.1, 0.2, 0.4, 0.8])
X, DX = np.linspace(-12, 12, 241, retstep=True)

# f and h of each divergence
DIVERGENCES: dict[str, tuple[Callable[[Array], Array], Callable[[Array], Array]]] = {
    "reverse_kl": (lambda r: -np.log(r), np.ones_like),
    "jensen_shannon": (lambda r: r * np.log(r) - (r + 1) * np.log((r + 1) / 2), lambda r: r / (1 + r)),
    "forward_kl": (lambda r: r * np.log(r), lambda r: r),
}


def normal(mean: float, variance: Array) -> Array:
    """The densities on X, a row for each variance. The floor keeps ratios finite."""
    density: Array = np.exp(-((X - mean) ** 2) / (2 * variance)) / np.sqrt(2 * np.pi * variance)
    return density + 1e-150


class Student:
    def __init__(self, node: int, divergence: str) -> None:
        self.f, self.h = DIVERGENCES[divergence]
        own = [node % 4]
        centres, levels = (CENTRES[own], LEVELS) if divergence == "forward_kl" else (CENTRES, LEVELS[own])
        self.noise = levels[:, None] ** 2
        variance = WIDTH**2 + self.noise
        modes = np.array([normal(centre, variance) for centre in centres])
        self.p = modes.mean(0)
        self.score = (modes * (centres[:, None, None] - X) / variance).sum(0) / modes.sum(0)

    def gradient(self, theta: Array) -> Array:
        m, s2 = theta[0], np.exp(2 * theta[1])
        q = normal(m, s2 + self.noise)
        own_score = (m - X) / (s2 + self.noise)
        pull = q * self.h(self.p / q) * (self.score - own_score) * DX / len(q)
        # ∂x/∂m is 1, and ∂x/∂log s is s·z, whose mean at a noisy point is −s² times the student's score
        return np.array([-pull.sum(), s2 * (pull * own_score).sum()])

    def divergence(self, theta: Array) -> float:
        q = normal(theta[0], np.exp(2 * theta[1]) + self.noise)
        return float((q * self.f(self.p / q)).sum() * DX / len(q))


class Students:
    def __init__(self, node: int) -> None:
        if gossip.nodes % len(CENTRES):
            sys.exit(f"found {gossip.nodes} nodes, expected a multiple of {len(CENTRES)}: each has one part of the teacher")
        self.students = {name: Student(node, name) for name in DIVERGENCES}

    def start(self) -> dict[str, Array]:
        """m and log s of each student."""
        return {name: np.array([0.5, 0.0]) for name in DIVERGENCES}

    def gradient(self, x: dict[str, Array], draw: int) -> dict[str, Array]:
        return {name: student.gradient(x[name]) for name, student in self.students.items()}

    def measure(self, x: dict[str, Array]) -> dict[str, float]:
        loss = sum(student.divergence(x[name]) for name, student in self.students.items())
        return {"loss": loss} | {f"{name}_m": x[name][0] for name in x} | {f"{name}_s": np.exp(x[name][1]) for name in x}


if __name__ == "__main__":
    gossip.serve(Students)
