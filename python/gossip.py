"""Gossip from Python, in one file that needs numpy alone (docs/how-to/use-python.md).

A class becomes the objectives of all nodes:

    class Regression:
        def __init__(self, node): ...         # loads the data of this node
        def start(self): ...                  # the point to start from: an array, or a dict of arrays
        def gradient(self, x, draw): ...      # of this node's loss; draw is the number of its gradient, to choose a minibatch by
        def measure(self, x): ...             # the loss, or {"loss": 0.3, "accuracy": 0.9}

    gossip.serve(Regression)

Online learners (problem: { stream: { command: ... } }) ask for `loss(x, draw)`, the loss that belongs to a draw alone, instead of `measure`.

It may also have `mu`, `l` (strong convexity and smoothness), `hash` (of its data), `train(x, draw, steps)` and `save(x, folder)`. With
`state_size`, `train` may get a fourth argument: so many numbers that Gossip keeps for the node, zero at first, to be changed in place. A third parameter
of `gradient`, out, is where to write all of a long result without a copy. Answers may depend on nothing but the arguments: several copies of the program
run at once, and any of them may be asked. Ready-made are `from_function`, `from_torch` and `from_jax`.

Privacy needs `rows`, the number of a node's rows, and `row_gradients(x, rows)`: as `gradient`, with one more axis in front for these rows. `batch` is how
many rows a gradient takes on average, and `l2` the weight of a term (l2/2)|x|^2 that they leave out.

Where the loss is expensive and the model cheap, surrogates need `outputs(x, draw)`, `slopes(z, draw)` of each row's loss in its outputs z, and
`backward(x, draw, slopes)`: the gradient, if these were the slopes.

The same file runs experiments: `run`, `sweep`, `plan` and `forecast`. `load` gives a trained model that predicts new rows,
and `fit` trains one on a table. With `join`, a PyTorch training loop trains with its peers.
"""
import collections, contextlib, csv, functools, hashlib, inspect, io, json, math, mmap, os, queue, re, shutil, signal, struct, subprocess, sys, tempfile, threading, time, traceback
import contextvars, datetime, decimal, warnings, weakref
from typing import TYPE_CHECKING, Any, Callable, Dict, Iterable, Iterator, List, Mapping, NamedTuple, Optional, Tuple, Union
import numpy as np

if TYPE_CHECKING:
    import gossip_join

nodes = int(os.environ.get("OBJECTIVE_NODES", 1))       # of the whole run
seed = int(os.environ.get("OBJECTIVE_SEED", 1))         # of the experiment
device = os.environ.get("OBJECTIVE_DEVICE", "cpu")      # of this copy
_wants_exact = os.environ.get("OBJECTIVE_EXACT") == "1"    # whether the method needs exact gradients
_is_private = os.environ.get("OBJECTIVE_PRIVATE") == "1"    # whether the saved model may have nothing of the rows beside x

PROTOCOL = 1                                            # docs/reference/objective-protocol.md
_PICKLE_VERSION = 1                                     # of the state of a Model
# A program that starts with these options hears no Ctrl-C of the terminal.
_APART: Dict[str, Any] = {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP} if sys.platform == "win32" else {"start_new_session": True}
_inputs = contextvars.ContextVar("inputs", default=os.path.join("runs", "inputs"))    # the folder for arrays and graphs
_REQUEST, _ANSWER = struct.Struct("<IIqII"), struct.Struct("<IId")


class _Log(io.TextIOBase):
    """Standard error, with the node that is asked about in front of every line."""
    prefix = rest = ""

    def write(self, text):
        *lines, self.rest = (self.rest + text).split("\n")
        for line in lines:
            os.write(2, f"{self.prefix}{line}\n".encode())
        return len(text)

    def fileno(self):
        return 2


def _take_streams():
    """Keeps the standard streams for the protocol; what the model prints goes to the log."""
    streams = os.dup(0), os.dup(1)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    if hasattr(os, "register_at_fork"):    # workers that held the streams would hide the death of this program
        os.register_at_fork(after_in_child=lambda: [os.dup2(0, stream) for stream in streams])
    os.dup2(2, 1)
    sys.stdout = sys.stderr = _Log()
    return streams


def _open_shared(path: str) -> Any:
    """The file of shared memory. Windows cannot delete it while it is mapped, and is told to do so afterwards."""
    return open(os.open(path, os.O_RDWR | getattr(os, "O_TEMPORARY", 0)), "r+b")


_streams = _take_streams() if os.environ.pop("OBJECTIVE_PROTOCOL", None) else None


def serve(model):
    """Serves a class, or any function from a node's number to a model. A program that Gossip did not start only checks it."""
    if _streams is None:
        return check(model)
    for name in "SIGTERM", "SIGHUP":    # of the whole group: Gossip has its last questions, and then closes the streams
        if hasattr(signal, name):
            signal.signal(getattr(signal, name), signal.SIG_IGN)
    _Server(model).run(*_streams)
    sys.exit()


def check(model, node=0):
    """Prints what Gossip would see of a node's model, and whether its gradient is the slope of its loss."""
    made = model(node)
    layout = _Layout(made.start())
    server = _Server(model)
    value = server.measure if hasattr(made, "measure") else server.loss
    server.share(np.zeros(2 * layout.size, _kind(made)), node)
    x, y = server.vectors
    x[:] = at = y.copy()
    server.gradient(node, 1, 0, "")
    other = y.copy()
    began = time.perf_counter()
    server.gradient(node, 0, 0, "")
    seconds = time.perf_counter() - began
    gradient = y.copy()
    batch = "" if np.array_equal(gradient, other) else " of a minibatch"
    direction = np.random.default_rng(0).normal(size=layout.size) / math.sqrt(layout.size)
    step = 1e-4 * (1 + np.abs(at).max())

    def loss(along):
        x[:] = at + along * direction
        return value(node, 0, 0, "")[0]

    print(f"node {node}: {layout.size} numbers, loss {loss(0):.6g}, a gradient in {1e6 * seconds:.0f} us")
    print(f"slope in a random direction: {gradient @ direction:.6g} by the gradient{batch}, {(loss(step) - loss(-step)) / (2 * step):.6g} by the loss")


def _kind(model):
    """The type of the numbers that a model is asked at: float64, where it does not say float32."""
    return getattr(model, "dtype", "float64")


class _Layout:
    """How the array of a model, or its dict of arrays, lies in one vector."""

    def __init__(self, start):
        self.is_dict = isinstance(start, dict)
        self.shapes = {name: np.shape(array) for name, array in (start if self.is_dict else {"x": start}).items()}
        self.size = sum(math.prod(shape) for shape in self.shapes.values())

    def view(self, vector):
        """The vector as the model knows it."""
        arrays, at = {}, 0
        for name, shape in self.shapes.items():
            arrays[name] = vector[at:(at := at + math.prod(shape))].reshape(shape)
        return _Arrays(arrays, whole=vector) if self.is_dict else arrays["x"]


class _Arrays(dict):
    """Arrays that lie one after another in a vector."""

    def __init__(self, arrays, whole):
        super().__init__(arrays)
        self.whole = whole


def _joined(arrays):
    """The vector of a dict of arrays."""
    return arrays.whole if isinstance(arrays, _Arrays) else np.concatenate([np.ravel(array) for array in arrays.values()])


def _fill(to, value, name="the answer"):
    """Copies an array, or a dict of arrays, to one of the same shapes."""
    if isinstance(to, dict):
        if not isinstance(value, dict) or value.keys() != to.keys():
            raise ValueError(f"{name} has no arrays {', '.join(to)}, or others as well")
        for key in to:
            _fill(to[key], value[key], f"'{key}'")
    elif np.shape(value) != to.shape:
        raise ValueError(f"{name} has shape {np.shape(value)}, expected {to.shape}")
    else:
        to[...] = value


