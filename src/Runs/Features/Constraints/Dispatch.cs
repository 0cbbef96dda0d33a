using Gossip.Core;
using Gossip.Nodes;
using Gossip.Objectives;
using Gossip.Objectives.Dispatch;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Topology;

namespace Gossip.Experiments.Constraints;

/// <summary>The result of <c>loss: dispatch</c>.</summary>
/// <param name="Nodes">The nodes that took part until the end.</param>
public sealed record Dispatch(IReadOnlyList<NodePrice> Nodes)
{
    /// <summary>The methods to advise.</summary>
    internal const string Exact = "method: extra, or { name: ad-psgd, memory: true }";

    /// <summary>Price, supply and cost, as people read them.</summary>
    internal IEnumerable<ReportEntry> Facts() =>
    [
        new("price", Text(Nodes.Average(node => node.Price)), $"nodes differ by {NumberFormat.Number(Nodes.Max(node => node.Price) - Nodes.Min(node => node.Price))}"),
        new("supply", Text(Nodes.Sum(node => node.Output)), $"for a demand of {Text(Nodes.Sum(node => node.Demand))}"),
        new("cost", Text(Nodes.Sum(node => node.Cost)), $"{RunFolder.Dispatch} has each node"),
    ];

    /// <summary>A sentence where supply misses the demand, which a small error of the price does not rule out.</summary>
    internal IEnumerable<string> Shortfall()
    {
        double gap = Math.Abs(Nodes.Sum(node => node.Output - node.Demand));
        if (gap > 1e-3 * Nodes.Sum(node => Math.Abs(node.Demand) + Math.Abs(node.Output)) / 2)
            yield return $"not converged: supply misses the demand by {NumberFormat.Number(gap)}; lower stop.error and raise stop.time. The smallest quadratic cost sets the pace";
    }

    internal static Problem Read(Experiment experiment, SetupOptions? setup)
    {
        Graph graph = Networks.Graphs(experiment)[0].Graph;
        return DispatchFile.Read(experiment.Locate(experiment.Problem.Data), [.. Enumerable.Range(0, graph.Nodes).Select(graph.NameOf)], experiment.Problem.Table, setup?.Reading);
    }

    /// <summary>That of a state of some nodes, or of all; null for other problems.</summary>
    internal static Dispatch? Of(Problem problem, Graph graph, StateVectors state, IReadOnlyList<int>? nodes) => problem.Objectives[0] is not Bus ? null : new([.. Enumerable.Range(0, state.Nodes).Select(k =>
    {
        (int node, double[] price) = (nodes?[k] ?? k, new double[Padding.Lanes]);
        Bus bus = (Bus)problem.Objectives[node];
        state.Estimate(k, price);
        return new NodePrice(graph.NameOf(node), price[0], bus.Output(price[0]), bus.Demand, bus.Cost(price[0]));
    })]);

    internal void Write(RunFolder folder) => folder.Write(RunFolder.Dispatch, TableColumn<NodePrice>.Writer(Nodes,
        TableColumn<NodePrice>.Text("node", n => n.Node), TableColumn<NodePrice>.Number("price", n => n.Price), TableColumn<NodePrice>.Number("output", n => n.Output),
        TableColumn<NodePrice>.Number("demand", n => n.Demand), TableColumn<NodePrice>.Number("cost", n => n.Cost)));

    internal void Write(Markup page)
    {
        const int most = 100;
        page.Add($"<section aria-labelledby=\"prices\"><h2 id=\"prices\">The price at every node</h2><p>Each node sets its output by its own price. The largest producers come first; {RunFolder.Dispatch} has all digits of all nodes.</p>");
        PageFrame.Table(page, ["node", "price", "output", "demand", "cost"], Nodes.OrderByDescending(n => n.Output).Take(most).Select(n => (string[])[n.Node, Text(n.Price), Text(n.Output), Text(n.Demand), Text(n.Cost)]));
        page.Add($"</section>");
    }

    private static string Text(double number) => FormattableString.Invariant($"{number:G7}");
}
