using System.Runtime.InteropServices;
using Gossip.Sdp.Algebra;

namespace Gossip.Sdp.Saddle;

/// <summary>32 vectors on the nodes, zero at first, in pinned memory. Code that works on the pointer must keep the block reachable.</summary>
internal sealed unsafe class LaneBlock(int nodes)
{
    private readonly Dense _memory = new(nodes, Lanes.Count / 2);

    /// <summary>The entries of node 0; those of the other nodes follow.</summary>
    public Lanes* P => (Lanes*)_memory.P;

    /// <summary>The 32 entries of a node.</summary>
    public Span<float> this[int node] => MemoryMarshal.Cast<double, float>(_memory.Row(node));

    public void Clear() => _memory.Clear();

    public void CopyFrom(LaneBlock other) => _memory.CopyFrom(other._memory);

    /// <summary>Makes every vector sum to zero, and gives the sum of all squares.</summary>
    public double Centre()
    {
        Lanes* x = P;
        Lanes sum = default;
        for (int i = 0; i < nodes; i++) sum += x[i];
        Lanes mean = 1f / nodes * sum;
        double squares = 0;
        for (int i = 0; i < nodes; i++)
        {
            Lanes centred = x[i] - mean;
            x[i] = centred;
            squares += default(Lanes).Plus(centred, centred).Sum();
        }
        return squares;
    }
}
