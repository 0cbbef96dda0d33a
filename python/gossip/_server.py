"""Serves a user's model to the command, by docs/reference/objective-protocol.md."""
import collections, inspect, io, json, math, mmap, os, signal, struct, sys, time, traceback
import numpy as np

from ._files import open_shared

PROTOCOL = 1
_REQUEST, _ANSWER = struct.Struct("<IIqII"), struct.Struct("<IId")
_PACKAGE = os.path.dirname(__file__)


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
        with open_shared(path) as file:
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
    places = [place for place in traceback.extract_tb(error.__traceback__) if os.path.dirname(place.filename) != _PACKAGE]
    places = [place for place in places if "-packages" not in place.filename]
    where = f" ({os.path.basename(places[-1].filename)}, line {places[-1].lineno})" if places else ""
    return " ".join(f"{type(error).__name__}: {error}{where}".split())


def _traceback(error: BaseException) -> str:
    """The traceback of an exception, from the user's first frame on; nothing where this package alone has found the mistake."""
    frames = error.__traceback__
    while frames is not None and os.path.dirname(frames.tb_frame.f_code.co_filename) == _PACKAGE:
        frames = frames.tb_next
    return "".join(traceback.format_exception(type(error), error, frames)) if frames else ""
