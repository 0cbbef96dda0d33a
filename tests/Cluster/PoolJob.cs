using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Simulated machines that run <c>gossip node --nodes any</c> with the file of <c>gossip new</c>, on rows with a known optimum.
/// </summary>
internal sealed class PoolJob
{
    private readonly World _world;
    private readonly DrawnRows _rows = null!;
    private readonly string _path;
    private readonly string _text = "";
    private readonly double _gradientSeconds;
    private readonly string _seeds;
    private (string[]? Of, double L2) _penalty;

    /// <param name="world">The world.</param>
    /// <param name="nodes">The number of nodes, each with a file of its own.</param>
    /// <param name="method">The method, as <c>gossip new</c> takes it.</param>
    /// <param name="hosts">How many hosts may ever run a machine. All are seeds.</param>
    /// <param name="gradientSeconds">The seconds of a gradient.</param>
    public PoolJob(World world, int nodes, string method = "dadao", int hosts = 6, double gradientSeconds = 0.1)
        : this(world, hosts)
    {
        _rows = new(world.RandomFor("rows"), nodes, decades: 2);
        _rows.Write(Path.Combine(world.Folder, "rows"));
        _text = TextOf("rows", method == "async-fedavg" ? FirstExperiment.Server : $"ring:{nodes}", method);
        (Nodes, _gradientSeconds) = (nodes, gradientSeconds);
        // A server has no goal. Its time would pass too fast at first, since the gradient that it times takes no simulated time.
        Changes = method == "async-fedavg" ? [$"stop={{ rounds: {20 * nodes}, time: 100000 }}"] : [];
    }

    /// <summary>A job on one table, over which a pass takes so many seconds. Its optimum is not known.</summary>
    public PoolJob(World world, string table, string network, string method, int hosts, double passSeconds)
        : this(world, hosts)
    {
        _text = TextOf(table, network, method);
        Nodes = NodeCount.Of(Experiment.Parse(_text, _path))!.Value;
        _gradientSeconds = passSeconds / Nodes;
    }

    private PoolJob(World world, int hosts)
    {
        (_world, _path) = (world, Path.Combine(world.Folder, "job.yaml"));
        _seeds = string.Join(',', Enumerable.Range(0, hosts).Select(host => world.AddressOf($"p{host}")));
        All = new Process?[hosts];
        world.WorkSeconds = _ =>
        {
            GradientTimes.Add(world.Now);
            return _gradientSeconds;
        };
    }

    /// <summary>The latest process at each host.</summary>
    public Process?[] All { get; }

    /// <summary>Whether all machines have one folder for their results and checkpoints.</summary>
    public bool IsShared { get; init; }

    /// <summary>Changes to the file, as for <c>--set</c>.</summary>
    public string[] Changes { get; set; } = [];

    public int Nodes { get; }

    public List<double> GradientTimes { get; } = [];

    public Process[] Running => [.. All.OfType<Process>().Where(process => process.Code is null)];

    /// <summary>The time of the run, as the furthest machine knows it.</summary>
    public double Time => All.Max(process => process?.Time) ?? 0;

    /// <summary>The folder of the first result; null while there is none.</summary>
    public string? Result =>
        All.OfType<Process>().Select(OutOf).FirstOrDefault(folder => File.Exists(Path.Combine(folder, "summary.json")));

    public Process this[int host] => All[host]!;

    public string OutOf(Process process) => IsShared ? Path.Combine(_world.Folder, "shared") : process["out"];

    public void Start(params int[] hosts) => Start(own => own, hosts);

    public void Start(Func<GossipNodeOptions, GossipNodeOptions> change, params int[] hosts) => Start(change, hasName: true, hosts);

    public void Start(Func<GossipNodeOptions, GossipNodeOptions> change, bool hasName, params int[] hosts)
    {
        foreach (int host in hosts)
            Start(host, Changes, change, hasName);
    }

    /// <summary>Starts a machine whose inputs are not those of the pool.</summary>
    public void StartStale(Stale how, int host, Func<GossipNodeOptions, GossipNodeOptions>? change = null)
    {
        string old = Directory.CreateDirectory(Path.Combine(_world.Folder, "old-rows")).FullName;
        foreach (string file in Directory.GetFiles(Path.Combine(_world.Folder, "rows")))
            File.WriteAllLines(Path.Combine(old, Path.GetFileName(file)), File.ReadLines(file).Take(20));
        string other = how switch
        {
            Stale.Rows => "problem.data=old-rows",
            Stale.Penalty => "problem.l2=1",
            _ => "stop.time=3",
        };
        Start(host, [.. Changes, other], change ?? (own => own), hasName: true);
    }

    /// <summary>The most seconds between two gradients of any nodes.</summary>
    public double LongestPause() => GradientTimes.Zip(GradientTimes.Skip(1).Append(_world.Now), (one, next) => next - one).Max();

    /// <summary>Lets time pass until the run's time has advanced by so many units, as one machine measures it.</summary>
    public async Task Trains(int host, double units)
    {
        await this[host].Measures();
        double goal = this[host].Time!.Value + units;
        await _world.Until(() => this[host].Time >= goal);
    }

    /// <summary>Lets time pass until all machines have ended, each with code 0 and the optimum of all rows.</summary>
    public async Task ShouldEndAtOptimum(double tolerated = 1e-7)
    {
        Process[] running = Running;
        running.ShouldNotBeEmpty();
        await _world.ShouldAllEndWell(running);
        foreach (string folder in running.Select(OutOf).Distinct())
            ShouldHaveOptimum(folder, tolerated);
    }

    public void ShouldHaveOptimum(string folder, double tolerated = 1e-7)
    {
        JsonNode summary = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "summary.json")))!;
        (summary["lacks_data_of"]?.AsArray() ?? []).ShouldBeEmpty();
        FractionLeft(DrawnRows.ModelIn(folder)).ShouldBeLessThan(tolerated);
    }

    /// <summary>The excess loss of a model in the units of the data, as a fraction of that of the model 0.</summary>
    public double FractionLeft(double[] model)
    {
        if (_penalty.Of != Changes)
            _penalty = (Changes, Experiment.Parse(_text, _path, Changes).Problem.L2 ?? TableJob.L2Of(_rows));
        double l2 = _penalty.L2;
        return _rows.FractionLeft(model, _rows.Sites, [.. _rows.Deviations().Select(deviation => l2 * deviation * deviation)]);
    }

    /// <summary>The same of the model that a machine has measured last.</summary>
    public double FractionLeft(Process process) => FractionLeft(process.Coefficients);

    private string TextOf(string data, string network, string method) =>
        new FirstExperiment(data, "y", network, 20_000)
        {
            Method = method,
            Purpose = "predictions",
            Changes = method == "async-fedavg" ? ["clients.round-times=F50"] : [],
        }.Text(_path, new());

    private void Start(int host, string[] changes, Func<GossipNodeOptions, GossipNodeOptions> change, bool hasName)
    {
        All[host]?.Kill();
        GossipNodeOptions options = new()
        {
            Name = $"p{host}",
            AnyNodes = true,
            Seeds = _seeds,
            Folder = IsShared ? Path.Combine(_world.Folder, "shared") : "out",
        };
        All[host] = _world.Start(Experiment.Parse(_text, _path, changes), change(options), hasName);
    }
}

/// <summary>What a machine has that the others of its pool have not.</summary>
public enum Stale
{
    /// <summary>Only the first rows of each file.</summary>
    Rows,

    Penalty,

    /// <summary>An earlier stop.</summary>
    Stop,
}
