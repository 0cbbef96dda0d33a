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

    /// <summary>
    /// Offer and answer where both messages are at hand. A long vector goes block by block, so each number comes from memory once
    /// instead of eight times. <paramref name="twin"/> is the other end's reference, or empty; <paramref name="w"/> is none of the others.
    /// </summary>
    internal void Play(ReadOnlySpan<double> ofI, ReadOnlySpan<double> ofJ, Span<double> r, Span<double> twin, Span<byte> code, Span<double> w)
    {
        if (coder is not RotatedCoder rotated)
        {
            Offer(ofI, r, code, w);
            Answer(ofJ, r, code, w);
            if (!twin.IsEmpty) r.CopyTo(twin);
            return;
        }
        for (int first = 0; first < d; first += RotatedCoder.Longest)
        {
            (Range block, int count) = (first..Math.Min(first + RotatedCoder.Longest, r.Length), Math.Min(RotatedCoder.Longest, d - first));
            Vectors.Combine(ofI[block], -1, r[block], w[block]);
            rotated.Encode(w.Slice(first, count), code, OfOffer, first);
            rotated.Decode(code, w.Slice(first, count), OfOffer, first);
            Vectors.Add(1, w[block], r[block]);
            Vectors.Combine(r[block], -1, ofJ[block], w[block]);
            rotated.Encode(w.Slice(first, count), code, OfAnswer, first);
            rotated.Decode(code, w.Slice(first, count), OfAnswer, first);
            Vectors.Add(-0.5, w[block], r[block]);
            if (!twin.IsEmpty) r[block].CopyTo(twin[block]);
        }
    }

    /// <summary>At i: reads <paramref name="w"/> from an answer.</summary>
    public void TakeAnswer(ReadOnlySpan<byte> code, Span<double> r, Span<double> w)
    {
        coder.Decode(code, w[..d], OfAnswer);
        Vectors.Add(-0.5, w, r);
    }
}
