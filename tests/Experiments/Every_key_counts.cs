using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>Every key of an experiment file, in every kind of run: what is accepted changes what comes out, or else it is refused or ignored with a note.</summary>
public sealed class Every_key_counts : IDisposable
{
    /// <summary>Sections that say where and how a run is executed, which changes no bit of it.</summary>
    private static readonly string[] s_beside = ["name", "folder", "plugins", "runtime", "actors", "cluster", "checkpoint"];

    /// <summary>Keys that count only where tables have gaps or texts, which others test.</summary>
    private static readonly string[] s_ofSomeTables =
    [
        "problem.missing", "problem.categories", "problem.dates", "problem.not-missing", "problem.encoding", "problem.reference",
        "privacy.levels-from-rows",
    ];

    /// <summary>A value of each key that is not its default; two where the first is that of some kind of run.</summary>
    private static readonly Dictionary<string, string> s_values = new()
    {
        ["seed"] = "7",
        ["purpose"] = "predictions",
        ["problem.sheet"] = "2", ["problem.encoding"] = "windows-1250", ["problem.not-missing"] = "[None]", ["graph.sheet"] = "2", ["graph.encoding"] = "windows-1250",
        ["graph.ends"] = "[a, b]",
        ["graph.columns"] = "[rtt]",
        ["links.ends"] = "[a, b]",
        ["links.columns"] = "[rtt]",
        ["graph.decimal"] = "comma",
        ["links.decimal"] = "comma",
        ["problem.loss"] = "logistic|softmax", ["problem.delta"] = "0.1", ["problem.outputs"] = "2", ["problem.data"] = "other.csv", ["problem.target"] = "b", ["problem.client-column"] = "client",
        ["problem.classes"] = "4", ["problem.l2"] = "3", ["problem.positive"] = "0", ["problem.columns"] = "[a]", ["problem.drop"] = "[a]", ["problem.header"] = "true|false", ["problem.decimal"] = "comma", ["problem.missing"] = "mean", ["problem.categories"] = "none", ["problem.dates"] = "days",
        ["problem.split.classes"] = "1", ["problem.split.shares"] = "[0.4, 0.3, 0.2, 0.1]", ["problem.split.kind"] = "sorted", ["problem.split.alpha"] = "7", ["problem.test"] = "0.2", ["problem.scale"] = "3",
        ["problem.free-intercept"] = "true", ["problem.offset"] = "a", ["problem.row-weights"] = "client", ["problem.reference"] = "first", ["method.tolerance"] = "3", ["method.standard-errors"] = "sandwich",
        ["problem.whiten"] = "true",
        ["problem.decorrelate"] = "false",
        ["models"] = "{ only: { l2: 0.7 } }", ["problem.formula"] = "y ~ I(a^2)", ["problem.codes"] = "[client]", ["problem.time"] = "a", ["method.cluster"] = "client",
        ["problem.standardise"] = "true", ["problem.means"] = "{ a: 1 }", ["problem.deviations"] = "{ a: 3 }", ["problem.bias"] = "true", ["problem.batch"] = "1", ["problem.mu"] = "0.01", ["problem.l"] = "1000",
        ["problem.stream.kind"] = "drift", ["problem.stream.file"] = "other.csv", ["problem.stream.input"] = "stdin", ["problem.stream.loss"] = "linear", ["problem.stream.delta"] = "0.1", ["problem.stream.outputs"] = "2", ["problem.stream.dimension"] = "3",
        ["problem.stream.sigma"] = "0.1", ["problem.stream.amplitude"] = "3", ["problem.stream.segments"] = "3", ["problem.stream.corrupted-rounds"] = "3", ["problem.stream.periods"] = "3", ["problem.stream.heterogeneity"] = "0.3", ["problem.stream.batch"] = "2", ["problem.stream.order"] = "random",
        ["problem.stream.passes"] = "2", ["problem.stream.label-shift-periods"] = "1", ["problem.stream.feature-rotation"] = "1", ["problem.stream.features"] = "2", ["problem.stream.classes"] = "3", ["problem.stream.on-invalid-line"] = "skip",
        ["problem.model"] = "softmax", ["problem.module"] = "m.pt", ["problem.returns"] = "loss", ["problem.hidden"] = "[3]", ["problem.shape"] = "[2]", ["problem.device"] = "cuda:0", ["problem.deterministic"] = "false", ["problem.dtype"] = "float32|float64", ["problem.mixed-precision"] = "bfloat16",
        ["problem.after"] = "earlier.yaml", ["method.server.energy"] = "0.5", ["record.curvature.name"] = "ek-fac", ["record.curvature.damping"] = "1", ["record.curvature.absolute"] = "true",
        ["problem.command"] = "model.py", ["problem.devices"] = "cuda:0", ["problem.timeout"] = "7",
        ["problem.stream.labels"] = "[no, yes]", ["problem.stream.hash-bits"] = "8", ["problem.stream.open-ids"] = "5", ["problem.stream.id-lifetime"] = "5",
        ["problem.stream.generation"] = "1",
        ["problem.stream.count-unit"] = "10",
        ["problem.stream.command"] = "model.py", ["problem.stream.devices"] = "cuda:0", ["problem.stream.timeout"] = "7",
        ["problem.regulariser.kind"] = "l1", ["problem.regulariser.l1"] = "0.1", ["problem.regulariser.elastic-net"] = "0.1", ["problem.regulariser.l1-ratio"] = "0.1", ["problem.regulariser.group"] = "0.1", ["problem.regulariser.groups"] = "{ both: [a, b] }", ["problem.regulariser.nuclear"] = "0.1",
        ["problem.domain.kind"] = "simplex", ["problem.domain.ball"] = "0.01", ["problem.domain.box"] = "[1, 2]", ["problem.domain.ellipsoid"] = "[1, 2]", ["problem.domain.radius"] = "0.5", ["problem.domain.simplex"] = "2", ["problem.domain.equality"] = "x0.csv",
        ["problem.regulariser.positive"] = "true", ["problem.domain.at-least"] = "{ a: 1 }", ["problem.domain.at-most"] = "{ a: -1 }", ["local.domain"] = "{ 1: simplex }", ["problem.features.gates"] = "2", ["method.domain.simplex"] = "2", ["method.largest-step-size"] = "0.01",
        ["problem.perturbation.kind"] = "adversarial", ["problem.perturbation.radius"] = "0.3", ["problem.perturbation.norm"] = "2", ["problem.perturbation.steps"] = "2", ["problem.perturbation.step-size"] = "0.001", ["problem.perturbation.train"] = "false",
        ["problem.domain.quadrics"] = "x0.csv", ["method.validation"] = "0.5", ["method.upper-step-size"] = "0.1", ["method.period"] = "3", ["method.warm-start"] = "1", ["method.penalty"] = "3", ["method.penalty-growth"] = "0.1",
        ["method.rank"] = "3", ["method.sharing"] = "0.5", ["method.noise"] = "0.5", ["method.arms"] = "3",
        ["problem.rank"] = "3", ["problem.points"] = "5", ["problem.low"] = "-1", ["problem.high"] = "2",
        ["problem.stream.rank"] = "3", ["problem.stream.points"] = "5", ["problem.stream.low"] = "-1", ["problem.stream.high"] = "2",
        ["problem.units"] = "3", ["problem.stream.units"] = "3", ["problem.features.directions"] = "x0.csv", ["method.rho"] = "2",
        ["method.shared"] = "true", ["method.particles"] = "5", ["method.alpha"] = "0.5", ["method.lambda"] = "2", ["method.dt"] = "0.2", ["method.sigma"] = "0.5", ["method.isotropic"] = "true", ["method.spread"] = "1", ["method.gossip-steps"] = "2",
        ["method.steps"] = "3", ["method.queries"] = "4", ["method.radius"] = "0.1", ["method.window"] = "5", ["method.length"] = "2", ["method.nugget"] = "0.01", ["method.features"] = "10", ["method.directions"] = "2",
        ["graph.spec"] = "star:4", ["graph.schedule"] = "[ring:4, star:4]", ["graph.every"] = "2", ["graph.draws"] = "3", ["graph.link-failure"] = "0.3",
        ["method.combine"] = "latest-models|differences", ["method.momentum"] = "0.5",
        ["method.local-steps"] = "3",
        ["method.max-staleness"] = "0", ["method.staleness-exponent"] = "1", ["method.concurrency"] = "1", ["graph.parallel"] = "sum", ["graph.part"] = "largest", ["graph.weight"] = "cost",
        ["edge-rates.kind"] = "optimal|uniform", ["edge-rates.total"] = "50", ["edge-rates.objective"] = "connectivity", ["edge-rates.gap"] = "0.5", ["edge-rates.costs"] = "edges.txt", ["edge-rates.caps"] = "edges.txt", ["edge-rates.budgets"] = "nodes.txt",
        ["method.name"] = "extra", ["method.chi1"] = "9", ["method.falling-mu"] = "true", ["method.constants"] = "tuned", ["method.multi-consensus"] = "true", ["method.as-published"] = "true", ["method.step-size"] = "0.001", ["method.interval"] = "0.3", ["method.buffer"] = "2",
        ["method.clients"] = "continue", ["method.sampling"] = "multinomial", ["method.sample"] = "2", ["method.aggregation-weights"] = "[0.1, 0.2, 0.3, 0.4]", ["method.server-step-size"] = "0.5", ["method.server.kind"] = "sea-omd|plain",
        ["method.server.optimism"] = "none", ["method.server.averaging"] = "0.5", ["method.server.diameter"] = "3", ["method.server.beta"] = "0.5", ["method.server.beta2"] = "0.5", ["method.server.tau"] = "0.1", ["method.server.gradient-bound"] = "2",
        ["method.local.steps"] = "3", ["method.local.epochs"] = "2", ["method.local.step-size"] = "0.001", ["method.local.optimizer"] = "momentum", ["method.local.state"] = "keep", ["method.local.beta"] = "0.5", ["method.local.beta2"] = "0.5", ["method.local.epsilon"] = "0.1",
        ["method.local.clip"] = "0.01", ["method.local.batch"] = "1", ["method.local.correction"] = "fedprox", ["method.local.proximal"] = "3", ["method.local.ascent"] = "0.5", ["method.local.mix"] = "0.5",
        ["method.weight-decay"] = "0.5", ["method.decay"] = "1", ["method.warm-up"] = "0.5", ["method.memory"] = "true|false", ["method.kappa"] = "0.1", ["method.outer.kind"] = "nesterov|null", ["method.outer.step-size"] = "0.1", ["method.outer.beta"] = "0.5",
        ["method.local.decay"] = "1", ["method.local.warm-up"] = "0.5", ["method.local.weight-decay"] = "0.5", ["exchange.bits"] = "4", ["method.consensus-step"] = "0.3", ["method.server.every"] = "2",
        ["method.local.density"] = "0.5", ["method.local.gap"] = "1", ["method.local.free"] = "0.1", ["method.local.window"] = "2", ["method.local.damping"] = "3",
        ["method.local.eta"] = "0.3", ["method.local.normalised"] = "false", ["method.local.inner"] = "2", ["method.local.target-step"] = "0.1",
        ["method.shape.kind"] = "refined", ["method.shape.norms"] = "norms.csv", ["method.shape.power"] = "1", ["method.shape.smoothing"] = "0.5",
        ["method.local.shape.kind"] = "refined", ["method.local.shape.norms"] = "norms.csv", ["method.local.shape.power"] = "1", ["method.local.shape.smoothing"] = "0.5",
        ["method.local.batch-noise"] = "0.1", ["links.bandwidth"] = "0.1", ["edge-rates.local-steps"] = "0.1", ["record.one-process"] = "false",
        ["method.protocol.kind"] = "diff2", ["method.protocol.initial"] = "1", ["method.protocol.test"] = "inner", ["method.protocol.bound"] = "0.5", ["method.protocol.first"] = "3", ["method.protocol.largest"] = "4", ["method.protocol.as-published"] = "true",
        ["method.protocol.every"] = "2", ["method.protocol.difference-clip"] = "0.1", ["method.protocol.split"] = "2", ["method.protocol.row"] = "removed",
        ["method.protocol.rows"] = "anti", ["method.protocol.clients"] = "easy", ["method.protocol.pacing"] = "quad", ["method.protocol.a"] = "0.5", ["method.protocol.b"] = "0.5", ["method.protocol.rounds"] = "3",
        ["clients.reweighting.kind"] = "temperature", ["clients.reweighting.tau"] = "3", ["clients.reweighting.first-tau"] = "9", ["clients.reweighting.cooldown"] = "2",
        ["method.curvature"] = "strongly-convex|convex", ["method.domain.kind"] = "all|simplex", ["method.domain.ball"] = "0.3", ["method.domain.box"] = "[0, 1]", ["method.domain.ellipsoid"] = "[1, 2]", ["method.domain.radius"] = "0.5",
        ["method.optimism"] = "none|average", ["method.averaging"] = "0.5", ["method.map"] = "diagonal", ["method.diameter"] = "0.5", ["method.gradient-bound"] = "33", ["method.smoothness"] = "44", ["method.strong-convexity"] = "5",
        ["method.exp-concavity"] = "0.01", ["method.beta"] = "0.02", ["method.ridge"] = "7", ["method.mixing"] = "gradient-tracking", ["method.schedule"] = "asynchronous|synchronous", ["method.deviation"] = "shared",
        ["clients.count"] = "5", ["clients.round-times"] = "[0.2, 2, 1, 0.5]", ["clients.distribution"] = "exponential", ["clients.sigma"] = "1", ["clients.lost-updates"] = "0.5", ["clients.weights"] = "[0.4, 0.2, 0.2, 0.2]",
        ["messages.name"] = "dither", ["messages.levels"] = "7", ["messages.bits"] = "1", ["messages.codebooks"] = "2", ["start.kind"] = "gradient", ["start.from"] = "x0.csv", ["replay-events.file"] = "events.csv",
        ["nodes.downtime.file"] = "away.csv",
        ["nodes.speed"] = "{ 0: 0.5 }", ["nodes.speed-correction"] = "true", ["nodes.overlap"] = "false", ["nodes.timed-gradients"] = "true", ["nodes.gradient-times"] = "exponential", ["nodes.sigma"] = "1", ["nodes.downtime.fraction"] = "0.5", ["nodes.downtime.mean-duration"] = "3", ["links.latency"] = "0.3", ["links.latencies"] = "edges.txt", ["links.gradient-ms"] = "3", ["links.timing"] = "cluster",
        ["privacy.epsilon"] = "2", ["privacy.noise"] = "3", ["privacy.delta"] = "1e-3", ["privacy.protects"] = "clients|rows", ["privacy.clip"] = "0.3", ["privacy.adaptive-clip"] = "true", ["privacy.generator"] = "system",
        ["privacy.levels"] = "{ client: [0, 1, 2, 3] }", ["privacy.levels-from-rows"] = "true",
        ["method.aggregator.kind"] = "median", ["method.aggregator.liars"] = "0", ["method.aggregator.nearest-neighbour-mixing"] = "true", ["method.aggregator.clip"] = "0.01",
        ["nodes.attack.kind"] = "silent", ["nodes.attack.nodes"] = "[2]", ["nodes.attack.factor"] = "2", ["nodes.attack.value"] = "-3",
        ["exchange.clip"] = "0.001", ["exchange.adaptive-clip"] = "true", ["exchange.secure"] = "true",
        ["stop.at-once"] = "true",
        ["start.far-levels"] = "true",
        ["stop.error"] = "10", ["stop.time"] = "2|1", ["stop.rounds"] = "2",
        ["record.every"] = "0.7", ["record.at"] = "[0.3]", ["record.events"] = "true", ["record.state"] = "true|false", ["record.formats"] = "[parquet]", ["record.pictures"] = "[png]", ["record.optimum"] = "never",
        ["record.average-from"] = "0.9", ["record.predictions"] = "true", ["record.comparators"] = "3", ["record.measures"] = "[gradient-norm]",
    };

