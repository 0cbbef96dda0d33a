using System.Runtime.CompilerServices;
using Gossip.Core.Kernels;
using Gossip.Core.Messages;

namespace Gossip.Data.Tables;

/// <summary>
/// The weighted sums of products of a file's columns. They are taken before anybody knows how the columns will be standardised, so they
/// are those of z = (x − o, 1). The origin o is the mean of the first rows, so that a large mean cancels no digits.
/// </summary>
/// <param name="width">The numbers of a row.</param>
/// <param name="stretch">The rows that are multiplied at once.</param>
/// <param name="device">The sum on a device, for rows with one more number; null for the CPU.</param>
internal sealed class ProductSums(int width, int stretch, IProductSum? device) : IDisposable
{
    private readonly IProductSum _sum = device ?? new OnHost(width + 1, stretch);
    private readonly float[] _rows = new float[stretch * (width + 1)];
    private readonly double[] _roots = new double[stretch];
    private double[]? _origin;
    private int _count;

    /// <summary>Adds a row, whose weight is the square of <paramref name="root"/>.</summary>
    public void Add(ReadOnlySpan<float> numbers, double root)
    {
        if (_count == stretch)
            AddStretch();
        Span<float> row = _rows.AsSpan(_count * (width + 1), width + 1);
        numbers.CopyTo(row);
        row[width] = 1;
        _roots[_count++] = root;
    }

    /// <summary>The sums of at least one row.</summary>
    public Products Total()
    {
        AddStretch();
        return new(_sum.Total(), [.. _origin!.Take(width).Select(number => (float)number)]);
    }

    public void Dispose() => _sum.Dispose();

    private void AddStretch()
    {
        _sum.Add(_rows.AsSpan(0, _count * (width + 1)), _origin ??= Origin(), _roots.AsSpan(0, _count));
        _count = 0;
    }

    /// <summary>Rounded to 32 bits, the mean of a constant column is exactly its value.</summary>
    private double[] Origin()
    {
        int count = Math.Min(_count, Gram.Panel);
        double[] sums = new double[width + 1];
        for (int r = 0; r < count; r++)
        for (int k = 0; k < width; k++)
            sums[k] += _rows[r * (width + 1) + k];
        return Array.ConvertAll(sums, sum => (double)(float)(sum / count));
    }

    private sealed class OnHost(int width, int stretch) : IProductSum
    {
        private readonly AlignedMatrix _z = new(stretch, width, brief: true);
        private readonly double[] _triangle = new double[Gram.PlaceOf(width, 0)];

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public void Add(ReadOnlySpan<float> rows, double[] origin, ReadOnlySpan<double> roots)
        {
            for (int r = 0; r < roots.Length; r++)
            {
                Span<double> z = _z[r];
                Floats.Widen(rows.Slice(r * width, width), z);
                for (int k = 0; k < z.Length; k++)
                    z[k] = (z[k] - origin[k]) * roots[r];
            }
            Gram.AddTriangle(_z, roots.Length, scale: 1, _triangle);
        }

        public double[] Total() => _triangle;

        public void Dispose() { }
    }
}

/// <summary>The result of <see cref="ProductSums"/>.</summary>
/// <param name="Triangle">The lower triangle of Σ w·zzᵀ.</param>
/// <param name="Origin">o.</param>
internal sealed record Products(double[] Triangle, float[] Origin)
{
    /// <summary>Adds scale·Σ w·aaᵀ to a lower triangle, for the features a of some rows. Each feature is s·(x − o) + c.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddTo(double[] gram, double scale, RowsInFile rows)
    {
        (double[] s, int last) = (rows.Slopes(), Origin.Length);
        double[] c = new double[s.Length];
        rows.Prepare(Origin, c);
        double weight = Triangle[^1];
        double[] u = [.. s.Select((slope, k) => k < last ? slope * Triangle[Gram.PlaceOf(last, k)] : 0)];
        for (int i = 0; i < s.Length; i++)
        for (int j = 0; j <= i; j++)
        {
            double varying = i < last ? s[i] * s[j] * Triangle[Gram.PlaceOf(i, j)] : 0;
            gram[Gram.PlaceOf(i, j)] += scale * (varying + u[i] * c[j] + c[i] * u[j] + weight * c[i] * c[j]);
        }
    }
}
