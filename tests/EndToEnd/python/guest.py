"""Checks that the library is a good guest in Python's process. Usage: guest.py CHECK

The reference is numpy's least squares, which a fit without a penalty must reproduce.
"""

import concurrent.futures
import contextlib
import mmap
import os
import pickle
import resource
import signal
import subprocess
import sys
import threading
import warnings
from pathlib import Path

import gossip
import numpy as np

EXACT = {"problem.l2": 0, "problem.loss": "least-squares"}
ENDLESS = {**EXACT, "problem.l2": 0.1, "method": "dadao", "stop": {"time": 1e12, "error": 1e-300}}


def table(seed, rows=300, width=5):
    random = np.random.default_rng(seed)
    X = random.normal(size=(rows, width)) * 10.0 ** random.integers(-2, 3, width) + random.normal(size=width)
    return X, X @ random.normal(size=width) + random.normal(size=rows)


def least_squares(X, y):
    design = np.c_[X, np.ones(len(X))]
    return design @ np.linalg.lstsq(design, y, rcond=None)[0]


def is_right(seed):
    X, y = table(seed)
    return bool(np.allclose(gossip.fit(X, y, EXACT).predict(X), least_squares(X, y), atol=1e-7))


def children():
    return [pid for task in Path("/proc/self/task").iterdir() for pid in (task / "children").read_text().split()]


def layouts():
    """Every layout of an array gives the model of its numbers, and the array stays as it was."""
    X, y = table(1, rows=30_001, width=43)
    wide = np.repeat(X, 2, axis=1)
    for given in X, np.asfortranarray(X), wide[:, ::2], wide[:, :43], X[::-1], X.astype("f4"), X.astype(">f8"), (100 * X).astype(int):
        before = given.copy()
        given.flags.writeable = False
        same = before.astype(float)
        kept = np.flatnonzero(np.diff(same, axis=1, prepend=np.nan).any(0))
        found = gossip.fit(given, y, EXACT).predict(given)
        assert np.allclose(found, least_squares(same[:, kept], y), atol=1e-6), (given.dtype, given.strides)
        assert np.array_equal(given, before)
    assert os.listdir() == [] and children() == []


def further_columns():
    """A column of y that is no target is a feature beside those of X."""
    X, y = table(1, rows=140_000, width=9)
    model = gossip.fit(X[:, :8].copy(), np.c_[X[:, 8], y], {**EXACT, "problem.target": "y2"})
    assert np.allclose(model.predict(X), least_squares(X, y), atol=1e-6)


def flat_valley():
    """The only sign of z is the tiny difference between two columns of a wide table."""
    random = np.random.default_rng(1)
    X, z = random.normal(size=(6000, 600)), random.normal(size=6000)
    X[:, 1] = X[:, 0] + 1e-4 * z
    y = X[:, 2] + z + random.normal(size=6000) / 2
    found = gossip.fit(X, y, {"problem.l2": 1e-12}).predict(X)
    assert np.mean((found - y) ** 2) < 1.01 * np.mean((least_squares(X, y) - y) ** 2)


def holds_nothing():
    assert is_right(0)
    before = len(os.listdir("/proc/self/fd"))
    X, y = table(1)
    models = [pickle.loads(pickle.dumps(gossip.fit(X, k * y, EXACT))) for k in range(1, 30)]
    for k, model in enumerate(models, 1):
        assert np.allclose(model.predict(X), k * least_squares(X, y), atol=1e-6)
    # The runtime keeps a few of its own libraries open, however many models there are.
    assert len(os.listdir("/proc/self/fd")) < before + len(models) / 2
    assert os.listdir() == [] and children() == []


def threads():
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        assert all(pool.map(is_right, range(24)))


def forks():
    """A child fits, predicts with its parent's model, and ends as any Python does."""
    X, y = table(1)
    model = gossip.fit(X, y, EXACT)
    for seed in range(2):
        if (child := os.fork()) == 0:
            sys.exit(0 if is_right(seed) and np.allclose(model.predict(X), least_squares(X, y), atol=1e-7) else 1)
        assert os.waitpid(child, 0)[1] == 0
    assert is_right(3)


