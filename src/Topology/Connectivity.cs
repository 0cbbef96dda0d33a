using System.Globalization;
using Gossip.Core;

namespace Gossip.Topology;

/// <summary>Which nodes can reach which.</summary>
internal static class Connectivity
{
    /// <summary>Whether every node reaches every other.</summary>
    public static bool IsConnected(this Graph graph) => graph.Components().Length == 1;

    /// <summary>The connected components, in order of their lowest node, each sorted.</summary>
    public static int[][] Components(this Graph graph) => Components(graph.Nodes, graph.Edges);

    /// <summary>The components of the edges that ever fire, those of rate above zero.</summary>
    public static int[][] Components(this RatedGraph rated) =>
        Components(rated.Graph.Nodes, rated.Graph.Edges.Where((_, e) => rated.Rates[e] > 0));

    /// <summary>The graph itself, or an <see cref="InputException"/> at <paramref name="place"/> where it is not connected.</summary>
    public static Graph Require(Graph graph, string place, string expected = "a connected graph")
    {
        if (graph.Components() is { Length: > 1 } parts) throw Apart(graph, parts, place, expected);
        return graph;
    }

    /// <summary>Likewise for the edges of rate above zero.</summary>
    public static RatedGraph Require(RatedGraph rated, string place)
    {
        if (rated.Components() is { Length: > 1 } parts) throw Apart(rated.Graph, parts, place + " (edges of rate above zero)", "a connected graph");
        return rated;
    }

    internal static int[][] Components(int nodes, IEnumerable<Edge> edges)
    {
        UnionFind sets = new(nodes);
        foreach (Edge edge in edges) sets.Unite(edge.I, edge.J);
        return [.. Enumerable.Range(0, nodes).GroupBy(sets.Find).Select(g => g.ToArray())];
    }

    private static InputException Apart(Graph graph, int[][] parts, string place, string expected)
    {
        string[] sizes = [.. parts.Select(part => part.Length).OrderDescending().Take(4).Select(size => size.ToString(CultureInfo.InvariantCulture))];
        return InputException.At(place, $"{parts.Length} separate parts of {string.Join(", ", sizes.SkipLast(1))}{(parts.Length > 4 ? $", {sizes[^1]}, ..." : $" and {sizes[^1]}")} nodes (node {graph.NameOf(parts[0][0])} cannot reach node {graph.NameOf(parts[1][0])})", expected);
    }
}
