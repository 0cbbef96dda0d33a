"""The rule of docs/methods/federated.md on least squares, with every mean computed anew: latest_models.py ROWS EVENTS CORRECTION

It replays the order of a run's updates, and prints the model after each of them.
"""

import csv
import sys

import numpy as np

STEPS, STEP_SIZE, SERVER_STEP_SIZE = 3, 0.05, 0.8
rows = np.loadtxt(sys.argv[1], delimiter=",", skiprows=1)
sites, features, targets = rows[:, 0].astype(int), rows[:, 1:-1], rows[:, -1]
p = np.bincount(sites) / len(sites)
y, v, d, controls, handed_x, handed_mean, handed_control = np.zeros((7, len(p), features.shape[1]))
born, handed_at, longest = np.zeros((3, len(p)))
shares, stretches = np.ones((2, len(p)))
x = handed_x[0].copy()
with open(sys.argv[2]) as events:
    order = [int(event["client"]) for event in csv.DictReader(events)]

for n, i in enumerate(order, 1):
    a, b = features[sites == i], targets[sites == i]
    local, gradients = handed_x[i], []
    for _ in range(STEPS):
        gradients.append(2 * a.T @ (a @ local - b) / len(b))
        local = local - STEP_SIZE * (gradients[-1] + handed_control[i] - controls[i])
    if sys.argv[3] == "scaffold":
        controls[i] = np.mean(gradients, 0)
    difference = SERVER_STEP_SIZE * (local - handed_x[i])
    longest[i] = max(longest[i], n - handed_at[i])
    speed = len(p) / (n - handed_at[i])
    if d[i].any():
        way = np.linalg.norm(difference - d[i] / stretches[i]) / np.linalg.norm(handed_x[i] - (y[i] - d[i]))
        shares[i], stretches[i] = 1, max(1, min(1 / (1.5 * speed), 0.5 / way))
    else:
        moved = np.linalg.norm(x - handed_x[i])
        gain = max(0.01, np.linalg.norm(difference) / (30 * moved)) if moved else 1
        shares[i] = min(1, max(shares[i] + gain, speed))
    d[i] = stretches[i] * difference
    y[i] = handed_x[i] + d[i]
    v[i] = y[i] - handed_mean[i]
    born[i] = handed_at[i]
    handed_at[i] = n
    shares[n - handed_at > np.where(longest > 0, 10 * np.maximum(longest, len(p)), 3 * len(p))] = 0
    w = p * shares / stretches / (p @ (shares / stretches))
    ages = n - born
    caps = 1.5 * (w @ ages) / np.maximum(shares / stretches, 1e-9)
    beta = 0.9 * w @ np.minimum(ages, caps) / (w @ ages) if (w @ v) @ (w @ d) >= 0 else 0
    x = w @ y + beta * w @ v
    handed_x[i], handed_mean[i], handed_control[i] = x, w @ y, p @ controls
    print(*x, sep=",")