    /// <summary>The same with goals that every run has reached at its start, or soon.</summary>
    internal static readonly Dictionary<string, string> s_all = s_values.Concat(Column.All.Where(column => column.IsGoal)
        .Select(column => KeyValuePair.Create($"stop.{column.Key}", column.IsCount || column.Name == "epsilon" ? "1" : column.Reaches(-1e9, 0) ? "1e9" : "-1e9"))).ToDictionary();

    private const string Rows = "problem: { data: rows.csv, loss: ";
    private const string Short = "\nstop: { time: 4 }\n";

    private static readonly Dictionary<string, string> s_kinds = new()
    {
        ["dadao"] = Rows + "least-squares }\ngraph: ring:4" + Short,
        ["dirichlet"] = Rows + "softmax, l2: 0.1, split: dirichlet }\ngraph: ring:4\nedge-rates: optimal" + Short,
        ["files"] = "problem: { data: 'shards/*.csv', loss: least-squares, l2: 0.1 }\ngraph: ring:4" + Short,
        ["huber"] = Rows + "huber, l2: 0.1 }\ngraph: ring:4" + Short,
        ["quadratic"] = "problem: { data: q.csv, loss: quadratic }\ngraph: ring:4" + Short,
        ["ad-psgd"] = Rows + "least-squares }\nmethod: ad-psgd\ngraph: ring:4" + Short,
        ["memory"] = Rows + "least-squares }\nmethod: { name: ad-psgd, memory: true, outer: nesterov }\ngraph: ring:4" + Short,
        ["a2cid2"] = Rows + "least-squares, batch: 2 }\nmethod: a2cid2\ngraph: { schedule: [ring:4, path:4], every: 1 }" + Short,
        ["machines"] = Rows + "least-squares }\ngraph: ring:4\nnodes: { downtime: { fraction: 0.2 } }" + Short,
        ["continuized"] = "problem: { data: q.csv, loss: quadratic }\nmethod: continuized\ngraph: ring:4" + Short,
        ["gossip"] = Rows + "least-squares }\nmethod: gossip\ngraph: ring:4" + Short,
        ["chebyshev-gossip"] = "problem: { data: q.csv, loss: quadratic }\nmethod: chebyshev-gossip\ngraph: ring:4" + Short,
        ["choco"] = Rows + "least-squares }\nmethod: choco\ngraph: ring:4" + Short,
        ["adom-plus"] = Rows + "least-squares }\nmethod: adom-plus\ngraph: ring:4" + Short,
        ["gradient-tracking"] = Rows + "least-squares }\nmethod: gradient-tracking\ngraph: ring:4\nnodes: { gradient-times: log-normal }" + Short,
        ["cbo"] = Rows + "least-squares }\nmethod: { name: cbo, particles: 8 }\ngraph: ring:4" + Short,
        ["fzoos"] = Rows + "least-squares }\nmethod: { name: fzoos, steps: 2, features: 8 }\ngraph: ring:4" + Short,
        ["fedavg"] = Rows + "least-squares }\nmethod: { name: fedavg, sampling: uniform, sample: 3, local: { steps: 2 } }\nclients: { count: 4 }" + Short,
        ["fedfix"] = Rows + "softmax, l2: 0.1 }\nmethod: { name: fedfix, interval: 0.5, local: { optimizer: adamw, correction: fedspeed, steps: 2 } }\nclients: { count: 4, round-times: F50, distribution: log-normal }" + Short,
        ["fedadam"] = Rows + "least-squares }\nmethod: { name: fedavg, local: { steps: 2 }, server: adam }\nclients: { count: 4 }" + Short,
        ["fedbuff"] = "problem: { data: q.csv, loss: quadratic }\nmethod: { name: fedbuff, buffer: 3, local: { steps: 2 }, server: { kind: sea-omd, optimism: average } }\nclients: { round-times: F50 }" + Short,
        ["async-fedavg"] = "problem: { data: 'shards/*.csv', loss: least-squares }\nmethod: { name: async-fedavg, local: { steps: 2 }, server: { kind: sea-omd, diameter: 5, gradient-bound: 1 } }\nclients: { round-times: F50 }" + Short,
        ["latest models"] = Rows + "least-squares }\nmethod: { name: async-fedavg, combine: latest-models, local: { steps: 2 } }\nclients: { count: 4, round-times: F50 }" + Short,
        ["fedavg on a graph"] = "problem: { data: q.csv, loss: quadratic }\nmethod: { name: fedavg, local: { steps: 2 } }\ngraph: ring:4" + Short,
        ["sea-omd"] = "problem: { stream: { kind: iid } }\nmethod: sea-omd\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["shift"] = "problem: { stream: { kind: shift, segments: 2 } }\nmethod: oftl\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["random order"] = "problem: { stream: { kind: random-order } }\nmethod: { name: ogd, step-size: 0.1 }\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["regression"] = "problem: { stream: { loss: regression } }\nmethod: { name: sea-omd, curvature: exp-concave }\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["experts"] = "problem: { stream: { loss: experts } }\nmethod: { name: optimistic-ftrl, domain: simplex, map: entropy }\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["ensemble"] = "problem: { stream: { kind: alternating, amplitude: 1 } }\nmethod: sea-ensemble\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["ader"] = "problem: { stream: { kind: iid } }\nmethod: ader\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["rows in order"] = "problem: { stream: { file: rows.csv, loss: softmax } }\nmethod: { name: sea-omd, domain: { ellipsoid: [1, 1, 2, 2, 3, 3, 4, 4] } }\nrecord: { every: 6 }\n",
        ["rows far out"] = "problem: { stream: { file: rows.csv, loss: huber } }\nmethod: { name: ogd, domain: ball }\nrecord: { every: 6 }\n",
        ["adagrad"] = "problem: { stream: { file: rows.csv, loss: least-squares } }\nmethod: adagrad\nrecord: { every: 6 }\n",
        ["learners in step"] = "problem: { stream: { file: rows.csv, loss: least-squares } }\ngraph: ring:4\n"
            + "method: { name: sea-omd, domain: ball, mixing: adapt-then-combine }\nrecord: { every: 4 }\n",
        ["learners with plain steps"] = "problem: { stream: { file: rows.csv, loss: least-squares } }\ngraph: ring:4\nmethod: ogd\nrecord: { every: 4 }\n",
        ["learners with one step"] = "problem: { stream: { kind: iid } }\ngraph: ring:4\nmethod: { name: sea-omd, step-size: 0.1 }\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["learners on clocks"] = "problem: { stream: { kind: iid } }\ngraph: ring:4\nmethod: { name: ogd, schedule: asynchronous }\nstop: { rounds: 20 }\nrecord: { every: 6 }\n",
        ["groups"] = Rows + "least-squares, regulariser: { group: 0.01 } }\nmethod: nids\ngraph: ring:4" + Short,
        ["newton"] = Rows + "softmax, l2: 0.1 }\nmethod: newton\ngraph: ring:4\n",
        ["dispatch"] = "problem: { data: grid.csv, loss: dispatch }\nmethod: nids\ngraph: ring:4" + Short,
        ["private"] = Rows + "least-squares }\nmethod: { name: fedavg, local: { steps: 2 } }\nclients: { count: 4 }\n"
            + "privacy: { noise: 1, protects: clients, clip: 1, generator: seed }" + Short,
        ["lies"] = Rows + "least-squares }\nmethod: dgd\ngraph: ring:4\nnodes: { attack: { kind: sign, nodes: [1] } }" + Short,
    };

