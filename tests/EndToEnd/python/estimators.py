"""Checks gossip.Classifier and gossip.Regressor, and the meaning of inputs. Usage: estimators.py CHECK

The references are scikit-learn's own checks and models.
"""

import json
import sys
import warnings
from pathlib import Path

import gossip
import numpy as np
import pandas as pd
import scipy.sparse
from sklearn import linear_model, model_selection, pipeline, preprocessing
from sklearn.utils.estimator_checks import check_estimator

NO_REPETITIONS = "each row counts once in the scales of the columns, and in the choice of a short table's penalty"
EXCEPTIONS = {f"check_sample_weight_equivalence_on_{kind}_data": NO_REPETITIONS for kind in ("dense", "sparse")}


def table(seed, rows=400, width=6):
    random = np.random.default_rng(seed)
    X = random.normal(size=(rows, width)) * random.uniform(0.5, 4, width) + random.normal(size=width)
    return X, (X - X.mean(0)) @ random.normal(size=width) / 3 + random.logistic(size=rows), random.uniform(0, 3, rows)


def refusal(call, *arguments):
    try:
        call(*arguments)
    except gossip.Error as error:
        return str(error)
    raise AssertionError("nothing was refused")


def conventions():
    for estimator in gossip.Classifier(), gossip.Regressor():
        results = check_estimator(estimator, expected_failed_checks=EXCEPTIONS, on_fail=None, on_skip=None)
        failed = {each["check_name"]: str(each["exception"])[:400] for each in results if each["status"] == "failed"}
        assert len(results) > 50 and not failed, failed


def weights():
    X, score, weight = table(1)
    for rows in X, scipy.sparse.csr_matrix(X):
        own, peer = gossip.Regressor(0).fit(rows, score, weight), linear_model.LinearRegression().fit(X, score, weight)
        assert np.allclose(own.coef_, peer.coef_, atol=1e-8) and np.isclose(own.intercept_, peer.intercept_)
        for labels in np.where(score > 1, "up", "down"), np.digitize(score, [-1, 2]) * 10:
            for of_classes in None, "balanced", {labels[0]: 5}:
                own = gossip.Classifier(0, class_weight=of_classes).fit(rows, labels, weight)
                peer = linear_model.LogisticRegression(C=np.inf, class_weight=of_classes, tol=1e-10, max_iter=10_000).fit(X, labels, weight)
                assert np.allclose(own.predict_proba(rows), peer.predict_proba(X), atol=1e-4), of_classes
                assert own.predict(rows).tolist() == peer.predict(X).tolist()
                assert np.allclose(own.decision_function(rows), (X @ own.coef_.T + own.intercept_).squeeze())


def without_weight():
    """Such rows have no effect, even with wild cells and a class of their own."""
    X, score, weight = table(5)
    X[::7, 2] = np.nan
    wild, weight[:3] = X.copy(), 0
    wild[:3] = -9999
    labels = np.r_[[1] * 3, 2 * np.digitize(score[3:], [-1, 2])]
    for make, y, ask in (gossip.Regressor, score, "predict"), (gossip.Classifier, labels, "predict_proba"):
        own, without = make().fit(wild, y, weight), make().fit(X[3:], y[3:], weight[3:])
        assert np.allclose(getattr(own, ask)(X), getattr(without, ask)(X), atol=1e-6), ask


def search():
    X, score, _ = table(2)
    steps = pipeline.make_pipeline(preprocessing.PolynomialFeatures(2, include_bias=False), gossip.Classifier())
    grid = {"classifier__l2": [1e-3, 0.1, 1e3]}
    alone, both = (model_selection.GridSearchCV(steps, grid, scoring="neg_log_loss", n_jobs=jobs).fit(X, score > 0) for jobs in (1, 2))
    assert alone.cv_results_["mean_test_score"].tolist() == both.cv_results_["mean_test_score"].tolist()
    assert both.best_params_["classifier__l2"] < 1
    on_graph = gossip.Classifier(0.1, method="dadao", graph="ring:5").fit(X, score > 0)
    assert np.allclose(on_graph.predict_proba(X), gossip.Classifier(0.1).fit(X, score > 0).predict_proba(X), atol=0.01)


def long_tables():
    """The Hessian of a sample leads to the optimum of all rows, also where the sample misses the only rows of a column."""
    X, score, _ = table(3, rows=50_000, width=50)
    rare = X.copy()
    rare[:, 0] = np.arange(len(X)) % 10_000 == 1
    exact = {"purpose": "predictions", "method": {"name": "newton", "standard-errors": "sandwich", "tolerance": 1e-8}}
    for rows in X, rare, X[np.argsort(score)]:
        for loss, y in ("least-squares", score), ("logistic", score > 0), ("poisson", np.floor(np.exp(score / 4))), ("huber", score):
            own, best = (
                gossip.Regressor(loss=loss, set=keys) if loss != "logistic" else gossip.Classifier(set=keys) for keys in ({}, exact)
            )
            # A standard error of these coefficients is about 0.005, and that of the rare one about 1.
            apart = np.abs(own.fit(rows, y).coef_ - best.fit(rows, y).coef_) * rows.std(0)
            assert apart.max() < 2e-4, (loss, apart.max())


def common_words():
    """Together they repeat the intercept. Without their centring, this fit takes about forty passes."""
    random = np.random.default_rng(7)
    words = (8000 ** random.random(8000 * 40)).astype(int) - 1
    X = preprocessing.normalize(scipy.sparse.csr_matrix((np.ones(len(words)), (np.arange(len(words)) // 40, words))))
    y = (4 * X @ random.normal(size=(X.shape[1], 8)) + random.gumbel(size=(8000, 8))).argmax(1)
    model = gossip.fit(X, y, {"problem.loss": "softmax"}, out="kept")
    peer = linear_model.LogisticRegression(solver="newton-cg", tol=1e-8).fit(X, y)
    assert np.abs(model.predict_proba(X) - peer.predict_proba(X)).mean() < 1e-3
    assert json.loads(Path("kept/run/summary.json").read_text())["fit"]["passes"] <= 20


def meanings():
    X, score, _ = table(4)
    hidden = np.arange(len(X))[:, None] % 7 == np.arange(6)
    masked, with_gaps = np.ma.masked_array(np.where(hidden, 1e6, X), hidden), np.where(hidden, np.nan, X)
    assert gossip.fit(masked, score).predict(masked).tolist() == gossip.fit(with_gaps, score).predict(with_gaps).tolist()
    frame, y = pd.DataFrame(X, columns=list("abcdef")), pd.Series(score)
    for fit in gossip.fit, gossip.Regressor().fit:
        assert "index" in refusal(fit, frame, y.sort_values())
    assert "'a'" in refusal(gossip.fit, frame.set_axis(list("abcdea"), axis=1), y)
    spelt = frame.assign(b=frame.b.round(3).astype(str).mask(frame.index == 150, "<0.1"))
    assert "151: found '<0.1' in column b" in refusal(gossip.fit, spelt, y)
    assert gossip.fit(spelt, y, {"problem.drop": ["b"]}).score(spelt, y) > 0
    ring = np.roll(np.eye(5), 1, 0) + np.roll(np.eye(5), -1, 0)
    for graph in ring, ring.astype(int), ring.astype(bool), scipy.sparse.csr_matrix(ring):
        assert len(gossip.plan(graph).edges) == 5, graph
    assert "connected" in refusal(gossip.plan, np.pad(ring, (0, 1)))


warnings.simplefilter("ignore")
globals()[sys.argv[1]]()
