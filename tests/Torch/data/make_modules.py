"""Writes the TorchScript files of the tests (PyTorch 1.13 or newer): python3 make_modules.py"""
import torch


class Mlp(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.first = torch.nn.Linear(64, 6)
        self.second = torch.nn.Linear(6, 3)

    def forward(self, x):
        return self.second(torch.tanh(self.first(x)))


class Pair(Mlp):
    def forward(self, x):
        return self.second(torch.tanh(self.first(x))), x


class Huber(torch.nn.Module):
    """Returns the loss of each row, for one target."""
    def __init__(self):
        super().__init__()
        self.line = torch.nn.Linear(5, 1)

    def forward(self, x, y):
        return torch.nn.functional.huber_loss(self.line(x).squeeze(1), y, reduction="none")


class Normed(torch.nn.Module):
    """Has BatchNorm and dropout."""
    def __init__(self):
        super().__init__()
        self.first = torch.nn.Linear(64, 40)
        self.norm = torch.nn.BatchNorm1d(40)
        self.dropout = torch.nn.Dropout(0.2)
        self.second = torch.nn.Linear(40, 3)

    def forward(self, x):
        return self.second(self.dropout(torch.relu(self.norm(self.first(x)))))


torch.manual_seed(1)
torch.jit.script(Mlp()).save("mlp.pt")
torch.jit.freeze(torch.jit.script(Mlp()).eval()).save("frozen.pt")
torch.jit.script(Pair()).save("pair.pt")
torch.jit.script(Huber()).save("huber.pt")
torch.jit.script(Normed()).save("normed.pt")
torch.jit.trace(Normed().eval(), torch.zeros(2, 64)).save("traced.pt")
