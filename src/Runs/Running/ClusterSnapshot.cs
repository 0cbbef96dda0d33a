using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Runs.Running;

/// <summary>A running cluster as somebody saw it at one moment.</summary>
/// <param name="Reports">What its processes said lately.</param>
internal sealed record ClusterSnapshot(IReadOnlyList<ProcessReport> Reports)
{
    /// <summary>What was measured; null where nobody measures, or nothing has begun.</summary>
    public Row? Point { get; init; }

    /// <summary>Whether the measurement is one of those on the run's agenda.</summary>
    public bool IsOnAgenda { get; init; } = true;

    /// <summary>The seconds of the run at its last measurement; null where only the measurement itself tells them.</summary>
    internal double? Seconds { get; init; }

    /// <summary>The nodes' squared distances to the optimum; null where it is not known here.</summary>
    public IReadOnlyList<double>? NodeErrors { get; init; }

    /// <summary>The graph when everybody is there; null where it is not known.</summary>
    public Graph? Graph { get; init; }

    /// <summary>Gives the cluster an order; null where whoever looks cannot.</summary>
    public Func<OperatorCommand, CancellationToken, Task<bool>>? Tell { get; init; }
}
