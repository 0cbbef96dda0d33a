"""Writes claims.csv: what examples of examples/papers must give, by closed forms, dense solutions and pooled runs.

From an example's program, it takes only data and constants. Start it with PYTHONPATH=python; it needs scipy.
"""

import itertools
import runpy
from collections import Counter
from pathlib import Path

import numpy as np
from scipy import integrate, optimize, special, stats

EXAMPLES = Path(__file__).parents[3] / "examples" / "papers"


def program(name):
    return runpy.run_path(str(EXAMPLES / f"{name}.py"))


def table(name):
    return np.loadtxt(EXAMPLES / name, delimiter=",", skiprows=1)


def kernel_descent(train, test, labels, step, rounds):
    """The predictions of gradient descent with a fixed kernel."""
    values, vectors = np.linalg.eigh(train)
    fitted = (1 - (1 - step * values / len(train)) ** rounds) / values
    return test @ (vectors * fitted) @ vectors.T @ labels


def f_distill():
    """The minima of the divergences by their definitions, without scores. Forward KL matches the teacher's moments."""
    x = np.linspace(-14, 14, 2001)

    def divergence(theta, between):
        total = 0
        for level in 0.1, 0.2, 0.4, 0.8:
            width = np.hypot(0.5, level)
            p = stats.norm.pdf(x, -2, width) / 4 + stats.norm.pdf(x, 2, width) * 3 / 4
            total += integrate.trapezoid(between(p, stats.norm.pdf(x, theta[0], np.hypot(theta[1], level))), x)
        return total

    for name, start, between in (
        ("reverse_kl", [2, 0.5], lambda p, q: special.rel_entr(q, p)),
        ("jensen_shannon", [1, 1.8], lambda p, q: special.rel_entr(p, (p + q) / 2) + special.rel_entr(q, (p + q) / 2)),
    ):
        m, s = optimize.minimize(divergence, start, (between,), method="Nelder-Mead", options={"xatol": 1e-7}).x
        yield f"{name}_m", m, 0.002
        yield f"{name}_s", s, 0.002
    yield "forward_kl_m", 1, 1e-4
    yield "forward_kl_s", np.sqrt(3.25), 1e-4


def score_estimation():
    """Regression with the kernel of an infinitely wide network."""
    diffuse = program("score-estimation")["diffuse"]
    (z, labels, _), (test, _, truth) = diffuse(128, 0), diffuse(500, 1)

    def kernel(a, b):
        cosines = a @ b.T / np.outer(np.linalg.norm(a, axis=1), np.linalg.norm(b, axis=1))
        return a @ b.T * (np.pi - np.arccos(np.clip(cosines, -1, 1))) / (2 * np.pi)

    for rounds in 3, 30, 100:
        denoised = np.clip(kernel_descent(kernel(z, z), kernel(test, z), labels, 2, rounds), -1, 1)
        yield f"test_loss@{rounds}", np.mean((denoised - truth) ** 2), 0.1


def programmable_variational():
    """The conjugate posterior and the evidence."""
    y = program("programmable-variational")["READINGS"]
    joint = [stats.multivariate_normal(np.full(8, 2 * b), np.eye(8) + 1).pdf(y) / 2 for b in (0, 1)]
    for name, tolerance in ("enumerate", 0.02), ("measure-valued", 0.02), ("reinforce", 0.2), ("importance-weighted", 0.2):
        yield f"{name}: loss", -np.log(sum(joint)), 0.003
        yield f"{name}: p", joint[1] / sum(joint), tolerance
        yield f"{name}: m0", y.sum() / 9, tolerance
        yield f"{name}: m1", (y - 2).sum() / 9, tolerance
        yield f"{name}: s", 1 / 3, tolerance


def spectral_refiner():
    """On the pooled forces, each mode's error shrinks by a constant factor."""
    power = np.mean([program("spectral-refiner")["power"](node) for node in range(4)], axis=0)
    symbol = 1 + 0.05 * np.arange(32) ** 2
    first = np.where(np.arange(32) < 6, 0.05, -1) / symbol
    for name, order in ("L2", 0), ("H-1", -1):
        left = (1 - 0.5 * power * (symbol / symbol[-1]) ** (2 + order)) ** 300 * first
        yield f"{name}: test_loss", np.linalg.norm(left) / np.linalg.norm(1 / symbol), 0.002


