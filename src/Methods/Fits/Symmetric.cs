using System.Runtime.CompilerServices;

namespace Gossip.Methods.Fits;

/// <summary>A symmetric matrix with all its rows.</summary>
internal sealed class Symmetric
{
    private readonly double[] _entries;

    /// <summary>The matrix of a lower triangle, row after row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Symmetric(int order, ReadOnlySpan<double> triangle)
        : this(order, new double[order * order])
    {
        for (int i = 0, at = 0; i < order; i++)
        for (int j = 0; j <= i; j++)
            _entries[i * order + j] = _entries[j * order + i] = triangle[at++];
    }

    private Symmetric(int order, double[] entries) => (Order, _entries) = (order, entries);

    public int Order { get; }

    public Span<double> this[int row] => _entries.AsSpan(row * Order, Order);

    /// <summary>This matrix plus c times another.</summary>
    public Symmetric Plus(double c, Symmetric other) => new(Order, FitVectors.Along(_entries, c, other._entries));

    /// <summary>Adds c times a diagonal matrix, in place.</summary>
    public Symmetric AddDiagonal(double c, ReadOnlySpan<double> diagonal)
    {
        for (int k = 0; k < Order; k++)
            this[k][k] += c * diagonal[k];
        return this;
    }

    /// <summary>Av.</summary>
    public double[] Times(double[] v) => [.. Enumerable.Range(0, Order).Select(k => FitVectors.Dot(v, this[k]))];

    /// <summary>vᵀAv.</summary>
    public double Form(double[] v)
    {
        double sum = 0;
        for (int k = 0; k < Order; k++)
            sum += v[k] * FitVectors.Dot(v, this[k]);
        return sum;
    }
}
