"""Shapes of training loops that the driver has to follow or to refuse."""

import hashlib
import math
import os
import sys
import time
from pathlib import Path

import gossip
import torch
import torch.distributed as dist
from torch import nn

copy_number = int(os.environ["GOSSIP_REPLICA"])


def ones(dtype=torch.float32):
    return nn.ParameterDict({"w": nn.Parameter(torch.ones(1024, dtype=dtype))})


def pull(weights, target):
    for tensor in weights:
        tensor.grad = tensor.detach() - target


def report(*tensors):
    print("model", hashlib.sha256(b"".join(tensor.detach().float().numpy().tobytes() for tensor in tensors)).hexdigest())


def until_mixed(peer, exchanges):
    """Counts steps until there have been so many exchanges at both peers, however slow the machine is."""
    step = 0
    while not all(Path(f"mixed-{k}").exists() for k in (0, 1)):
        yield step
        step += 1
        time.sleep(0.003)
        if step / peer.every > exchanges:
            Path(f"mixed-{peer.index}").touch()


class WithMasters(torch.optim.Optimizer):
    """SGD on float32 copies in its state, which a shape can hide."""

    def __init__(self, parameters, rate, shape=(-1,)):
        super().__init__(parameters, {})
        self.rate, self.shape = rate, shape

    @torch.no_grad()
    def step(self):
        for weight in self.param_groups[0]["params"]:
            master = self.state[weight].setdefault("master", weight.float().view(self.shape)).view(-1)
            weight.copy_(master.sub_(weight.grad, alpha=self.rate))


def followed():
    """Several modules, one of them compiled at one peer; a head outside them; masters in a state and in groups; three optimizers."""
    plain, narrow, other = ones(), ones(torch.bfloat16), ones(torch.bfloat16)
    head, master = nn.Parameter(torch.ones(1024)), nn.Parameter(other["w"].detach().float())
    first, second = torch.optim.SGD([plain["w"], head], 0.003), WithMasters(narrow.parameters(), 0.003)
    third = torch.optim.SGD([master], 0.003)
    peer = gossip.join([torch.compile(plain, backend="eager") if copy_number else plain, narrow, other], [first, second])
    loader = torch.utils.data.DataLoader(range(9), 5, sampler=peer.sampler(range(9)))
    with peer:
        print("rows", *next(iter(loader)).tolist())
        for step in until_mixed(peer, 40):  # noqa: B007
            pull([plain["w"], head, narrow["w"], master], 2 * peer.index)
            for optimizer in (first, second, third):
                optimizer.step()
            other["w"].data.copy_(master)
        torch.save(torch.stack([plain["w"], head, second.state[narrow["w"]]["master"], master]).mean(1), f"own-{peer.index}")
    # Alone, the peers would be twice as far apart.
    gaps = torch.load("own-1") - torch.load("own-0")
    assert gaps.max() < 1 - 0.997**step, (gaps, step)
    report(plain["w"], head, narrow["w"], other["w"])


def resumed():
    """The peers continue a run, and one of them then loads an old checkpoint."""
    model = ones(torch.bfloat16)
    optimizer = torch.optim.SGD(model.parameters(), 0.001)
    with gossip.join(model, optimizer, steps=1000) as peer:
        assert peer.steps == 1000
        for step in until_mixed(peer, 10):
            if step == 20 and peer.index == 1:
                model.load_state_dict({"w": torch.zeros(1024)})
            pull(model.parameters(), 1.01)
            optimizer.step()
            assert peer.index == 1 or model["w"].min() == 1
    assert model["w"].min() == 1
    report(model["w"])


def equal_batches():
    """Dropout differs, and only one peer's model is TorchScript."""
    model = nn.Sequential(nn.Dropout(0.5), nn.Linear(64, 16))
    model = torch.jit.script(model) if copy_number else model
    optimizer = torch.optim.SGD(model.parameters(), 0.01 if copy_number else 0.001)
    with gossip.join(model, optimizer) as peer:
        torch.manual_seed(1 + peer.index)
        for _ in until_mixed(peer, 20):
            optimizer.zero_grad()
            model(torch.ones(4, 64)).square().mean().backward()
            optimizer.step()


def clipped():
    """Clipping makes all gradients equal. The peers evaluate on common rows first."""
    model = nn.Linear(64, 16)
    optimizer = torch.optim.SGD(model.parameters(), 0.01)
    with gossip.join(model, optimizer) as peer:
        schedule = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda _: (1 + math.cos(math.pi * min(1, peer.steps / 200))) / 2)
        with torch.no_grad():
            model(torch.ones(4, 64))
        while peer.steps < 200:
            optimizer.zero_grad()
            model(torch.full((4, 64), 1.0 + peer.index)).sum().backward()
            nn.utils.clip_grad_value_(model.parameters(), 0.01)
            optimizer.step()
            schedule.step()
            time.sleep(0.003)
    report(model.weight)


def restored():
    """The peers drift far apart, and end by loading their best weights while corrections are on their way."""
    model = ones()
    optimizer = torch.optim.SGD(model.parameters(), 0.01)
    with gossip.join(model, optimizer, every=2) as peer:
        for _ in range(100):
            pull(model.parameters(), 1000 * peer.index)
            optimizer.step()
            time.sleep(0.005)
        time.sleep(0.2)
        model.load_state_dict({"w": torch.ones(1024)})
    assert (model["w"] == 1).all()
    report(model["w"])


