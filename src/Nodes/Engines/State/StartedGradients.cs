using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Nodes.Engines.State;

/// <summary>Where gradients take time: which nodes are computing one, and the x that each started from.</summary>
internal sealed class StartedGradients(int nodes, int dimension)
{
    private readonly double[][] _points = [.. Enumerable.Range(0, nodes).Select(_ => LongVectors.New(Padding.Of(dimension)))];

    /// <summary>Whether each node is between the start and the end of a gradient.</summary>
    public bool[] IsBusy { get; } = new bool[nodes];

    /// <summary>The x of a node's latest start, padded.</summary>
    public Span<double> PointOf(int node) => _points[node];

    public void Save(BinaryWriter to)
    {
        for (int i = 0; i < nodes; i++)
        {
            to.Write(IsBusy[i]);
            to.Write(MemoryMarshal.AsBytes(PointOf(i)));
        }
    }

    public void Load(BinaryReader from)
    {
        for (int i = 0; i < nodes; i++)
        {
            IsBusy[i] = from.ReadBoolean();
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(PointOf(i)));
        }
    }
}
