using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>Replaces each feature by (feature − mean)·factor.</summary>
internal sealed class Standardisation(double[] means, double[] factors) : RowStep(means.Length)
{
    public double[] Means => means;

    public double[] Factors => factors;

    /// <summary>
    /// What gives the features of a table the mean 0 and the deviation 1. Subtracting a mean would fill a column of compressed rows,
    /// so only their <see cref="SparseRows.FullColumns"/> are centred.
    /// </summary>
    public static Standardisation Of(FeatureSums sums, Table like)
    {
        double[] means = new double[like.Width];
        double[] factors = new double[like.Width];
        foreach (int k in like.FullColumns)
            means[k] = sums[k].Mean;
        for (int k = 0; k < factors.Length; k++)
            factors[k] = sums.FactorOf(k);
        return new(means, factors);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Apply(ReadOnlySpan<double> from, Span<double> to)
    {
        ReadOnlySpan<Vector<double>> cells = MemoryMarshal.Cast<double, Vector<double>>(from);
        ReadOnlySpan<Vector<double>> shifts = MemoryMarshal.Cast<double, Vector<double>>(means.AsSpan())[..cells.Length];
        ReadOnlySpan<Vector<double>> scales = MemoryMarshal.Cast<double, Vector<double>>(factors.AsSpan())[..cells.Length];
        Span<Vector<double>> features = MemoryMarshal.Cast<double, Vector<double>>(to)[..cells.Length];
        for (int k = 0; k < cells.Length; k++)
            features[k] = (cells[k] - shifts[k]) * scales[k];
        for (int k = cells.Length * Vector<double>.Count; k < from.Length; k++)
            to[k] = (from[k] - means[k]) * factors[k];
    }

    public override double ValueOf(int feature, double source) => (source - means[feature]) * factors[feature];

    /// <summary>Whether a table has compressed rows, and keeps them.</summary>
    public bool KeepsZerosOf(Table table) =>
        table.Sparse is { } rows && Means.Length - Means.AsSpan().Count(0.0) == rows.FullColumns.Count(k => Means[k] != 0);

    /// <summary>The table with standardised features.</summary>
    public Table Apply(Table table) =>
        table.InFile?.TryStandardise(this) is { } rows ? table.With(table.Columns, rows)
        : KeepsZerosOf(table) ? table.With(table.Columns, table.Sparse!.After(this))
        : table.Then(table.Columns, this);
}