    private readonly TempFolder _temp = new();

    public static TheoryData<string> Kinds => [.. s_kinds.Keys.Few()];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void In_every_kind_of_run(string kind)
    {
        WriteData();
        List<string> idle = [];
        foreach (IGrouping<bool, KeyValuePair<string, string>> keys in s_all.GroupBy(pair => pair.Key.StartsWith("record.", StringComparison.Ordinal)))
        {
            Func<Experiment, string> comesOut = keys.Key ? Files : Numbers;
            string usual = Of(kind, comesOut) ?? throw new InvalidOperationException($"{kind} is refused");
            idle.AddRange(keys.Where(pair => IsTried(kind, pair.Key) && pair.Value.Split('|').All(value => Of(kind, comesOut, $"{pair.Key}={value}") == usual)).Select(pair => pair.Key));
        }
        idle.Except(s_ofSomeTables).ShouldBeEmpty();
    }

    [Fact]
    public void Whichever_the_parser_knows()
    {
        string[] known = [.. KnownKey.Paths];
        s_all.Keys.Order(StringComparer.Ordinal).ShouldBe(known
            .Where(key => !s_beside.Contains(key.Split('.')[0]) && !known.Any(other => other.StartsWith(key + ".", StringComparison.Ordinal)))
            .Order(StringComparer.Ordinal));
    }

