"""An ordinary PyTorch loop in a pool. Each machine runs: python3 examples/pool/loop.py /shared/loop"""

import sys
from pathlib import Path

import gossip
import numpy
import torch
from torch import nn

STEPS = 8000
"""The steps of the whole job, however many machines take them."""

# Every machine reads all digits. The first 300 are left for testing.
table = numpy.loadtxt(Path(__file__).parents[1] / "data" / "digits.csv", delimiter=",", skiprows=1, encoding="utf-8")
rows = torch.tensor(table, dtype=torch.float32)
test, training = rows[:300], rows[300:]

model = nn.Sequential(nn.Linear(64, 128), nn.BatchNorm1d(128), nn.ReLU(), nn.Dropout(0.1), nn.Linear(128, 10))
optimizer = torch.optim.AdamW(model.parameters(), lr=3e-3)

with gossip.join(model, optimizer, folder=sys.argv[1]) as peer:
    print("the job is over" if peer.is_over else f"training from step {peer.steps}", flush=True)
    torch.seed()  # Each machine draws batches of its own.
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda _: max(0, 1 - peer.steps / STEPS))
    while peer.steps < STEPS:
        batch = training[torch.randint(len(training), (32,))]
        optimizer.zero_grad()
        nn.functional.cross_entropy(model(batch[:, :-1]), batch[:, -1].long()).backward()
        optimizer.step()
        scheduler.step()

torch.save(model.state_dict(), "model.pt")
model.eval()
accuracy = (model(test[:, :-1]).argmax(1) == test[:, -1]).float().mean().item()
print(f"test accuracy {accuracy:.4f} after {peer.steps} steps")
