using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Where a process of the cluster stands.</summary>
/// <param name="Name">Its name.</param>
/// <param name="ProcessId">Its number on its machine.</param>
/// <param name="Epoch">The epoch it is in; 0 before the first.</param>
/// <param name="Members">Nodes that take part in that epoch.</param>
/// <param name="Paused">Why it is paused; empty when it runs.</param>
/// <param name="Time">Its time.</param>
/// <param name="Unit">Seconds per unit of time.</param>
/// <param name="Margin">The unit over the shortest that is safe; below 1 the run is outside its safe region.</param>
/// <param name="BytesSent">Bytes sent to other processes' nodes.</param>
/// <param name="Others">The lanes of the other members.</param>
/// <param name="Nodes">Its nodes.</param>
internal sealed record ProcessReport(
    string Name, int ProcessId, ulong Epoch, int Members, string Paused, double Time, double Unit, double Margin, long BytesSent,
    ImmutableArray<PeerAddress> Others, ImmutableArray<NodeReport> Nodes)
{
    /// <summary>Where it can be asked; null of processes that do not say so.</summary>
    public PeerAddress? Lane { get; init; }

    /// <summary>What stands between it and its part in the run, in words; empty where nothing does.</summary>
    public string Standing { get; init; } = "";

    /// <summary>Whether it belongs to a training loop of the user. Its <see cref="Standing"/> then says all, and its time is in steps.</summary>
    public bool IsPeer { get; init; }

    /// <summary>The name of its experiment; null for a training loop of the user.</summary>
    public string? Run { get; init; }

    /// <summary>Its part in a fit; null for other methods.</summary>
    public FitReport? Fit { get; init; }

    /// <summary>Its training loops; null where it has none.</summary>
    public IReadOnlyList<PeerReport>? Peers { get; init; }

    /// <summary>Its links that go through a relay; null of processes that do not say so.</summary>
    public IReadOnlyList<RelayedLink>? Relayed { get; init; }

    /// <summary>Nodes of the whole experiment.</summary>
    public int AllNodes { get; init; }

    /// <summary>The seconds for which its clocks have run.</summary>
    public double Seconds { get; init; }

    /// <summary>The nodes that it has found to weigh less in the model, because they played many rounds after the others had ended.</summary>
    public ImmutableArray<int> Underweighted { get; init; } = [];

    /// <summary>Epochs that it has entered.</summary>
    public long Epochs { get; init; }

    /// <summary>d.</summary>
    public int Dimension { get; init; }

    /// <summary>The names of a node's rows, each of length d; empty where there are none.</summary>
    public ImmutableArray<string> RowNames { get; init; } = [];

    /// <summary>Seconds since the oldest of its nodes' last checkpoints; NaN where none are kept.</summary>
    public double CheckpointAge { get; init; } = double.NaN;

    /// <summary>How often a checkpoint could not be written.</summary>
    public long CheckpointFailures { get; init; }

    /// <summary>What is wrong though the process goes on, in one line; empty where nothing is.</summary>
    public string Trouble { get; init; } = "";

    /// <summary>Of the process that holds a federated server; null of others. The server is the last of its nodes.</summary>
    public ServerReport? Server { get; init; }

    /// <summary>Whether it was ordered to pause.</summary>
    public bool IsHeld { get; init; }

    /// <summary>The nodes that the cluster has excluded.</summary>
    public IReadOnlyList<int> Excluded { get; init; } = [];

    /// <summary>The most privacy that one of its nodes has spent, or a client of its server; null without privacy.</summary>
    public double? Epsilon { get; init; }

    /// <summary>Whether it was ordered to stop, and will be gone in a moment.</summary>
    public bool IsStopping { get; init; }

    /// <summary>The rates it was ordered to take, in a word; empty for the experiment's own.</summary>
    public string Rates { get; init; } = "";

    /// <summary>What the members last measured of their common model, by the names of columns; null where they measure nothing.</summary>
    public IReadOnlyDictionary<string, double>? Measured { get; init; }

    /// <inheritdoc cref="Membership.MemberState.Counted"/>
    public IReadOnlyDictionary<string, double>? Counted { get; init; }

    /// <summary>The nodes that take no part at present, but whose shares are kept, with the seconds since 1970 at which they went.</summary>
    [JsonInclude]
    internal IReadOnlyDictionary<int, long> Away { get; set; } = new Dictionary<int, long>();

    /// <summary>The nodes whose rows do not count in its epoch, in order; null without an epoch, and with a single server.</summary>
    [JsonInclude]
    internal int[]? Lacking { get; set; }

    /// <summary>Whether its nodes train on without the pull of those that are away, and so towards another optimum.</summary>
    internal bool HasLostPull { get; init; }

    /// <summary>The <see cref="Methods.Linear.AdaptiveStage.Lag"/> of its nodes; null where they have no stage.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal Methods.Linear.CoordinateLag? Lag { get; set; }

    /// <summary>The clocks of its nodes on a graph; null for other processes.</summary>
    [JsonInclude]
    internal ClockReading? Reading { get; set; }

    /// <summary>Whether one of its nodes is about to join an era, and may still have an old model.</summary>
    [JsonInclude]
    internal bool IsStarting { get; set; }

    /// <summary>What it knows of its pool; null outside a pool.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal PoolReport? Pool { get; set; }

    /// <summary>Whether it is a member of a pool that has no nodes.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsSpare { get; set; }

    /// <summary>Its time as that of the run; 0 where all its nodes are excluded.</summary>
    internal double RunTime => Nodes.IsEmpty && Excluded.Count > 0 ? 0 : Time;

    /// <summary>The mean of the vectors that members report of their nodes; null where there is no node.</summary>
    public static double[]? Mean(IEnumerable<ProcessReport> reports)
    {
        double[][] all = [.. reports.Where(report => report.Epoch != 0).SelectMany(report => report.Nodes).Select(node => node.Rows)];
        if (all.Length == 0) return null;
        double[] mean = all[0][..all.Min(x => x.Length)];
        foreach (double[] x in all.Skip(1))
            for (int c = 0; c < mean.Length; c++) mean[c] += x[c];
        for (int c = 0; c < mean.Length; c++) mean[c] /= all.Length;
        return mean;
    }
}

/// <summary>The nodes with which a process fits, and whether its passes go on.</summary>
internal sealed record FitReport(IReadOnlyList<int> Nodes, bool IsPassing);
