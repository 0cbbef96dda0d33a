using Gossip.Methods;
using Gossip.Methods.Federated.Corrections;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>A client's part of <see cref="Scaffold"/>: two padded vectors at the start of its memory, or nothing.</summary>
internal readonly ref struct ControlVariates(Span<double> memory, int length)
{
    /// <summary>cᵢ.</summary>
    private readonly Span<double> _own = memory[..length];

    /// <summary>The server's c, as it came with the model; after the local round, the change of cᵢ.</summary>
    public Span<double> Message { get; } = memory.Slice(length, length);

    /// <summary>The client's other memory.</summary>
    public Span<double> Rest { get; } = memory[(2 * length)..];

    /// <summary>g += c − cᵢ.</summary>
    public void Correct(Span<double> g)
    {
        Vectors.Add(1, Message, g);
        Vectors.Add(-1, _own, g);
    }

    /// <summary>The local round has ended with a mean gradient.</summary>
    public void Renew(ReadOnlySpan<double> mean)
    {
        Vectors.Combine(mean, -1, _own, Message);
        Vectors.Add(1, Message, _own);
    }
}
