"""Checks gossip.from_torch against PyTorch itself, with objects that users have."""

import gossip
import numpy
import torch
from torch import nn
from torch.utils import data

loss = nn.functional.cross_entropy
torch.manual_seed(0)
rows = data.TensorDataset(torch.arange(100.0)[:, None], (torch.arange(100) < 10).long())


def drawn(loader):
    model = gossip.from_torch(nn.Linear(1, 2), loss, loader)(0)
    return torch.cat([model.drawn(draw)[0] for draw in range(200)]).flatten()


class Stream(data.IterableDataset):
    def __iter__(self):
        return (rows[k] for k in range(30))


assert drawn(data.DataLoader(rows, 10, sampler=data.SubsetRandomSampler(range(50)))).max() == 49
assert drawn(data.DataLoader(rows, batch_sampler=[[1, 2], [3, 4]])).unique().tolist() == [1, 2, 3, 4]
assert drawn(data.DataLoader(Stream(), 10)).max() == 29
balanced = data.WeightedRandomSampler([9] * 10 + [1] * 90, 100)
assert abs((drawn(data.DataLoader(rows, 10, sampler=balanced)) < 10).float().mean() - 0.5) < 0.05


def network():
    return nn.Sequential(nn.Linear(1, 8), nn.BatchNorm1d(8), nn.Dropout(0.5), nn.Linear(8, 2))


# In training mode, an answer still depends only on x and the draw. The saved file loads strictly, and has the measured loss.
model = gossip.from_torch(network(), loss, data.DataLoader(rows, 10))(0)
x = {name: value.astype("float32") for name, value in model.start().items()}
first, _, again = (model.gradient(x, draw)["0.weight"].copy() for draw in (1, 2, 1))
assert (first == again).all()
assert abs(model.gradient(x, 1)["0.bias"]).max() < 1e-5, "BatchNorm of a batch removes any bias before it"
model.save(x, ".")
loaded = network().eval()
loaded.load_state_dict(torch.load("model.pt"))
assert abs(loss(loaded(rows.tensors[0]), rows.tensors[1]).item() - model.measure(x)["loss"]) < 1e-5

# A private run adds no noise to these statistics, so it takes such a module only in evaluation mode.
gossip._torch._is_private = True
gossip.from_torch(network(), loss, data.DataLoader(rows, 10))
try:
    gossip.from_torch(network(), loss, data.DataLoader(rows, 10), training=True)
    raise AssertionError("a private run has taken BatchNorm's statistics")
except ValueError as refusal:
    assert "without noise" in str(refusal)
gossip._torch._is_private = False


def language_model():
    import transformers

    module = transformers.GPT2LMHeadModel(transformers.GPT2Config(vocab_size=16, n_positions=8, n_embd=16, n_layer=1, n_head=2))
    module.bfloat16().gradient_checkpointing_enable()
    passes = []
    module.transformer.h[0].mlp.register_forward_pre_hook(lambda *_: passes.append(1))
    texts = [{"input_ids": text, "labels": text} for text in torch.randint(16, (20, 8))]
    model = gossip.from_torch(module, None, data.DataLoader(texts, 4))(0)
    assert numpy.abs(model.gradient(model.start(), 0)["transformer.wte.weight"]).max() > 0
    assert len(passes) == 2, "checkpointing computes the layer again"
    assert abs(model.measure(model.start())["loss"] - numpy.log(16)) < 0.2


language_model()
