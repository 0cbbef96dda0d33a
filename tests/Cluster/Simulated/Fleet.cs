using System.Globalization;
using Gossip.Experiments;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>How the parabolas of a <see cref="Fleet"/> differ.</summary>
/// <param name="IsUneven">Whether node 0 alone is steep in one direction, and alone flat in another.</param>
/// <param name="Spread">How far their centres lie apart.</param>
/// <param name="Seed">Gives other parabolas.</param>
internal sealed record FleetShape(bool IsUneven = false, double Spread = 1, int Seed = 0);

/// <summary>
/// Processes that minimise parabolas with a known pooled optimum. The objectives write down when and where they are asked, so no figure
/// depends on the product's own reports.
/// </summary>
internal sealed class Fleet
{
    private const int Dimension = 8;

    private readonly World _world;
    private readonly Func<int, string, Process> _start;
    private readonly Parabola[] _parabolas;
    private readonly HashSet<int> _hung = [];
    private readonly int _each;

    /// <param name="world">The world.</param>
    /// <param name="keys">The experiment without its problem.</param>
    /// <param name="processes">How many processes there are.</param>
    /// <param name="each">How many nodes each has.</param>
    /// <param name="κ">L/μ.</param>
    /// <param name="isJob">Whether they end with a result.</param>
    /// <param name="isLaunched">Whether they are started as by <c>gossip cluster</c>.</param>
    /// <param name="problem">Further keys of the problem.</param>
    /// <param name="shape">How the parabolas differ; null for the usual way.</param>
    /// <param name="folderless">A process of a job that is started without a folder.</param>
    public Fleet(
        World world,
        string keys,
        int processes,
        int each = 1,
        double κ = 300,
        bool isJob = false,
        bool isLaunched = false,
        string problem = "",
        FleetShape? shape = null,
        int? folderless = null
    )
    {
        (_world, _each) = (world, each);
        _parabolas = [.. Enumerable.Range(0, processes * each).Select(node => new Parabola(this, node, shape ?? new(), κ))];
        Optimum = OptimumOf(Enumerable.Range(0, _parabolas.Length));
        world.WorkSeconds = node => _hung.Contains(node) ? HangSeconds : GradientSeconds(node);
        string seeds = string.Join(',', Enumerable.Range(0, Math.Min(processes, 4)).Select(p => world.AddressOf($"p{p}")));
        _start = (p, text) => world.Start(ExperimentOf(text), OptionsOf(p));
        All = [.. Enumerable.Range(0, processes).Select(p => _start(p, keys))];

        Experiment ExperimentOf(string text) =>
            Experiment.Parse($"problem: {{ loss: process, command: given, {problem} }}\n{text}", "fleet.yaml");

        GossipNodeOptions OptionsOf(int p) =>
            new()
            {
                Name = $"p{p}",
                Nodes = [.. NodesOf(p)],
                Objectives = [.. NodesOf(p).Select(node => _parabolas[node])],
                Seeds = seeds,
                Folder = isJob && p != folderless ? "out" : null,
                IsEndless = !isJob || p == folderless,
                WithParent = isLaunched,
                Checkpoint = isLaunched ? "kept" : null,
            };
    }

    public Process[] All { get; }

    public double[] Optimum { get; }

    /// <summary>The seconds of all gradients of the training.</summary>
    public List<double> GradientTimes { get; } = [];

    /// <summary>When and where each of these gradients was taken.</summary>
    public List<(double At, int Node, double[] Point)> Trace { get; } = [];

    public Func<int, double> GradientSeconds { get; init; } = _ => 1e-4;

    /// <summary>The model that a process of the job has written; null until one has.</summary>
    public double[]? Result =>
        Array.Find(All, process => File.Exists(process["out/summary.json"])) is { } done
            ?
            [
                .. File.ReadAllLines(done["out/state.csv"])[^1]
                    .Split(',')[^Dimension..]
                    .Select(cell => double.Parse(cell, CultureInfo.InvariantCulture)),
            ]
            : null;

    /// <summary>The largest squared distance from the optimum at which a node has taken its last gradient, relative to the start.</summary>
    public double Error => ErrorFrom(Optimum, Enumerable.Range(0, _parabolas.Length));

    private double HangSeconds { get; set; }

    public IEnumerable<int> NodesOf(int process) => Enumerable.Range(process * _each, _each);

