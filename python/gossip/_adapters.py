"""Ready-made models of a plain function, and of one in JAX."""
import sys
import numpy as np

from ._server import _Layout


def from_function(loss, start, gradient=None):
    """Models of a plain function loss(x, node). Without gradient(x, node, draw), slopes are finite differences, which take two losses a number."""
    if gradient is None:
        print(f"no gradient: each takes {2 * _Layout(start).size} losses", file=sys.stderr)
        gradient = lambda x, node, draw: differences(lambda x: loss(x, node), x)

    class Function:
        def __init__(self, node):
            self.node = node

        def start(self):
            return start

        def gradient(self, x, draw):
            return gradient(x, self.node, draw)

        def measure(self, x):
            return loss(x, self.node)

    return Function


def differences(loss, x):
    """The slopes of loss(x) by central differences. x is an array or a dict of arrays, and changes meanwhile."""
    value = lambda: loss({name: array.copy() for name, array in x.items()} if isinstance(x, dict) else x.copy())    # it may change its argument
    # the cube root of the precision of the loss
    unit = 5e-3 if str(getattr(value(), "dtype", "")).endswith("float32") else 6e-6
    slopes = {name: np.zeros_like(array) for name, array in x.items()} if isinstance(x, dict) else np.zeros_like(x)
    for array, slope in zip(x.values(), slopes.values()) if isinstance(x, dict) else [(x, slopes)]:
        for place in np.ndindex(array.shape):
            at = array[place]
            step = unit * max(1, abs(at))
            array[place] = at + step
            above = value()
            array[place] = at - step
            slope[place] = (above - value()) / (2 * step)
            array[place] = at
    return slopes


def from_jax(loss, start):
    """Models of a JAX function loss(x, node, draw), compiled once for each node. The loss is measured with draw 0."""
    import jax
    jax.config.update("jax_enable_x64", True)

    class Compiled:
        def __init__(self, node):
            self.loss = jax.jit(lambda x, draw: loss(x, node, draw))
            self.gradient = jax.jit(lambda x, draw: jax.grad(loss)(x, node, draw))

        def start(self):
            return start

        def measure(self, x):
            return self.loss(x, 0)

    return Compiled
