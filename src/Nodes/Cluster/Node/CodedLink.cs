using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods.Messages;

namespace Gossip.Nodes.Live;

/// <summary>What one end of an edge keeps for compressed exchanges. Codes travel as doubles, of which only the bits matter. Vectors are padded.</summary>
internal sealed class CodedLink(Compression compression, long edge, int dimension)
{
    /// <summary>r: equal at both ends whenever no offer is out.</summary>
    public double[] Reference { get; } = new double[Padding.Of(dimension)];

    /// <summary>The last offer or answer. It is repeated byte for byte: otherwise nobody would know which of them the reference has taken.</summary>
    public double[] Sent { get; } = new double[compression.Words(dimension)];

    /// <summary>Makes the reference a multiple of a point that both ends know.</summary>
    public void Begin(double factor, ReadOnlySpan<double> x)
    {
        for (int c = 0; c < x.Length; c++) Reference[c] = factor * x[c];
    }

    /// <summary>Makes the offer of a message, which is overwritten.</summary>
    public void Offer(long sequence, Span<double> m) => Exchange(sequence).Offer(m, Reference, MemoryMarshal.AsBytes(Sent.AsSpan()), m);

    /// <summary>Makes the answer to an offer, and its w.</summary>
    public void Answer(long sequence, ReadOnlySpan<double> offer, ReadOnlySpan<double> m, Span<double> w)
    {
        CodedExchange exchange = Exchange(sequence);
        exchange.TakeOffer(MemoryMarshal.AsBytes(offer), Reference, w);
        exchange.Answer(m, Reference, MemoryMarshal.AsBytes(Sent.AsSpan()), w);
    }

    /// <summary>Reads w from an answer.</summary>
    public void Conclude(long sequence, ReadOnlySpan<double> answer, Span<double> w) => Exchange(sequence).TakeAnswer(MemoryMarshal.AsBytes(answer), Reference, w);

    private CodedExchange Exchange(long sequence) => compression.Of(edge, sequence, dimension);
}
