"""The estimators of scikit-learn over `gossip.fit`. Their class names the task, so nothing guesses it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import numpy as np
from sklearn.base import BaseEstimator, ClassifierMixin, RegressorMixin
from sklearn.utils.class_weight import compute_class_weight
from sklearn.utils.multiclass import check_classification_targets
from sklearn.utils.validation import check_array, check_consistent_length, check_is_fitted, column_or_1d, validate_data

from ._columns import is_frame, require_same_order, unmasked
from ._command import Error
from ._fit import flat, train
from ._model import OUTPUTS


class Refusal(Error, ValueError):
    """scikit-learn's tools expect a ValueError of bad input."""


@contextmanager
def as_refusal() -> Iterator[None]:
    try:
        yield
    except Error as error:
        raise Refusal(str(error)) from None


class Linear(BaseEstimator):  # type: ignore[misc]
    """What both estimators share."""

    l2: float | None
    method: Any
    graph: Any
    set: Mapping[str, Any] | None

    @property
    def coef_names_(self) -> Any:
        """The feature of each coefficient: a column, or `column=text` for a level."""
        return np.array(list(self._terms()[0]["coefficients"]), object)

    def __sklearn_tags__(self) -> Any:
        tags = super().__sklearn_tags__()
        tags.input_tags.allow_nan = tags.input_tags.sparse = tags.input_tags.string = True
        return tags

    def _terms(self) -> Any:
        check_is_fitted(self, "model_")
        model = json.loads(self.model_._files["model.json"])
        if "outputs" not in model or "units" in model:
            raise AttributeError("only a linear model has coefficients")
        return model["outputs"]

    def _coefficients(self) -> Any:
        return np.array([list(term["coefficients"].values()) for term in self._terms()], float)

    def _intercepts(self) -> Any:
        return np.array([term["intercept"] for term in self._terms()], float)

    def _rows(self, X: Any, is_training: bool = False) -> Any:
        """Frames keep their types. Infinite numbers are left to the library, which finds them without a pass of their own."""
        if not is_training:
            check_is_fitted(self, "model_")
        if not is_frame(X):
            X = unmasked(X)
            X = np.array(X, object) if isinstance(X, (list, tuple)) and np.asarray(X).dtype.kind in "US" else X
            X = check_array(X, accept_sparse=True, dtype=None, ensure_all_finite=False, ensure_min_samples=2 if is_training else 1)
        return validate_data(self, X, reset=is_training, skip_check_array=True)

    def _targets(self, X: Any, y: Any, weights: Any) -> tuple[Any, Any]:
        """The targets and the weights as arrays."""
        if y is None:
            raise Refusal(f"{type(self).__name__} requires y to be passed, but the target y is None")
        with as_refusal():
            require_same_order(X, y, "y")
            require_same_order(X, weights, "sample_weight")
        y = check_array(unmasked(y), ensure_2d=False, dtype=None, input_name="y")
        check_consistent_length(X, y)
        if weights is None:
            return y, None
        weights = np.full(len(y), weights) if np.isscalar(weights) else unmasked(weights)
        weights = check_array(weights, ensure_2d=False, dtype=float, input_name="sample_weight")
        if weights.shape != (len(y),) or weights.min() < 0 or not weights.any():
            raise Refusal(f"sample_weight: expected {len(y)} weights of 0 or more, of which not all are zero")
        return y, weights

    def _train(self, X: Any, y: Any, weights: Any, loss: str) -> None:
        own = {"method": self.method, "graph": self.graph, "problem.l2": self.l2}
        # Arrays of new rows go by position, so the model takes every column.
        keys = {"problem.loss": loss, "problem.drop": [], **{key: value for key, value in own.items() if value is not None}}
        with as_refusal():
            self.model_ = train(
                X, y, None if weights is None or np.all(weights == 1) else weights, {**keys, **flat(self.set or {})}, None, False
            )


