"""The peers of width.py that are written in Python. Usage: width_peers.py fit|read|score FILE, or width_peers.py dadao TIME

Each peer imports only the libraries that it needs, since their start is a part of its cost.
"""

import json
import sys
from pathlib import Path
from typing import Any

L2 = 0.1


def table_of(name: str) -> Any:
    import polars

    return (polars.read_csv if name.endswith(".csv") else polars.read_parquet)(name)


def read(name: str) -> float:
    return float(table_of(name).mean()["y"][0])


def fit(name: str) -> float:
    """The loss of a logistic model on standardised columns."""
    import numpy as np
    from sklearn.linear_model import LogisticRegression
    from sklearn.preprocessing import scale

    table = table_of(name).to_numpy()
    x, y = scale(table[:, :-1]), table[:, -1].astype(int)
    shares = LogisticRegression().fit(x, y).predict_proba(x)
    return float(-np.log(shares[np.arange(len(y)), y]).mean())


def score(name: str) -> float:
    """Writes what the model in the folder 'model' says of each row, and returns the number of rows."""
    import polars

    model = json.loads(Path("model/model.json").read_text())["outputs"][0]
    z = polars.sum_horizontal(polars.col(column) * weight for column, weight in model["coefficients"].items()) + model["intercept"]
    predictions = table_of(name).select("y", prediction=(z > 0).cast(int), score=1 / (1 + (-z).exp()))
    predictions.write_csv("theirs.csv")
    return float(predictions.height)


def logistic_nodes(nodes: int) -> tuple[Any, float, Any]:
    """The signed rows of each node, the largest L, and the optimum by Newton's method."""
    import numpy as np

    arrays = np.load("rows.npz")
    a = arrays["x"] * arrays["y"][:, None]
    best = np.zeros(a.shape[1])
    for _ in range(8):
        p = 1 / (1 + np.exp(a @ best))
        hessian = (a.T * (p - p * p)) @ a / len(a) + L2 * np.eye(len(best))
        best -= np.linalg.solve(hessian, L2 * best - p @ a / len(a))
    a = a.reshape(nodes, -1, len(best))
    return a, np.linalg.eigvalsh(a.transpose(0, 2, 1) @ a).max() / 4 / a.shape[1] + L2, best


def spectrum(edges: Any, nodes: int) -> tuple[float, float]:
    """DADAO's χ₁ and χ₂ for the rate 1 on each edge."""
    import numpy as np

    incidence = np.eye(nodes)[edges[:, 0]] - np.eye(nodes)[edges[:, 1]]
    values, vectors = np.linalg.eigh(incidence.T @ incidence)
    resistances = ((incidence @ vectors[:, 1:]) ** 2 / values[1:]).sum(1)
    return 1 / values[1], resistances.max() / 2


def flow_of(q: float, nu: float) -> Any:
    """The linear system that the six vectors of a node follow between its events."""
    import numpy as np

    flow = np.zeros((6, 6))
    for at, to, speed in (0, 1, q / 8), (1, 0, q / 8), (2, 3, q / 4), (4, 5, q / 4), (5, 4, q / 8):
        flow[at, [at, to]] = -speed, speed
    flow[3, [1, 2, 4]] = np.array([nu, 1, 1]) / (-2 * q)
    # The small shift parts the two eigenvalues 0.
    return flow - np.diag([0, 0, 0, 0, 1e-9, 1e-9])


def dadao(end: str) -> float:
    """The paper's DADAO, event by event. It returns the relative squared error at the end."""
    import numpy as np

    edges = np.loadtxt("edges.txt", int)
    nodes = int(edges.max()) + 1
    a, smoothness, best = logistic_nodes(nodes)
    chi1, chi2 = spectrum(edges, nodes)
    rate, nu = np.sqrt(2 * chi1 * chi2), L2 / 2
    q = np.sqrt(nu / smoothness)
    values, vectors = np.linalg.eig(flow_of(q, nu))
    inverse = np.linalg.inv(vectors)
    step = np.array([-1 / 4 / smoothness, -1 / 4 / np.sqrt(smoothness * nu), 0, 1 + q / 4, 0, 0])[:, None]
    mix = np.array([0, 0, 0, 0, 0.5, 2 * chi1 / rate / q])[:, None]
    total = nodes + rate * len(edges)
    random = np.random.default_rng(0)
    states, last = list(np.zeros((nodes, 6, len(best)))), [0.0] * nodes
    for unit in range(int(end)):
        times = unit + np.sort(random.random(random.poisson(total)))
        picks = random.random(len(times)) * total
        events = [[int(pick)] if pick < nodes else edges[int((pick - nodes) / rate)].tolist() for pick in picks]
        waits = []
        for now, event in zip(times.tolist(), events, strict=True):
            for i in event:
                waits.append(now - last[i])
                last[i] = now
        # The flows of a unit of time are computed at once.
        flows = iter(((vectors * np.exp(np.outer(waits, values))[:, None]) @ inverse).real.copy())
        for event in events:
            for i in event:
                states[i] = next(flows) @ states[i]
            own = states[event[0]]
            if len(event) == 1:
                rows = a[event[0]]
                own += step * ((L2 - nu) * own[0] - own[3] - (1 / len(rows) / (1 + np.exp(rows @ own[0]))) @ rows)
            else:
                other = states[event[1]]
                change = mix * (own[2] + own[4] - other[2] - other[4])
                own -= change
                other += change
    return float(np.mean([(state[0] - best) @ (state[0] - best) for state in states]) / (best @ best))


if __name__ == "__main__":
    print({"read": read, "fit": fit, "score": score, "dadao": dadao}[sys.argv[1]](sys.argv[2]))