def hidden_masters():
    model = ones(torch.bfloat16)
    optimizer = WithMasters(model.parameters(), 0.01, shape=(2, -1))
    try:
        with gossip.join(model, optimizer) as peer:
            while len(peer.members) == 2:
                pull(model.parameters(), 2 * peer.index)
                optimizer.step()
                time.sleep(0.003)
    except gossip.Error as error:
        print(error)


def long_steps():
    """Each step of LBFGS takes many backward passes, and reaches the optimum of the peer's own data."""
    model = ones()
    optimizer = torch.optim.LBFGS(model.parameters())

    def loss():
        optimizer.zero_grad()
        value = (torch.linspace(1, 2, 1024) * (model["w"] - 4 * peer.index).square()).sum()
        value.backward()
        return value

    with gossip.join(model) as peer:
        for _ in until_mixed(peer, 20):
            optimizer.step(loss)
    report(model["w"])


def noisy():
    """The noise of Langevin dynamics moves the weights much further than the optimizer does."""
    model = ones()
    optimizer = torch.optim.SGD(model.parameters(), 1e-5)
    torch.manual_seed(0)
    with gossip.join(model, optimizer, every=1000) as peer:
        for _ in range(60):
            pull(model.parameters(), 2 * peer.index)
            optimizer.step()
            model["w"].data.add_(torch.randn(1024), alpha=0.005)
            time.sleep(0.003)
    report(model["w"])


def alone():
    """What a single peer counts, and what it refuses."""
    model = ones()

    def counted(given, loop):
        with gossip.join(model, given, lead=math.inf) as peer:
            loop(peer)
        return peer.steps

    def steps_of(*optimizers):
        for optimizer in optimizers:
            pull(model.parameters(), 0)
            optimizer.step()

    def mixed(peer):
        steps_of(*[early] * 5, *[late] * 7)
        for _ in range(3):
            peer.step()

    early, late = (torch.optim.SGD(model.parameters(), 0.01) for _ in range(2))
    # The first peer.step() follows a step that has counted already.
    assert counted(early, mixed) == 14

    for shape in (unfrozen, average_inside, by_hand, head_outside, sharded):
        torch.manual_seed(0)
        model = nn.ModuleDict({"body": nn.Linear(4, 4).requires_grad_(False), "head": nn.Linear(4, 4)})
        try:
            with gossip.join(model):
                for step, _ in enumerate(shape(model)):
                    assert step < 20, shape
        except gossip.Error as error:
            print(f"{shape.__name__}: {error}")


def training(model, optimizer, scale=1):
    while True:
        model.zero_grad()
        (model.head(model.body(torch.randn(8, 4))) * scale).square().mean().backward()
        if optimizer:
            optimizer.step()
        yield


def unfrozen(model):
    for step, _ in enumerate(training(model, torch.optim.SGD(model.parameters(), 0.01))):
        yield model.body.requires_grad_(step >= 9)


def average_inside(model):
    for _ in training(model, torch.optim.SGD(model.parameters(), 0.01)):
        yield model.body.weight.data.lerp_(model.head.weight.data, 0.01)


def by_hand(model):
    for _ in training(model, None):
        yield model.head.weight.data.sub_(model.head.weight.grad, alpha=0.01)


def head_outside(model):
    scale = nn.Parameter(torch.ones(4))
    yield from training(model, torch.optim.SGD([*model.parameters(), scale], 0.01), scale)


def sharded(model):
    from torch.distributed.fsdp import fully_shard

    dist.init_process_group("gloo", Path("group").absolute().as_uri(), rank=0, world_size=1)
    fully_shard(model.head, mesh=dist.init_device_mesh("cpu", (1,)))
    yield from training(model, torch.optim.SGD(model.head.parameters(), 0.01))


def ranks():
    """The copies 0 and 2 are the ranks of one machine, with the same settings. Their BatchNorm statistics differ until the end."""
    torch.manual_seed(copy_number)
    model = wrapped = nn.Sequential(nn.Linear(64, 32), nn.BatchNorm1d(32))
    if copy_number != 1:
        os.environ.update(GOSSIP_NAME="ranks", GOSSIP_PORT=os.environ["GOSSIP_SEEDS"].rpartition(":")[2], GLOO_SOCKET_IFNAME="lo")
        dist.init_process_group("gloo", Path("group").absolute().as_uri(), rank=copy_number // 2, world_size=2)
        wrapped = nn.parallel.DistributedDataParallel(model)
    optimizer = torch.optim.AdamW(model.parameters(), 0.01)
    with gossip.join(wrapped, optimizer, peers=2) as peer:
        assert len(peer.members) == 2
        print("rows", *peer.sampler(range(8)))
        for _ in range(60):
            optimizer.zero_grad()
            (wrapped(torch.randn(8, 64)) - copy_number).square().mean().backward()
            optimizer.step()
            time.sleep(0.01)
        assert peer.every < 60
    report(*model.state_dict().values())


globals()[sys.argv[1]]()
