using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Experiments.Report;
using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Experiments.Processes;

/// <summary>The earlier name of <see cref="ClusterSnapshot"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterSight
{
    private readonly ClusterSnapshot _present;

    public ClusterSight(IReadOnlyList<ProcessReport> Reports) => _present = new(Reports);

    private ClusterSight(ClusterSnapshot present) => _present = present;

    public Graph? Graph
    {
        get => _present.Graph;
        init => _present = _present with { Graph = value };
    }

    public bool IsOnAgenda
    {
        get => _present.IsOnAgenda;
        init => _present = _present with { IsOnAgenda = value };
    }

    public IReadOnlyList<double>? NodeErrors
    {
        get => _present.NodeErrors;
        init => _present = _present with { NodeErrors = value };
    }

    public MetricPoint? Point => _present.Point is { } row ? (MetricPoint)row : default(MetricPoint?);

    public IReadOnlyList<ProcessReport> Reports
    {
        get => _present.Reports;
        init => _present = _present with { Reports = value };
    }

    public Func<Order, CancellationToken, Task<bool>>? Tell
    {
        get => _present.Tell is { } tell ? (order, stop) => tell(order, stop) : null;
        init => _present = _present with { Tell = value is null ? null : (order, stop) => value(order, stop) };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator ClusterSnapshot?(ClusterSight? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator ClusterSight?(ClusterSnapshot? present) => present is null ? null : new(present);
}
