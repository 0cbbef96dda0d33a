"""One layer of attention, f(X) = v·Xᵀ softmax(X W z), with logistic loss (Tarzanagh, Li, Thrampoulidis and Oymak, 2023).

Only W is trained. attention.csv has eight sequences of four tokens; z is the first token, and v reads the first coordinate.
The gradient vanishes exponentially in |W|. So the step of round t is multiplied by exp(growth · t); growth is the argument.
"""
import os, sys, numpy as np, gossip

growth = float(sys.argv[1])
rows = np.loadtxt(os.path.join(os.path.dirname(__file__), "attention.csv"), delimiter=",", skiprows=1, encoding="utf-8")
labels, tokens = rows[::4, 1], rows[:, 2:].reshape(8, 4, -1)
scores = labels[:, None] * tokens[:, :, 0]


def largest_margin():
    """The least |W| with (best token − other token)ᵀ W z ≥ 1 in all sequences, by ascent in one multiplier after another."""
    normals = [np.outer(x[s.argmax()] - x[t], x[0]) for x, s in zip(tokens, scores) for t in range(4) if t != s.argmax()]
    w, multipliers = np.zeros_like(normals[0]), np.zeros(len(normals))
    for _ in range(300):
        for k, normal in enumerate(normals):
            step = max(-multipliers[k], (1 - np.vdot(normal, w)) / np.vdot(normal, normal))
            multipliers[k] += step
            w += step * normal
    return w


svm = largest_margin()    # only to measure against: no gradient knows it


class Attention:
    def __init__(self, node):
        self.x, self.scores = tokens[node::gossip.nodes], scores[node::gossip.nodes]

    def start(self):
        return np.zeros_like(svm)

    def attend(self, w):
        logits = np.einsum("itd,id->it", self.x, self.x[:, 0] @ w.T)
        s = np.exp(logits - logits.max(1, keepdims=True))
        s /= s.sum(1, keepdims=True)
        return s, (s * self.scores).sum(1, keepdims=True)

    def gradient(self, w, draw):
        s, margin = self.attend(w)
        gaps = self.scores.max(1, keepdims=True) - self.scores    # exact where s rounds to 1
        slopes = s * (gaps - (s * gaps).sum(1, keepdims=True)) / (1 + np.exp(margin))
        return np.exp(growth * draw) * np.einsum("it,itd->di", slopes, self.x) @ self.x[:, 0] / len(s)

    def measure(self, w):
        norm = np.linalg.norm(w)
        cosine = np.vdot(w, svm) / (norm * np.linalg.norm(svm)) if norm > 0 else np.nan
        return {"loss": np.mean(np.log1p(np.exp(-self.attend(w)[1]))), "norm": norm, "degrees_from_svm": np.degrees(np.arccos(cosine))}

    def save(self, w, folder):
        np.savetxt(f"{folder}/weights.csv", w, delimiter=",", header="W", encoding="utf-8")


gossip.serve(Attention)
