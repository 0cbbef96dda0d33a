using System.Buffers;
using Gossip.Core;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>A message of another node, in rented memory. The longest vectors are left to the garbage collector.</summary>
internal sealed class Arrival(EdgeHeader header, ReadOnlySpan<double> vector)
{
    /// <summary>Longer vectors stay out of the shared pool, which would keep one for each thread.</summary>
    private const int Short = 1 << 16;

    private static readonly ArrayPool<double> s_longer = ArrayPool<double>.Create(LongVectors.Least, maxArraysPerBucket: 16);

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
            PoolOf(_length).Return(_vector);
    }

    private static ArrayPool<double> PoolOf(int length) => length <= Short ? ArrayPool<double>.Shared : s_longer;

    private static double[] Copy(ReadOnlySpan<double> vector)
    {
        if (vector.Length >= LongVectors.Least)
            return LongVectors.Copy(vector);
        double[] rented = PoolOf(vector.Length).Rent(vector.Length);
        vector.CopyTo(rented);
        return rented;
    }
}
