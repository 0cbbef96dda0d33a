using System.Buffers;
using Gossip.Core;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>
/// A message of another node, in memory rented from the shared pool. Long vectors stay out of that pool, which would keep one for each thread.
/// </summary>
internal sealed class Arrival(EdgeHeader header, ReadOnlySpan<double> vector)
{
    private readonly double[] _vector = Copy(vector);
    private readonly int _length = vector.Length;
    private int _holders = 1;

    public EdgeHeader Header { get; } = header;

    public ReadOnlySpan<double> Vector => _vector.AsSpan(0, _length);

    /// <summary>Keeps the vector valid until one more <see cref="Return"/>.</summary>
    public Arrival Retain()
    {
        _holders++;
        return this;
    }

    public void Return()
    {
        if (--_holders == 0 && _length < LongVectors.Least)
            ArrayPool<double>.Shared.Return(_vector);
    }

    private static double[] Copy(ReadOnlySpan<double> vector)
    {
        if (vector.Length >= LongVectors.Least)
            return LongVectors.Copy(vector);
        double[] rented = ArrayPool<double>.Shared.Rent(vector.Length);
        vector.CopyTo(rented);
        return rented;
    }
}