def lazy_to_rich():
    """The lazy network is its tangent kernel. The rich one is a quadratic form, trained here on the pooled rows."""
    data = program("lazy-to-rich")
    start, x, test = data["START"], data["TRAIN"], data["TEST"]
    y, truth = (x @ data["BETA"]) ** 2 / 2, (test @ data["BETA"]) ** 2 / 2

    def kernel(a, b):
        return a @ b.T * ((1 + a @ start / 4) @ (1 + b @ start / 4).T) / 60

    def output(w, rows):
        return rows @ (w - start).mean(1) + np.sum(rows @ (w @ w.T - start @ start.T) * rows, axis=1) / 480

    lazy = kernel_descent(kernel(x, x), kernel(test, x), y, 10, 1500)
    yield "lazy: test_loss", np.mean((lazy - truth) ** 2) / np.mean(truth**2), 0.001
    w = start
    for _ in range(1500):
        weighted = x.T * (output(w, x) - y) * 10 / len(x)
        w = w - weighted.sum(1, keepdims=True) - weighted @ x @ w / 4
    yield "rich: test_loss", np.mean((output(w, test) - truth) ** 2) / np.mean(truth**2), 1e-6


def training_time():
    """The expected risk from the singular values of 4000 other data sets."""
    squares = 1 / np.arange(1, 61) / np.sum(1 / np.arange(1, 61))
    for p in 12, 20, 34:
        seen, unseen = squares[:p].sum(), squares[p:].sum() + 0.04
        values = np.linalg.svd(np.random.default_rng(p).normal(size=(4000, 20, p)), compute_uv=False) ** 2
        for rounds in 30, 2000:
            left = (1 - 0.06 * values / 20) ** rounds
            bias = seen * (1 - np.sum(1 - left**2, axis=1) / p)
            yield f"{p}: test_loss@{rounds}", unseen + np.mean(bias + unseen * np.sum((1 - left) ** 2 / values, axis=1)), 0.08


def policy_gradient():
    """The best return of any policy, by dynamic programming."""
    values = np.zeros(5)
    for _ in range(15):
        ahead = values + [0.1, 0, 0, 0, 1]
        left, right = ahead[[0, 0, 1, 2, 3]], ahead[[1, 2, 3, 4, 4]]
        values = np.maximum(0.9 * left + 0.1 * right, 0.1 * left + 0.9 * right)
    for name in "REINFORCE", "N-PG-IGT":
        yield f"{name}: return", values[0], 0.01


def pruning():
    """Training on the pooled rows, and the optimal brain surgeon with a dense inverse."""
    network = program("pruning")
    gradients, rows = network["row_gradients"], network["TRAIN"]
    trained = network["Network"](0).start()
    for _ in range(150):
        trained = trained - 0.7 * gradients(trained, rows).mean(0)
    accuracies = []
    for node in range(4):
        w, kept = trained.flatten(), np.arange(trained.size)
        for stage in range(1, 9):
            g = gradients(w.reshape(trained.shape), rows[node::4]).reshape(200, -1)[:, kept]
            inverse = np.linalg.inv(1e-3 * np.eye(len(kept)) + g.T @ g / 200)
            count = int(w.size * (1 - 0.2 ** (stage / 8))) - (w.size - len(kept))
            cut = np.argsort(w[kept] ** 2 / np.diag(inverse))[:count]
            w[kept] -= inverse[:, cut] @ (w[kept] / np.diag(inverse))[cut]
            w[kept[cut]] = 0
            kept = np.delete(kept, cut)
        accuracies.append(network["accuracy"](w.reshape(trained.shape)))
    yield "pruned_by_fisher", np.mean(accuracies), 1e-6


def joint_codebooks():
    """With fixed mappings, the best levels solve least squares on the pooled rows."""
    layer = program("joint-codebooks")
    rows, loss = layer["CALIBRATION"], 0
    for weights, chosen in zip(layer["LAYER"], layer["mapping"](layer["LAYER"], layer["clustered"]()), strict=True):
        loss += np.linalg.lstsq(rows @ chosen, rows @ weights)[1][0] / (2 * len(rows))
    yield "levels: loss", loss, 1e-4


