using System.Runtime.Intrinsics;

namespace Gossip.Core;

/// <summary>The coins and the Gaussian noise of differential privacy. Each release has a number, its draw. Allocates nothing.</summary>
public abstract class Noise
{
    private const int Chunk = 256;

    /// <summary>Adds N(0, deviation²) to every entry (Box and Muller).</summary>
    public virtual void Add(long draw, double deviation, Span<double> to)
    {
        Span<ulong> bits = stackalloc ulong[Chunk];
        Span<double> z = stackalloc double[2 * Padding.Lanes];
        for (int first = 0; first < to.Length; first += z.Length)
        {
            if (first % Chunk == 0) Fill(2 * draw, first, bits[..Math.Min(Chunk, (to.Length - first + z.Length - 1) & -z.Length)]);
            for (int k = 0; k < z.Length; k++) z[k] = CounterStream.ToUnit(bits[first % Chunk + k]);
            Vector512<double> radius = Vector512.Sqrt(-2 * VectorMath.Log(Vector512.Create<double>(z)));
            (Vector512<double> sin, Vector512<double> cos) = VectorMath.SinCos(2 * Math.PI * Vector512.Create<double>(z[Padding.Lanes..]));
            (radius * sin).CopyTo(z);
            (radius * cos).CopyTo(z[Padding.Lanes..]);
            for (int k = 0; k < Math.Min(z.Length, to.Length - first); k++) to[first + k] += deviation * z[k];
        }
    }

    /// <summary>Tosses a coin of probability q for each place of <paramref name="room"/>, and returns the places that are chosen, ascending.</summary>
    public virtual Span<int> Choose(long draw, double q, Span<int> room)
    {
        Span<ulong> bits = stackalloc ulong[Chunk];
        int count = 0;
        for (int k = 0; k < room.Length; k++)
        {
            if (q < 1 && k % Chunk == 0) Fill(2 * draw + 1, k, bits[..Math.Min(Chunk, room.Length - k)]);
            if (q >= 1 || CounterStream.ToUnit(bits[k % Chunk]) < q) room[count++] = k;
        }
        return room[..count];
    }

    /// <summary>The noise for a release of these numbers. Secret noise that can be repeated must never cover two different ones: their difference would have none.</summary>
    public virtual Noise For(ReadOnlySpan<double> released) => this;

    /// <summary>Random words of a stream, from its <paramref name="first"/> on.</summary>
    protected abstract void Fill(long stream, int first, Span<ulong> bits);
}
