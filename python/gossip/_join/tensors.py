"""The tensors of a model as one row of numbers, and the copying between them and the mirror."""

from __future__ import annotations

import bisect
import hashlib
import itertools
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import torch
from torch import nn

from .._command import Error

_WRAPPERS = (nn.parallel.DistributedDataParallel, nn.DataParallel)
_WRAPPED = ("_orig_mod", "_checkpoint_wrapped_module")
"""The names under which torch.compile and activation checkpoints keep a module."""
_SHARDED = ("_is_flat_param", "_fsdp_flattened", "ds_id")
"""What FSDP and DeepSpeed mark their shards with."""


def modules_of(model: Any) -> dict[str, Any]:
    """One module, or a list or dict of them, by the beginning of their tensors' names."""
    if isinstance(model, (Mapping, list, tuple)):
        modules = {f"{key}.": each for key, each in (model.items() if isinstance(model, Mapping) else enumerate(model))}
    else:
        modules = {"": model}
    for each in modules.values():
        if not isinstance(each, nn.Module):
            raise Error(f"model: found a value of the type {type(each).__name__}, expected a torch.nn.Module, or a list of them")
    return modules


def trained_by(optimizer: Any) -> list[Any]:
    return [tensor for group in getattr(optimizer, "param_groups", []) for tensor in group["params"]]


def require_pair(modules: dict[str, Any], optimizers: list[Any]) -> None:
    """An optimizer of another model would add that model to this one."""
    parameters = [tensor for module in modules.values() for tensor in module.parameters()]
    ids, narrow = set(map(id, parameters)), list(filter(is_narrow, parameters))
    trained = [tensor for optimizer in optimizers for tensor in trained_by(optimizer)]
    masters = (is_master(tensor, weight, sample(weight)) for tensor in trained for weight in narrow)
    if optimizers and (not all(map(trained_by, optimizers)) or (ids.isdisjoint(map(id, trained)) and not any(masters))):
        raise Error("optimizer: found none of the model's parameters in it, expected the optimizer that trains this model")


