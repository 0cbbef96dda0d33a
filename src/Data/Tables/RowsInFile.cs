using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Core.Messages;

namespace Gossip.Data.Tables;

/// <summary>
/// Some rows of a <see cref="RowFile"/>. What is done to them is only noted, and applied to each copy: a feature is divided, then
/// standardised, and constant features follow.
/// </summary>
internal sealed class RowsInFile(RowFile file, int[] places) : Numbers
{
    public RowFile File => file;

    /// <summary>The place of each row in the file.</summary>
    public int[] Places => places;

    /// <summary>The sums of the file's columns over all training rows. Only the first training table has them.</summary>
    public ColumnSums[]? Sums { get; set; }

    /// <summary>Makes AᵀA of a node's prepared rows, without any of them in memory; null where only the rows can give it.</summary>
    public Func<AlignedMatrix>? Gram { get; set; }

    public int Width => file.Width + Constants.Length;

    public double Divisor { get; private set; } = 1;

    private bool IsUnchanged => Divisor == 1 && Standard is null && Constants is [];

    public override long Length => (long)places.Length * Width;

    public override bool HasGaps => false;

    private (double[] Means, double[] Factors)? Standard { get; set; }

    private double[] Constants { get; set; } = [];

    /// <summary>The rows of several tables of one file, which are prepared alike.</summary>
    public static RowsInFile Joined(RowsInFile[] parts) => parts[0].Copy([.. parts.SelectMany(part => part.Places)], parts[0].Constants);

    /// <summary>How much each feature grows with its column of the file. That is 0 for the constant ones.</summary>
    public double[] Slopes() => [.. Enumerable.Range(0, Width).Select(k => k < file.Width ? (Standard?.Factors[k] ?? 1) / Divisor : 0)];

    /// <summary>Replaces each feature by (feature − mean)·factor, unless that comes too late to be noted.</summary>
    public bool TryStandardise(double[] means, double[] factors)
    {
        if (Standard is not null || Constants is not [])
            return false;
        Standard = (means, factors);
        return true;
    }

    /// <summary>The same rows with further features of one value.</summary>
    public RowsInFile Extended(int to, double value) => Copy(places, [.. Constants, .. Enumerable.Repeat(value, to - Width)]);

    public override Numbers Take(ReadOnlySpan<int> rows, int width) =>
        Copy(Array.ConvertAll(rows.ToArray(), row => places[row]), Constants);

    public override Numbers DividedBy(double divisor)
    {
        if (!IsUnchanged)
            return new Numbers<double>(Wide()).DividedBy(divisor);
        Divisor = divisor;
        return this;
    }

    public override double[] Wide()
    {
        Capacity.Require(places.Length, Width, "problem.data");
        double[] all = new double[Length];
        CopyTo(0, all);
        return all;
    }

    public override void CopyRow(int row, Span<double> to) => Prepare(file.Row(places[row], places), to);

    /// <summary>Writes the features of a row of the file.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Prepare(ReadOnlySpan<float> numbers, Span<double> to)
    {
        Floats.Widen(numbers, to[..numbers.Length]);
        for (int k = 0; Divisor != 1 && k < numbers.Length; k++)
            to[k] /= Divisor;
        if (Standard is var (means, factors))
            Standardisation.Scale(to[..numbers.Length], means, factors);
        Constants.CopyTo(to[numbers.Length..]);
    }

    public override void CopyTo(int start, Span<double> to) => CopyRows(start / Width, to);

    public override void CopyTo(int start, Span<float> to) => CopyRows(start / Width, to);

    /// <summary>Copies whole rows from one on. All rows together may have more numbers than an index can count.</summary>
    public void CopyRows(int first, Span<double> to)
    {
        for (int at = 0; at < to.Length; at += Width)
            CopyRow(first++, to.Slice(at, Width));
    }

    /// <inheritdoc cref="CopyRows(int, Span{double})"/>
    public void CopyRows(int first, Span<float> to)
    {
        double[] row = new double[Width];
        for (int at = 0; at < to.Length; at += Width)
        {
            CopyRow(first++, row);
            Floats.Narrow(row, to.Slice(at, Width));
        }
    }

    private RowsInFile Copy(int[] rows, double[] constants) =>
        new(file, rows)
        {
            Divisor = Divisor,
            Standard = Standard,
            Constants = constants,
        };
}
