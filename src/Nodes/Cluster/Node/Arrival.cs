using Gossip.Core.Messages;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>A message of another node. It holds the buffer of its numbers until <see cref="Return"/>.</summary>
internal sealed class Arrival(EdgeHeader header, MessageBuffer numbers)
{
    private MessageBuffer? _wide;

    /// <summary>A message with a copy of a vector.</summary>
    public Arrival(EdgeHeader header, ReadOnlySpan<double> vector)
        : this(header, MessagePool.Shared.Copy(vector, isSingle: false)) { }

    public EdgeHeader Header => header;

    /// <summary>The numbers as they have travelled.</summary>
    public MessageBuffer Numbers => numbers;

    /// <summary>The numbers in float64.</summary>
    public ReadOnlySpan<double> Vector => (_wide ??= numbers.Widened()).Doubles;

    public void Return()
    {
        _wide?.Dispose();
        numbers.Dispose();
    }
}
