using System.Runtime.CompilerServices;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>Σ w_e eeᵀ in single precision, for 32 vectors at once.</summary>
internal sealed unsafe class LaneLaplacian
{
    private readonly int[] _first, _edge;
    private readonly (int Node, float Weight)[] _entries;

    public LaneLaplacian(Graph graph)
    {
        (_first, _edge, _entries) = (new int[graph.Nodes + 1], new int[2 * graph.Edges.Length], new (int, float)[2 * graph.Edges.Length]);
        (Degrees, Inverses) = (new float[graph.Nodes], new float[graph.Nodes]);
        for (int i = 0, k = 0; i < graph.Nodes; _first[++i] = k)
            foreach (Neighbour v in graph.NeighboursOf(i)) (_edge[k], _entries[k++].Node) = (v.Edge, v.Node);
    }

    /// <summary>The diagonal.</summary>
    public float[] Degrees { get; }

    /// <summary>One over the diagonal.</summary>
    public float[] Inverses { get; }

    /// <summary>Takes these weights by edge.</summary>
    public LaneLaplacian Of(double[] weights)
    {
        for (int i = 0; i < Degrees.Length; i++)
        {
            double degree = 0;
            for (int k = _first[i]; k < _first[i + 1]; k++) degree -= _entries[k].Weight = -(float)weights[_edge[k]];
            (Degrees[i], Inverses[i]) = ((float)degree, (float)(1 / degree));
        }
        return this;
    }

    /// <summary>Row i times the vectors x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Lanes Row(int i, Lanes* x)
    {
        Lanes sum = Degrees[i] * x[i];
        foreach ((int node, float weight) in _entries.AsSpan(_first[i], _first[i + 1] - _first[i])) sum = sum.Plus(weight, x[node]);
        return sum;
    }
}
