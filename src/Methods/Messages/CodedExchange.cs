using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>The steps of one exchange of a <see cref="Compression"/>. Who writes a code reads it too, so both ends compute the same bits.</summary>
public readonly struct CodedExchange(Coder coder, CounterStream draws, int d)
{
    private CounterStream OfOffer => new(draws.Bits(0));

    private CounterStream OfAnswer => new(draws.Bits(1));

    /// <summary>At i: writes the offer of its message <paramref name="m"/>. <paramref name="o"/> is overwritten, and may be m.</summary>
    public void Offer(ReadOnlySpan<double> m, Span<double> r, Span<byte> code, Span<double> o)
    {
        Vectors.Combine(m, -1, r, o);
        coder.Encode(o[..d], code, OfOffer);
        TakeOffer(code, r, o);
    }

    /// <summary>At j: reads an offer into the reference. <paramref name="o"/> is overwritten.</summary>
    public void TakeOffer(ReadOnlySpan<byte> code, Span<double> r, Span<double> o)
    {
        coder.Decode(code, o[..d], OfOffer);
        Vectors.Add(1, o, r);
    }

    /// <summary>At j: writes the answer for its message <paramref name="m"/>, and <paramref name="w"/>.</summary>
    public void Answer(ReadOnlySpan<double> m, Span<double> r, Span<byte> code, Span<double> w)
    {
        Vectors.Combine(r, -1, m, w);
        coder.Encode(w[..d], code, OfAnswer);
        TakeAnswer(code, r, w);
    }

    /// <summary>At i: reads <paramref name="w"/> from an answer.</summary>
    public void TakeAnswer(ReadOnlySpan<byte> code, Span<double> r, Span<double> w)
    {
        coder.Decode(code, w[..d], OfAnswer);
        Vectors.Add(-0.5, w, r);
    }
}
