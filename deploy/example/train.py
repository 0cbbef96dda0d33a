"""A PyTorch loop as a Kubernetes job (deploy/README.md). It continues from its checkpoint, and saves the model in /out."""

import os
from pathlib import Path

import gossip
import numpy
import torch
from torch import nn

STEPS = 1000
SAVE_EVERY = 50

# The chart sets these variables. All pods share the folder of checkpoints.
replica, replicas = int(os.environ["GOSSIP_REPLICA"]), int(os.environ["GOSSIP_REPLICAS"])
device = "cuda" if "GOSSIP_DEVICE" in os.environ else "cpu"
checkpoint = Path(os.environ["GOSSIP_CHECKPOINT"], "checkpoint.pt")

# The first 300 digits are left for testing.
digits = numpy.loadtxt(Path(__file__).with_name("digits.csv"), delimiter=",", skiprows=1)
rows = torch.tensor(digits[300:][replica::replicas], dtype=torch.float32, device=device)

model = nn.Sequential(nn.Linear(64, 128), nn.ReLU(), nn.Linear(128, 10)).to(device)
optimizer = torch.optim.AdamW(model.parameters(), lr=3e-3)


def save(content: object, path: Path) -> None:
    """A pod may die at any moment, so the file appears only when it is whole."""
    unfinished = path.with_name(f".{path.name}.{replica}")
    torch.save(content, unfinished)
    unfinished.replace(path)


# `first` is the step at which these peers began. A pod that returns to running peers takes their weights and their count from there.
first = 0
if checkpoint.exists():
    saved = torch.load(checkpoint, map_location=device)
    model.load_state_dict(saved["model"])
    first = saved["step"]
    print(f"loaded the checkpoint of step {first}")

if first < STEPS:
    with gossip.join(model, optimizer) as peer:
        if peer.steps > 0 and first > 0:
            first = saved["first"]
        print(f"training from step {first + peer.steps}")
        due = peer.steps + SAVE_EVERY
        while first + peer.steps < STEPS:
            batch = rows[torch.randint(len(rows), (32,))]
            optimizer.zero_grad()
            nn.functional.cross_entropy(model(batch[:, :-1] / 16), batch[:, -1].long()).backward()
            optimizer.step()
            if replica == 0 and due <= peer.steps < STEPS - first:
                save({"model": model.state_dict(), "step": first + peer.steps, "first": first}, checkpoint)
                save(model.state_dict(), Path("/out/model.pt"))
                due += SAVE_EVERY
    # The peers have ended: a pod that starts again must not wait for them.
    save({"model": model.state_dict(), "step": STEPS, "first": first}, checkpoint)

save(model.state_dict(), Path("/out/model.pt"))
