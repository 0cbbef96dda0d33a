"""A PyTorch loop in the chart's pool (deploy/README.md). Gossip keeps its snapshots, and the pods save the model in /out."""

import os
from pathlib import Path

import gossip
import numpy
import torch
from torch import nn

STEPS = 3000
"""The steps of the whole job, however many pods take them."""

# Every pod reads all digits. The first 300 are left for testing.
device = "cuda" if "GOSSIP_DEVICE" in os.environ else "cpu"
digits = numpy.loadtxt(Path(__file__).with_name("digits.csv"), delimiter=",", skiprows=1)
rows = torch.tensor(digits[300:], dtype=torch.float32, device=device)

model = nn.Sequential(nn.Linear(64, 128), nn.BatchNorm1d(128), nn.ReLU(), nn.Linear(128, 10)).to(device)
optimizer = torch.optim.AdamW(model.parameters(), lr=3e-3)

# The chart sets GOSSIP_FOLDER.
with gossip.join(model, optimizer) as peer:
    print(f"training from step {peer.steps}")
    torch.seed()
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda _: max(0, 1 - peer.steps / STEPS))
    while peer.steps < STEPS:
        batch = rows[torch.randint(len(rows), (32,))]
        optimizer.zero_grad()
        nn.functional.cross_entropy(model(batch[:, :-1]), batch[:, -1].long()).backward()
        optimizer.step()
        scheduler.step()

# All pods share /out, and the first that succeeds ends the others. So the file appears only when it is whole.
unfinished = Path("/out", f".{os.environ['GOSSIP_NAME']}.pt")
torch.save(model.state_dict(), unfinished)
unfinished.replace("/out/model.pt")
