"""Writes sklearn.csv and dispatch.csv: what scikit-learn and SciPy find for the data of the examples. Run it in this folder."""
import numpy as np
from scipy.optimize import minimize
from sklearn.linear_model import ElasticNet, Lasso, LinearRegression
from sklearn.preprocessing import scale

DATA = "../../../examples/data/"
exactly = dict(tol=1e-15, max_iter=1_000_000)
with open("sklearn.csv", "w") as out:
    print("data,change,intercept,coefficients", file=out)
    for name, alpha in ("diabetes", 1), ("breast_cancer", 0.02), ("digits", 0.1):
        rows = np.loadtxt(f"{DATA}{name}.csv", delimiter=",", skiprows=1)
        for change, model in ((f"regulariser.l1={2 * alpha}", Lasso(alpha, **exactly)), (f"regulariser.elastic-net={2 * alpha}", ElasticNet(alpha, **exactly)),
                              ("domain=nonnegative", LinearRegression(positive=True))):
            model.fit(scale(rows[:, :-1]), rows[:, -1])
            print(name, change, model.intercept_, " ".join(map(str, model.coef_)), sep=",", file=out)

# the primal problem, which has no price
grid = np.genfromtxt(DATA + "ieee30.csv", delimiter=",", names=True, dtype=None, encoding=None)
units = grid[grid["quadratic"] > 0]
a, b = units["quadratic"], units["linear"]
p = minimize(lambda p: (a * p + b) @ p, units["min"], jac=lambda p: 2 * a * p + b, method="SLSQP", bounds=list(zip(units["min"], units["max"])),
             constraints=dict(type="eq", fun=lambda p: p.sum() - grid["demand"].sum(), jac=np.ones_like), tol=1e-15).x
with open("dispatch.csv", "w") as out:
    print("node,output,marginal_cost", *(f"{node},{x},{cost}" for node, x, cost in zip(units["node"], p, 2 * a * p + b)), sep="\n", file=out)
