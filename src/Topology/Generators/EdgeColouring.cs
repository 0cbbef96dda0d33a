namespace Gossip.Topology.Generators;

/// <summary>Splits the edges into at most Δ + 1 matchings (Misra and Gries, Information Processing Letters 41, 1992).</summary>
internal sealed class EdgeColouring(int nodes)
{
    /// <summary>For each node, its neighbour by each colour.</summary>
    private readonly Dictionary<int, int>[] _at = [.. Enumerable.Range(0, nodes).Select(_ => new Dictionary<int, int>())];

    /// <summary>The matching of each edge, numbered from 0 without gaps.</summary>
    public static int[] Of(Graph graph)
    {
        EdgeColouring colouring = new(graph.Nodes);
        foreach (Edge edge in graph.Edges) colouring.Add(edge.I, edge.J);
        int[] colours = [.. graph.Edges.Select(edge => colouring._at[edge.I].First(other => other.Value == edge.J).Key)], used = [.. colours.Distinct().Order()];
        return [.. colours.Select(colour => Array.BinarySearch(used, colour))];
    }

    private void Add(int u, int v)
    {
        // a fan: the edge from u to each node has a colour that is free at the node before
        List<int> fan = [v];
        int c = Free(u), d;
        while (_at[u].TryGetValue(d = Free(fan[^1]), out int next) && !fan.Contains(next)) fan.Add(next);
        // swapping c and d on the path that begins at u frees d there
        List<(int From, int To, int Colour)> path = [];
        for ((int node, int colour) = (u, d); _at[node].TryGetValue(colour, out int next); (node, colour) = (next, c + d - colour)) path.Add((node, next, colour));
        foreach ((int from, _, int colour) in path) Remove(from, colour);
        foreach ((int from, int to, int colour) in path) Set(from, to, c + d - colour);
        int k = 0;
        for (; _at[fan[k]].ContainsKey(d); k++)
        {
            int colour = _at[u].First(other => other.Value == fan[k + 1]).Key;
            Remove(u, colour);
            Set(u, fan[k], colour);
        }
        Set(u, fan[k], d);
    }

    private int Free(int node) => Enumerable.Range(0, _at[node].Count + 1).First(colour => !_at[node].ContainsKey(colour));

    private void Set(int a, int b, int colour) => (_at[a][colour], _at[b][colour]) = (b, a);

    private void Remove(int node, int colour)
    {
        _at[_at[node][colour]].Remove(colour);
        _at[node].Remove(colour);
    }
}
