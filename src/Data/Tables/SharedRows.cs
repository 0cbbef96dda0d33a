using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Data.Tables;

/// <summary>
/// Rows that stay in the array into which their file was read. The tables of all nodes share that array, each with rows of its own.
/// A row's features stand at its beginning, and what follows them is room for more.
/// </summary>
/// <param name="values">The array.</param>
/// <param name="stride">The numbers from one row of the array to the next.</param>
/// <param name="width">The features of a row.</param>
/// <param name="places">The place of each row in the array; null for all rows in their order.</param>
internal sealed class SharedRows(double[] values, int stride, int width, int[]? places = null) : Numbers
{
    private int Rows => places?.Length ?? values.Length / stride;

    public override long Length => (long)Rows * width;

    public override bool HasGaps => Enumerable.Range(0, Rows).Any(row => this[row].Contains(double.NaN));

    public Span<double> this[int row] => values.AsSpan((places?[row] ?? row) * stride, width);

    /// <summary>Refuses to copy rows of a table that fits into the memory only once.</summary>
    public void RequireRoomForCopies(string source) => Capacity.Require(values.Length / stride, width, source);

    /// <summary>The same rows with further features of one value; null where there is no room for them.</summary>
    public SharedRows? TryExtend(int to, double value)
    {
        if (to > stride)
            return null;
        SharedRows wider = new(values, stride, to, places);
        Cores.ForRanges(Rows, Length, (first, end) =>
        {
            for (int r = first; r < end; r++)
                wider[r][width..].Fill(value);
        });
        return wider;
    }

    public override double[] Wide()
    {
        double[] all = new double[Length];
        CopyTo(0, all);
        return all;
    }

    public override Numbers Take(ReadOnlySpan<int> rows, int width) => new Numbers<double>(Share(rows.ToArray(), width).Wide());

    public override Numbers Share(int[] rows, int width) =>
        new SharedRows(values, stride, width, places is null ? rows : Array.ConvertAll(rows, row => places[row]));

    public override Numbers DividedBy(double divisor)
    {
        for (int r = 0; r < Rows; r++)
        {
            foreach (ref double value in this[r])
                value /= divisor;
        }
        return this;
    }

    public override void CopyRow(int row, Span<double> to) => this[row].CopyTo(to);

    public override void CopyTo(int start, Span<double> to)
    {
        for (int at = 0; at < to.Length; )
        {
            ReadOnlySpan<double> some = RestOfRow(start + at, to.Length - at);
            some.CopyTo(to[at..]);
            at += some.Length;
        }
    }

    public override void CopyTo(int start, Span<float> to)
    {
        for (int at = 0; at < to.Length; )
        {
            foreach (double value in RestOfRow(start + at, to.Length - at))
                to[at++] = (float)value;
        }
    }

    private ReadOnlySpan<double> RestOfRow(int start, int most) =>
        this[start / width].Slice(start % width, Math.Min(most, width - start % width));
}
