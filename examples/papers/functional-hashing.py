"""Functional hashing (Gillard et al., 2023) in a search for a formula: equivalent candidates are evaluated only once.

A candidate is a program of three instructions on the inputs a and b. Its hash is its rounded output on a few fixed inputs.
Nodes average the moments of their own rows, which give each candidate's best factor and its error.
The argument is `hashed` or `all`.
"""

import functools
import itertools
import sys

import gossip
import numpy as np
from numpy.typing import NDArray

Array = NDArray[np.float64]

INSTRUCTIONS = 3
OPERATIONS: tuple[np.ufunc, ...] = (np.add, np.subtract, np.multiply)

# An instruction combines two registers into a new one. The first two registers are the inputs.
Program = tuple[tuple[np.ufunc, int, int], ...]
PROGRAMS = list(itertools.product(*(itertools.product(OPERATIONS, range(n), range(n)) for n in range(2, 2 + INSTRUCTIONS))))


def output(program: Program, inputs: Array) -> Array:
    registers = list(inputs)
    for operation, left, right in program:
        registers.append(operation(registers[left], registers[right]))
    return np.asarray(registers[-1])


@functools.cache
def distinct() -> list[Program]:
    """One program for each hash. All nodes take the same inputs, which are nobody's data."""
    trial = np.random.default_rng(0).uniform(-1, 1, (2, 3))
    hashes = np.round([output(program, trial) for program in PROGRAMS], 9).tolist()
    return list(dict(zip(map(tuple, hashes), PROGRAMS, strict=True)).values())


def rows_of(node: int) -> tuple[Array, Array]:
    random = np.random.default_rng([gossip.seed, node])
    a, b = inputs = random.uniform(-1, 1, (2, 16))
    return inputs, 1.5 * (a * a - b * b) + random.normal(0, 0.1, 16)


class Search:
    def __init__(self, node: int) -> None:
        inputs, y = rows_of(node)
        programs = distinct() if {"hashed": True, "all": False}[sys.argv[1]] else PROGRAMS
        f = np.array([output(program, inputs) for program in programs])
        self.squares = np.mean(y**2)
        self.moments = np.array([np.mean(f * f, axis=1), np.mean(f * y, axis=1)])

    def start(self) -> Array:
        return np.zeros_like(self.moments)

    def gradient(self, moments: Array, draw: int) -> Array:
        return np.asarray(moments - self.moments)

    def measure(self, moments: Array) -> dict[str, float]:
        ff, fy = moments
        explained = fy**2 / (ff + 1e-12)  # some candidates are zero
        return {"loss": self.squares - explained.max(), "candidates": len(ff)}


if __name__ == "__main__":
    gossip.serve(Search)