    public void Dispose() => _temp.Dispose();

    /// <summary>A picture takes longer than all other keys: one kind of each family draws it. The μ of the quadratics is too near L to fall in stages.
    /// In rounds, gradients always take time: the key is accepted there so that one file can compare all methods.
    /// For the same reason, all methods on a graph accept the correction for speeds, which has nothing to do among equal nodes.
    /// A timeout only concerns the probes of a process, as the keys of <c>cluster</c> do.
    /// The purpose only chooses other keys.</summary>
    private static bool IsTried(string kind, string key) => (kind, key) != ("quadratic", "method.falling-mu")
        && key is not ("problem.timeout" or "purpose")
        && (key != "problem.whiten" || kind is "async-fedavg" or "latest models")
        && (key != "nodes.timed-gradients" || kind is not ("choco" or "adom-plus" or "gradient-tracking" or "cbo" or "fzoos" or "groups" or "dispatch" or "lies"))
        && (key != "nodes.speed-correction" || !s_kinds[kind].Contains("graph:") || s_kinds[kind].Contains("stream:"))
        && (Effort.IsLong || key != "record.pictures" || kind is "dadao" or "fedavg" or "sea-omd");

    /// <summary>What comes out of an experiment; null where it is refused, or ignored with a note. What is accepted is accepted again as it was understood.</summary>
    private string? Of(string kind, Func<Experiment, string> comesOut, params string[] changes)
    {
        Experiment experiment;
        string told;
        try
        {
            experiment = Experiment.Parse(Paper.Of(s_kinds[kind]), _temp["run.yaml"], changes);
            if (experiment.Method is Methods.Fits.FitOptions && FitNotes.Before(experiment).Any()) return null;
            told = comesOut(experiment);
        }
        catch (InputException)
        {
            return null;
        }
        Experiment.Parse(experiment.ResolvedFor(_temp.Path), _temp["resolved.yaml"]).Settings().ShouldBe(experiment.Settings());
        return experiment.Source.Notes.Count > 0 ? null : told;
    }

