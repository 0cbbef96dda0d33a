"""Writes the network of network.yaml as TorchScript."""

from pathlib import Path

import torch
from torch import nn

torch.manual_seed(0)
network = nn.Sequential(nn.Linear(64, 128), nn.BatchNorm1d(128), nn.ReLU(), nn.Dropout(0.1), nn.Linear(128, 10))
torch.jit.script(network).save(str(Path(__file__).with_name("module.pt")))