class Classifier(ClassifierMixin, Linear):  # type: ignore[misc]
    """Logistic regression, or softmax for more than two classes, with the defaults of `gossip.fit`.

    `l2` is the penalty beside the mean loss. `class_weight` is "balanced", or a dict by label. `method` and `graph` are the keys of an
    experiment, and `set` has any others, such as {"problem.regulariser": {"l1": 0.01}}.
    """

    def __init__(
        self,
        l2: float | None = None,
        *,
        class_weight: Any = None,
        method: Any = None,
        graph: Any = None,
        set: Mapping[str, Any] | None = None,
    ) -> None:
        self.l2 = l2
        self.class_weight = class_weight
        self.method = method
        self.graph = graph
        self.set = set

    @property
    def coef_(self) -> Any:
        """A row for each class, or one for two classes, in the units of X."""
        return self._coefficients()

    @property
    def intercept_(self) -> Any:
        return self._intercepts()

    def fit(self, X: Any, y: Any, sample_weight: Any = None) -> Classifier:
        rows = self._rows(X, is_training=True)
        labels, weights = self._targets(X, y, sample_weight)
        labels = column_or_1d(labels, warn=True)
        check_classification_targets(labels)
        classes, codes = np.unique(labels, return_inverse=True)
        for key in {"problem.positive", "problem.classes", "problem.test"} & flat(self.set or {}).keys():
            raise Refusal(f"set: found {key}, expected none: the classes are those of y; gossip.fit takes this key")
        if self.class_weight is not None:
            of_classes = compute_class_weight(self.class_weight, classes=classes, y=labels, sample_weight=weights)
            weights = of_classes[codes] * (1 if weights is None else weights)
        if weights is not None:
            # Rows without weight are left out, and so is a class that has no others.
            is_present = np.bincount(codes, weights) > 0
            classes, codes = classes[is_present], np.maximum(np.cumsum(is_present) - 1, 0)[codes]
        if len(classes) < 2:
            raise Refusal(f"y: found only one class, {classes.tolist()}, expected two or more")
        self._train(rows, codes, weights, "logistic" if len(classes) == 2 else "softmax")
        self.classes_ = classes
        return self

    def predict(self, X: Any) -> Any:
        rows = self._rows(X)
        with as_refusal():
            codes = self.model_.predict(rows)
        if codes.dtype.kind != "i":
            raise Refusal("X: found rows that cannot be predicted, expected a usable value in each cell")
        return self.classes_[codes]

    def predict_proba(self, X: Any) -> Any:
        """The probabilities of `classes_` in each row."""
        rows = self._rows(X)
        with as_refusal():
            return self.model_.predict_proba(rows)

    def decision_function(self, X: Any) -> Any:
        """The score of each class. Of two classes, it is that of the second."""
        rows = self._rows(X)
        with as_refusal():
            scores = self.model_._ask(rows, OUTPUTS, self.model_._outputs)
        return scores if len(self.classes_) > 2 else scores[:, -1] - scores[:, :-1].sum(1)


class Regressor(RegressorMixin, Linear):  # type: ignore[misc]
    """Linear regression with the defaults of `gossip.fit`. The `loss` may also be "huber", "poisson" or another of numbers.

    `l2` is the penalty beside the mean loss. `method` and `graph` are the keys of an experiment, and `set` has any others, such as
    {"problem.regulariser": {"l1": 0.01}}.
    """

    def __init__(
        self,
        l2: float | None = None,
        *,
        loss: str = "least-squares",
        method: Any = None,
        graph: Any = None,
        set: Mapping[str, Any] | None = None,
    ) -> None:
        self.l2 = l2
        self.loss = loss
        self.method = method
        self.graph = graph
        self.set = set

    @property
    def coef_(self) -> Any:
        """A number for each feature, in the units of X; a row of them for each column of y."""
        found = self._coefficients()
        return found if self._has_columns else found[0]

    @property
    def intercept_(self) -> Any:
        found = self._intercepts()
        return found if self._has_columns else found[0]

    def fit(self, X: Any, y: Any, sample_weight: Any = None) -> Regressor:
        rows = self._rows(X, is_training=True)
        targets, weights = self._targets(X, y, sample_weight)
        has_several = targets.ndim == 2 and targets.shape[1] > 1 and self.loss == "least-squares"
        self._train(rows, targets.astype(float, copy=False), weights, "multi-output-least-squares" if has_several else self.loss)
        self._has_columns = targets.ndim == 2
        return self

    def predict(self, X: Any) -> Any:
        rows = self._rows(X)
        with as_refusal():
            found = self.model_.predict(rows)
        return found.reshape(len(found), -1) if self._has_columns else found

    def __sklearn_tags__(self) -> Any:
        tags = super().__sklearn_tags__()
        tags.target_tags.multi_output = self.loss == "least-squares"
        tags.target_tags.positive_only = self.loss == "poisson"
        return tags


Classifier.__module__ = Regressor.__module__ = "gossip"
