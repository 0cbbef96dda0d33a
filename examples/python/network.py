"""A small convolutional network in PyTorch, for handwritten digits."""
import numpy as np, torch, gossip
from torch import nn
from torch.utils.data import DataLoader, TensorDataset

torch.manual_seed(gossip.seed)    # all processes start from the same parameters
module = nn.Sequential(
    nn.Conv2d(1, 16, 3, padding=1), nn.ReLU(), nn.MaxPool2d(2),
    nn.Conv2d(16, 32, 3, padding=1), nn.ReLU(), nn.MaxPool2d(2),
    nn.Flatten(), nn.Linear(128, 64), nn.ReLU(), nn.Linear(64, 10))

rows = np.loadtxt("../data/digits.csv", delimiter=",", skiprows=1, encoding="utf-8")
images, digits = torch.tensor(rows[:, :64] / 16, dtype=torch.float32).view(-1, 1, 8, 8), torch.tensor(rows[:, 64], dtype=torch.long)

gossip.serve(gossip.from_torch(module, nn.functional.cross_entropy, DataLoader(TensorDataset(images, digits), batch_size=16)))
