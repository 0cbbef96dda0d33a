"""Gossip from Python (docs/how-to/use-python.md). It needs numpy alone.

`fit` trains a model on a table, and `load` gives that of a run. `Classifier` and `Regressor` do the same for scikit-learn. `run`, `sweep`,
`plan` and `forecast` run experiments. With `join`, a PyTorch training loop trains with its peers.

A class becomes the objectives of all nodes:

    class Regression:
        def __init__(self, node): ...         # loads the data of this node
        def start(self): ...                  # the point to start from: an array, or a dict of arrays
        def gradient(self, x, draw): ...      # of this node's loss; draw is the number of its gradient, to choose a minibatch by
        def measure(self, x): ...             # the loss, or {"loss": 0.3, "accuracy": 0.9}

    gossip.serve(Regression)

Online learners ask for `loss(x, draw)`, the loss that belongs to a draw alone, instead of `measure`. The manual lists the optional members.
Answers may depend on nothing but the arguments: several copies of the program run at once, and any of them may be asked. Ready-made are
`from_function`, `from_torch` and `from_jax`.

Privacy needs `rows`, the number of a node's rows, and `row_gradients(x, rows)`: as `gradient`, with one more axis in front for these rows.
`batch` is how many rows a gradient takes on average, and `l2` the weight of a term (l2/2)|x|^2 that they leave out.

Where the loss is expensive and the model cheap, surrogates need `outputs(x, draw)`, `slopes(z, draw)` of each row's loss in its outputs z,
and `backward(x, draw, slopes)`: the gradient, if these were the slopes.
"""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any

from ._adapters import differences, from_function, from_jax
from ._command import Error, Result
from ._experiments import Table, audit, design, forecast, plan, run, sweep, worth
from ._fit import fit
from ._model import Model, load
from ._server import PROTOCOL, check, serve
from ._torch import from_torch

if TYPE_CHECKING:
    from ._estimators import Classifier as Classifier
    from ._estimators import Regressor as Regressor
    from ._join import Peer

# The estimators are left out, since they need scikit-learn.
__all__ = [
    "PROTOCOL", "Error", "Model", "Result", "Table", "audit", "check", "design", "device", "differences", "fit", "forecast",
    "from_function", "from_jax", "from_torch", "join", "load", "nodes", "plan", "run", "seed", "serve", "sweep", "worth",
]  # fmt: skip

nodes = int(os.environ.get("OBJECTIVE_NODES", 1))  # of the whole run
seed = int(os.environ.get("OBJECTIVE_SEED", 1))  # of the experiment
device = os.environ.get("OBJECTIVE_DEVICE", "cpu")  # of this copy


def join(
    model: Any,
    optimizer: Any = None,
    *,
    seeds: str | list[str] | tuple[str, ...] | None = None,
    port: int | None = None,
    peers: int | None = None,
    every: float | None = None,
    invitation: str | os.PathLike[str] | None = None,
    secret: str | None = None,
    name: str | None = None,
    outbound_only: bool | None = None,
    lead: float | None = None,
    steps: int | None = None,
    folder: str | os.PathLike[str] | None = None,
) -> Peer:
    """Lets a PyTorch training loop train one model with its peers (docs/how-to/join-with-your-loop.md):

        with gossip.join(model, optimizer, seeds="10.0.0.1:4053", port=4053, peers=4) as peer:
            ...    # the loop, unchanged

    `seeds` are the peers to contact first, and `port` is for a peer that they name. Training begins when `peers` are there; more may
    come later. A peer exchanges its whole model once in `every` steps. An `invitation` stands for `seeds` and `secret`. `model` and
    `optimizer` may be lists. The loop waits when it is `lead` steps ahead of another; `math.inf` never waits. `steps` are those behind
    a saved model. With `outbound_only`, this peer listens on nothing. An argument that is None comes from its variable, such as
    GOSSIP_SEEDS.

    With a shared `folder`, the peers are a pool (docs/how-to/pool.md). They find each other there, and keep their snapshots and the
    final weights there. `peer.steps` then counts the steps of all peers together, and no loop waits for another.
    """
    from ._join import Peer

    seeds = ",".join(seeds) if isinstance(seeds, (list, tuple)) else seeds
    options = dict(seeds=seeds, port=port, peers=peers, every=every, invitation=invitation, secret=secret, name=name, lead=lead)
    options.update(steps=steps, folder=folder, outboundOnly=None if outbound_only is None else bool(outbound_only))
    return Peer(model, optimizer, options)


def __getattr__(name: str) -> Any:
    if name not in ("Classifier", "Regressor"):
        raise AttributeError(f"module 'gossip' has no attribute '{name}'")
    from . import _estimators

    return getattr(_estimators, name)


# Pickles and tracebacks name this module, and not the one that happens to define a class.
for _public in filter(callable, [globals()[name] for name in __all__]):
    _public.__module__ = __name__
