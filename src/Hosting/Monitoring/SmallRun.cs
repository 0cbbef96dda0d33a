using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Hosting.Monitoring;

/// <summary>
/// Decides whether the page and the status compare the nodes' models themselves. For a larger run, they fetch only counts, and show the
/// consensus distance that its members have measured by sums.
/// </summary>
internal static class SmallRun
{
    /// <summary>The most numbers in the models of all nodes together: 2 MB.</summary>
    private const int MostNumbers = 1 << 18;

    /// <summary>Whether these reports come from a small run. A process that has yet to start does not know its dimension.</summary>
    public static bool Holds(IReadOnlyList<ProcessReport> reports) =>
        reports.Any(report => report.Epoch != 0) && reports.All(report => (long)report.AllNodes * report.Dimension <= MostNumbers);

    /// <summary>What is worth fetching for display, judging by earlier reports.</summary>
    public static Detail DetailAfter(IReadOnlyList<ProcessReport> reports) => Holds(reports) ? Detail.Estimates : Detail.Counts;
}
