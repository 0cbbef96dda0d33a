"""Writes relu.csv: the least loss of any two-layer ReLU network on five rows. SciPy solves the dual over a fine grid of unit directions, without patterns or gates."""
import numpy as np
from scipy.optimize import minimize

X, y = np.array([[1, 0], [1.6, 1.2], [0.3, 1], [-0.5, 1.5], [0.8, -0.6]]), np.array([1, -1, 2, 0.5, -0.5])
kinks = np.arctan2(X[:, 0], -X[:, 1])
angles = np.concatenate([np.linspace(0, 2 * np.pi, 4000), kinks, kinks + np.pi])
units = np.maximum(0, np.stack([np.cos(angles), np.sin(angles)], 1) @ X.T)
units = np.concatenate([units, -units])
with open("relu.csv", "w") as to:
    print("# min mean (network - y)^2 + (l2/2)|weights|^2 over networks of any width, on the rows of relu.py\nl2,loss", file=to)
    for l2 in (0.02, 0.2):
        best = minimize(lambda z: len(y) / 4 * z @ z - z @ y, np.zeros(len(y)), jac=lambda z: len(y) / 2 * z - y, method="SLSQP", options={"ftol": 1e-14},
                        constraints={"type": "ineq", "fun": lambda z: l2 - units @ z, "jac": lambda z: -units})
        print(f"{l2},{-best.fun:.9f}", file=to)
