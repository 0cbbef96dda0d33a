using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;

namespace Gossip.Dashboard.Feeds;

/// <summary>
/// Who takes part in a run, and the one state that names the run. Processes may disagree: the last answer of a dead one knows of no
/// absence, and one that is cut off misses all others. So the part with the most nodes speaks for the run.
/// </summary>
internal sealed class ClusterCondition
{
    public const string Running = "running";

    private const string Pause = "paused: ";

    private readonly IReadOnlyList<ProcessReport> _reports;

    /// <summary>The processes of the largest part; none while no process is in an epoch.</summary>
    private readonly ProcessReport[] _part;

    /// <summary>The nodes whose processes are late to answer, but which the register still counts. They are not away.</summary>
    private readonly int[] _unheard;

    /// <param name="reports">What the processes have said lately.</param>
    /// <param name="all">The nodes of the run.</param>
    public ClusterCondition(IReadOnlyList<ProcessReport> reports, IEnumerable<int> all)
    {
        _reports = reports;
        Pool = PoolReport.Latest(reports);
        Speeds = PoolReport.SpeedsIn(reports);
        IEnumerable<ProcessReport[]> parts = reports.Where(r => r.Epoch != 0).GroupBy(r => r.Epoch).Select(part => part.ToArray());
        _part = parts.MaxBy(part => (part.Sum(r => r.Nodes.Length), part.Max(r => r.Away.Count))) ?? [];
        Excluded = [.. reports.SelectMany(r => r.Excluded)];
        Present = [.. reports.Where(r => r.Epoch != 0 || !HasEpoch).SelectMany(r => r.Nodes).Select(node => node.Node)];
        int[] absent = [.. _part.SelectMany(r => r.Away.Keys.Concat(r.Lacking ?? []))];
        Present.ExceptWith(absent);
        int[] others = [.. all.Except(Present).Except(Excluded).Order()];
        IEnumerable<int> heard = reports.SelectMany(r => r.Nodes).Select(node => node.Node);
        _unheard = _part.Any(r => r.Lacking is not null) ? [.. others.Except(absent).Except(heard)] : [];
        Missing = [.. others.Except(_unheard)];
    }

    public PoolReport? Pool { get; }

    /// <inheritdoc cref="PoolReport.SpeedsIn"/>
    public IReadOnlyDictionary<string, double> Speeds { get; }

    public bool HasEpoch => _part.Length > 0;

    /// <summary>The nodes that take part, or that wait for the start.</summary>
    public HashSet<int> Present { get; }

    /// <summary>The other nodes, except those that are excluded or only late to answer.</summary>
    public int[] Missing { get; }

    public HashSet<int> Excluded { get; }

    /// <summary>The state, and its reason in words.</summary>
    /// <param name="hasBegun">Whether the run has been seen to train.</param>
    /// <param name="silent">The processes that do not answer.</param>
    public (string State, string Words) Name(bool hasBegun, IReadOnlyList<string> silent)
    {
        string paused = (HasEpoch ? _part : _reports).Select(r => r.Paused).FirstOrDefault(why => why.Length > 0) ?? "";
        string nodes = NodeList.Named(Missing);
        string unheard = silent.Count > 0 && Pool is null ? $"no answer from {string.Join(", ", silent)}" : "";
        if (_reports.Any(r => r.IsStopping))
            return ("stopping", "all processes are saving and leaving");
        if (_reports.Any(r => r.IsHeld))
            return ("paused", "all clocks are paused on request");
        if (Pool is { Members.Count: > 0 } && _reports.Max(r => r.AllNodes) - Pool.Members.Sum(m => m.Nodes.Count) is > 0 and var lack)
            return ("waiting", $"the pool needs a machine with room for {lack} more {(lack == 1 ? "node" : "nodes")}");
        if (Pool is not null && hasBegun && (Missing.Length > 0 || !HasEpoch))
            return ("waiting", "the pool is moving nodes");
        if (paused.Length > 0)
            return ("waiting", paused.StartsWith(Pause, StringComparison.Ordinal) ? paused[Pause.Length..] : paused);
        if (!HasEpoch)
            return ("waiting", "the run has not started");
        return (Running, Missing.Length > 0 ? $"without {nodes}" : unheard);
    }

    /// <summary>The state of a node, in a run with some state.</summary>
    public string StateOf(int node, string run) =>
        Present.Contains(node) ? (run == Running ? "takes part" : "waits")
        : _unheard.Contains(node) ? "no answer"
        : Excluded.Contains(node) ? "excluded"
        : _part.Any(r => r.Lacking?.Contains(node) == true && !r.Away.ContainsKey(node)) ? "gone"
        : "away";
}
