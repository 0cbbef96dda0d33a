using System.Numerics;

namespace Gossip.Data.Tables;

/// <summary>Numbers of one type; narrow ones are divided when they are asked for.</summary>
internal sealed class Numbers<T>(T[] values, double divisor = 1) : Numbers where T : unmanaged, INumberBase<T>
{
    public override long Length => values.Length;

    public override bool HasGaps => (object)values is double[] or float[] && Array.Exists(values, T.IsNaN);

    public override double[] Wide()
    {
        if ((object)values is double[] wide) return wide;
        double[] all = new double[Length];
        CopyTo(0, all);
        return all;
    }

    public override Numbers Take(ReadOnlySpan<int> rows, int width)
    {
        T[] taken = new T[rows.Length * width];
        for (int r = 0; r < rows.Length; r++) values.AsSpan(rows[r] * width, width).CopyTo(taken.AsSpan(r * width));
        return new Numbers<T>(taken, divisor);
    }

    public override Numbers Share(int[] rows, int width) =>
        (object)values is double[] wide && width > 0 ? new RowView(wide, wide.Length / width, width, width).Share(rows, width)
        : Take(rows, width);

    public override Numbers? TryDivide(double by) => (object)values is not double[] && divisor == 1 ? new Numbers<T>(values, by) : null;

    public override double At(int row, int column, int width) => double.CreateTruncating(values[row * width + column]) / divisor;

    public override void CopyRow(int row, Span<double> to) => CopyTo(row * to.Length, to);

    public override void CopyTo(long start, Span<double> to)
    {
        if (divisor == 1 && values is double[] wide)
        {
            wide.AsSpan((int)start, to.Length).CopyTo(to);
            return;
        }
        ReadOnlySpan<T> from = values.AsSpan((int)start, to.Length);
        for (int k = 0; k < from.Length; k++) to[k] = double.CreateTruncating(from[k]) / divisor;
    }

    public override void CopyTo(long start, Span<float> to)
    {
        ReadOnlySpan<T> from = values.AsSpan((int)start, to.Length);
        if (values is byte[] pixels)
        {
            float[] shades = [.. Enumerable.Range(0, 256).Select(shade => (float)(shade / divisor))];
            for (int k = 0; k < to.Length; k++) to[k] = shades[pixels[start + k]];
            return;
        }
        for (int k = 0; k < from.Length; k++) to[k] = (float)(double.CreateTruncating(from[k]) / divisor);
    }
}
