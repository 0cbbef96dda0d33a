"""Modules for the test of saved models, and their measurement by PyTorch alone: saved_models.py serve | script | measure FOLDER..."""

import json
import sys
from pathlib import Path

import numpy
import torch
from torch import nn
from torch.utils.data import DataLoader, TensorDataset


def rows_of(file):
    table = torch.from_numpy(numpy.loadtxt(file, delimiter=",", dtype="float32"))
    return table[:, :-1], table[:, -1].long()


def own_module():
    """Its first BatchNorm is pretrained, and kept in evaluation mode."""
    torch.manual_seed(0)
    kept = nn.BatchNorm1d(64).eval()
    kept.running_mean.fill_(0.25)
    return nn.Sequential(kept, nn.Linear(64, 16), nn.BatchNorm1d(16), nn.ReLU(), nn.Dropout(0.2), nn.Linear(16, 3))


def serve():
    """Each node has mostly one class, so its own statistics are far from the common ones."""
    import gossip

    x, y = rows_of("rows.csv")
    loaders = [DataLoader(TensorDataset(x[part], y[part]), 16) for part in y.argsort(stable=True).chunk(gossip.nodes)]
    test = DataLoader(TensorDataset(*rows_of("test.csv")), 16)
    gossip.serve(gossip.from_torch(own_module(), nn.functional.cross_entropy, loaders, training=True, test=test))


def read_safetensors(file):
    content = file.read_bytes()
    end = 8 + int.from_bytes(content[:8], "little")
    entries = {name: entry for name, entry in json.loads(content[8:end]).items() if name != "__metadata__"}
    types = {"F32": "<f4", "F64": "<f8", "I64": "<i8"}
    arrays = {name: numpy.frombuffer(content[end:][slice(*of["data_offsets"])], types[of["dtype"]]) for name, of in entries.items()}
    return {name: torch.tensor(array).view(entries[name]["shape"]) for name, array in arrays.items()}


def load(folder):
    state = read_safetensors(folder / "model.safetensors")
    if (folder / "model.pt").exists():
        assert all((value == state[name]).all() for name, value in torch.load(folder / "model.pt").items())
    if "0.running_mean" in state:
        module = own_module()
        assert (state["0.running_mean"] == 0.25).all() and state["2.running_mean"].any()
    elif "fc1.weight" in state:
        module = nn.Sequential()
        for name, layer in {"fc1": nn.Linear(64, 16), "relu": nn.ReLU(), "fc2": nn.Linear(16, 3)}.items():
            module.add_module(name, layer)
    else:
        module = torch.jit.load(Path(__file__).with_name("normed.pt"))
    module.load_state_dict(state)
    return module


def measure(folder):
    module, found = load(folder).eval(), {}
    for prefix, file in ("", "rows.csv"), ("test_", "test.csv"):
        x, y = rows_of(file)
        found[f"{prefix}loss"] = nn.functional.cross_entropy(module(x), y).item()
        found[f"{prefix}accuracy"] = (module(x).argmax(1) == y).double().mean().item()
    return found


if sys.argv[1] == "serve":
    serve()
elif sys.argv[1] == "script":
    torch.jit.script(own_module()).save("own.pt")
else:
    print(json.dumps({folder: measure(Path(folder)) for folder in sys.argv[2:]}))
