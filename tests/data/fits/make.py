"""Writes patients.csv, a generated table, and reference.json, its fits by statsmodels and scikit-learn.

Run it in this folder: python3 make.py
"""

import json

import numpy as np
import pandas as pd
import sklearn
import statsmodels
import statsmodels.api as sm
import statsmodels.formula.api as smf
from sklearn import linear_model, svm

ROWS = 400
RIGHT = "age + dose + C(ward) + smoker"


def table():
    rng = np.random.default_rng(1)
    age = rng.normal(60, 12, ROWS).round()
    dose = (rng.lognormal(5, 0.5, ROWS) + age).round(1)
    ward = rng.choice(["east", "north", "west"], ROWS, p=[0.5, 0.3, 0.2])
    smoker = (rng.random(ROWS) < 0.3) * 1
    log_years = np.log(rng.uniform(0.5, 4, ROWS)).round(3)
    t = 0.04 * (age - 60) - 0.003 * (dose - 220) + 0.6 * (ward == "north") + 0.8 * smoker - 0.4
    scores = np.c_[0 * t, t, -0.5 * t] + rng.gumbel(size=(ROWS, 3))
    return pd.DataFrame(
        {
            "age": age,
            "dose": dose,
            "ward": ward,
            "smoker": smoker,
            "log_years": log_years,
            "weight": rng.integers(1, 5, ROWS),
            "sick": (rng.random(ROWS) < 1 / (1 + np.exp(-t))) * 1,
            "visits": rng.poisson(np.exp(0.5 * t + log_years)),
            "pressure": (120 + 10 * t + rng.standard_t(3, ROWS) * (4 + 4 * smoker)).round(1),
            "stage": np.array(["a", "b", "c"])[scores.argmax(1)],
        }
    )


def named(values):
    """The names of patsy as those of Gossip."""
    return {name.replace("C(ward)[T.", "ward=").replace("]", "").replace("Intercept", "(Intercept)"): v for name, v in values.items()}


def glm(data, target, family, cov_type="nonrobust", **columns):
    model = smf.glm(f"{target} ~ {RIGHT}", data, family=family, **{key: data[name] for key, name in columns.items()})
    fit = model.fit(tol=1e-13, cov_type=cov_type, use_t=target == "pressure" and cov_type == "nonrobust")
    low, high = fit.conf_int().T.values
    found = {"coefficients": fit.params, "errors": fit.bse, "p": fit.pvalues}
    found |= {"low": pd.Series(low, fit.params.index), "high": pd.Series(high, fit.params.index)}
    return {key: named(values) for key, values in found.items()} | {"deviance": fit.deviance, "null": fit.null_deviance, "aic": fit.aic}


def multinomial(data):
    fit = smf.mnlogit(f"code ~ {RIGHT}", data.assign(code=data.stage.map({"a": 0, "b": 1, "c": 2}))).fit(disp=0)

    def flat(values):
        return {f"{name} for {stage}": v for stage, column in zip("bc", values, strict=True) for name, v in named(values[column]).items()}

    return {"coefficients": flat(fit.params), "errors": flat(fit.bse), "deviance": -2 * fit.llf, "null": -2 * fit.llnull, "aic": fit.aic}


def penalised(data, target, model):
    """A fit of standardised features, in the units of the file."""
    features = pd.get_dummies(data[["age", "dose", "ward", "smoker"]], prefix_sep="=").drop(columns="ward=east").astype(float)
    mean, deviation = features.mean(), features.std(ddof=0)
    model.fit((features - mean) / deviation, data[target])
    coefficients = np.ravel(model.coef_) / deviation
    return {"coefficients": {"(Intercept)": float(np.ravel(model.intercept_)[0] - coefficients @ mean), **coefficients.to_dict()}}


def huber(data):
    """Huber's M-estimate with the scale fixed at 1."""
    model = smf.rlm(f"pressure ~ {RIGHT}", data, M=sm.robust.norms.HuberT(t=3))
    model._estimate_scale = lambda *_: 1.0
    return {"coefficients": named(model.fit(tol=1e-14, maxiter=1000, conv="coefs").params)}


def references(data):
    binomial, poisson, gaussian = sm.families.Binomial(), sm.families.Poisson(), sm.families.Gaussian()
    exact = {"tol": 1e-13, "max_iter": 1_000_000}
    return {
        "made_by": f"statsmodels {statsmodels.__version__}, scikit-learn {sklearn.__version__}",
        "logistic": glm(data, "sick", binomial),
        "logistic-weights-sandwich": glm(data, "sick", binomial, "HC0", var_weights="weight"),
        "poisson-offset": glm(data, "visits", poisson, offset="log_years"),
        "poisson-offset-weights": glm(data, "visits", poisson, offset="log_years", var_weights="weight"),
        "poisson-sandwich": glm(data, "visits", poisson, "HC0"),
        "gaussian": glm(data, "pressure", gaussian),
        "gaussian-weights": glm(data, "pressure", gaussian, var_weights="weight"),
        "gaussian-sandwich": glm(data, "pressure", gaussian, "HC0"),
        "multinomial": multinomial(data),
        "huber": huber(data),
        "ridge-logistic": penalised(data, "sick", linear_model.LogisticRegression(C=0.05, solver="newton-cholesky", **exact)),
        "lasso-logistic": penalised(
            data, "sick", linear_model.LogisticRegression(C=0.05, l1_ratio=1, solver="saga", random_state=0, **exact)
        ),
        "lasso": penalised(data, "pressure", linear_model.Lasso(alpha=1, **exact)),
        "elastic-net": penalised(data, "pressure", linear_model.ElasticNet(alpha=1, l1_ratio=0.7, **exact)),
        "nonnegative": penalised(data, "pressure", linear_model.LinearRegression(positive=True)),
        "squared-hinge": penalised(data, "sick", svm.LinearSVC(C=0.05, dual=False, **exact)),
    }


if __name__ == "__main__":
    table().to_csv("patients.csv", index=False)
    with open("reference.json", "w") as file:
        json.dump(references(pd.read_csv("patients.csv")), file, indent=1)
        file.write("\n")
