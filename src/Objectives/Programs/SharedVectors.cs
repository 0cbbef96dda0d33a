using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>
/// Vectors in a file that a program maps too: x, which it is asked at, and y, which it answers, or several of both. Each takes a whole number of 64
/// bytes. The file lies in memory where there is room.
/// </summary>
internal sealed unsafe class SharedVectors : IDisposable
{
    private readonly SharedFile _file;
    private readonly byte* _x, _y;
    private readonly int _dimension;
    private readonly long _each;
    private readonly bool _isSingle;

    public SharedVectors(int dimension, int count, bool isSingle)
    {
        (_dimension, _isSingle) = (dimension, isSingle);
        _each = ((long)dimension * (isSingle ? sizeof(float) : sizeof(double)) + 63) & -64;
        long half = count * _each;
        _file = new(2 * half, $"{2 * count} vectors of {dimension} numbers");
        _x = _file.Bytes;
        _y = _x + half;
    }

    /// <summary>The file's name.</summary>
    public string Path => _file.Path;

    /// <summary>Writes the k-th x, whose padding is left out; whether all of it is finite.</summary>
    public bool TryPut(ReadOnlySpan<double> x, int k = 0)
    {
        fixed (double* from = x) return _isSingle ? Narrow(from, (float*)(_x + k * _each), _dimension) : Copy(from, (double*)(_x + k * _each), _dimension);
    }

    /// <summary>Reads the k-th y; whether all of it is finite. What is longer than it is filled with zeros.</summary>
    public bool TryTake(Span<double> y, int k = 0)
    {
        y[_dimension..].Clear();
        fixed (double* to = y) return _isSingle ? Widen((float*)(_y + k * _each), to, _dimension) : Copy((double*)(_y + k * _each), to, _dimension);
    }

    /// <summary>A copy of the first y, whatever it is.</summary>
    public double[] Answer()
    {
        double[] y = LongVectors.New(_dimension);
        TryTake(y);
        return y;
    }

    /// <summary>Takes the file's name away once both have it, so that nothing is left whatever happens.</summary>
    public void Hide() => _file.Hide();

    public void Dispose() => _file.Dispose();

    /// <summary>Copies and looks in one pass: 0·v is 0 for all finite v, and NaN for others.</summary>
    private static bool Copy(double* from, double* to, int length)
    {
        Vector512<double> sum = default;
        int k = 0;
        for (; k <= length - 8; k += 8)
        {
            Vector512<double> v = Vector512.Load(from + k);
            sum += v * 0.0;
            v.Store(to + k);
        }
        double rest = Vector512.Sum(sum);
        for (; k < length; k++) rest += 0 * (to[k] = from[k]);
        return rest == 0;
    }

    /// <summary>The same for a program that computes with 32 bits, where numbers above 3.4e38 are not finite.</summary>
    private static bool Narrow(double* from, float* to, int length)
    {
        Vector512<float> sum = default;
        int k = 0;
        for (; k <= length - 16; k += 16)
        {
            Vector512<float> v = Vector512.Narrow(Vector512.Load(from + k), Vector512.Load(from + k + 8));
            sum += v * 0f;
            v.Store(to + k);
        }
        float rest = Vector512.Sum(sum);
        for (; k < length; k++) rest += 0 * (to[k] = (float)from[k]);
        return rest == 0;
    }

    private static bool Widen(float* from, double* to, int length)
    {
        Vector512<float> sum = default;
        int k = 0;
        for (; k <= length - 16; k += 16)
        {
            Vector512<float> v = Vector512.Load(from + k);
            sum += v * 0f;
            (Vector512<double> low, Vector512<double> high) = Vector512.Widen(v);
            low.Store(to + k);
            high.Store(to + k + 8);
        }
        float rest = Vector512.Sum(sum);
        for (; k < length; k++) rest += 0 * (float)(to[k] = from[k]);
        return rest == 0;
    }
}
