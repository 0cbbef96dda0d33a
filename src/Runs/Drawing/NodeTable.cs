using Gossip.Topology;

namespace Gossip.Runs.Drawing;

/// <summary>The drawing of a network in numbers.</summary>
internal static class NodeTable
{
    private const int MostNodes = 100;

    /// <summary>A line for each node; of large networks the first ones.</summary>
    public static void Write(Markup page, RatedGraph rated, IReadOnlyList<double>? errors)
    {
        Graph graph = rated.Graph;
        page.Add($"<details><summary>As a table</summary>");
        PageFrame.Table(page, ["node", "neighbours", "exchanges per unit of time", .. errors is null ? (string[])[] : ["final error"]], Enumerable.Range(0, Math.Min(graph.Nodes, MostNodes)).Select(node => (string[])
            [$"{node}", $"{graph.Degree(node)}", Display.Number(graph.NeighboursOf(node).ToArray().Sum(neighbour => rated.Rates[neighbour.Edge])), .. errors is null ? (string[])[] : [Display.Number(errors[node])]]));
        page.Add($"</details>");
        if (graph.Nodes > MostNodes) page.Add($"<p>The table shows the first {MostNodes} of {Display.Count(graph.Nodes)} nodes.</p>");
    }
}
