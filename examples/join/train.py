"""An ordinary PyTorch loop that trains with its peers: gossip launch --processes 4 examples/join/train.py"""

import os
from pathlib import Path

import gossip
import numpy
import torch
from torch import nn

STEPS = 600

# Each copy keeps its own share of the digits. On separate machines, each would read its own file.
table = numpy.loadtxt(Path(__file__).parents[1] / "data" / "digits.csv", delimiter=",", skiprows=1, encoding="utf-8")
rows = torch.tensor(table, dtype=torch.float32)
test, own = rows[:300], rows[300:][int(os.environ.get("GOSSIP_REPLICA", 0)) :: int(os.environ.get("GOSSIP_REPLICAS", 1))]

model = nn.Sequential(nn.Linear(64, 128), nn.BatchNorm1d(128), nn.ReLU(), nn.Dropout(0.1), nn.Linear(128, 10))
optimizer = torch.optim.AdamW(model.parameters(), lr=3e-3)

with gossip.join(model, optimizer) as peer:
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda _: max(0, 1 - peer.steps / STEPS))
    while peer.steps < STEPS:
        batch = own[torch.randint(len(own), (32,))]
        optimizer.zero_grad()
        nn.functional.cross_entropy(model(batch[:, :-1] / 16), batch[:, -1].long()).backward()
        optimizer.step()
        scheduler.step()

model.eval()
accuracy = (model(test[:, :-1] / 16).argmax(1) == test[:, -1]).float().mean().item()
print(f"test accuracy {accuracy:.3f}; H = {peer.every:.1f}, {peer.bytes_sent / 1e6:.1f} MB sent")
