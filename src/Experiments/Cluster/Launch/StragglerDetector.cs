using Gossip.Experiments.Running;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Processes;

/// <summary>Which edge and which node of a cluster did least of what was planned.</summary>
internal static class StragglerDetector
{
    private const double Slow = 0.8, FewExpected = 20;

    /// <summary>A sentence for each that did less than four fifths, from the last reports of a cluster in which all processes lived on.</summary>
    public static IEnumerable<string> Of(IReadOnlyList<ProcessReport> reports)
    {
        NodeReport[] nodes = [.. reports.SelectMany(r => r.Nodes).DistinctBy(n => n.Node).Where(n => n.Time > 0)];
        bool keptRates = reports.All(r => r.Rates.Length == 0);
        (NodeReport Node, EdgeReport Edge, double Share)[] edges =
        [
            .. from node in nodes
               from edge in node.Edges
               where keptRates && edge.Rate * node.Time >= FewExpected
               select (node, edge, edge.Exchanges / (edge.Rate * node.Time)),
        ];
        if (edges.Length > 0 && edges.MinBy(e => e.Share) is { Share: < Slow } slowest)
            yield return $"slowed down by edge {slowest.Node.Node}-{slowest.Edge.Peer}: {SlowdownAnalysis.Share(slowest.Share)} of its planned exchanges happened, a round trip takes {NumberFormat.Number(1e3 * slowest.Edge.RoundTrip)} ms";
        (NodeReport Node, double Share)[] taking = [.. nodes.Where(n => n.Gradients > 0 && n.Time >= FewExpected).Select(n => (n, (n.Gradients - n.EarlierGradients) / n.Time))];
        if (taking.Length > 0 && taking.MinBy(n => n.Share) is { Share: < Slow } behind)
            yield return $"slowed down by node {behind.Node.Node}: {SlowdownAnalysis.Share(behind.Share)} of its planned gradients happened, one takes {NumberFormat.Number(1e3 * behind.Node.GradientSeconds)} ms";
    }
}
