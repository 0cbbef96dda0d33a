using System.Buffers;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>
/// A finite sum whose gradient is estimated from B rows drawn uniformly with replacement, the quadratic term exactly:
/// unbiased. The k-th row of estimate number t is a pure function of (stream, t, k).
/// </summary>
public sealed unsafe class Minibatch : ISampledHessian
{
    private readonly CounterStream _stream;

    /// <summary>The objective itself, or the whole sum behind a minibatch.</summary>
    public static IObjective WholeOf(IObjective objective) => objective is Privacy.PrivateGradient { Plain: var plain } ? WholeOf(plain) : (objective as Minibatch)?.Full ?? objective;

    /// <summary>Estimates of <paramref name="full"/>'s gradient from <paramref name="batch"/> rows each.</summary>
    public Minibatch(IFiniteSum full, int batch, CounterStream stream)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(batch, 1);
        (Full, Batch, _stream) = (full, batch, stream);
    }

    /// <summary>The objective itself.</summary>
    public IFiniteSum Full { get; }

    /// <summary>B, the number of rows of an estimate.</summary>
    public int Batch { get; }

    /// <inheritdoc/>
    public int Dimension => Full.Dimension;

    /// <inheritdoc/>
    public double Mu => Full.Mu;

    /// <inheritdoc/>
    public double L => Full.L;

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => Full.Value(x);

    /// <summary>
    /// The largest step at which plain steps along these estimates are stable in the mean square near a point, and whether that is exact; else it
    /// is what is sure, and the point is not asked for. Null where nothing is known of single rows.
    /// </summary>
    public (double Rate, bool IsExact)? StableRate(Func<double[]> near) => Full is not IRowHessians rows ? null
        : FreeIntercepts.Of(rows).AreNone && BatchThreshold.Of(rows, Batch, near) is { } exact ? (exact, true)
        : (2 / BatchNoise.Smoothness(rows, Batch, 0), false);

    /// <summary>The row that estimate number <paramref name="draw"/> takes as its k-th, 0 ≤ k &lt; B.</summary>
    public int Row(long draw, int k) => Row(_stream, draw * Batch + k);

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Mean(x, _stream, draw * Batch, Batch, gradient);

    /// <summary>
    /// An estimate from <paramref name="batch"/> ≥ 2 rows in the place of B, or the exact gradient where there are no more rows than that.
    /// Returns an unbiased estimate of a row's variance E|g − ∇f|², from up to 32 parts of the batch; 0 where it is exact.
    /// <paramref name="room"/> is a padded vector to work in, or empty where the variance is not wanted.
    /// </summary>
    public double Gradient(ReadOnlySpan<double> x, long draw, int batch, Span<double> gradient, Span<double> room)
    {
        CounterStream rows = new(_stream.Bits(draw));
        if (batch >= Full.Rows) Full.Gradient(x, draw, gradient);
        else if (room.IsEmpty) Mean(x, rows, 0, batch, gradient);
        else return Variance(x, rows, batch, gradient, room);
        return 0;
    }

    /// <inheritdoc/>
    public bool HasHessian => Full is IRowHessians;

    /// <inheritdoc/>
    public void AddHessianProduct(ReadOnlySpan<double> x, long draw, ReadOnlySpan<double> v, Span<double> result)
    {
        var rows = (IRowHessians)Full;
        int d = Dimension;
        double[] factors = ArrayPool<double>.Shared.Rent(rows.Outputs * d);
        for (int k = 0; k < d; k++) result[k] += rows.L2 * v[k];
        FreeIntercepts.Of(rows).Release(1, v, result);
        for (int r = 0; r < Batch; r++)
        {
            rows.RowFactors(x, Row(draw, r), factors.AsSpan(0, rows.Outputs * d));
            for (int first = 0; first < rows.Outputs * d; first += d)
            {
                double along = 0;
                for (int k = 0; k < d; k++) along += factors[first + k] * v[k];
                for (int k = 0; k < d; k++) result[k] += along / Batch * factors[first + k];
            }
        }
        ArrayPool<double>.Shared.Return(factors);
    }

    /// <summary>Welford's sums, with the rows of a part as its weight.</summary>
    private double Variance(ReadOnlySpan<double> x, CounterStream rows, int batch, Span<double> mean, Span<double> part)
    {
        int parts = Math.Min(32, batch);
        double squares = 0;
        mean.Clear();
        for (int k = 0, seen = 0; k < parts; k++)
        {
            int count = (batch - seen) / (parts - k);
            Mean(x, rows, seen, count, part);
            double share = (double)count / (seen += count);
            for (int c = 0; c < Dimension; c++)
            {
                double off = part[c] - mean[c];
                mean[c] += share * off;
                squares += count * off * (part[c] - mean[c]);
            }
        }
        return squares / (parts - 1);
    }

    private void Mean(ReadOnlySpan<double> x, CounterStream stream, long start, int count, Span<double> gradient)
    {
        int chunk = Math.Min(Full.RowsAtOnce, count);
        Span<int> rows = chunk <= 1024 ? stackalloc int[chunk] : new int[chunk];
        int length = PaddedLayout.Check(Dimension, x, gradient);
        IWritesRowGradients? writer = Full.L2 == 0 ? Full as IWritesRowGradients : null;
        if (writer is null)
            fixed (double* from = x, to = gradient) PaddedLayout.Scale(Full.L2, from, to, length);
        for (int first = 0; first < count; first += chunk)
        {
            Span<int> some = rows[..Math.Min(chunk, count - first)];
            for (int k = 0; k < some.Length; k++) some[k] = Row(stream, start + first + k);
            if (first == 0 && writer is not null) writer.WriteRowGradients(x, some, 1.0 / count, gradient);
            else Full.AddRowGradients(x, some, 1.0 / count, gradient);
        }
    }

    /// <summary>The upper half of a 64 × 64 bit product: off uniform by less than m/2⁶⁴.</summary>
    private int Row(CounterStream stream, long number) => (int)Math.BigMul(stream.Bits(number), (ulong)Full.Rows, out _);
}