def adam_batches():
    """SGD on a parabola, with the step η/s, where s is the deviation of a gradient."""
    for name, batch, step in ("small batch", 4, 0.03), ("unchanged", 64, 0.03), ("root", 64, 0.12):
        s = 40 / np.sqrt(batch)
        h = step / s
        left = (1 - h) ** (2 * 2048 / batch)
        yield f"{name}: test_loss", left + (1 - left) * h * s**2 / 4 / (2 - h), 0.15


def stability():
    """Full batches stay at the first minimum."""
    yield "full_trace", 9 + 1 / 9, 1e-3


def cooldown():
    """Gradient descent on a weighted least squares problem, by powers of its matrix: the median of ten seeds."""
    model = program("cooldown")
    draws = [[model["rows_of"](seed, client) for client in (0, 1)] for seed in range(1, 11)]

    def descend(clients, w, tau, rounds):
        shares = special.softmax(np.log([380, 20]) / tau)
        step = np.eye(len(w) + 1)
        for share, (x, y) in zip(shares, clients, strict=True):
            step[:-1] -= 0.3 * share * x.T @ np.column_stack([x, -y]) / len(y)
        return (np.linalg.matrix_power(step, rounds) @ np.append(w, 1))[:-1]

    for name, first, last in ("low", 1, 1), ("middle", 2, 2), ("high", 5, 5), ("cooldown", 5, 1):
        w = np.array([descend(clients, descend(clients, 0 * model["TRUTH"], first, 15), last, 85) for clients in draws])
        yield f"{name}: test_loss", np.median((w - model["TRUTH"]) ** 2 @ np.mean(model["SCALES"] ** 2, 0)), 1e-6


def functional_hashing():
    """The distinct polynomials by exact algebra, and least squares for the true formula on the pooled rows."""

    def results(left, right):
        product = Counter()
        for ((i, j), c), ((k, m), d) in itertools.product(left.items(), right.items()):
            product[i + k, j + m] += c * d
        sums = [{key: left.get(key, 0) + sign * right.get(key, 0) for key in left | right} for sign in (1, -1)]
        return [{key: c for key, c in polynomial.items() if c} for polynomial in (*sums, product)]

    programs = [[{(1, 0): 1}, {(0, 1): 1}]]
    for _ in range(3):
        programs = [[*known, new] for known in programs for pair in itertools.product(known, repeat=2) for new in results(*pair)]
    yield "all: candidates", len(programs), 0
    yield "hashed: candidates", len({frozenset(known[-1].items()) for known in programs}), 0
    inputs, targets = zip(*map(program("functional-hashing")["rows_of"], range(4)), strict=True)
    a, b = np.hstack(inputs)
    for name in "all", "hashed":
        yield f"{name}: loss", np.linalg.lstsq((a * a - b * b)[:, None], np.hstack(targets))[1][0] / len(a), 1e-4


def funbat():
    """The pooled rows, with dense Gaussian processes on the grid in the place of filters."""
    rows, test = table("field.csv"), table("field-test.csv")
    index, places = ((part[:, 1:3] / [2, 1]).astype(int).T for part in (rows, test))
    y = stats.zscore(rows[:, 3])
    grid = np.linspace(0, 1, 40)
    for name, length in ("smooth", 0.3), ("unrelated", 0.001):
        distance = np.sqrt(3) * np.abs(grid[:, None] - grid) / length
        prior = np.kron((1 + distance) * np.exp(-distance), np.eye(3))
        u = [np.cos(np.pi * np.outer(grid, range(3)))] * 2
        uu = [np.einsum("ia,ib->iab", u[0], u[0])] * 2
        tau = 100
        for turn in range(30):
            zz = np.einsum("nac,nbd->abcd", uu[0][index[0]], uu[1][index[1]]).reshape(9, 9)
            zy = np.einsum("n,na,nb->ab", y, u[0][index[0]], u[1][index[1]]).ravel()
            covariance = np.linalg.inv(np.eye(9) + tau * zz)
            w = covariance @ zy * tau
            ww = covariance + np.outer(w, w)
            if turn >= 5:
                tau = (1e-3 + len(y) / 2) / (1e-3 + (y @ y - 2 * w @ zy + np.sum(ww * zz)) / 2)
            for k, (own, other) in enumerate([("ac", "bd"), ("bd", "ac")]):
                at = np.eye(40)[index[k]]
                moments = np.einsum(f"abcd,n{other}->n{own}", ww.reshape(3, 3, 3, 3), uu[1 - k][index[1 - k]])
                means = np.einsum(f"ab,n{other[0]}->n{own[0]}", w.reshape(3, 3), u[1 - k][index[1 - k]])
                precision = np.einsum("ni,nj,nab->iajb", at, at, moments).reshape(120, 120)
                posterior = np.linalg.inv(np.linalg.inv(prior) + tau * precision)
                u[k] = (posterior @ (tau * at.T * y @ means).ravel()).reshape(40, 3)
                uu[k] = np.einsum("iaib->iab", posterior.reshape(40, 3, 40, 3)) + np.einsum("ia,ib->iab", u[k], u[k])
        field = rows[:, 3].mean() + rows[:, 3].std() * u[0] @ w.reshape(3, 3) @ u[1].T
        yield f"{name}: test_loss", np.mean((field[places[0], places[1]] - test[:, 3]) ** 2), 1e-6


