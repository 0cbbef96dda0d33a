"""Writes the TorchScript files of the tests of devices (PyTorch 1.13 to 2.13): python3 make_device_modules.py"""

import io
import zipfile

import torch


class Positions(torch.nn.Module):
    """Looks up an embedding by a buffer of integers."""

    def __init__(self) -> None:
        super().__init__()
        self.register_buffer("numbers", torch.arange(64))
        self.table = torch.nn.Embedding(64, 1)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return x + self.table(self.numbers).t()


class Recurrent(torch.nn.Module):
    """Reads an image line by line."""

    def __init__(self) -> None:
        super().__init__()
        self.lines = torch.nn.RNN(8, 6, batch_first=True)
        self.last = torch.nn.Linear(6, 3)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return self.last(self.lines(x.view(-1, 8, 8))[0][:, -1])


class Shifted(torch.nn.Linear):
    """Makes a tensor on its input's device, which tracing turns into the CPU."""

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return super().forward(x + torch.ones(64, device=x.device))


def save(module: torch.jit.ScriptModule, name: str) -> None:
    """Saves a module without its source files, which name the folders of this machine."""
    with zipfile.ZipFile(io.BytesIO(module.save_to_buffer())) as whole, zipfile.ZipFile(name, "w") as kept:
        for entry in whole.namelist():
            if not entry.endswith(".debug_pkl"):
                kept.writestr(entry, whole.read(entry))


torch.manual_seed(1)
save(torch.jit.script(torch.nn.Sequential(Positions(), torch.nn.Linear(64, 3))), "positions.pt")
save(torch.jit.script(Recurrent()), "recurrent.pt")
save(torch.jit.trace(Shifted(64, 3), torch.zeros(2, 64)), "fixed-device.pt")
