using System.Collections.Immutable;
using System.Globalization;
using Gossip.Core.Texts;

namespace Gossip.Topology;

/// <summary>
/// A simple undirected graph on nodes 0…n−1. Immutable. Edges are numbered 0…m−1 in the order of (I, J);
/// that number is the edge's identity everywhere: in rates, in clocks, in plans.
/// </summary>
public sealed class Graph
{
    private readonly int[] _first;
    private readonly Neighbour[] _neighbours;
    private readonly Lazy<Dictionary<string, int>> _byName;

    /// <summary>Makes a graph; edges may come in any order and direction but not twice, and no node meets itself.</summary>
    public Graph(int nodes, IEnumerable<Edge> edges, string name = "graph")
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(nodes);
        Nodes = nodes;
        Name = name;
        _byName = new(() => Names.Index().ToDictionary(node => node.Item, node => node.Index, StringComparer.Ordinal));
        Edge[] sorted = Sort(nodes, [.. edges.Select(e => Edge.Between(e.I, e.J))]);
        for (int e = 1; e < sorted.Length; e++)
            if (sorted[e] == sorted[e - 1]) throw new ArgumentException($"edge {sorted[e].I}-{sorted[e].J} is given twice");
        Edges = ImmutableArray.Create(sorted);

        _first = new int[nodes + 1];
        foreach (Edge edge in sorted) { _first[edge.I + 1]++; _first[edge.J + 1]++; }
        for (int i = 0; i < nodes; i++) _first[i + 1] += _first[i];
        _neighbours = new Neighbour[2 * sorted.Length];
        int[] fill = _first[..nodes];
        // lower neighbours come first and in order, because edges are sorted by (I, J)
        for (int e = 0; e < sorted.Length; e++) _neighbours[fill[sorted[e].J]++] = new(sorted[e].I, e);
        for (int e = 0; e < sorted.Length; e++) _neighbours[fill[sorted[e].I]++] = new(sorted[e].J, e);
    }

    /// <summary>By their first node in one pass, then node by node: what is linear stays so for millions of edges.</summary>
    private static Edge[] Sort(int nodes, Edge[] edges)
    {
        int[] end = new int[nodes];
        foreach (Edge edge in edges)
        {
            if (edge.I == edge.J || edge.I < 0 || edge.J >= nodes) throw new ArgumentException($"edge {edge.I}-{edge.J} is not an edge of a graph on {nodes} nodes");
            end[edge.I]++;
        }
        for (int i = 0, sum = 0; i < nodes; i++) (end[i], sum) = (sum, sum + end[i]);
        Edge[] sorted = new Edge[edges.Length];
        foreach (Edge edge in edges) sorted[end[edge.I]++] = edge;
        for (int i = 0; i < nodes; i++) sorted.AsSpan((i == 0 ? 0 : end[i - 1])..end[i]).Sort();
        return sorted;
    }

    /// <summary>Number of nodes n.</summary>
    public int Nodes { get; }

    /// <summary>The edges by number, each once with I &lt; J, sorted.</summary>
    public ImmutableArray<Edge> Edges { get; }

    /// <summary>What it was made from, such as <c>grid:4x4</c>.</summary>
    public string Name { get; }

    /// <summary>What the nodes are called, each differently; empty where they have no names but their numbers.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>Where the nodes are; empty where nothing is known of that.</summary>
    public ImmutableArray<Place> Places { get; init; } = [];

    /// <summary>What a node is called: its name, or else its number.</summary>
    public string NameOf(int node) => Names.IsEmpty ? node.ToString(CultureInfo.InvariantCulture) : Names[node];

    /// <summary>The node of a name, or else of a number where names are none; −1 where there is no such node.</summary>
    public int Find(string name)
    {
        if (_byName.Value.TryGetValue(name, out int found) || _byName.Value.TryGetValue(SameText.Normalise(name), out found)) return found;
        return TryNumber(name, out int number) && number < Nodes && !Names.Any(other => TryNumber(other, out _)) ? number : -1;

        static bool TryNumber(string text, out int number) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);
    }

    /// <summary>Number of neighbours of a node.</summary>
    public int Degree(int node) => _first[node + 1] - _first[node];

    /// <summary>A node's neighbours in ascending order.</summary>
    public ReadOnlySpan<Neighbour> NeighboursOf(int node) =>
        _neighbours.AsSpan(_first[node], _first[node + 1] - _first[node]);

    /// <summary>The number of the edge between two nodes, or −1 where there is none.</summary>
    public int IndexOf(int a, int b)
    {
        ReadOnlySpan<Neighbour> around = NeighboursOf(a);
        int low = 0, high = around.Length - 1;
        while (low <= high)
        {
            int middle = (low + high) >> 1;
            if (around[middle].Node == b) return around[middle].Edge;
            if (around[middle].Node < b) low = middle + 1; else high = middle - 1;
        }
        return -1;
    }
}
