"""Every argument and property of gossip.join. usage: join.py NUMBER INVITATION PORT. The copies 0 and 1 print a hash of their weights."""

import hashlib
import sys

import gossip
import torch

number, invitation, port = int(sys.argv[1]), sys.argv[2], int(sys.argv[3])
torch.set_num_threads(1)
torch.manual_seed(number)
x = torch.randn(64, 3)
y = x @ torch.tensor([[1.0], [-2.0], [0.5]])
model = torch.nn.Linear(3, 1)
optimizer = torch.optim.SGD(model.parameters(), lr=0.1)
secret = next(line.split()[1] for line in open(invitation) if line.startswith("secret:"))
if number == 0:
    joined = gossip.join(
        model, optimizer, seeds=[f"127.0.0.1:{port}"], port=port, peers=2, every=4, secret=secret, name="first", outbound_only=False
    )
else:
    joined = gossip.join(model=model, optimizer=optimizer, invitation=invitation, peers=2, every=4, name="second", outbound_only=True)
with joined as peer:
    assert sorted(peer.members) == ["first", "second"], peer.members
    for _ in range(200):
        optimizer.zero_grad()
        ((model(x) - y) ** 2).mean().backward()
        optimizer.step()
assert peer.steps > 0 and peer.bytes_sent > 0 and peer.every > 0
assert issubclass(gossip.Error, Exception) and abs(model.weight[0, 1].item() + 2) < 0.05
print(hashlib.sha256(model.weight.detach().numpy().tobytes()).hexdigest())
