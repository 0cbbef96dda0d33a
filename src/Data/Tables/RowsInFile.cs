using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Core.Messages;

namespace Gossip.Data.Tables;

/// <summary>
/// Some rows of a <see cref="RowFile"/>. What is done to them is only noted, and applied to each copy: a feature is divided, then
/// standardised, and the bias follows.
/// </summary>
internal sealed class RowsInFile(RowFile file, int[] places) : RowNumbers
{
    public RowFile File => file;

    /// <summary>The place of each row in the file.</summary>
    public int[] Places => places;

    /// <summary>The sums of the file's columns over all training rows. Only the first training table has them.</summary>
    public ColumnSums[]? Sums { get; set; }

    /// <summary>Makes AᵀA of a node's prepared rows, without any of them in memory; null where only the rows can give it.</summary>
    public Func<AlignedMatrix>? Gram { get; set; }

    public override int Rows => places.Length;

    public override int Width => file.Width + (HasBias ? 1 : 0);

    public double Divisor { get; private init; } = 1;

    public override bool HasGaps => false;

    private Standardisation? Standard { get; init; }

    private bool HasBias { get; init; }

    /// <summary>The rows of several tables of one file, which are prepared alike.</summary>
    public static RowsInFile Joined(RowsInFile[] parts) => parts[0].Copy([.. parts.SelectMany(part => part.Places)], parts[0].HasBias);

    /// <summary>How much each feature grows with its column of the file. That is 0 for the bias.</summary>
    public double[] Slopes() => [.. Enumerable.Range(0, Width).Select(k => k < file.Width ? (Standard?.Factors[k] ?? 1) / Divisor : 0)];

    /// <summary>The same rows after a standardisation; null where it comes too late.</summary>
    public RowsInFile? TryStandardise(Standardisation standard) => Standard is null && !HasBias ? After(Divisor, standard) : null;

    /// <summary>The same rows with a further feature that is always 1.</summary>
    public RowsInFile WithBias() => Copy(places, hasBias: true);

    public override Numbers Take(ReadOnlySpan<int> rows, int width) => Copy(Array.ConvertAll(rows.ToArray(), row => places[row]), HasBias);

    public override Numbers? TryDivide(double divisor) => Divisor == 1 && Standard is null && !HasBias ? After(divisor, null) : null;

    public override double[] Wide()
    {
        Capacity.Require(places.Length, Width, "problem.data");
        return base.Wide();
    }

    public override void CopyRow(int row, Span<double> to) => Prepare(file.Row(places[row], places), to);

    public override double At(int row, int column, int width)
    {
        if (column == file.Width)
            return 1;
        double feature = file.Row(places[row], places)[column] / Divisor;
        return Standard?.ValueOf(column, feature) ?? feature;
    }

    /// <summary>Writes the features of a row of the file.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Prepare(ReadOnlySpan<float> numbers, Span<double> to)
    {
        Floats.Widen(numbers, to[..numbers.Length]);
        for (int k = 0; Divisor != 1 && k < numbers.Length; k++)
            to[k] /= Divisor;
        Standard?.Apply(to[..numbers.Length], to);
        if (HasBias)
            to[numbers.Length] = 1;
    }

    private RowsInFile After(double divisor, Standardisation? standard) =>
        new(file, places)
        {
            Divisor = divisor,
            Standard = standard,
            Sums = Sums,
            Gram = Gram,
        };

    private RowsInFile Copy(int[] rows, bool hasBias) =>
        new(file, rows)
        {
            Divisor = Divisor,
            Standard = Standard,
            HasBias = hasBias,
        };
}