class _Server:
    """Answers Gossip's questions one by one."""

    def __init__(self, make):
        self.make, self.models, self.asked, self.starts = make, {}, collections.Counter(), set()
        self.operations = [self.describe, self.start, self.gradient, self.train, self.measure, self.save, self.loss, self.train_all, self.clipped_sum,
                           self.slopes, self.surrogate_gradient]

    def run(self, requests, answers):
        while frame := _read(requests, _REQUEST.size):
            operation, node, draw, steps, length = _REQUEST.unpack(frame)
            text = _read(requests, length).decode() if length else ""
            _Log.prefix = f"node {node}: "
            try:
                status, (value, said) = 0, self.operations[operation](node, draw, steps, text)
            except Exception as error:
                status, value, said = 1, math.nan, f"{_reason(error)}\n{_traceback(error)}"
            said = said.encode()
            os.write(answers, _ANSWER.pack(status, len(said), value) + said)

    def model(self, node):
        if node not in self.models:
            self.models[node] = self.make(node)
        return self.models[node]

    def describe(self, node, draw, steps, text):
        model = self.model(node)
        start = model.start()
        layout = _Layout(start)
        if len(self.starts) < 2:
            self.starts.add(hash((_joined(start) if layout.is_dict else np.asarray(start)).tobytes()))
            if len(self.starts) == 2:
                print("start() differs between nodes, but only that of a process's first node is used: return the same for all")
        said = {"protocol": PROTOCOL, "dimension": layout.size, "dtype": _kind(model), "parameters": layout.shapes, "trains": hasattr(model, "train"), "saves": hasattr(model, "save")}
        optional = ("mu", float), ("l", float), ("hash", str), ("together", int)
        if hasattr(model, "row_gradients"):
            optional += ("rows", int), ("batch", int), ("l2", float)
        said.update((key, kind(getattr(model, key))) for key, kind in optional if getattr(model, key, None) is not None)
        if getattr(model, "_is_torch", False):
            said["torch"] = True
        if text == "state" and hasattr(model, "state_size"):
            said["state"] = max(1, -(-int(model.state_size) // layout.size))
        if hasattr(model, "slopes"):
            said["outputs"] = int(np.size(model.outputs(start, 0)))
        return 0, json.dumps(said)

    def start(self, node, draw, steps, path):
        with _open_shared(path) as file:
            self.share(np.frombuffer(mmap.mmap(file.fileno(), 0), _kind(self.model(node))), node)
        return 0, ""

    def share(self, numbers, node):
        """Takes the numbers whose first half is x and whose second half is y. Of several, each begins at a multiple of 64 bytes."""
        model = self.model(node)
        start = model.start()
        layout = _Layout(start)
        self.vectors = numbers[:layout.size], numbers[len(numbers) // 2:][:layout.size]
        self.x, self.y = map(layout.view, self.vectors)
        line = 64 // numbers.itemsize
        places = range(0, len(numbers) // 2 - layout.size + 1, -(-layout.size // line) * line)
        self.rows = [[half[at:at + layout.size] for at in places] for half in np.split(numbers, 2)]
        self.all = [[layout.view(row) for row in half] for half in self.rows]
        self.fills = len(inspect.signature(model.gradient).parameters) > 2
        _fill(self.y, start)

    def gradient(self, node, draw, steps, text):
        gradient = self.model(node).gradient
        if self.fills:
            # what is not written must not pass for an answer; of long vectors, later answers are checked in samples
            y = self.vectors[1]
            self.asked[node] += 1
            y[-1] = y[::1 if self.asked[node] < 3 else 1 + len(y) // 16384] = math.nan
            gradient(self.x, draw, self.y)
        else:
            _fill(self.y, gradient(self.x, draw))
        return 0, ""

    def clipped_sum(self, node, draw, steps, text):
        clip, rows = json.loads(text)
        y = self.vectors[1]
        y[:] = 0
        most = max(1, 2 ** 24 // len(y))
        for first in range(0, len(rows), most):
            some = np.array(rows[first:first + most])
            each = self.model(node).row_gradients(self.x, some)
            parts = [(each[name], like) for name, like in self.y.items()] if isinstance(self.y, dict) else [(each, self.y)]
            for part, like in parts:
                if np.shape(part) != (len(some), *like.shape):
                    raise ValueError(f"row_gradients has shape {np.shape(part)}, expected {(len(some), *like.shape)}")
            slopes = np.hstack([np.reshape(part, (len(some), -1)) for part, _ in parts])
            lengths = np.linalg.norm(slopes, axis=1)
            sound = np.isfinite(lengths)
            y += clip / np.maximum(lengths[sound], clip) @ slopes[sound]
        return 0, ""

    def slopes(self, node, draw, steps, text):
        z = self.model(node).outputs(self.x, draw)
        both = np.ravel(z).tolist() + np.ravel(self.model(node).slopes(z, draw)).tolist()
        return 0, json.dumps([number if math.isfinite(number) else None for number in both])

    def surrogate_gradient(self, node, draw, steps, text):
        eta, both = json.loads(text)
        z = self.model(node).outputs(self.x, draw)
        anchor, slopes = np.reshape(both, (2, *np.shape(z)))
        _fill(self.y, self.model(node).backward(self.x, draw, slopes + (z - anchor) / eta))
        return 0, ""

    def train(self, node, draw, steps, text):
        model = self.model(node)
        if text != "state":
            _fill(self.y, model.train(self.x, draw, steps))
            return 0, ""
        given, changed = (half[1:] for half in self.rows)
        state = np.concatenate(given)
        _fill(self.y, model.train(self.x, draw, steps, state[:model.state_size]))
        for row, part in zip(changed, np.split(state, len(changed))):
            row[:] = part
        return 0, ""

    def train_all(self, node, draw, steps, text):
        who, draws = zip(*json.loads(text))
        trained = self.model(node).train_all([self.model(each) for each in who], self.all[0][:len(who)], draws, steps)
        for y, value in zip(self.all[1], trained):
            _fill(y, value)
        return 0, ""

    def measure(self, node, draw, steps, text):
        measured = self.model(node).measure(self.x)
        if not isinstance(measured, dict):
            return float(measured), ""
        others = {name: float(value) for name, value in measured.items() if name != "loss"}
        return float(measured.get("loss", math.nan)), json.dumps({name: value if math.isfinite(value) else None for name, value in others.items()})

    def loss(self, node, draw, steps, text):
        return float(self.model(node).loss(self.x, draw)), ""

    def save(self, node, draw, steps, folder):
        self.model(node).save(self.x, folder)
        return 0, ""


def _read(stream, length):
    """So many bytes; none at the end."""
    read = os.read(stream, length)
    while read and len(read) < length:
        more = os.read(stream, length - len(read))
        read = more and read + more
    return read


def _reason(error):
    """What went wrong and where, in one line."""
    places = [place for place in traceback.extract_tb(error.__traceback__) if place.filename != __file__ and "-packages" not in place.filename]
    where = f" ({os.path.basename(places[-1].filename)}, line {places[-1].lineno})" if places else ""
    return " ".join(f"{type(error).__name__}: {error}{where}".split())


def _traceback(error: BaseException) -> str:
    """The traceback of an exception, from the user's first frame on; nothing where this file alone has found the mistake."""
    frames = error.__traceback__
    while frames is not None and frames.tb_frame.f_code.co_filename == __file__:
        frames = frames.tb_next
    return "".join(traceback.format_exception(type(error), error, frames)) if frames else ""


# ---- ready-made models -------------------------------------------------------------------------------------------------------------------------------

def from_function(loss, start, gradient=None):
    """Models of a plain function loss(x, node). Without gradient(x, node, draw), slopes are finite differences, which take two losses a number."""
    if gradient is None:
        print(f"no gradient: each takes {2 * _Layout(start).size} losses", file=sys.stderr)
        gradient = lambda x, node, draw: differences(lambda x: loss(x, node), x)

    class Function:
        def __init__(self, node):
            self.node = node

        def start(self):
            return start

        def gradient(self, x, draw):
            return gradient(x, self.node, draw)

        def measure(self, x):
            return loss(x, self.node)

    return Function


def differences(loss, x):
    """The slopes of loss(x) by central differences. x is an array or a dict of arrays, and changes meanwhile."""
    value = lambda: loss({name: array.copy() for name, array in x.items()} if isinstance(x, dict) else x.copy())    # it may change its argument
    # the cube root of the precision of the loss
    unit = 5e-3 if str(getattr(value(), "dtype", "")).endswith("float32") else 6e-6
    slopes = {name: np.zeros_like(array) for name, array in x.items()} if isinstance(x, dict) else np.zeros_like(x)
    for array, slope in zip(x.values(), slopes.values()) if isinstance(x, dict) else [(x, slopes)]:
        for place in np.ndindex(array.shape):
            at = array[place]
            step = unit * max(1, abs(at))
            array[place] = at + step
            above = value()
            array[place] = at - step
            slope[place] = (above - value()) / (2 * step)
            array[place] = at
    return slopes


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
    if ":" in device:
        torch.cuda.set_device(device)
    products = torch.backends.cuda.matmul    # since PyTorch 2.9, reading the old switch fails once the new one is set
    torch.backends.cudnn.allow_tf32 = products.fp32_precision == "tf32" if hasattr(products, "fp32_precision") else products.allow_tf32
    torch.backends.cudnn.deterministic = not torch.backends.cudnn.benchmark
    if not training and any(isinstance(part, torch.nn.RNNBase) for part in module.modules()):
        torch.backends.cudnn.enabled = False    # it refuses to go back through a recurrent layer in evaluation mode


@functools.cache
def _check_device() -> None:
    """Compares the gradient of a small network on the device with the host's."""
    import torch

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
    with _new_file(path, mode=0o666) as file:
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
        torch.manual_seed(seed)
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
        torch.manual_seed(seed)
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


def from_jax(loss, start):
    """Models of a JAX function loss(x, node, draw), compiled once for each node. The loss is measured with draw 0."""
    import jax
    jax.config.update("jax_enable_x64", True)

    class Compiled:
        def __init__(self, node):
            self.loss = jax.jit(lambda x, draw: loss(x, node, draw))
            self.gradient = jax.jit(lambda x, draw: jax.grad(loss)(x, node, draw))

        def start(self):
            return start

        def measure(self, x):
            return self.loss(x, 0)

    return Compiled


# ---- running experiments -----------------------------------------------------------------------------------------------------------------------------

class Error(Exception):
    """What Gossip refused or could not finish, in its own words."""


class Result(dict):
    """What Gossip said, by key or by name: result["loss"] or result.loss. A notebook shows the picture of a run."""

    def __getattr__(self, name):
        if name in self:
            return self[name]
        raise AttributeError(name)

    def __repr__(self) -> str:
        if "outcome" not in self:
            return super().__repr__()
        return f"<{self['name']}: {self['outcome']}\n keys: {', '.join(self)}>"

    def _repr_svg_(self):
        if hasattr(self, "_picture"):
            return self._picture
        if "folder" in self:
            with open(os.path.join(self.folder, "convergence.svg"), encoding="utf-8") as picture:
                return picture.read()


class Table(dict):
    """The columns of a CSV file as numpy arrays; `frame` is the same for pandas."""

    @property
    def frame(self):
        import pandas
        return pandas.DataFrame(self)


def join(model: Any, optimizer: Any = None, *, seeds: Union[str, List[str], Tuple[str, ...], None] = None, port: Optional[int] = None,
         peers: Optional[int] = None, every: Optional[float] = None, invitation: "Union[str, os.PathLike[str], None]" = None,
         secret: Optional[str] = None, name: Optional[str] = None, outbound_only: Optional[bool] = None, lead: Optional[float] = None,
         steps: Optional[int] = None, folder: "Union[str, os.PathLike[str], None]" = None) -> "gossip_join.Peer":
    """Lets a PyTorch training loop train one model with its peers (docs/how-to/join-with-your-loop.md):

        with gossip.join(model, optimizer, seeds="10.0.0.1:4053", port=4053, peers=4) as peer:
            ...    # the loop, unchanged

    `seeds` are the peers to contact first, and `port` is for a peer that they name. Training begins when `peers` are there; more may come later.
    A peer exchanges its whole model once in `every` steps. An `invitation` stands for `seeds` and `secret`. `model` and `optimizer`
    may be lists. The loop waits when it is `lead` steps ahead of another; `math.inf` never waits. `steps` are those behind a model that was saved.
    With `outbound_only`, this peer listens on nothing. An argument that is None comes from its variable, such as GOSSIP_SEEDS.

    With a shared `folder`, the peers are a pool (docs/how-to/pool.md). They find each other there, and keep their snapshots and the
    final weights there. `peer.steps` then counts the steps of all peers together, and no loop waits for another.
    """
    try:
        import gossip_join
    except ModuleNotFoundError as error:
        if error.name != "gossip_join":
            raise
        raise Error("gossip.join needs the folder gossip_join beside gossip.py; copy it too, or install the package gossip-optimizer") from None
    gossip_join.host.Error, gossip_join.host.start, gossip_join.host.open_shared = Error, _start, _open_shared
    seeds = ",".join(seeds) if isinstance(seeds, (list, tuple)) else seeds
    return gossip_join.Peer(model, optimizer, dict(seeds=seeds, port=port, peers=peers, every=every, invitation=invitation, secret=secret, name=name,
                                                      lead=lead, steps=steps, folder=folder,
                                                      outboundOnly=None if outbound_only is None else bool(outbound_only)))


def run(experiment=None, set={}, out=None, resume=None, processes=None, replace=False):
    """Runs an experiment, a file or a dict of its keys, and returns its summary with the table `metrics`. A model of rows is in `model`, by the names of
    their columns; the arrays of a network or of your own program are in `parameters`.

    `set` overrides keys: {"problem.l2": 0.1}. An array, a DataFrame, a pair (X, y) or a networkx graph may stand where a file is expected. Ctrl-C ends the
    run and keeps its state: run(resume=folder) continues it. `processes` divides the nodes among as many processes of this machine; if some die, the others
    write a model of their own rows, and the call raises `Error`.
    Another result that is in the folder moves to its subfolder `earlier`, unless you ask to `replace` it."""
    processes = None if resume else processes    # the folder of a run says how many it has
    said = _said("cluster" if processes else "run", experiment, set, out, resume, processes, replace)
    said["metrics"] = _table(os.path.join(said.folder, "metrics.csv"))
    model, parameters = (os.path.join(said.folder, file) for file in ("model.json", "model.safetensors"))
    if os.path.exists(model):
        with open(model, encoding="utf-8") as file:
            said["model"] = json.load(file, object_hook=Result)
    if os.path.exists(parameters):
        said["parameters"] = _arrays(parameters)
    # A later run may take the folder.
    said._files = _files_of_model(said.folder)
    with contextlib.suppress(FileNotFoundError):
        said._picture = said._repr_svg_()
    return said


def fit(X: Any, y: Any, set: Mapping[str, Any] = {}, out: "Union[str, os.PathLike[str], None]" = None, replace: bool = False) -> "Model":
    """Trains a model on X, with the defaults of any experiment (docs/reference/defaults.md).

    X is a DataFrame of pandas or polars, an Arrow table, an array or a sparse matrix, and y has a label or a number for each row.
    `set` overrides keys: {"problem.l2": 0.1}. Only with `out` are files kept: that folder gets the data, the experiment and its run.
    Another model that is there moves to `run/earlier`, unless you ask to `replace` it."""
    try:
        import gossip_fit
    except ModuleNotFoundError as error:
        if error.name != "gossip_fit":
            raise
        raise Error("gossip.fit needs gossip_fit.py beside gossip.py; copy it too, or install the package gossip-optimizer") from None
    return gossip_fit.fit(X, y, set, out, replace)


def sweep(experiment=None, set={}, out=None, resume=None):
    """Runs a sweep, a file or a dict of its keys, and returns its summary with the table `results`."""
    said = _said("sweep", _with_named_graphs(experiment), set, out, resume)
    said["results"] = _table(os.path.join(said.folder, "results.csv"))
    return said


def _with_named_graphs(sweep: Any) -> Any:
    """A sweep whose networkx graphs are variants, so that tables and pictures call them by their names."""
    graphs = (sweep.get("sweep") or {}).get("graph") if isinstance(sweep, dict) else None
    if not isinstance(graphs, (list, tuple)) or not any(_is_network(graph) and getattr(graph, "name", "") for graph in graphs):
        return sweep
    names = [graph if isinstance(graph, str) else str(getattr(graph, "name", "") or "graph") for graph in graphs]
    labels = [name if names.count(name) == 1 else f"{name} {k + 1}" for k, name in enumerate(names)]
    named = {**sweep, "sweep": {key: values for key, values in sweep["sweep"].items() if key != "graph"}}
    named["variants"] = {"graph": {label: {"graph": graph} for label, graph in zip(labels, graphs)}, **(sweep.get("variants") or {})}
    baseline = (sweep.get("pair") or {}).get("graph")
    for label, graph in zip(labels, graphs):
        if graph is baseline:
            named["pair"] = {"graph": label}
    return named


def plan(graph, **options):
    """Optimal rates for a graph: a generator such as "ring:16", a file, a networkx graph or a matrix. `rates` has them by edge."""
    return _rated("optimize-rates", graph, _plain(graph, "graph"), options)


def design(places, **options):
    """Which links to build, for a number of nodes, a file, rows of x and y in a plane, a DataFrame or a dict with the columns latitude and longitude
    (and name), or a networkx graph with the attributes that files have. `rates` has the links."""
    if _is_network(places):
        file = _node_link(places)
    elif isinstance(places, dict) or _is_frame(places):
        file = _csv(_places(places))
    elif np.ndim(places) == 2:
        file = _keep("csv", ("x,y\n" + "".join(",".join(repr(float(number)) for number in row) + "\n" for row in places)).encode())
    else:
        file = places
    return _rated("design", places, str(file), options)


def _rated(command, graph, file, options):
    try:
        said = _call(command, file, *(f"--{name.replace('_', '-')}={value}" for name, value in options.items()), "--json")
    except Error as error:
        raise Error(_with_arguments(str(error))) from None
    names = list(graph.nodes) if _is_network(graph) else said.get("names") or range(said.nodes)
    said["rates"] = {(names[edge["i"]], names[edge["j"]]): edge["rate"] for edge in said.edges}
    said.update({key: [(names[i], names[j]) for i, j in said[key]] for key in ("added", "removed") if key in said})
    return said


def _with_arguments(message: str) -> str:
    """A message of the command, with Python's arguments in the place of its options."""
    def with_value(found: Any) -> str:
        return f'{found[1]}="{found[2] or found[3]}"'

    message = re.sub(r"(?<!\S)--(weight|columns|ends|decimal|part) (?:'([^']*)'|([^\s,;]+(?:,[^\s,;]+)*))", with_value, message)
    message = message.replace("'part: largest'", 'part="largest"')
    return re.sub(r"(?<!\S)--([a-z][a-z-]*)", lambda found: found[1].replace("-", "_"), message)


def forecast(experiment, set={}):
    """How fast an experiment converges, without running it."""
    return _said("forecast", experiment, set)


def audit(experiment, set={}, out=None):
    """Runs a private experiment and attacks it; `privacy.audit` of the result has the lower bound on epsilon. A broken promise is an Error."""
    return _said("audit", experiment, set, out)


def worth(run, validation=None, retrain=False):
    """What each node of a finished run, or of its folder, contributes. `validation` is a file of rows with checked labels."""
    if hasattr(run, "_files") and run._files.get("model.json") != _files_of_model(run.folder).get("model.json"):
        raise Error(f"{run.folder}: found another run than this result's, expected the same; give each run its own out=")
    flags = ([f"--validation={_plain(validation, 'test')}"] if validation is not None else []) + (["--retrain"] if retrain else [])
    return _call("worth", os.fspath(getattr(run, "folder", run)), *flags, "--json")


def load(run: Any, plugins: Iterable[Any] = ()) -> "Model":
    """The model of a run: of the result of `run`, of its folder, or of its model.json. `plugins` are the files that bring its loss."""
    path = os.path.abspath(getattr(run, "folder", run))
    return Model(path, [os.path.abspath(plugin) for plugin in plugins], files=getattr(run, "_files", None))


class Model:
    """A trained model, which gives the numbers of `gossip score`. It holds the bytes of its files, so it can be pickled and needs no
    folder. A process of the command computes its predictions as long as this object lives.

    Rows are a DataFrame, an Arrow table, a dict of columns or of one row's values, or a list of such rows. These go by their names.
    An array or a sparse matrix has the features in the order of training. A row that cannot be predicted gets NaN, or None among
    texts, and a warning counts such rows. A model of classes has their sorted labels in `classes_`."""

    def __init__(self, path: str, plugins: List[str], digest: str = "", files: Optional[Dict[str, bytes]] = None) -> None:
        # A pickle of release 0.7.0 has only a path and a digest.
        if digest and _digest_of_model(path) != digest:
            raise Error(f"{path}: found another model than was loaded, or none, expected the same; load it again")
        self._path, self._plugins = path, plugins
        self._files = _files_of_model(path) if files is None else files
        if not self._files and os.path.exists(os.path.join(path, "model.json")):
            raise Error(f"{path}: found only the model of a later run, expected a result of a run that trained a model on rows")
        self._predictors: Dict[int, _Predictor] = {}
        description = self._predictor().describe()
        self._has_probabilities, self._lists, self._words = description["has_probabilities"], description["lists"], description["words"]
        self._estimator_type = "classifier" if description["classes"] else "regressor"
        if description["classes"]:
            texts = description["classes"]
            self._labels = np.array(texts, object) if description["has_text_labels"] else _labels(texts)
            self._order = np.argsort(self._labels)
            self.classes_ = self._labels[self._order]

    def _set_labels(self, labels: Any) -> None:
        """Gives the classes other values, in the order of the model's file. A file knows fewer types than Python does."""
        self._labels = labels
        with contextlib.suppress(TypeError):    # not all values have an order
            self._order = np.argsort(labels)
        self.classes_ = labels[self._order]

    def __getstate__(self) -> Dict[str, Any]:
        labels = self._labels if hasattr(self, "classes_") else None
        return {"version": _PICKLE_VERSION, "files": self._files, "plugins": self._plugins, "labels": labels}

    def __setstate__(self, state: Dict[str, Any]) -> None:
        if "version" not in state:    # release 0.8.0 has pickled its attributes
            state = {"version": 1, "files": state["_files"], "plugins": state["_plugins"], "labels": state.get("_labels")}
        if state["version"] not in range(1, _PICKLE_VERSION + 1):
            raise Error(f"a pickled model: found version {state['version']!r}, expected at most {_PICKLE_VERSION}; upgrade Gossip")
        Model.__init__(self, os.path.join("<pickle>", next(iter(state["files"]))), state["plugins"], files=state["files"])
        if state["labels"] is not None:
            self._set_labels(state["labels"])

    def __repr__(self) -> str:
        return f"<gossip.Model: {self._estimator_type}>"

    def __sklearn_is_fitted__(self) -> bool:
        return True

    def __sklearn_tags__(self) -> Any:
        from sklearn.utils import ClassifierTags, RegressorTags, Tags, TargetTags
        own = {"classifier_tags": ClassifierTags()} if hasattr(self, "classes_") else {"regressor_tags": RegressorTags()}
        return Tags(estimator_type=self._estimator_type, target_tags=TargetTags(required=True), **own)

    def fit(self, X: Any = None, y: Any = None) -> "Model":
        """Refuses: a model never changes. scikit-learn accepts only objects that have this method."""
        raise Error("this model is trained already; gossip.fit(X, y) trains another")

    def predict(self, rows: Any) -> Any:
        """The class or the number of each row; with several targets, a row of numbers."""
        found = self._ask(rows)
        if not hasattr(self, "classes_"):
            return found[:, 0] if found.shape[1] == 1 else found
        is_left_out = np.isnan(found[:, 0])
        labels = self._labels[np.nan_to_num(found[:, 0]).astype(int)]
        return np.where(is_left_out, np.nan if labels.dtype.kind in "iuf" else None, labels) if is_left_out.any() else labels

    def predict_proba(self, rows: Any) -> Any:
        """The probabilities of `classes_` in each row."""
        if not self._has_probabilities:
            raise Error(f"{self._path}: found a model without probabilities, expected the loss logistic or softmax; use predict")
        scores = self._ask(rows)[:, 1:]
        return (np.hstack([1 - scores, scores]) if scores.shape[1] == 1 else scores)[:, self._order]

    def score(self, X: Any, y: Any, sample_weight: Any = None) -> float:
        """The accuracy of classes, or the R² of numbers, as scikit-learn's models give them. As in training, a row needs its targets."""
        found = self.predict(X)
        known = np.asarray(y)
        if known.size != found.size:
            raise Error(f"(X, y): found {len(found)} rows and {len(known)} targets, expected a target for each row")
        is_gap = np.array([cell is None for cell in _listed(known.ravel())]) if known.dtype.kind in "OMm" else known != known
        rows = ~is_gap.reshape(len(found), -1).any(1)
        found, known = found[rows], known.reshape(found.shape)[rows]
        sample_weight = None if sample_weight is None else np.asarray(sample_weight)[rows]
        if hasattr(self, "classes_"):
            return float(np.average(found == known, weights=sample_weight))
        known = known.astype(float)
        errors = np.average((known - found) ** 2, 0, sample_weight)
        spreads = np.average((known - np.average(known, 0, sample_weight)) ** 2, 0, sample_weight)
        return float(np.mean(1 - errors / spreads))

    def _predictor(self) -> "_Predictor":
        """That of this process. A fork must share neither the pipes nor the lock of its parent."""
        return self._predictors.setdefault(os.getpid(), _Predictor(self._path, self._files, self._plugins))

    def _ask(self, rows: Any) -> Any:
        if hasattr(rows, "tocsr"):
            with tempfile.TemporaryDirectory() as folder:
                file = os.path.join(folder, "rows.npz")
                sys.modules["scipy.sparse"].save_npz(file, rows.tocsr(), compressed=False)
                head, found = self._predictor().exchange({"file": file}, np.empty((0, 1)))
        else:
            head, found = self._predictor().exchange(*_request(rows, self._lists, self._words))
        if "error" in head:
            raise Error(head["error"])
        for note in head["notes"]:
            warnings.warn(note, stacklevel=3)
        return np.frombuffer(found, "<f8").reshape(head["rows"], head["width"])


class _Predictor:
    """The process that computes the predictions of a model, and speaks as src/Objectives/Models/PipedModel.cs. It starts when it is needed.
    Its pipes have no buffers, since a fork would write the rest of a buffer once more."""

    def __init__(self, path: str, files: Dict[str, bytes], plugins: List[str]) -> None:
        self.path, self.files, self.plugins = path, files, plugins
        self.lock = threading.Lock()
        self.process: Any = None

    def describe(self) -> Any:
        """Starts the process, and returns what it says of the model. It has read the files by then."""
        with tempfile.TemporaryDirectory() as folder:
            for name, content in self.files.items():
                with open(os.path.join(folder, name), "wb") as file:
                    file.write(content)
            # Without files, the command says what the path has instead of a model.
            source = os.path.join(folder, next(iter(self.files))) if self.files else self.path
            words = ["predictor", source, *(f"--plugin={plugin}" for plugin in self.plugins)]
            # The process is killed at the end, and would leave the pipes of .NET's debugger behind.
            variables = {**os.environ, "DOTNET_EnableDiagnostics": "0"}
            self.process = _start(words, env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
            self.close = weakref.finalize(self, _end, self.process, os.getpid())
            with self.guard():
                description = self.head()
                if "error" in description:
                    origin = self.path if os.path.isdir(self.path) else os.path.dirname(self.path)
                    raise Error(description["error"].replace(folder, origin))
        return description

    def exchange(self, request: Dict[str, Any], numbers: Any) -> Tuple[Any, bytearray]:
        """Sends a request, and returns the head and the numbers of the answer."""
        text, step = json.dumps(request).encode(), 2 ** 15 // numbers.shape[1] + 1
        with self.lock:
            if self.process is None or self.process.poll() is not None:
                self.describe()
            with self.guard():
                with contextlib.suppress(BrokenPipeError):
                    self.write(len(text).to_bytes(4, "little") + text)
                    for first in range(0, len(numbers), step):
                        self.write(np.ascontiguousarray(numbers[first:first + step], "<f8"))
                head = self.head()
                return head, self.read(8 * head.get("rows", 0) * head.get("width", 0))

    @contextlib.contextmanager
    def guard(self) -> Iterator[None]:
        """Ends the process after an exception. After Ctrl-C, half a message may be left in the pipes."""
        try:
            yield
        except BaseException:
            self.close()
            raise

    def head(self) -> Any:
        return json.loads(self.read(int.from_bytes(self.read(4), "little")))

    def write(self, content: Any) -> None:
        rest = memoryview(content).cast("B")
        while rest:
            rest = rest[self.process.stdin.write(rest):]

    def read(self, count: int) -> bytearray:
        received = bytearray(count)
        rest = memoryview(received)
        while rest:
            if not (length := self.process.stdout.readinto(rest)):
                raise Error(f"gossip ended with code {self.process.wait()}")
            rest = rest[length:]
        return received


def _files_of_model(path: str) -> Dict[str, bytes]:
    """The files that predictions need, by name: first that of the model, and then those of a network. Empty where there is no model."""
    model = os.path.join(path, "model.json") if os.path.isdir(path) else path
    files: Dict[str, bytes] = {}

    def add(name: str, kept_as: str = "") -> None:
        with contextlib.suppress(OSError), open(os.path.join(os.path.dirname(model), name), "rb") as file:
            files[kept_as or name] = file.read()

    add(os.path.basename(model))
    # Only a network names the file of its parameters. Its layers are keys of its experiment.
    if network := re.search(rb'"loss":\s*"torch",\s*"parameters":\s*"([\w.-]+)"', next(iter(files.values()), b"")):
        add(network[1].decode())
        add("experiment.yaml")
    # The experiment may name a file with the layers, from a folder of its own.
    keys = files.get("experiment.yaml", b"").decode()
    if (module := re.search(r"(?m)^  module: (.+)", keys)) and (folder := re.search(r"(?m)^folder: (.+)", keys)):
        source = os.path.join(*(json.loads(word) if word.startswith('"') else word for word in (folder[1], module[1])))
        add(source, "module.pt")
        files["experiment.yaml"] = keys.replace(module[0], "  module: module.pt", 1).replace(folder[0], "folder: .", 1).encode()
    return files


def _digest_of_model(path: str) -> str:
    """A hash of the files that hold a model, as release 0.7.0 has put it into its pickles."""
    files = [path]
    if os.path.isdir(path):
        files = [os.path.join(path, name) for name in sorted(os.listdir(path)) if name.startswith(("model", "parameters"))]
    digest = hashlib.sha256()
    for file in filter(os.path.isfile, files):
        with open(file, "rb") as stream:
            for block in iter(lambda: stream.read(1 << 20), b""):
                digest.update(block)
    return digest.hexdigest()


def _end(process: Any, owner: int) -> None:
    """Ends a process that this one has started."""
    if owner == os.getpid():
        process.kill()
        process.wait()
        for pipe in process.stdin, process.stdout:
            with contextlib.suppress(OSError):
                pipe.close()


def _labels(texts: List[str]) -> Any:
    """Labels as whole numbers, other numbers or truth values, if all are spelt so; else as texts."""
    for kind in int, float:
        with contextlib.suppress(ValueError):
            if all(str(kind(text)) in (text.lstrip("+"), f"{text}.0") for text in texts):
                return np.array([kind(text) for text in texts])
    if sorted(text.lower() for text in texts) == ["false", "true"]:
        return np.array([text.lower() == "true" for text in texts])
    return np.array(texts, object)


def _request(rows: Any, embeddings: List[str], words: List[str]) -> Tuple[Dict[str, Any], Any]:
    """New rows as the head of a request and a matrix, in which a text stands as its place among the texts of its column.
    The model has lists in the columns `embeddings`, and levels that are no numbers in the columns `words`."""
    rows = _by_names(rows)
    if isinstance(rows, Mapping):
        is_one_row = any(_is_one_cell(cells, name in embeddings) for name, cells in rows.items())
        names, columns = list(rows), [[cells] if is_one_row else cells for cells in rows.values()]
    elif hasattr(rows, "iloc") and _is_frame(rows) and all(isinstance(kind, np.dtype) and kind.kind in "biuf" for kind in set(rows.dtypes)):
        return _with_head(np.asarray(rows, float), list(rows.columns), [], [])
    elif _is_frame(rows):
        names, columns = _of_frame(rows)
    elif (matrix := np.asarray(rows)).ndim < 2:
        raise Error(f"rows: found the shape {matrix.shape}, expected rows and columns; reshape(1, -1) makes one row")
    elif matrix.dtype.kind in "biuf":
        return _with_head(matrix.reshape(len(matrix), math.prod(matrix.shape[1:])), [], [], [])
    else:
        names, columns = [], [cells for _, cells in _columns(rows, "x")]
    heads: List[Any] = []
    parts, texts, lists = [], [], []
    for name, cells in zip(names or range(len(columns)), columns):
        column = _typed(cells)
        if name in words and column.values.dtype.kind == "f" and column.values.ndim == 1:    # release 0.7.0 made texts of durations
            column = _typed([str(cell) if isinstance(cell, datetime.timedelta) else cell for cell in _listed(cells)])
        if name in embeddings and column.values.dtype == object:
            raise Error(f"rows: found other cells in column {name}, expected equally long lists of numbers")
        if column.values.dtype.kind in "OM":
            texts.append([len(heads), [str(value) for value in column.values.tolist()]])
            column = column._replace(values=np.arange(len(column.values)))
        numbers = np.asarray(column.values, float)
        numbers = numbers if column.places is None else np.append(numbers, math.nan)[column.places]
        if numbers.ndim > 1:
            lists.append([str(name), len(heads), numbers.shape[1]])
        heads += [f"{name}{k + 1}" for k in range(numbers.shape[1])] if numbers.ndim > 1 else [name]
        parts.append(numbers.T)
    if len(lengths := sorted({part.shape[-1] for part in parts})) != 1:
        raise Error(f"rows: found columns of the lengths {lengths}, expected one length")
    return _with_head(np.vstack(parts).T, heads if names else [], texts, lists)


def _by_names(rows: Any) -> Any:
    """A row with names as a dict, and a list of such rows as a dict of columns. Other rows stay as they are."""
    if hasattr(rows, "_asdict"):
        return rows._asdict()
    if isinstance(rows, np.void) and rows.dtype.names:
        return dict(zip(rows.dtype.names, rows.item()))
    if hasattr(rows, "iloc") and not _is_frame(rows) and all(isinstance(name, str) for name in rows.index):
        return rows.to_dict()
    if not isinstance(rows, (list, tuple)) or not rows or not isinstance(_by_names(rows[0]), Mapping):
        return rows
    named = [_by_names(row) for row in rows]
    if not all(isinstance(row, Mapping) for row in named):
        raise Error("rows: found rows with names and rows without, expected one kind")
    return {name: [row.get(name) for row in named] for name in {name: None for row in named for name in row}}


def _is_one_cell(cells: Any, is_embedding: bool) -> bool:
    """Whether a value of a dict is a cell, and no column. The cell of an embedding is a list of numbers."""
    if isinstance(cells, (str, bytes)) or not hasattr(cells, "__len__"):
        return True
    return is_embedding and any(isinstance(_cell(cell), (int, float)) for cell in cells)


def _with_head(matrix: Any, names: List[Any], texts: List[Any], lists: List[Any]) -> Tuple[Dict[str, Any], Any]:
    """A matrix with the head of its request. The model decides whether 0, 1, 2, … are names."""
    if matrix.size == 0:
        raise Error(f"rows: found the shape {matrix.shape}, expected at least one row and one column")
    is_numbered = bool(names) and all(isinstance(name, (int, np.integer)) for name in names) and sorted(names) == list(range(len(names)))
    head = {"rows": len(matrix), "width": matrix.shape[1], "names": [str(name) for name in names] or None, "numbered": is_numbered}
    return {**head, "texts": texts, "lists": lists}, matrix


def _said(command, experiment, set, out=None, resume=None, processes=None, replace=False):
    with tempfile.TemporaryDirectory() as folder:
        if isinstance(experiment, dict):
            name = experiment.get("name", command)
            experiment = {**experiment, "experiment": _here(experiment["experiment"])} if "experiment" in experiment else _here(experiment)
            text, experiment = json.dumps(_plain(experiment)), os.path.join(folder, f"{name}.yaml")
            with open(experiment, "w", encoding="utf-8") as file:
                file.write(text)
        words = [os.fspath(experiment)] if experiment else []
        for key, value in _with_target(set, "problem.").items():
            words += ["--set", f"{key}={json.dumps(_plain(value, key.split('.')[-1]))}"]
        for option, value in (("--out", out), ("--resume", resume), ("--processes", processes)):
            words += [option, str(value)] if value else []
        return _call(command, *words, "--json", *["--replace"] * bool(replace))


def _here(experiment):
    """An experiment, or the path of one, whose paths begin at the current folder."""
    return {"folder": os.getcwd(), **experiment} if isinstance(experiment, dict) else os.path.abspath(experiment)


def _program() -> str:
    """The command: the one that this file came with, or else the one on the PATH."""
    here, name = os.path.dirname(os.path.abspath(__file__)), "gossip.exe" if os.name == "nt" else "gossip"
    # of a wheel, where this file is the package gossip; beside this file; of a clone or a build
    # An editable install has the program on the search path, without the package beside it.
    editable = [folder for folder in sys.path if not os.path.isdir(os.path.join(folder, "gossip"))]
    own = [os.path.join(folder, "gossip_program", name) for folder in (os.path.dirname(here), here, *editable)] + [os.path.join(os.path.dirname(here), name)]
    program = next((path for path in own if os.access(path, os.X_OK) and os.path.isfile(path)), None) or shutil.which("gossip")
    if not program:
        raise Error("gossip is not on the PATH")
    return program


def _start(words: List[str], **options: Any) -> Any:
    """Starts the command, which hears no Ctrl-C of the terminal."""
    return subprocess.Popen([_program(), *words], **options, **_APART)


def _call(*words):
    """Runs the command, passes on what it says to people, and returns the JSON that it prints."""
    return json.loads(_output(list(words), sys.stderr.write), object_hook=Result)


def _output(words: List[str], tell: Callable[[str], Any], stdin: Optional[int] = None) -> str:
    """Runs the command, and returns what it prints. `tell` gets each line that it says to people."""
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output, _interruption() as (variables, interrupt):
        # it hears Ctrl-C from here alone, once
        process = _start(words, env=variables, stdin=stdin, stdout=output, stderr=subprocess.PIPE, encoding="utf-8", errors="replace")
        lines = queue.SimpleQueue()
        threading.Thread(target=_queue_lines, args=(process, lines), daemon=True).start()
        mistake, is_stopped, code = "", False, None
        while code is None:
            try:
                while not isinstance(line := _next(lines), int):
                    if line.startswith("error: "):
                        mistake = line[len("error: "):].strip()
                    else:
                        tell(line)
                code = line
            except KeyboardInterrupt:
                is_stopped = True
                interrupt(process)
        if is_stopped:
            raise KeyboardInterrupt
        if code:
            raise Error(mistake or f"gossip ended with code {code}")
        output.seek(0)
        return output.read()


def _queue_lines(process: Any, lines: Any) -> None:
    """Queues what the command says to people, and then its exit code."""
    with process.stderr:
        for line in process.stderr:
            lines.put(line)
    lines.put(process.wait())


def _next(lines: Any) -> Any:
    """Waits in short turns: on Windows, a thread that waits for a pipe or a queue hears no Ctrl-C."""
    while True:
        with contextlib.suppress(queue.Empty):
            return lines.get(timeout=0.2)


@contextlib.contextmanager
def _interruption() -> Any:
    """The variables for a command, and a function that is Ctrl-C to it. Windows cannot send that to one process, and sets an event instead."""
    if sys.platform != "win32":
        yield None, lambda process: process.send_signal(signal.SIGINT)
        return
    import ctypes
    kernel, name = ctypes.WinDLL("kernel32"), f"gossip-{os.urandom(16).hex()}"
    kernel.CreateEventW.restype = ctypes.c_void_p
    event = ctypes.c_void_p(kernel.CreateEventW(None, True, False, name))

    def interrupt(process: Any) -> None:
        is_second = kernel.WaitForSingleObject(event, 0) == 0
        process.terminate() if is_second else kernel.SetEvent(event)

    try:
        yield {**os.environ, "GOSSIP_INTERRUPT_EVENT": name}, interrupt
    finally:
        kernel.CloseHandle(event)


def _plain(value, key=""):
    """A value as an experiment file has it. Arrays and graphs become files."""
    if isinstance(value, Result) and "rates" in value:
        return _keep("txt", "".join(f"{edge['i']} {edge['j']} {edge['rate']!r} {edge.get('time', '')}\n" for edge in value.edges).encode())
    if isinstance(value, dict):
        return {str(name) if isinstance(name, np.generic) else name: _plain(inner, name) for name, inner in _with_target(value).items()}
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if key == "data" and _is_list_of_samples(value):
        return _folder_of_nodes(value)
    if _is_named_pair(value) or _is_frame(value) and _names_rows(key):
        return _file_of_samples(value)
    if _is_frame(value):
        return _csv(_columns(value, "x"))
    if _is_series(value):
        is_named = list(value.index) != list(range(len(value)))
        return _plain(dict(zip(value.index.tolist(), value.tolist())) if is_named else value.to_numpy(), key)
    if isinstance(value, np.ndarray) and value.ndim == 1 and key in ("weights", "round-times", "speed"):
        return value.tolist()
    if isinstance(value, tuple) and any(isinstance(part, np.ndarray) for part in value):
        value = np.column_stack(value)
    if _is_network(value):
        has_facts = any(_numbers(facts) for _, facts in value.nodes(data=True)) or any(_numbers(facts) or _quantities(facts) for *_, facts in value.edges(data=True))
        if has_facts or list(value.nodes) != list(range(len(value.nodes))):
            return _node_link(value)
        numbers = {node: number for number, node in enumerate(value.nodes)}
        return _keep("txt", "".join(f"{numbers[i]} {numbers[j]}\n" for i, j in value.edges()).encode(), getattr(value, "name", ""))
    if isinstance(value, np.ndarray) and value.ndim == 2 and key in ("graph", "spec"):
        return _keep("txt", "".join(f"{i} {j}\n" for i, j in np.argwhere(np.triu(value, 1))).encode())
    if isinstance(value, np.ndarray) and value.ndim > 0:
        with tempfile.TemporaryFile() as file:
            np.save(file, value)
            file.seek(0)
            return _keep("npy", file.read())
    if isinstance(value, (list, tuple)):
        return [_plain(inner, "test" if _names_rows(key) else "") for inner in value]
    return value.item() if isinstance(value, (np.generic, np.ndarray)) else value


def _is_frame(value: object) -> bool:
    """Whether a value has named columns: a DataFrame, an Arrow table, or an array of records."""
    is_of_records = isinstance(value, np.ndarray) and value.dtype.names is not None
    return hasattr(value, "columns") and (hasattr(value, "dtypes") or hasattr(value, "column_names")) or is_of_records


def _names_rows(key: Any) -> bool:
    """Whether a key names a table of samples. Other tables, such as those of links, are read as text."""
    return str(key).split(".")[-1] in ("data", "test", "file")


def _is_series(value: object) -> bool:
    return hasattr(value, "index") and hasattr(value, "to_numpy") and not _is_frame(value)


def _is_network(value: object) -> bool:
    return not _is_frame(value) and hasattr(value, "nodes") and hasattr(value, "edges")


def _is_named_pair(value: object) -> bool:
    """Whether a pair (X, y) has names, texts or true and false as labels, which an array of numbers would lose."""
    if not isinstance(value, tuple) or len(value) != 2 or not any(hasattr(part, "shape") and np.ndim(part) > 0 for part in value):
        return False
    return _has_words(value) or np.asarray(value[1]).dtype.kind == "b"


def _has_words(pair: Tuple[Any, Any]) -> bool:
    """Whether a pair (X, y) has names or texts."""
    return any(_is_frame(part) or _is_series(part) or hasattr(part, "categories") or np.asarray(part).dtype.kind in "OUS" for part in pair)


def _file_of_samples(value: Any) -> str:
    """Keeps a frame or a pair (X, y) with its types."""
    columns, is_pair = _samples(value), isinstance(value, tuple)
    if not is_pair or _has_words(value):
        columns = [(name, _with_spelt_truths(column)) for name, column in columns]
    return _keep("arrow", b"".join(_arrow(columns)))


def _with_spelt_truths(column: "_Column") -> "_Column":
    """The classes of a frame are called False and True, and not 0 and 1. Bytes are words that declare no type."""
    is_of_truths = column.values.dtype == bool and column.values.ndim == 1
    return column._replace(values=np.where(column.values, b"True", b"False")) if is_of_truths else column


def _is_list_of_samples(value: object) -> bool:
    """Whether a value is a list with a DataFrame or a pair (X, y) for each node."""
    return isinstance(value, list) and len(value) > 0 and all(_is_frame(part) or isinstance(part, tuple) and len(part) == 2 for part in value)


def _folder_of_nodes(parts: List[Any]) -> str:
    """Keeps a table for each node in one folder, which is named by their contents."""
    tables = [_file_of_samples(part) for part in parts]
    folder = os.path.join(os.path.dirname(tables[0]), hashlib.sha256(" ".join(map(os.path.basename, tables)).encode()).hexdigest()[:16])
    os.makedirs(folder, exist_ok=True)
    for node, table in enumerate(tables):
        with open(table, "rb") as rows, _new_file(os.path.join(folder, f"{node}{os.path.splitext(table)[1]}")) as file:
            shutil.copyfileobj(rows, file)
    return folder


def _of_frame(frame: Any) -> Tuple[List[Any], List[Any]]:
    """The names and the columns of a frame."""
    if hasattr(frame, "iloc"):
        return list(frame.columns), [cells for _, cells in frame.items()]
    if hasattr(frame, "column_names"):
        return frame.column_names, frame.columns
    names = list(frame.dtype.names if isinstance(frame, np.ndarray) else frame.columns)
    return names, [frame[name] for name in names]


def _columns(part: Any, prefix: str) -> List[Tuple[str, Any]]:
    """The named columns of a frame, a dict, a Series or an array. Columns without names are called x1, x2, ... or y."""
    if isinstance(part, Mapping):
        return [(str(name), cells) for name, cells in part.items()]
    if _is_frame(part):
        names, cells = _of_frame(part)
        is_numbered = names == list(range(len(names)))
        return [(f"{prefix}{k + 1}" if is_numbered else str(name), cells[k]) for k, name in enumerate(names)]
    array = np.asarray(part) if hasattr(part, "__array__") else np.array(part, object)
    if array.ndim == 0 or array.size == 0:
        raise Error(f"(X, y): found a {type(part).__name__} of the shape {array.shape}, expected a frame, an array or a list with rows")
    if array.ndim == 1:
        name = getattr(part, "name", None)
        return [(name if isinstance(name, str) and name else prefix, part)]
    return [(f"{prefix}{k + 1}", column) for k, column in enumerate(array.reshape(len(array), -1).T)]


def _targets(features: List[Tuple[str, Any]], y: Any) -> List[Tuple[str, Any]]:
    """The columns of y, with names that no feature has."""
    taken = {name for name, _ in features}
    return [(f"{name}_target" if name in taken else name, cells) for name, cells in _columns(y, "y")]


def _samples(value: Any) -> List[Tuple[str, "_Column"]]:
    """The columns of a frame or of a pair (X, y)."""
    features = _columns(value[0] if isinstance(value, tuple) else value, "x")
    targets = _targets(features, value[1]) if isinstance(value, tuple) else []
    if len(lengths := sorted({len(cells) for _, cells in features})) != 1 or lengths == [0]:
        raise Error(f"X: found columns of the lengths {lengths}, expected at least one row and one column, and one length")
    if targets and len(targets[0][1]) != lengths[0]:
        raise Error(f"(X, y): found {lengths[0]} rows and {len(targets[0][1])} targets, expected a target for each row")
    return [(name, _typed(cells)) for name, cells in features] + [(name, _as_target(_typed(cells))) for name, cells in targets]


def _as_target(column: "_Column") -> "_Column":
    """Texts are labels, whatever they look like. So are the fractions of a category, which only texts can be."""
    if column.is_category and column.values.dtype.kind == "f" and np.any(column.values % 1):
        column = column._replace(values=np.array([str(level) for level in column.values.tolist()], object))
    return column._replace(is_category=True) if column.values.dtype == object else column


def _with_target(keys: dict, section: str = "") -> dict:
    """Keys in which a pair (X, y) as data also names the target: a feature may be called y or label."""
    data: Any = keys.get(f"{section}data")
    if _is_list_of_samples(data) and isinstance(data[0], tuple):
        data = data[0]
    elif not _is_named_pair(data):
        return keys
    return {f"{section}target": [name for name, _ in _targets(_columns(data[0], "x"), data[1])], **keys}


def _places(table: Any) -> List[Tuple[str, list]]:
    """The columns of a table of places. An index of texts names them."""
    if isinstance(table, dict):
        return [(str(name), list(cells)) for name, cells in table.items()]
    names = list(getattr(table, "index", []))
    return _columns(table, "x") + ([("name", names)] if names and all(isinstance(name, str) for name in names) else [])


def _cell(value: Any) -> Any:
    """A value as the csv module writes it without loss; None for a missing one."""
    value = value.item() if isinstance(value, (np.number, np.bool_, np.str_, np.bytes_)) and value.dtype.kind != "m" else value
    value = value.astype(f"{value.dtype.kind}8[us]").item() if isinstance(value, (np.datetime64, np.timedelta64)) else value
    if value is None or type(value).__name__ in ("NAType", "NaTType") or isinstance(value, float) and math.isnan(value):
        return None
    return value.decode() if isinstance(value, bytes) else value


def _csv(columns: List[Tuple[str, list]]) -> str:
    """Keeps named columns as a CSV file."""
    text = io.StringIO()
    writer = csv.writer(text, quoting=csv.QUOTE_NONNUMERIC, lineterminator="\n")
    writer.writerow(name for name, _ in columns)
    writer.writerows([_cell(cell) for cell in row] for row in zip(*(_listed(cells) for _, cells in columns)))
    return _keep("csv", text.getvalue().encode())


def _numbers(facts: dict) -> Dict[str, float]:
    """The attributes of a node or an edge that are finite numbers; `pos` gives x and y."""
    merged = {**dict(zip("xy", facts.get("pos", ()))), **facts}
    return {str(key): float(value) for key, value in merged.items() if isinstance(value, (int, float, np.number)) and math.isfinite(value)}


def _quantities(facts: dict) -> Dict[str, str]:
    """The attributes of an edge that are numbers with a unit, such as "10 ms"."""
    return {str(key): value for key, value in facts.items() if isinstance(value, str) and re.fullmatch(r"[\d.]+ ?[A-Za-zµ/]+", value)}


def _node_link(graph: Any) -> str:
    """Keeps a networkx graph as JSON, with the order and the names of its nodes, and the numbers at its nodes and edges."""
    ids = {node: number for number, node in enumerate(graph.nodes)}
    nodes = [{**_numbers(facts), "id": ids[node], "name": str(node)} for node, facts in graph.nodes(data=True)]
    links = [{**_numbers(facts), **_quantities(facts), "source": ids[i], "target": ids[j]} for i, j, facts in graph.edges(data=True)]
    return _keep("json", json.dumps({"nodes": nodes, "links": links}).encode(), getattr(graph, "name", ""))


def _keep(ending, content, name=""):
    """Keeps an input by its content, so that a run can be resumed and replayed. A named input gets a file of that name."""
    digest = hashlib.sha256(content).hexdigest()[:16]
    name = "".join(letter if letter.isalnum() else "-" for letter in str(name)[:60]).strip("-")
    path = os.path.abspath(os.path.join(_inputs.get(), f"{os.path.join(digest, name) if name else digest}.{ending}"))
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with _new_file(path) as file:
        file.write(content)
    return path


@contextlib.contextmanager
def _new_file(path: Any, mode: int = 0o600) -> Iterator[Any]:
    """Writes a file that takes the place of another only once it is on the disk. By default, only its owner can read it."""
    part = f"{path}.{os.urandom(4).hex()}.part"
    try:
        with open(part, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
            yield file
            file.flush()
            os.fsync(file.fileno())
        os.replace(part, path)
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(part)


def _table(path):
    with open(path, newline="", encoding="utf-8") as file:
        heads, *rows = csv.reader(file)
    return Table((_unguarded(head), _column([_unguarded(row[k]) for row in rows])) for k, head in enumerate(heads))


def _unguarded(cell: str) -> str:
    """A cell without the apostrophe that keeps spreadsheets from taking it for a formula."""
    return cell[1:] if cell.startswith("'") and cell.lstrip("'").lstrip().startswith(("=", "+", "-", "@")) else cell


def _column(cells):
    try:
        return np.array([float(cell) if cell else math.nan for cell in cells])
    except ValueError:
        return np.array(cells)


def _arrays(path):
    """The arrays of a safetensors file by name; the array itself where there is one without a name."""
    with open(path, "rb") as file:
        header = json.loads(file.read(int.from_bytes(file.read(8), "little")))
        numbers = file.read()
    header.pop("__metadata__", None)
    arrays = {name: np.frombuffer(numbers[slice(*of["data_offsets"])], "<f4" if of["dtype"] == "F32" else "<f8").reshape(of["shape"]) for name, of in header.items()}
    return arrays["x"] if list(arrays) == ["x"] else arrays


# ---- columns with their types ------------------------------------------------------------------------------------------------------------

class _Column(NamedTuple):
    """A column of any library, in numpy's terms."""
    values: Any    # truth values, numbers, dates, or texts as objects; a matrix for a column of lists
    places: Any = None    # for each row, the place of its value, or -1 for a gap; None if `values` has the rows themselves
    is_category: bool = False


def _typed(column: Any) -> _Column:
    """A column of pandas, polars, Arrow or numpy, or a list. Durations become days, and times with a zone those of UTC."""
    declared = str(getattr(column, "dtype", getattr(column, "type", ""))).lower()
    is_category = declared.startswith(("categor", "enum", "dictionary"))
    if hasattr(column, "__array__") and not is_category and "str" not in declared:
        array = np.asarray(column.values if hasattr(column, "iloc") else column)
        # Libraries turn whole numbers with gaps into real ones.
        if array.ndim <= 2 and (array.dtype.kind in "biu" or array.dtype.kind == "f" and (array.ndim == 2 or "int" not in declared)):
            return _Column(array)
        if array.dtype.kind == "m":
            return _Column(array / np.timedelta64(1, "D"))
        if array.dtype.kind == "M":
            times, places = np.unique(array if array.dtype == "M8[D]" else array.astype("M8[us]"), return_inverse=True)
            return _Column(times[~np.isnat(times)], np.where(np.isnat(array), -1, places))
    try:
        levels, places = _factors(column)
    except (TypeError, NotImplementedError):    # lists and the like have no hash
        return _of_lists(_listed(column))
    if levels and isinstance(levels[0], (tuple, list, np.ndarray)) and not is_category:
        return _of_lists(_listed(column))
    return _Column(_array_of(levels), places, is_category) if levels else _Column(np.full(len(places), math.nan))


def _listed(column: Any) -> List[Any]:
    """The cells of a column as Python's objects; None for a gap."""
    return [_cell(cell) for cell in (column.to_pylist() if hasattr(column, "to_pylist") else column)]


def _factors(column: Any) -> Tuple[List[Any], Any]:
    """The different values of a column, and the place of each row's value among them; -1 for a gap."""
    cells, rows = column, slice(None)
    if hasattr(column, "factorize"):    # pandas does most of it faster
        rows, cells = column.factorize()
    known: Dict[Any, int] = {}
    places = [-1 if cell is None else known.setdefault(cell, len(known)) for cell in _listed(cells)]
    return list(known), np.array([*places, -1], np.int32)[rows][:len(column)]


def _array_of(levels: List[Any]) -> Any:
    """Values as an array of their common type. Those of other or of several types become texts."""
    kinds = set(map(type, levels))

    def are(*wanted: type) -> bool:
        return all(issubclass(kind, wanted) for kind in kinds)

    if are(bool):
        return np.array(levels, bool)
    if are(int) and max(map(abs, levels)) < 2 ** 63:
        return np.array(levels, np.int64)
    if are(int, float, decimal.Decimal):
        return np.array(levels, float)
    if are(datetime.timedelta):
        return np.array([level / datetime.timedelta(1) for level in levels])
    if are(datetime.date):
        times = [level.replace(tzinfo=None) - level.utcoffset() if getattr(level, "tzinfo", None) else level for level in levels]
        return np.array(times, "M8[D]" if kinds == {datetime.date} else "M8[us]")
    return np.array([str(level) for level in levels], object)


def _of_lists(cells: List[Any]) -> _Column:
    """Equally long lists of numbers as a matrix, in which a missing list is a row of gaps. Other cells become texts."""
    with contextlib.suppress(TypeError, ValueError):
        length = len(next(cell for cell in cells if cell is not None))
        matrix = np.array([np.full(length, math.nan) if cell is None else cell for cell in cells], float)
        if matrix.ndim == 2 and length > 0:
            return _Column(matrix)
    return _typed([None if cell is None else str(cell) for cell in cells])


def _arrow(columns: List[Tuple[str, _Column]]) -> Iterator[bytes]:
    """Columns as a stream of Apache Arrow (arrow.apache.org/docs/format/Columnar.html), for which numpy is enough."""
    schema, dictionary_batch, record_batch = 1, 2, 3
    fields = [_arrow_field(name, column.values, k if column.is_category else None) for k, (name, column) in enumerate(columns)]
    yield _arrow_message(schema, {1: fields}, b"")
    for k, (_, column) in enumerate(columns):
        if column.is_category:
            batch, body = _arrow_batch([(column.values, None)])
            yield _arrow_message(dictionary_batch, {0: k, 1: batch}, body)
    count = len(columns[0][1].values if columns[0][1].places is None else columns[0][1].places)
    step = max(256, 2 ** 18 // sum(math.prod(column.values.shape[1:]) for _, column in columns))
    for first in range(0, count, step):
        yield _arrow_message(record_batch, *_arrow_batch([_rows_in(column, slice(first, first + step)) for _, column in columns]))
    yield struct.pack("<ii", -1, 0)


def _rows_in(column: _Column, rows: slice) -> Tuple[Any, Any]:
    """Some cells of a column, and whether each has a value; None if all do. The cells of a category are places among its levels."""
    if column.places is None:
        return column.values[rows], None
    places = np.maximum(column.places[rows], 0).astype(np.int32)
    values = column.values if len(column.values) else np.zeros(1, column.values.dtype)
    return places if column.is_category else values[places], column.places[rows] >= 0


def _arrow_field(name: str, values: Any, dictionary: Optional[int] = None) -> Dict[int, Any]:
    """The table Field of Arrow's Schema.fbs: the name, the number and the table of the type, a dictionary, and the fields within."""
    whole, real, binary, text, truth, time, fixed_list, microseconds = 2, 3, 4, 5, 6, 10, 16, 2
    kind, size = values.dtype.kind, values.itemsize
    types = {"f": (real, {0: 1 if size == 4 else 2}), "S": (binary, {}), "O": (text, {}), "b": (truth, {}), "M": (time, {0: microseconds})}
    number, table = (fixed_list, {0: values.shape[1]}) if values.ndim == 2 else types.get(kind, (whole, {0: 8 * size, 1: int(kind == "i")}))
    field = {0: name, 1: 1, 2: number, 3: table, 5: [_arrow_field("item", values[:, 0])] if values.ndim == 2 else []}
    return field if dictionary is None else {**field, 4: {0: dictionary, 1: {0: 32, 1: 1}}}


def _arrow_batch(arrays: List[Tuple[Any, Any]]) -> Tuple[Dict[int, Any], bytes]:
    """The table RecordBatch of Arrow's Message.fbs and its body, from the cells of each column and whether these have values."""
    nodes, buffers = [], []
    for cells, has_value in arrays:
        nodes.append((len(cells), 0 if has_value is None else int(np.sum(~has_value))))
        buffers.append(b"" if has_value is None else np.packbits(has_value, bitorder="little").tobytes())
        if cells.ndim == 2:
            nodes.append((cells.size, 0))
            buffers.append(b"")
        buffers += _arrow_buffers(cells.reshape(-1))
    padded = [buffer + bytes(-len(buffer) % 8) for buffer in buffers]
    starts = np.cumsum([0, *map(len, padded)]).tolist()
    return {0: len(arrays[0][0]), 1: nodes, 2: list(zip(starts, map(len, buffers)))}, b"".join(padded)


def _arrow_buffers(cells: Any) -> List[bytes]:
    kind = cells.dtype.kind
    if kind in "OS":
        texts = cells.tolist() if kind == "S" else [text.encode(errors="replace") for text in cells]
        return [np.cumsum([0, *map(len, texts)], dtype="<i4").tobytes(), b"".join(texts)]
    if kind == "b":
        return [np.packbits(cells, bitorder="little").tobytes()]
    stored = "<M8[us]" if kind == "M" else "<f8" if kind == "f" and cells.itemsize != 4 else cells.dtype.newbyteorder("<")
    return [cells.astype(stored, copy=False).tobytes()]


def _arrow_message(kind: int, header: Dict[int, Any], body: bytes) -> bytes:
    version = 4
    head = bytearray(4)
    struct.pack_into("<I", head, 0, _flatten({0: version, 1: kind, 2: header, 3: len(body)}, head))
    head += bytes(-len(head) % 8)
    return b"".join([struct.pack("<ii", -1, len(head)), head, body])


def _flatten(value: Any, to: bytearray) -> int:
    """Appends a value to a FlatBuffer, and returns its place. A dict is a table by its slots, and a list has tables or pairs of numbers."""
    to += bytes(-len(to) % 8)
    if isinstance(value, dict):
        slots = range(max(value, default=-1) + 1)
        layout = struct.pack(f"<{2 + len(slots)}H", 4 + 2 * len(slots), 8 + 8 * len(slots), *((8 + 8 * k) * (k in value) for k in slots))
        layout += bytes(-len(layout) % 8)
        start = len(to) + len(layout)
        to += layout + struct.pack("<q", len(layout)) + bytes(8 * len(slots))
        inner = {start + 8 + 8 * slot: field for slot, field in value.items()}
    else:
        items = value.encode(errors="replace") if isinstance(value, str) else value
        start = len(to) + 4
        to += struct.pack("<II", 0, len(items))
        are_tables = not isinstance(value, str) and all(isinstance(item, dict) for item in items)
        to += items + b"\0" if isinstance(value, str) else bytes(4 * len(items)) if are_tables else np.array(items, "<i8").tobytes()
        inner = {start + 4 + 4 * k: table for k, table in enumerate(items)} if are_tables else {}
    for place, field in inner.items():
        content = struct.pack("<q", field) if isinstance(field, int) else struct.pack("<I", _flatten(field, to) - place)
        to[place:place + len(content)] = content
    return start
