"""Two networks, their data, and what serves them to Gossip: python3 models.py cnn | transformer."""
import math, os, shutil, subprocess, sys, time
from pathlib import Path
import numpy as np, torch, gossip
from torch import nn
from torch.utils.data import DataLoader, TensorDataset

HERE = os.path.dirname(os.path.abspath(__file__))


def digits(device):
    """Real digits, as pictures of 32 x 32."""
    rows = np.loadtxt(os.path.join(HERE, "../../examples/data/digits.csv"), delimiter=",", skiprows=1, dtype=np.float32)
    pictures = torch.from_numpy(rows[:, :64] / 16).view(-1, 1, 8, 8).repeat_interleave(4, 2).repeat_interleave(4, 3)
    return TensorDataset(pictures.to(device), torch.from_numpy(rows[:, 64]).long().to(device))


def characters(device, length=32):
    """The text of the package gossip: 32 characters, and those after them."""
    source = b"".join(path.read_bytes() for path in sorted(Path(gossip.__file__).parent.glob("*.py")))
    text = torch.frombuffer(bytearray(source), dtype=torch.uint8).long().clamp(max=127)
    parts = text.unfold(0, length + 1, 2 * length)
    return TensorDataset(parts[:, :-1].contiguous().to(device), parts[:, 1:].contiguous().to(device))


class Transformer(nn.Module):
    """Guesses each next character from those before it."""

    def __init__(self, width=128, layers=2, length=32):
        super().__init__()
        self.letters, self.places = nn.Embedding(128, width), nn.Parameter(0.02 * torch.randn(length, width))
        self.layers = nn.ModuleList(nn.TransformerEncoderLayer(width, 4, 4 * width, dropout=0, batch_first=True, norm_first=True) for _ in range(layers))
        self.scores = nn.Linear(width, 128)
        self.register_buffer("later", torch.full((length, length), float("-inf")).triu(1), persistent=False)

    def forward(self, text):
        x = self.letters(text) + self.places
        for layer in self.layers:
            x = layer(x, src_mask=self.later)
        return self.scores(x).transpose(1, 2)


def cnn():
    return nn.Sequential(
        nn.Conv2d(1, 16, 3, padding=1), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(16, 32, 3, padding=1), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(2048, 64), nn.ReLU(), nn.Linear(64, 10))


def make(name, device=gossip.device):
    """The module, the loader of its data, and its optimizer."""
    torch.manual_seed(1)
    module, data = {"cnn": (cnn, digits), "transformer": (Transformer, characters)}[name]
    return module().to(device), DataLoader(data(device), batch_size=32), lambda parameters: torch.optim.SGD(parameters, lr=0.05)


class Meter:
    """Steps per second and the load of a GPU, from the end of the first round on."""

    def __init__(self, device=gossip.device):
        self.device, self.steps, self.began, self.shares, self.smi = device, 0, None, [], None

    def count(self, steps):
        self.ended = time.perf_counter()
        if self.began:
            self.steps += steps
            return
        self.began = self.ended
        if self.device != "cpu" and shutil.which("nvidia-smi"):
            # the driver counts the share of time in which a kernel runs
            card = getattr(torch.cuda.get_device_properties(self.device), "uuid", None)
            ask = ["nvidia-smi", "--query-gpu=utilization.gpu", "--format=csv,noheader,nounits", "--loop-ms=200", f"--id={f'GPU-{card}' if card else self.device[5:]}"]
            self.smi = subprocess.Popen(ask, stdout=subprocess.PIPE, text=True)

    def read(self):
        if self.smi:
            self.smi.terminate()
            self.shares, self.smi = [int(share) for share in self.smi.communicate()[0].split() if share.isdigit()], None
        return {"steps_per_second": self.steps / (self.ended - self.began) if self.steps else math.nan, "load": np.mean(self.shares) if self.shares else math.nan}


if __name__ == "__main__":
    meter = Meter()
    module, loader, optimizer = make(sys.argv[1])
    Network = gossip.from_torch(module, nn.functional.cross_entropy, loader, optimizer)

    class Measured(Network):
        def train(self, x, draw, steps):
            trained = super().train(x, draw, steps)
            meter.count(steps)
            return trained

        @staticmethod
        def train_all(models, xs, draws, steps):
            trained = Network.train_all(models, xs, draws, steps)
            meter.count(steps * len(models))
            return trained

        def measure(self, x):
            return {**super().measure(x), **meter.read()}

    gossip.serve(Measured)