    public bool IsTraining(int node) => _world.Now < _parabolas[node].AskedAt + 2;

    public double[] OptimumOf(IEnumerable<int> nodes) =>
        [
            .. from c in Enumerable.Range(0, Dimension)
            select nodes.Sum(i => _parabolas[i].Curvature[c] * _parabolas[i].Centre[c]) / nodes.Sum(i => _parabolas[i].Curvature[c]),
        ];

    public double ErrorFrom(double[] optimum, IEnumerable<int> nodes) =>
        nodes.Select(node => Distance(_parabolas[node].Point, optimum)).DefaultIfEmpty(double.NaN).Max();

    public static double Distance(double[] x, double[] optimum) =>
        optimum.Zip(x, (a, b) => (a - b) * (a - b)).Sum() / optimum.Sum(a => a * a);

    /// <summary>Lets time pass until all nodes train.</summary>
    public Task Trains() => _world.Until(() => Array.TrueForAll(_parabolas, parabola => parabola.Gradients > 20));

    /// <summary>Lets time pass until the job has a result. A look at all folders after each event would be too slow.</summary>
    public async Task Ends(double seconds = 300)
    {
        for (double end = _world.Now + seconds; Result is null; await _world.Run(0.25))
            _world.Now.ShouldBeLessThan(end, "the job has no result");
    }

    /// <summary>The longest time without any gradient, from some second until now.</summary>
    public double LongestStall(double since)
    {
        double[] times = [since, .. GradientTimes.Where(time => time > since), _world.Now];
        return times.Zip(times.Skip(1), (before, after) => after - before).Max();
    }

    public void StartAgain(int process) => All[process] = All[process].StartAgain();

    /// <summary>Starts all processes again, with other keys.</summary>
    public void StartAllWith(string keys)
    {
        for (int process = 0; process < All.Length; process++)
            StartWith(process, keys);
    }

    public Process StartWith(int process, string keys) => All[process] = _start(process, keys);

    /// <summary>Gives a node another objective, with the same curvature.</summary>
    public void MoveCentre(int node) => _parabolas[node].Centre[0] += 1;

    /// <summary>The gradients that a node begins within the next second take so long.</summary>
    public void Hang(int node, double seconds)
    {
        HangSeconds = seconds;
        _hung.Add(node);
        _world.Agenda.After(1, () => _hung.Remove(node));
    }

    private sealed class Parabola : IObjective
    {
        private readonly Fleet _fleet;
        private readonly int _node;

        public Parabola(Fleet fleet, int node, FleetShape shape, double κ)
        {
            _fleet = fleet;
            _node = node;
            Mu = 1 / κ;
            Random random = new(node + 1000 * shape.Seed);
            Curvature =
            [
                .. from c in Enumerable.Range(0, Fleet.Dimension)
                select Math.Clamp(Math.Pow(κ, c / (Fleet.Dimension - 1.0) - 1) * (0.5 + 1.5 * random.NextDouble()), Mu, 1),
            ];
            if (shape.IsUneven)
            {
                Curvature[2] = node == 0 ? 1 : Mu;
                Curvature[3] = node == 0 ? Mu : 1;
            }
            Centre =
            [
                .. Enumerable.Range(0, Fleet.Dimension).Select(_ => shape.Spread * (4 * random.NextDouble() - 1) + (1 - shape.Spread)),
            ];
        }

        public double[] Curvature { get; }

        public double[] Centre { get; }

        public double[] Point { get; private set; } = new double[Fleet.Dimension];

        public double AskedAt { get; private set; } = double.NegativeInfinity;

        public long Gradients { get; private set; }

        public int Dimension => Fleet.Dimension;

        public double Mu { get; }

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) =>
            x[..Dimension].ToArray().Select((at, c) => Curvature[c] * Math.Pow(at - Centre[c], 2) / 2).Sum();

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int c = 0; c < Dimension; c++)
                gradient[c] = Curvature[c] * (x[c] - Centre[c]);
            // Checks and measurements begin again at the draw 0.
            if (draw <= 2)
                return;
            (Point, AskedAt, Gradients) = (x[..Dimension].ToArray(), _fleet._world.Now, Gradients + 1);
            _fleet.GradientTimes.Add(AskedAt);
            _fleet.Trace.Add((AskedAt, _node, Point));
        }
    }
}
