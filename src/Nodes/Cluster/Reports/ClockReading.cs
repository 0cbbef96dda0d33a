using Gossip.Nodes.Cluster.Node;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>What a process says of its clocks. The readings of several processes combine by their maxima.</summary>
/// <param name="Clock">The logical time.</param>
/// <param name="WithAll">The <see cref="LiveNode.TimeWithAll"/> at that time.</param>
internal sealed record ClockReading(double Clock, double WithAll)
{
    /// <summary>Of a process whose nodes take no part, or are starting an era.</summary>
    public static ClockReading None { get; } = new(double.NegativeInfinity, double.NegativeInfinity);

    /// <summary>The reading of the slowest of some nodes on a graph.</summary>
    public static ClockReading OfNodes(IEnumerable<NodeReport> nodes) =>
        nodes.Where(node => !node.IsStarting).MinBy(node => node.Time) is { } slowest ? new(slowest.Time, slowest.TimeWithAll) : None;

    /// <summary>The reading of some processes. The time of a run with a server always counts.</summary>
    public static ClockReading Of(IEnumerable<ProcessReport> reports) =>
        reports
            .Select(report => report.Reading ?? new(report.RunTime, report.RunTime))
            .Aggregate(None, (all, one) => new(Math.Max(all.Clock, one.Clock), Math.Max(all.WithAll, one.WithAll)));
}