    /// <summary>How a run ends, without its files and its times.</summary>
    private static string Numbers(Experiment experiment) => Numbers(Summarised(experiment));

    private static string Numbers(Summary summary) => (summary with { Seconds = 0, EventsPerSecond = 0, RoundsPerSecond = 0 }).ToJson();

    private static Summary Summarised(Experiment experiment)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        SupportTable.Require(experiment, RunsOn.OneProcess);
        using Setup setup = Setup.Of(experiment, new() { Predicts = false });
        using Session session = new(setup);
        Summary summary = Summaries.Of(setup, session.Outcome(session.Run(stop), stop), "", stop);
        // Only the data tell whether DADAO measures stop.excess-loss, so that note comes with the setup.
        string? note = setup.Warnings.FirstOrDefault(each => each.Contains("stop.excess-loss gives way", StringComparison.Ordinal));
        return note is null ? summary : summary with { Advice = note };
    }

    /// <summary>The same with the names of the files that a run leaves, and what its tables hold.</summary>
    private string Files(Experiment experiment)
    {
        RunFolder folder = new(_temp["out"]);
        // predictions take longer than the run, and no key asks for them
        Runner.Run(experiment, new() { Folder = folder.Path, Predicts = false });
        string told = Numbers(Summary.FromJson(File.ReadAllText(folder[RunFolder.Summary]))) + string.Concat(Directory.EnumerateFiles(folder.Path).Order().Select(file => Path.GetExtension(file) == ".csv" ? File.ReadAllText(file) : Path.GetFileName(file)));
        Directory.Delete(folder.Path, recursive: true);
        return told;
    }

    private void WriteData()
    {
        Directory.CreateDirectory(_temp["shards"]);
        string[] rows = [.. Enumerable.Range(0, 24).Select(r => FormattableString.Invariant($"{Math.Sin(r)},{2 * Math.Cos(3 * r) + 1},{Math.Sin(5 * r + 1)},{r % 2},{r / 6}"))];
        File.WriteAllText(_temp["rows.csv"], "a,b,c,y,client\n" + string.Join('\n', rows));
        File.WriteAllText(_temp["other.csv"], "a,b,c,y,client\n" + string.Join('\n', rows.Skip(4)));
        for (int node = 0; node < 4; node++) File.WriteAllText(_temp[$"shards/{node}.csv"], "a,b,c,y\n" + string.Join('\n', rows.Skip(6 * node).Take(6).Select(row => row[..row.LastIndexOf(',')])));
        File.WriteAllText(_temp["q.csv"], "1,0,1\n2,1,0\n1.5,3,1\n1,0,0\n");
        File.WriteAllText(_temp["grid.csv"], "node,demand,min,max,quadratic,linear\n0,1,0,5,0.5,0\n2,3,0,5,1.5,1\n");
        File.WriteAllText(_temp["x0.csv"], "1,0\n2,1\n1.5,3\n1,0\n");
        File.WriteAllText(_temp["edges.txt"], "0 1 0.55\n1 2 3\n2 3 2\n0 3 4\n");
        File.WriteAllText(_temp["nodes.txt"], "0 1.15\n1 9\n2 9\n3 9\n");
        File.WriteAllText(_temp["away.csv"], "node,start,end\n0,0,3\n");
        File.WriteAllText(_temp["events.csv"], "time,event,i,j\n0.5,gradient,0,\n1,exchange,0,1\n");
    }
}
