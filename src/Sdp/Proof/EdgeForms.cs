using Gossip.Topology;

namespace Gossip.Sdp.Proof;

/// <summary>Forms of G = Λ⁺ on every edge, from one column of G a node and one more solution of that.</summary>
internal sealed class EdgeForms
{
    /// <summary>
    /// R_e = eᵀGe, and where a <paramref name="second"/> form is wanted eᵀGMGe with M = Σ <paramref name="weights"/>_f ffᵀ, or
    /// M = I without weights.
    /// </summary>
    public EdgeForms(Graph graph, IPseudoInverse g, bool second, double[]? weights = null)
    {
        int n = graph.Nodes, m = graph.Edges.Length;
        (double[] own, double[] ownSecond, double[] cross, double[] crossSecond) = (new double[n], new double[n], new double[m], new double[m]);
        Parallel.ForEach(Enumerable.Range(0, n).Chunk(8).ToArray(), new() { MaxDegreeOfParallelism = Environment.ProcessorCount }, nodes =>
        {
            double[][] columns = [.. nodes.Select(_ => new double[n])];
            for (int c = 0; c < nodes.Length; c++)
            {
                Array.Fill(columns[c], -1.0 / n);
                columns[c][nodes[c]] += 1;
            }
            Read(nodes, columns, own, cross);
            if (second) Read(nodes, [.. columns.Select(column => Multiply(graph, weights, column))], ownSecond, crossSecond);
        });
        Trace = own.Sum();
        Resistances = Forms(own, cross);
        Second = Forms(ownSecond, crossSecond);

        void Read(int[] nodes, double[][] columns, double[] diagonal, double[] off)
        {
            g.Solve(columns);
            foreach ((int i, double[] column) in nodes.Zip(columns))
            {
                diagonal[i] = column[i];
                foreach (Neighbour v in graph.NeighboursOf(i))
                    if (v.Node > i) off[v.Edge] = column[v.Node];
            }
        }

        double[] Forms(double[] diagonal, double[] off) => [.. graph.Edges.Select((e, k) => diagonal[e.I] + diagonal[e.J] - 2 * off[k])];
    }

    /// <summary>R_e by edge.</summary>
    public double[] Resistances { get; }

    /// <summary>eᵀGMGe by edge.</summary>
    public double[] Second { get; }

    /// <summary>Tr G.</summary>
    public double Trace { get; }

    private static double[] Multiply(Graph graph, double[]? weights, double[] x)
    {
        if (weights is null) return x;
        double[] y = new double[x.Length];
        for (int f = 0; f < weights.Length; f++)
        {
            double flow = weights[f] * (x[graph.Edges[f].I] - x[graph.Edges[f].J]);
            y[graph.Edges[f].I] += flow;
            y[graph.Edges[f].J] -= flow;
        }
        return y;
    }
}
