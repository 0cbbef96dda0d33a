"""A ready-made model of a PyTorch module, its loss and its loader."""
import functools, hashlib, json, math, os, sys
from typing import Any, Dict, List, Optional, Tuple
import numpy as np

import gossip
from ._files import new_file
from ._server import _joined, _reason

_wants_exact = os.environ.get("OBJECTIVE_EXACT") == "1"    # whether the method needs exact gradients
_is_private = os.environ.get("OBJECTIVE_PRIVATE") == "1"    # whether the saved model may have nothing of the rows beside x


def from_torch(module, loss, loader, optimizer=None, together=None, training: Optional[bool] = None, test: Any = None):
    """Models of a PyTorch module with loss(outputs, targets). The rows that a DataLoader's sampler allows are dealt out to the nodes; a list has a loader
    for each node. A batch is a pair, or a dict that is given to the module by name. Its targets are then its "labels", and loss may be None for outputs.loss.

    Under lbfgs, a batch that has room for all rows of a node takes each once, so its gradient is exact.

    `training` is the default for a module with BatchNorm or dropout, except in a private run and under lbfgs.
    A batch follows from seed, node and draw. With `training`, so does dropout, and BatchNorm uses the batch; its statistics are then computed from
    batches of all nodes, the same for measuring and for saving. Layers that you keep in evaluation mode stay untouched. The run's folder gets model.pt,
    the module's state_dict. The rows of the loader `test` give test_loss and test_accuracy.

    With an optimizer, such as lambda parameters: torch.optim.SGD(parameters, lr=0.1), nodes take all steps of a local round on their device, and begin
    each round with a new one (method.local.optimizer: program), which continues the last with method.local.state: keep. `together` is how many nodes take their steps in one batch, by torch.func.vmap; without
    it, all nodes do on a GPU if the optimizer is a usual one of torch.optim, and each alone otherwise."""
    import torch
    from torch.utils.data import TensorDataset, default_collate
    nodes, seed, device = gossip.nodes, gossip.seed, gossip.device
    if isinstance(optimizer, torch.optim.Optimizer):
        raise TypeError("optimizer: found an optimizer, expected a function that makes one from parameters; gossip.join takes the optimizer of your own loop")
    if test is not None and not hasattr(test, "dataset"):
        raise TypeError(f"test: found a {type(test).__name__}, expected a DataLoader")
    modes = _modes_of(module)
    module.to(device).eval()
    norms = [part for part in module.modules() if isinstance(part, torch.nn.modules.batchnorm._BatchNorm)]
    has_modes = bool(norms) or any(isinstance(part, torch.nn.modules.dropout._DropoutNd) and part.p > 0 for part in module.modules())
    if training is None:
        training = has_modes and not (_is_private or _wants_exact)
        if has_modes and not training:
            print("note: BatchNorm and dropout are in evaluation mode, as privacy and exact gradients need it", file=sys.stderr)
    if device.startswith("cuda"):
        _prepare_cuda(module, training)
    if device != "cpu":
        _check_device()
    if hasattr(torch.backends, "mha"):
        torch.backends.mha.set_fastpath_enabled(False)    # it has no slopes where nodes are trained together
    parameters = {name: value for name, value in module.named_parameters() if value.requires_grad}
    sizes = [value.numel() for value in parameters.values()]
    begin = {name: value.detach().cpu().double().numpy().copy() for name, value in parameters.items()}
    is_single = all(value.dtype != torch.float64 for value in parameters.values())
    checkpointed = [part for part in module.modules() if getattr(part, "gradient_checkpointing", False)]

    def on_device(batch: Any) -> Any:
        return {name: on_device(value) for name, value in batch.items()} if hasattr(batch, "items") else batch.to(device) if torch.is_tensor(batch) else batch

    def outputs_of(inputs: Any) -> Any:
        return module(**inputs) if isinstance(inputs, dict) else module(inputs)

    def loss_of(outputs: Any, targets: Any) -> Any:
        return outputs.loss if loss is None else loss(outputs, targets)

    def descend(node: int, draw: int, inputs: Any, targets: Any) -> None:
        """Adds the gradient of a batch to .grad. Checkpointing acts only in parts that are in training mode."""
        torch.manual_seed(int(np.random.default_rng([seed, node, draw % 2 ** 63, 1]).integers(2 ** 63)))
        if training:
            modes.train()
        for part in checkpointed:
            part.training = True
        loss_of(outputs_of(inputs), targets).backward()
        module.eval()

    def sent(x):
        """The arrays as tensors on the device. They travel in one piece, and on the CPU not at all."""
        flat = torch.from_numpy(_joined(x))
        parts = (flat.float() if is_single and device != "cpu" else flat).to(device).split(sizes)    # mps has no float64
        return [part.view(value.shape).to(value.dtype) for part, value in zip(parts, parameters.values())]

    def fetched(values):
        """Tensors of the device as arrays by name."""
        values = [value.detach().float() if is_single else value.detach() for value in values]
        if device != "cpu":
            values = torch.cat([value.flatten() for value in values]).cpu().split(sizes)
        return {name: value.numpy().reshape(own.shape) for (name, own), value in zip(parameters.items(), values)}

    def put(x):
        for value, new in zip(parameters.values(), sent(x)):
            value.data = new

    statistics = _Statistics(modes.adapting() if training else [])
    if _is_private and statistics.layers:
        raise ValueError("privacy needs training=False, or layers such as GroupNorm: BatchNorm would save statistics without noise")
    tested: dict = {}

    def batch_of(source: Any, rows: Any) -> Any:
        data = _rows_of(source)[0]
        if type(data) is TensorDataset and source.collate_fn is default_collate:    # the same, without a look at each row
            inputs, targets = (tensor[torch.from_numpy(rows).to(tensor.device)] for tensor in data.tensors)
        else:
            batch = source.collate_fn([data[int(row)] for row in rows])
            inputs, targets = (batch, batch.get("labels")) if hasattr(batch, "items") else batch
        return on_device(inputs), on_device(targets)

    def sums_of(source: Any, rows: Any) -> Tuple[float, float]:
        """The summed loss of some rows, and how many of them are classified rightly."""
        inputs, targets = batch_of(source, rows)
        outputs = outputs_of(inputs)
        scores = getattr(outputs, "logits", outputs)
        is_classifier = torch.is_tensor(scores) and torch.is_tensor(targets) and scores.dim() == 2 and targets.dim() == 1 and not targets.is_floating_point()
        return float(loss_of(outputs, targets)) * len(rows), int((scores.argmax(1) == targets).sum()) if is_classifier else math.nan

    passes: dict = {}

    def score(source: Any, rows: Any) -> Tuple[float, float]:
        """The loss and the accuracy of some rows of a loader. On a GPU, a pass takes a batch or 128 kB, and half as many rows whenever it is full."""
        batch, row_bytes = _rows_of(source)[3], _bytes_in(batch_of(source, rows[:1])[0])
        passes.setdefault(source, min(512, 16 * batch, 512 if device == "cpu" else max(batch, 2 ** 17 // max(1, row_bytes))))
        while True:
            try:
                with torch.no_grad():
                    sums = [sums_of(source, some) for some in np.array_split(rows, -(-len(rows) // passes[source]))]
                return sum(total for total, _ in sums) / len(rows), sum(right for _, right in sums) / len(rows)
            except RuntimeError as error:
                if "out of memory" not in str(error) or passes[source] == 1:
                    raise
                passes[source] //= 2

    @functools.cache
    def all_nodes() -> list:
        """A site may lack the loaders of the others."""
        return [Network(node) for node in range(nodes) if not isinstance(loader, (list, tuple)) or node < len(loader) and loader[node] is not None]

    def prepare(x: Any) -> bytes:
        """Gives the module the weights x and their statistics, which depend on nothing else. Returns a hash of x, where anything needs it."""
        put(x)
        key = hashlib.sha256(np.ascontiguousarray(_joined(x))).digest() if statistics.layers or test is not None else b""
        if statistics.layers:
            draws = range(min(32, max(2, 128 // len(all_nodes()))))
            statistics.fit(key, (functools.partial(outputs_of, model.drawn(draw)[0]) for draw in draws for model in all_nodes()))
        module.eval()
        return key

    class Network:
        dtype = "float32" if is_single else "float64"
        _is_torch = True

        def __init__(self, node):
            is_own = isinstance(loader, (list, tuple))
            self.node, self.loader = node, loader[node] if is_own else loader
            _, rows, weights, self.batch = _rows_of(self.loader)
            share = slice(None) if is_own else slice(node, None, nodes)
            self.own, self.weights = rows[share], None if weights is None else weights[share] / weights[share].sum()
            self.rows = len(self.own)
            self.is_whole = _wants_exact and self.batch >= self.rows and weights is None
            if self.is_whole:    # the measured loss is then that of the gradient, however it combines its rows
                passes[self.loader] = self.batch
            if self.rows == 0:
                raise ValueError(f"the loader has {len(rows)} rows, and none is left for this node")

        def start(self):
            return begin

        def take(self, rows):
            return batch_of(self.loader, rows)

        def drawn(self, draw):
            if self.is_whole:
                return self.take(self.own)
            return self.take(np.random.default_rng([seed, self.node, draw]).choice(self.own, self.batch, p=self.weights))

        def loss(self, x, draw):
            prepare(x)
            with torch.no_grad():
                inputs, targets = self.drawn(draw)
                return loss_of(outputs_of(inputs), targets)

        def gradient(self, x, draw):
            put(x)
            module.zero_grad(set_to_none=True)
            descend(self.node, draw, *self.drawn(draw))
            return fetched([torch.zeros_like(value) if value.grad is None else value.grad for value in parameters.values()])

        def row_gradients(self, x, rows):
            if training or self.weights is not None or len(set(self.own)) < self.rows or loss is None:
                raise ValueError("privacy needs a loss of pairs, training=False, and a sampler that takes all its rows equally often")
            functional_call, vmap = _functional()
            copies = [value.expand(len(rows), *value.shape).requires_grad_() for value in sent(x)]

            def one(values, inputs, targets):
                return loss(functional_call(module, dict(zip(parameters, values)), (inputs[None],)), targets[None])

            slopes = torch.autograd.grad(vmap(one)(copies, *self.take(self.own[rows])).sum(), copies, allow_unused=True)
            return {name: (torch.zeros_like(copy) if slope is None else slope).cpu().numpy() for name, copy, slope in zip(parameters, copies, slopes)}

        def measure(self, x):
            key = prepare(x)
            rows = self.own if self.weights is None else np.random.default_rng([seed, self.node]).choice(self.own, self.rows, p=self.weights)
            measured = dict(zip(("loss", "accuracy"), score(self.loader, rows)))
            if test is not None and key not in tested:    # all nodes are asked at the same x
                tested.clear()
                tested[key] = dict(zip(("test_loss", "test_accuracy"), score(test, _rows_of(test)[1])))
            return {**measured, **tested.get(key, {})}

        def save(self, x: Any, folder: str) -> None:
            prepare(x)
            state = {name: value.cpu().clone() if torch.is_tensor(value) else value for name, value in module.state_dict().items()}
            torch.save(state, os.path.join(folder, "model.pt"))
            others = {name: value for name, value in state.items() if torch.is_tensor(value) and name not in parameters}
            _complete(os.path.join(folder, "model.safetensors"), {name: (value.float() if is_single else value.double()).numpy() for name, value in others.items()})

    if optimizer is None:
        return Network

    class Trained(Network):
        state_size = property(lambda self: kept().size)

        def train(self, x, draw, steps, state=None):
            put(x)
            way = optimizer(list(parameters.values()))
            if state is not None:
                kept().load(way, state)
            for step in range(steps):
                way.zero_grad(set_to_none=True)
                descend(self.node, draw + step, *self.drawn(draw + step))
                way.step()
            if state is not None:
                kept().store(way, state)
            return fetched([value.detach().clone() for value in parameters.values()])

        @staticmethod
        def train_all(models, xs, draws, steps):
            """The same for several nodes, whose parameters are stacked. A step of the optimizer has to treat all numbers alike."""
            functional_call, vmap = _functional()
            stacked = [torch.stack(each).requires_grad_() for each in zip(*map(sent, xs))]
            way = optimizer(stacked)

            def one(values, inputs, targets):
                return loss(functional_call(module, dict(zip(parameters, values)), (inputs,)), targets)

            for step in range(steps):
                inputs, targets = map(torch.stack, zip(*[model.drawn(draw + step) for model, draw in zip(models, draws)]))
                way.zero_grad(set_to_none=True)
                vmap(one)(stacked, inputs, targets).sum().backward()
                way.step()
            return [fetched(values) for values in zip(*stacked)]

        together = property(lambda self: most())

    @functools.cache
    def kept() -> "_OptimizerState":
        return _OptimizerState(optimizer, list(parameters.values()))

    @functools.cache
    def most():
        """How many nodes are trained at once: one where that may come out differently, as where an optimizer of yours looks at all numbers together."""
        is_known = type(optimizer(list(parameters.values()))) in [getattr(torch.optim, name, None) for name in ("SGD", "Adam", "AdamW", "RMSprop", "Adagrad", "NAdam", "RAdam")]
        wanted = min(nodes, together or (nodes if device != "cpu" and is_known else 1))
        return wanted if wanted > 1 and not training and not _wants_exact and _agree(Trained(0), Trained(1), begin) else 1

    return Trained


def _prepare_cuda(module: Any, training: bool) -> None:
    """Keeps this process on its own GPU. TF32 and cuDNN's varying kernels stay off, unless the program has allowed TF32 for products, or benchmarks."""
    import torch
    if ":" in gossip.device:
        torch.cuda.set_device(gossip.device)
    products = torch.backends.cuda.matmul    # since PyTorch 2.9, reading the old switch fails once the new one is set
    torch.backends.cudnn.allow_tf32 = products.fp32_precision == "tf32" if hasattr(products, "fp32_precision") else products.allow_tf32
    torch.backends.cudnn.deterministic = not torch.backends.cudnn.benchmark
    if not training and any(isinstance(part, torch.nn.RNNBase) for part in module.modules()):
        torch.backends.cudnn.enabled = False    # it refuses to go back through a recurrent layer in evaluation mode


@functools.cache
def _check_device() -> None:
    """Compares the gradient of a small network on the device with the host's."""
    import torch
    device = gossip.device

    def gradient_on(place: str) -> Any:
        weights = torch.linspace(-1, 1, 64).view(8, 8).to(place).requires_grad_()
        (torch.eye(8).to(place) @ weights).tanh().sum().backward()
        return weights.grad.cpu()

    if torch.allclose(gradient_on(device), gradient_on("cpu"), atol=0.05):
        return
    if os.environ.get("GOSSIP_TRUST_DEVICE") != "1":
        raise RuntimeError(f"{device} computes another gradient than the host")
    print(f"note: the gradients of {device} are wrong, and it runs only because of GOSSIP_TRUST_DEVICE", file=sys.stderr)


def _bytes_in(batch: Any) -> int:
    return sum(map(_bytes_in, batch.values())) if hasattr(batch, "items") else int(getattr(batch, "nbytes", 0))


def _complete(path: str, arrays: Dict[str, Any]) -> None:
    """Adds buffers and frozen parameters to a run's safetensors file, and marks the model.pt beside it as the run's."""
    if not os.path.exists(path):    # save was called outside a run
        return
    with open(path, "rb") as file:
        header = json.loads(file.read(int.from_bytes(file.read(8), "little")))
        numbers = bytearray(file.read())
    with open(os.path.join(os.path.dirname(path), "model.pt"), "rb") as file:
        header["__metadata__"].update(beside="model.pt", beside_sha256=hashlib.sha256(file.read()).hexdigest())
    for name, array in arrays.items():
        header[name] = {"dtype": f"F{8 * array.itemsize}", "shape": array.shape, "data_offsets": [len(numbers), len(numbers) + array.nbytes]}
        numbers += array.tobytes()
    text = json.dumps(header).encode()
    text += b" " * (-len(text) % 8)
    with new_file(path, mode=0o666) as file:
        file.writelines([len(text).to_bytes(8, "little"), text, numbers])


class _Modes:
    """Which layers of a module train. The user keeps a layer in evaluation mode by layer.eval() in a module that trains, or by a method `train` of their own."""

    def __init__(self, module: Any) -> None:
        self.module = module
        self.kept = [part for part in module.modules() if module.training and not part.training]

    def train(self) -> None:
        self.module.train()
        for part in self.kept:
            part.training = False

    def adapting(self) -> List[Any]:
        """The layers whose buffers may change in training mode. A momentum of 0 freezes those of BatchNorm."""
        self.train()
        found = [part for part in self.module.modules() if part.training and getattr(part, "momentum", None) != 0 and list(part.buffers(recurse=False))]
        self.module.eval()
        return found


_modes_of = functools.cache(_Modes)    # from_torch leaves a module in evaluation mode, and may be called again for it


class _Statistics:
    """The buffers that training changes, such as those of BatchNorm. They are fitted anew for each x, so every copy of the program gets the same ones."""

    def __init__(self, layers: List[Any]) -> None:
        self.layers = layers
        self.first = self.read()
        self.key, self.fitted = b"", self.first

    def read(self) -> List[Dict[str, Any]]:
        return [{name: value.clone() for name, value in layer.named_buffers(recurse=False)} for layer in self.layers]

    def write(self, buffers: List[Dict[str, Any]]) -> None:
        for layer, own in zip(self.layers, buffers):
            for name, value in own.items():
                setattr(layer, name, value.clone())

    def fit(self, key: bytes, passes: Any) -> None:
        """Gives the layers the statistics of some passes, which are functions. Those of the last key are kept."""
        import torch
        if key == self.key:
            return self.write(self.fitted)
        self.write(self.first)
        norms = {layer: layer.momentum for layer in self.layers if isinstance(layer, torch.nn.modules.batchnorm._BatchNorm)}
        for layer in self.layers:
            layer.training = True
        for norm in norms:
            norm.reset_running_stats()
            norm.momentum = None    # all batches count alike
        torch.manual_seed(gossip.seed)
        with torch.no_grad():
            for count, run in enumerate(passes):
                run()
                if count == 0 and not norms and all(torch.equal(own[name], now[name]) for own, now in zip(self.first, self.read()) for name in own):
                    break    # the buffers are constants
        for norm, momentum in norms.items():
            norm.momentum = momentum
        self.key, self.fitted = key, self.read()


class _OptimizerState:
    """How the state of a torch.optim optimizer lies in a vector. For each parameter, a 1 says that it has state, and its values follow."""

    def __init__(self, make: Any, parameters: List[Any]) -> None:
        import torch
        copies = [value.detach().clone().requires_grad_() for value in parameters]
        for copy in copies:
            copy.grad = torch.zeros_like(copy)
        probe = make(copies)
        probe.step()
        self.parameters = parameters
        # for each parameter: the key, shape and type of each value, and its device, which is None for a plain number
        self.entries: List[List[Tuple[str, Any, Any, Any]]] = [[] for _ in copies]
        for entries, copy in zip(self.entries, copies):
            for key, value in probe.state[copy].items():
                if torch.is_tensor(value):
                    entries.append((key, value.shape, value.dtype, value.device))
                elif isinstance(value, (int, float)):
                    entries.append((key, (), type(value), None))
                elif value is not None:
                    raise TypeError(f"the optimizer's state '{key}' is a {type(value).__name__}; method.local.state: keep takes tensors and numbers")
        self.size = sum(1 + sum(math.prod(shape) for _, shape, _, _ in entries) for entries in self.entries)

    def parts(self, vector: Any) -> Any:
        """Each parameter with its entries, and with its flag and values as views of the vector."""
        at = 0
        for parameter, entries in zip(self.parameters, self.entries):
            sizes = [1] + [math.prod(shape) for _, shape, _, _ in entries]
            flag, *values = (vector[at + end - size:at + end] for size, end in zip(sizes, np.cumsum(sizes)))
            at += sum(sizes)
            yield parameter, entries, flag, values

    def load(self, optimizer: Any, vector: Any) -> None:
        import torch
        for parameter, entries, flag, values in self.parts(vector):
            for (key, shape, kind, place), value in zip(entries if flag[0] else [], values):
                optimizer.state[parameter][key] = kind(value[0]) if place is None else torch.tensor(value, dtype=kind, device=place).view(shape)

    def store(self, optimizer: Any, vector: Any) -> None:
        for parameter, entries, flag, values in self.parts(vector):
            state = optimizer.state.get(parameter)
            flag[0] = bool(state)
            for (key, _, _, place), value in zip(entries if state else [], values):
                value[:] = state[key] if place is None else state[key].detach().cpu().double().flatten().numpy()


@functools.cache
def _rows_of(loader: Any) -> Tuple[Any, Any, Any, int]:
    """A DataLoader's rows, the numbers of those that its sampler allows, their weights or None, and the size of its batches."""
    import itertools, torch
    from torch.utils.data import IterableDataset, RandomSampler, SequentialSampler, SubsetRandomSampler, WeightedRandomSampler
    data, batches, most = loader.dataset, loader.batch_sampler, 1_000_000
    if batches is None:
        raise ValueError("the loader has batch_size=None; expected one that makes batches of single rows")
    if isinstance(data, IterableDataset):
        data = list(itertools.islice(data, most + 1))
        if len(data) > most:
            raise ValueError(f"the iterable data set has more than {most:,} rows, which would all be kept in memory; gossip.join takes streams")
        return data, np.arange(len(data)), None, loader.batch_size
    sampler = loader.sampler if loader.batch_size else None
    if type(sampler) in (RandomSampler, SequentialSampler):
        return data, np.arange(len(sampler.data_source)), None, loader.batch_size
    if type(sampler) is SubsetRandomSampler:
        return data, np.array([int(row) for row in sampler.indices]), None, loader.batch_size
    if type(sampler) is WeightedRandomSampler:
        weights = sampler.weights.numpy()
        return data, np.flatnonzero(weights), weights[weights > 0], loader.batch_size
    with torch.random.fork_rng([]):    # any other sampler: the rows of one pass, the same in every copy of the program
        torch.manual_seed(gossip.seed)
        one_pass = [list(batch) for batch in batches]
    return data, np.sort([int(row) for batch in one_pass for row in batch]), None, max(map(len, one_pass))


def _functional():
    """functional_call and vmap, wherever this PyTorch has them."""
    try:
        from torch.func import functional_call, vmap
    except ImportError:
        from functorch import vmap
        from torch.nn.utils.stateless import functional_call
    return functional_call, vmap


def _agree(one, other, start):
    """Whether two nodes get to the same points together as each alone, but for rounding."""
    xs = [start, {name: array * 1.01 for name, array in start.items()}]
    alone = [model.train(x, 0, 2) for model, x in zip((one, other), xs)]
    try:
        both = type(one).train_all([one, other], xs, [0, 0], 2)
    except Exception as error:
        print(f"nodes are trained one by one: {_reason(error)}")
        return False
    way, apart = (math.sqrt(sum(((to[name] - at[name]) ** 2).sum() for to, at in zip(alone, ends) for name in start)) for ends in (xs, both))
    if apart <= 0.01 * way:    # GPUs round to 11 bits by default
        return True
    print(f"nodes are trained one by one: together they end {apart / way:.2g} of the way off")
    return False