def interrupted():
    """Only the signal can end this fit, and its thread must end too."""
    assert is_right(0)
    threading.Timer(1, os.kill, [os.getpid(), signal.SIGINT]).start()
    try:
        gossip.fit(*table(1), ENDLESS)
    except KeyboardInterrupt:
        for thread in threading.enumerate():
            if thread is not threading.main_thread():
                thread.join()
        assert is_right(2)
    else:
        raise AssertionError("the fit has ended")


def interrupted_in_a_mapping():
    """Its owner closes the mapping as soon as the fit has raised."""
    assert is_right(0)
    X, y = table(1, rows=40_000, width=400)
    threading.Timer(1, os.kill, [os.getpid(), signal.SIGINT]).start()
    with contextlib.suppress(KeyboardInterrupt), mmap.mmap(-1, X.nbytes) as memory:
        mapped = np.ndarray(X.shape, buffer=memory)
        mapped[:] = X
        while True:
            gossip.fit(mapped, y, {"method": "newton"})
    assert is_right(2)


def limited():
    """Batch systems limit the virtual memory, of which .NET would reserve 256 GB."""
    resource.setrlimit(resource.RLIMIT_AS, (4 << 30, 4 << 30))
    assert is_right(1)
    assert np.ones(1 << 26).sum() == 1 << 26


def beside_torch():
    import torch

    assert is_right(1)
    assert torch.ones(64, 64).mm(torch.ones(64, 64)).sum() == 64**3
    assert is_right(2)


def bad_inputs():
    X, y = table(1)
    infinite = X.copy()
    infinite[7, 2] = np.inf
    for rows, targets in (infinite, y), (X[:0], y[:0]), (X[:, :0], y), (X, y[1:]), (X * 1j, y), (X, np.full(len(y), np.nan)), (None, y):
        try:
            gossip.fit(rows, targets, EXACT)
        except gossip.Error as error:
            assert "unexpected" not in str(error), error
        else:
            raise AssertionError(f"{rows!r} was taken")
    assert is_right(2)


def other_methods():
    """Methods with nodes, and test rows, take the caller's memory as they take a file."""
    X, y = table(1, rows=400)
    exact = least_squares(X, y)
    keys = {**EXACT, "problem.l2": 1e-9}
    for more in {"method": "dadao", "graph": "ring:4"}, {"method": "async-fedavg", "clients": 4}, {"problem.test": (X[:50], y[:50])}:
        in_memory = gossip.fit(X, y, {**keys, **more}).predict(X)
        assert np.mean((in_memory - y) ** 2) < 1.05 * np.mean((exact - y) ** 2), more
        assert np.allclose(gossip.fit(X, y, {**keys, **more}, out="kept", replace=True).predict(X), in_memory, atol=1e-6), more


def killed():
    """The worker of a forked child ends with that child."""
    script = """if 1:
        import os, threading, time, guest, gossip
        assert guest.is_right(0)
        if os.fork() == 0:
            assert guest.is_right(1)
            threading.Thread(target=gossip.fit, args=(*guest.table(1), guest.ENDLESS)).start()
            print(os.getpid(), *guest.children(), flush=True)
            time.sleep(1)
            os.kill(os.getpid(), 9)
        os.wait()
    """
    os.mkdir("tmp")
    variables = {**os.environ, "TMPDIR": os.path.abspath("tmp"), "PYTHONPATH": f"{os.environ['PYTHONPATH']}:{Path(__file__).parent}"}
    # The worker shares the pipe of errors, so this call returns only when it has ended.
    ended = subprocess.run([sys.executable, "-B", "-c", script], env=variables, capture_output=True, text=True, check=True)
    assert len(ended.stdout.split()) == 2 and "Error" not in ended.stderr, ended
    assert [path for path in Path().rglob("*") if path.is_file()] == []


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    globals()[sys.argv[1]]()
