using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>The steps of one exchange of a <see cref="Compression"/>. Who writes a code goes on from what it stands for, so both ends compute the same bits.</summary>
internal readonly struct CodedExchange(Coder coder, CounterStream draws, int d)
{
    internal CounterStream OfOffer => new(draws.Bits(0));

    internal CounterStream OfAnswer => new(draws.Bits(1));

    private int Offset { get; init; }

    /// <summary>The same exchange for one block, which begins at a multiple of <see cref="Coder.BlockLength"/>.</summary>
    internal CodedExchange OfBlock(int first) => new(coder, draws, Math.Min(coder.BlockLength, d - first)) { Offset = first };

    /// <summary>At i: writes the offer of its message <paramref name="m"/>. <paramref name="o"/> is overwritten, and may be m.</summary>
    public void Offer(ReadOnlySpan<double> m, Span<double> r, Span<byte> code, Span<double> o)
    {
        Vectors.Combine(m, -1, r, o);
        coder.Compress(o[..d], code, OfOffer, Offset);
        Vectors.Add(1, o, r);
    }

    /// <summary>At j: reads an offer into the reference. <paramref name="o"/> is overwritten.</summary>
    public void TakeOffer(ReadOnlySpan<byte> code, Span<double> r, Span<double> o)
    {
        coder.Decode(code, o[..d], OfOffer, Offset);
        Vectors.Add(1, o, r);
    }

    /// <summary>At j: writes the answer for its message <paramref name="m"/>, and <paramref name="w"/>.</summary>
    public void Answer(ReadOnlySpan<double> m, Span<double> r, Span<byte> code, Span<double> w)
    {
        Vectors.Combine(r, -1, m, w);
        coder.Compress(w[..d], code, OfAnswer, Offset);
        Vectors.Add(-0.5, w, r);
    }

    /// <summary>At i: reads <paramref name="w"/> from an answer.</summary>
    public void TakeAnswer(ReadOnlySpan<byte> code, Span<double> r, Span<double> w)
    {
        coder.Decode(code, w[..d], OfAnswer, Offset);
        Vectors.Add(-0.5, w, r);
    }
}
