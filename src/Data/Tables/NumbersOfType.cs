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
        (object)values is double[] wide && width > 0 ? new SharedRows(wide, width, width, rows) : Take(rows, width);

    public override Numbers DividedBy(double by)
    {
        if ((object)values is not double[] && divisor == 1) return new Numbers<T>(values, by);
        double[] wide = Wide();
        for (int k = 0; k < wide.Length; k++) wide[k] /= by;
        return new Numbers<double>(wide);
    }

    public override void CopyTo(int start, Span<double> to)
    {
        if (divisor == 1 && values is double[] wide)
        {
            wide.AsSpan(start, to.Length).CopyTo(to);
            return;
        }
        ReadOnlySpan<T> from = values.AsSpan(start, to.Length);
        for (int k = 0; k < from.Length; k++) to[k] = double.CreateTruncating(from[k]) / divisor;
    }

    public override void CopyTo(int start, Span<float> to)
    {
        ReadOnlySpan<T> from = values.AsSpan(start, to.Length);
        if (values is byte[] pixels)
        {
            float[] shades = [.. Enumerable.Range(0, 256).Select(shade => (float)(shade / divisor))];
            for (int k = 0; k < to.Length; k++) to[k] = shades[pixels[start + k]];
            return;
        }
        for (int k = 0; k < from.Length; k++) to[k] = (float)(double.CreateTruncating(from[k]) / divisor);
    }
}
