using Gossip.Core;
using Gossip.Nodes.Engines.Clocks;

namespace Gossip.Nodes.Engines.State;

/// <summary>The reference r of compressed exchanges: each node keeps one for every edge clock of its own, in the order of the clocks.</summary>
internal sealed class EdgeReferences
{
    private readonly ClockEnds[] _ends;
    private readonly (int I, int J)[] _places;
    private readonly double[][] _ofNodes;
    private readonly int _padded;

    /// <summary>Zeros for the first <paramref name="nodes"/> nodes of some clocks.</summary>
    public EdgeReferences(ClockTable clocks, int nodes, int dimension)
    {
        (_ends, _places, _padded) = (clocks.Ends, new (int, int)[clocks.Count], Padding.Of(dimension));
        int[] counts = new int[clocks.Nodes];
        for (int c = clocks.Nodes; c < clocks.Count; c++) _places[c] = (counts[_ends[c].I]++, counts[_ends[c].J]++);
        Capacity.Require(counts.Take(nodes).Sum(), _padded, "exchange.bits, with a vector at both ends of every edge");
        _ofNodes = [.. counts.Take(nodes).Select(count => new double[count * _padded])];
        Most = counts.Max() * _padded;
    }

    /// <summary>The most numbers that any node of the clocks keeps.</summary>
    public int Most { get; }

    /// <summary>All that a node keeps.</summary>
    public Span<double> Of(int node) => _ofNodes[node];

    /// <summary>That of a clock at one of its nodes, padded.</summary>
    public Span<double> At(int node, int clock) => Of(node).Slice((node == _ends[clock].I ? _places[clock].I : _places[clock].J) * _padded, _padded);
}