def sample(tensor: Any, count: int = 64) -> Any:
    """Some numbers from all over a tensor. An odd stride meets different columns."""
    return tensor.detach().reshape(-1)[:: tensor.numel() // count | 1][:count]


def is_narrow(tensor: Any) -> bool:
    return bool(tensor.is_floating_point() and tensor.element_size() < 4)


def is_master(master: Any, weight: Any, numbers: Any) -> bool:
    """Whether a tensor is the float32 copy of a narrower weight, whose sample is `numbers`."""
    fits = torch.is_tensor(master) and master.dtype == torch.float32 and master.shape == weight.shape
    return bool(fits and torch.equal(sample(master).to(numbers), numbers))


class Snapshot:
    """A stretch of the row on its way into the mirror. From a GPU it comes through pinned memory, and nobody waits for it."""

    def __init__(self, parts: list[tuple[Any, slice]], mirror: Any) -> None:
        devices = {numbers.device for numbers, _ in parts if numbers.is_cuda}
        self._mirror, self._staged = mirror, _pinned(len(mirror)) if devices else mirror
        for numbers, place in parts:
            self._staged[place].copy_(numbers, non_blocking=numbers.is_cuda)
        self._events = [torch.cuda.current_stream(device).record_event() for device in devices]

    def has_arrived(self, wait: bool) -> bool:
        for event in self._events:
            if wait:
                event.synchronize()
            elif not event.query():
                return False
        if self._events:
            self._mirror.copy_(self._staged)
        return True


class Tensors:
    """The trainable weights of modules and optimizers, then the floating-point buffers. Tied weights count once."""

    def __init__(self, modules: dict[str, Any], optimizers: list[Any]) -> None:
        self._modules = modules
        parameters, buffers = self._list()
        saved = {id(tensor) for module in modules.values() for tensor in module.state_dict(keep_vars=True).values()}
        self.trainable = {name: tensor for name, tensor in parameters.items() if tensor.requires_grad}
        self.frozen = {name: tensor for name, tensor in parameters.items() if not tensor.requires_grad}
        self._buffers = {name: tensor for name, tensor in buffers.items() if id(tensor) in saved and tensor.is_floating_point()}
        for name, tensor in self.trainable.items():
            _require_plain(name, tensor)
        self._masters: dict[str, Any] = {}
        self._masters_in_state: dict[str, Any] = {}
        self._at_entry = {name: sample(tensor).clone() for name, tensor in self.trainable.items() if is_narrow(tensor)}
        self._outside: dict[str, Any] = {}
        for optimizer in optimizers:
            self._take_from(optimizer)
        self._shapes = {name: tensor.shape for name, tensor in (self.trainable | self._buffers).items()}
        self._names = list(self._shapes)
        self._offsets = [0, *itertools.accumulate(shape.numel() for shape in self._shapes.values())]
        self.weights = self._offsets[len(self.trainable)]
        self.statistics = self._offsets[-1] - self.weights
        self._frozen_hashes = {name: hash_of(tensor) for name, tensor in self.frozen.items()}
        self.digest = digest_of([*(f"{name} {list(shape)}" for name, shape in self._shapes.items()), *self._frozen_hashes.items()])
        self.find_masters_in_state(optimizers)

    @property
    def is_on_gpu(self) -> bool:
        return any(tensor.is_cuda for tensor in self.trainable.values())

    def look(self) -> None:
        """Finds the tensors by their names again, since loading and moving a module can replace them."""
        parameters, buffers = self._list()
        found = parameters | buffers | self._outside
        for name, shape in self._shapes.items():
            if name not in found or found[name].shape != shape:
                now = f"the shape {list(found[name].shape)} of" if name in found else "no"
                raise Error(f"model: found {now} '{name}', expected it as at the block's start; change or shard no layer inside")
            _require_plain(name, found[name])
        self.trainable = {name: found[name] for name in self.trainable}
        self._buffers = {name: found[name] for name in self._buffers}
        self.frozen = {name: tensor for name, tensor in parameters.items() if name not in self._shapes}
        for name, tensor in self.frozen.items():
            if tensor.requires_grad and tensor.grad is not None:
                raise Error(
                    f"model: found gradients for '{name}', which was frozen or absent at the block's start and so never travels; "
                    "let it require gradients at the start and freeze it inside, or begin a new block"
                )

    def ids(self) -> set[int]:
        """The tensors by which an optimizer trains the model."""
        return {id(tensor) for tensor in (*self.trainable.values(), *self._masters.values())}

    def strangers_in(self, optimizer: Any) -> list[Any]:
        """The tensors of an optimizer that are neither the model's nor their masters."""
        known = self.ids() | {id(tensor) for tensor in self.frozen.values()}
        return [tensor for tensor in trained_by(optimizer) if id(tensor) not in known and tensor.requires_grad]

    def find_masters(self, optimizer: Any) -> None:
        """Pairs an optimizer's float32 tensors with the weights that they copy. A copy from before the start gets the common weights."""
        held = {id(tensor) for tensor in trained_by(optimizer)}
        free = {
            name: each for name, each in self.trainable.items() if is_narrow(each) and id(each) not in held and name not in self._masters
        }
        known = self.ids()
        for master in (tensor for tensor in trained_by(optimizer) if id(tensor) not in known):
            for name, weight in free.items():
                if not is_master(master, weight, sample(weight)):
                    if name not in self._at_entry or not is_master(master, weight, self._at_entry[name]):
                        continue
                    master.data.copy_(weight.data)
                self._masters[name] = master
                del free[name]
                break

    def find_masters_in_state(self, optimizers: Iterable[Any]) -> None:
        """Finds the key under which an optimizer's state has a float32 copy of every narrow weight."""
        narrow = {name: tensor for name, tensor in self.trainable.items() if is_narrow(tensor)}
        self._masters_in_state = {}
        for optimizer in optimizers:
            states = {name: state for name, tensor in narrow.items() if (state := getattr(optimizer, "state", {}).get(tensor))}
            for key in next(iter(states.values()), ()):
                are_copies = all(is_master(state.get(key), narrow[name], sample(narrow[name])) for name, state in states.items())
                # Moments of zero are no copies of weights of zero.
                if are_copies and any(sample(narrow[name]).any() for name in states):
                    self._masters_in_state |= {name: state[key] for name, state in states.items()}

    def copies_of(self, name: str) -> list[Any]:
        """A tensor of the row, behind its master if it has one."""
        found = (each.get(name) for each in (self._masters, self._masters_in_state, self.trainable, self._buffers))
        return [tensor for tensor in found if tensor is not None]

    def all(self) -> list[Any]:
        return [tensor.data for name in self._names for tensor in self.copies_of(name)]

    def counters(self) -> dict[str, Any]:
        """The buffers that are not floating-point, such as BatchNorm's count of batches. They never travel between peers."""
        return {name: tensor for name, tensor in self._list()[1].items() if not tensor.is_floating_point()}

    def read(self, offset: int, mirror: Any) -> Snapshot:
        """Begins to copy a stretch of the row into its part of the mirror."""
        return Snapshot(
            [(self.copies_of(name)[0].data.reshape(-1)[part], place) for name, part, place in self._parts(offset, len(mirror))], mirror
        )

    def write(self, offset: int, numbers: Any, adds: bool) -> None:
        """Replaces a stretch of the row, or adds to it."""
        parts = [(tensor.data, part, place) for name, part, place in self._parts(offset, len(numbers)) for tensor in self.copies_of(name)]
        if any(tensor.is_cuda for tensor, _, _ in parts):
            numbers = _pinned(len(numbers)).copy_(numbers)
        for tensor, part, place in parts:
            # This is a view, except in formats such as channels_last.
            row = tensor.reshape(-1)
            arrived = numbers[place].to(row.device, non_blocking=tensor.is_cuda)
            if adds:
                row[part].add_(arrived)
            else:
                row[part].copy_(arrived)
            if not tensor.is_contiguous():
                tensor.copy_(row.view(tensor.shape))

    def changed_frozen(self) -> tuple[list[str], str]:
        """The frozen tensors that have other numbers than at the start, and a hash of them. Another type is no change."""
        now = {name: hash_of(tensor) for name, tensor in self.frozen.items()}
        was = self._frozen_hashes
        changed = {name: each for name, each in now.items() if name not in was or (each[0] == was[name][0] and each != was[name])}
        return list(changed), digest_of(changed.items()) if changed else ""

    def _take_from(self, optimizer: Any) -> None:
        """Adds what an optimizer trains beside the modules."""
        self.find_masters(optimizer)
        for tensor in self.strangers_in(optimizer):
            name = f"the optimizer's tensor {len(self._outside)} outside the model"
            _require_plain(name, tensor)
            self._outside[name] = self.trainable[name] = tensor

    def _list(self) -> tuple[dict[str, Any], dict[str, Any]]:
        """The parameters and the buffers, by the names that they would have without wrappers."""
        parameters: dict[str, Any] = {}
        buffers: dict[str, Any] = {}
        seen: set[int] = set()

        def unseen(named: Iterable[tuple[str, Any]]) -> Iterator[tuple[str, Any]]:
            for name, each in named:
                if id(each) not in seen:
                    seen.add(id(each))
                    yield name, each

        def visit(module: Any, path: str) -> None:
            parameters.update((path + name, tensor) for name, tensor in unseen(module.named_parameters(recurse=False)))
            buffers.update((path + name, tensor) for name, tensor in unseen(module.named_buffers(recurse=False)))
            for name, child in unseen(module.named_children()):
                visit(child, path if name in _WRAPPED or isinstance(module, _WRAPPERS) else f"{path}{name}.")

        for path, module in self._modules.items():
            visit(module, path)
        return parameters, buffers

    def _parts(self, offset: int, count: int) -> Iterator[tuple[str, slice, slice]]:
        """For each tensor in a stretch of the row: its name, its part of the stretch, and the place of that part in the stretch."""
        index = bisect.bisect_right(self._offsets, offset) - 1
        while index < len(self._names) and self._offsets[index] < offset + count:
            start = self._offsets[index]
            first, end = max(offset, start), min(offset + count, self._offsets[index + 1])
            yield self._names[index], slice(first - start, end - start), slice(first - offset, end - offset)
            index += 1


def _require_plain(name: str, tensor: Any) -> None:
    is_sharded = type(tensor.data) is not torch.Tensor or any(getattr(tensor, mark, None) is not None for mark in _SHARDED)
    if is_sharded or tensor.is_meta or not tensor.is_floating_point():
        raise Error(f"model: found '{name}', which is complex, sharded or not loaded; expected plain floating-point weights")


def _pinned(count: int) -> Any:
    """PyTorch keeps such memory for the next time, and until the GPU is done with it."""
    return torch.empty(count, dtype=torch.float32, device="cpu", pin_memory=True)


def hash_of(tensor: Any) -> tuple[str, str]:
    """The type and shape of a tensor, and the hash of its bytes."""
    numbers = tensor.detach().cpu().reshape(-1).view(torch.uint8).numpy().data
    return f"{tensor.dtype} {list(tensor.shape)}", hashlib.sha256(numbers).hexdigest()


def digest_of(lines: Iterable[object]) -> str:
    return hashlib.sha256("\n".join(map(str, lines)).encode()).hexdigest()
