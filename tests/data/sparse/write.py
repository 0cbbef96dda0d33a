"""Writes the sparse matrices of this folder with SciPy, and scikit-learn's fit of rows.svm. Run it here."""

import numpy as np
from scipy import sparse
from sklearn.datasets import dump_svmlight_file
from sklearn.linear_model import LogisticRegression
from sklearn.preprocessing import StandardScaler

rng = np.random.default_rng(1)
rows = sparse.random(120, 400, density=0.02, random_state=1, format="lil")
rows[0, 399] = 1
rows = rows.tocsr()
rows.data = (rows.data + 0.5).round(2)
labels = (rows @ rng.normal(size=400) + rng.normal(size=120) > 0).astype(int)
dump_svmlight_file(rows, labels, "rows.svm", zero_based=False)
sparse.save_npz("X.npz", rows)
np.save("y.npy", labels)
with_target = sparse.hstack([rows, labels[:, None]])
sparse.save_npz("csc.npz", with_target.tocsc())
entries = with_target.tocoo()
twice = (np.tile(entries.data / 2, 2), (np.tile(entries.row, 2), np.tile(entries.col, 2)))
sparse.save_npz("coo.npz", sparse.coo_matrix(twice, shape=entries.shape))

# l2 = 0.1 on scaled, uncentred columns and a column of ones; the coefficients are in the units of the file.
scaler = StandardScaler(with_mean=False).fit(rows)
design = sparse.hstack([scaler.transform(rows), np.ones((120, 1))])
fit = LogisticRegression(C=1 / (0.1 * 120), fit_intercept=False, solver="newton-cholesky", tol=1e-13).fit(design, labels)
np.savetxt("fit.txt", fit.coef_[0] / np.append(scaler.scale_, 1), fmt="%.9g")
