"""Training loops as users write them. Each peer starts from other weights, and prints a hash of its model at the end."""

import hashlib
import os
import sys
import time

import gossip
import torch
from torch import nn

rank = int(os.environ["GOSSIP_REPLICA"])


def report(model, peer, before, after):
    digest = hashlib.sha256()
    for tensor in model.state_dict().values():
        if tensor.is_floating_point():
            digest.update(tensor.float().numpy().tobytes())
    assert after < 0.8 * before, (before, after)
    print(f"model {digest.hexdigest()} sent {peer.bytes_sent}")


def plain():
    """BatchNorm, dropout, tied weights, channels_last, autocast, a GradScaler, accumulation, clipping and forked workers."""
    torch.manual_seed(rank)
    first, second = nn.Linear(16, 16), nn.Linear(16, 16)
    second.weight = first.weight
    model = nn.Sequential(nn.Conv2d(2, 4, 3), nn.Flatten(), first, nn.ReLU(), nn.Dropout(0.1), second, nn.BatchNorm1d(16), nn.Linear(16, 3))
    model.to(memory_format=torch.channels_last)
    images = torch.randn(600, 2, 4, 4, generator=torch.Generator().manual_seed(7))
    labels = images.mean((2, 3)).argmax(1)
    own = torch.utils.data.TensorDataset(images[rank::2], labels[rank::2])
    loader = torch.utils.data.DataLoader(own, batch_size=20, shuffle=True, num_workers=1, persistent_workers=True)
    optimizer = torch.optim.AdamW(model.parameters(), lr=0.01)
    scaler = torch.amp.GradScaler("cpu")

    def loss_of_all():
        return nn.functional.cross_entropy(model.eval()(images), labels).item()

    before = loss_of_all()
    model.train()
    with gossip.join(model, optimizer) as peer:
        while peer.steps < 100 or peer.every > 50:
            for k, (x, y) in enumerate(loader):
                with torch.autocast("cpu", torch.bfloat16):
                    loss = nn.functional.cross_entropy(model(x), y)
                scaler.scale(loss).backward()
                if k % 2:
                    scaler.unscale_(optimizer)
                    nn.utils.clip_grad_norm_(model.parameters(), 1)
                    scaler.step(optimizer)
                    scaler.update()
                    optimizer.zero_grad()
    assert model[6].running_mean.abs().max() > 0
    report(model, peer, before, loss_of_all())


def trainer():
    """A Hugging Face model in bfloat16 with LoRA. The Trainer makes its own optimizer."""
    import peft
    import transformers

    torch.manual_seed(0)
    base = transformers.GPT2LMHeadModel(transformers.GPT2Config(vocab_size=16, n_positions=16, n_embd=128, n_layer=2, n_head=2)).bfloat16()
    torch.manual_seed(rank)
    model = peft.get_peft_model(base, peft.LoraConfig(r=2, target_modules=["c_attn", "c_proj"], fan_in_fan_out=True))
    texts = (torch.arange(16) + torch.arange(16)[:, None]) % 16
    arguments = transformers.TrainingArguments(
        f"out-{rank}", max_steps=60, learning_rate=0.02, use_cpu=True, report_to=[], save_strategy="no", disable_tqdm=True
    )
    own = [{"input_ids": text, "labels": text} for text in texts[rank::2]]
    before = model(texts, labels=texts).loss.item()
    with gossip.join(model) as peer:
        transformers.Trainer(model, arguments, train_dataset=own).train()
    # Less than one byte for each frozen weight has travelled, in all.
    assert peer.bytes_sent < base.num_parameters(), peer.bytes_sent
    assert 0 < peer.steps
    report(model, peer, before, model.eval()(texts, labels=texts).loss.item())


def refuse_the_second(model, **arguments):
    """The first peer goes on alone."""
    try:
        with gossip.join(model, peers=1 + rank, **arguments):
            while not os.path.exists("refused"):
                time.sleep(0.05)
    except gossip.Error as error:
        print(error)
        open("refused", "w").close()


def frozen():
    """The second peer has other frozen weights."""
    torch.manual_seed(rank)
    refuse_the_second(nn.Sequential(nn.Linear(2, 2).requires_grad_(False), nn.Linear(2, 1)))


def namesakes():
    refuse_the_second(nn.Linear(2, 1), name="gpu")


def mistakes():
    model = nn.Linear(2, 1)
    others = torch.optim.SGD(nn.Linear(2, 1).parameters())
    for wrong in [{"model": others}, {"optimizer": others}, {"optimizer": torch.optim.SGD}, {"peers": 2.5}, {"secret": b"x"}]:
        try:
            gossip.join(**{"model": model} | wrong)
        except gossip.Error as error:
            print(f"<{str(error).partition(':')[0]}>", end="")
    print()


{"plain": plain, "trainer": trainer, "frozen": frozen, "namesakes": namesakes, "mistakes": mistakes}[sys.argv[1]]()
