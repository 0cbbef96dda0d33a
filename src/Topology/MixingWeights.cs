namespace Gossip.Topology;

/// <summary>
/// Metropolis–Hastings weights of a graph, with which nodes average with their neighbours: W_ij = 1/(1 + max(deg i, deg j)) for
/// neighbours, the rest for oneself. Symmetric and doubly stochastic whatever the graph; 1/3 on a ring, 1/n on a complete graph.
/// (Xiao and Boyd, Systems &amp; Control Letters 53, 2004.)
/// </summary>
internal sealed class MixingWeights
{
    private readonly (int[] Nodes, double[] Weights)[] _rows;

    /// <summary>The weights of a graph.</summary>
    public MixingWeights(Graph graph) => _rows = [.. Enumerable.Range(0, graph.Nodes).Select(i => Row(graph, i))];

    /// <summary>Given weights instead: W = I − Λ of one of some <see cref="MixingRounds"/>.</summary>
    public MixingWeights(Laplacian round) => _rows = [.. Enumerable.Range(0, round.Nodes).Select(i =>
    {
        (int[] nodes, double[] weights) = ([i, .. round.Columns(i)], [1 - round.Degrees[i], .. round.Rates(i)]);
        Array.Sort(nodes, weights);
        return (nodes, weights);
    })];

    /// <summary>n.</summary>
    public int Nodes => _rows.Length;

    /// <summary>Whom node i averages: itself and its neighbours, ascending.</summary>
    public ReadOnlySpan<int> Of(int i) => _rows[i].Nodes;

    /// <summary>With which weights.</summary>
    public ReadOnlySpan<double> For(int i) => _rows[i].Weights;

    /// <summary>The weights of the edges as their rates: W = I − Λ.</summary>
    public static RatedGraph AsRates(Graph graph) =>
        new(graph, [.. graph.Edges.Select(edge => 1.0 / (1 + Math.Max(graph.Degree(edge.I), graph.Degree(edge.J))))]);

    /// <summary>The row of one node: those it averages, ascending, and their weights.</summary>
    public static (int[] Nodes, double[] Weights) Row(Graph graph, int i)
    {
        int[] nodes = [.. graph.NeighboursOf(i).ToArray().Select(v => v.Node).Append(i).Order()];
        double[] weights = [.. nodes.Select(j => 1.0 / (1 + Math.Max(graph.Degree(i), graph.Degree(j))))];
        double rest = 1;
        for (int k = 0; k < nodes.Length; k++)
            if (nodes[k] != i) rest -= weights[k];
        weights[Array.IndexOf(nodes, i)] = rest;
        return (nodes, weights);
    }
}
