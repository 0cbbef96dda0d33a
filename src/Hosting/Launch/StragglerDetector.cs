using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Hosting.Launch;

/// <summary>Which node of a cluster took fewest gradients. Edges always make their planned exchanges.</summary>
internal static class StragglerDetector
{
    private const double Slow = 0.8, FewExpected = 20;

    /// <summary>With the longest typical span, a node takes this share of a gradient in a unit.</summary>
    private const double LeastPlanned = 1.0 / 3;

    /// <summary>A sentence if it took less than four fifths of the most, from the last reports of a cluster in which all processes lived on.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<ProcessReport> reports)
    {
        NodeReport[] nodes = [.. reports.SelectMany(r => r.Nodes).DistinctBy(n => n.Node).Where(n => n.Time > 0)];
        (NodeReport Node, double Share)[] taking = [.. nodes.Where(n => n.Gradients > 0 && n.Time >= FewExpected).Select(n => (n, (n.Gradients - n.EarlierGradients) / n.Time))];
        if (taking.Length > 0 && taking.MinBy(n => n.Share) is var behind && behind.Share < Slow * Math.Clamp(taking.Max(n => n.Share), LeastPlanned, 1))
            yield return $"slowed down by node {behind.Node.Node}: {SlowdownAnalysis.Share(behind.Share)} of its planned gradients happened, one takes {NumberFormat.Number(1e3 * behind.Node.GradientSeconds)} ms";
    }
}