def multitask_bandits():
    """Simulations with dense inverses and random numbers of their own: the median of 40 runs. Known features make it LinUCB."""
    arms = table("arms.csv").reshape(8, 40, -1)
    tasks = np.arange(8)
    ring = sum(np.roll(np.eye(8), shift, axis=0) for shift in (-1, 0, 1)) / 3

    def regret(seed, pairs, mixing, count):
        random = np.random.default_rng(seed)
        sizes = np.sum(arms**2, 1)
        gram = (sizes / sizes[:, -1:])[:, pairs, None] * np.eye(2) / 4
        products, squares = np.zeros((8, len(pairs), 2)), np.zeros((8, 1))
        own = sums = np.zeros((8, len(pairs)))
        lost = 0
        for _ in range(150):
            offered = arms[tasks[:, None], random.integers(40, size=(8, 5))]
            phi, inverse = offered[:, :, pairs], np.linalg.inv(gram)
            rest = (np.log(len(pairs) / 0.1) / 2 - sums + sums.min(1, keepdims=True))[:, None]
            scaled = np.einsum("tack,tckl->tacl", phi, inverse)
            bounds = np.sum(scaled * products[:, None], -1) + np.sqrt(np.abs(rest) * np.sum(scaled * phi, -1))
            arm = np.where(rest >= 0, bounds, -np.inf).max(2).argmax(1)
            mean, z = offered[tasks, arm, -1], phi[tasks, arm]
            lost += np.mean(offered[:, :, -1].max(1) - mean)
            reward = random.normal(mean, 0.5)[:, None]
            gram += z[..., None] * z[..., None, :]
            products += z * reward[..., None]
            squares += reward**2
            residuals = squares - np.einsum("tck,tckl,tcl->tc", products, np.linalg.inv(gram), products)
            own, sums = residuals, mixing @ (sums + count * (residuals - own))
        return lost

    pairs = np.array(list(itertools.combinations(range(1, 17), 2)))
    for name, *how in (
        ("alone", pairs, np.eye(8), 1),
        ("gossip", pairs, ring, 8),
        ("all-reduce", pairs, np.full((8, 8), 1 / 8), 8),
        ("features known", np.array([[4, 11]]), np.eye(8), 1),
    ):
        yield f"{name}: bandit_regret", np.median([regret(seed, *how) for seed in range(40)]), 0.15


CHECKS = (
    *(f_distill, score_estimation, programmable_variational, spectral_refiner, lazy_to_rich, training_time, funbat, multitask_bandits),
    *(policy_gradient, pruning, joint_codebooks, adam_batches, stability, cooldown, functional_hashing),
)

if __name__ == "__main__":
    with Path(__file__).with_suffix(".csv").open("w") as file:
        print("# written by claims.py; tolerances are relative\nexample,figure,value,tolerance", file=file)
        for check in CHECKS:
            for figure, value, tolerance in check():
                print(f"{check.__name__.replace('_', '-')},{figure},{value:.9g},{tolerance}", file=file)
