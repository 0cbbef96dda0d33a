using System.Runtime.CompilerServices;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>One of the numbers that a linear model finds of a row a: Intercept + Σ Coefficients[k]·a[k], in the units of the file.</summary>
/// <param name="Name">Of a class its label, else the name of the target.</param>
/// <param name="Intercept">What is found where all columns are 0.</param>
/// <param name="Coefficients">A number for each column.</param>
public sealed record LinearOutput(string Name, double Intercept, IReadOnlyList<double> Coefficients)
{
    /// <summary>The number for a row.</summary>
    public double Of(ReadOnlySpan<double> row)
    {
        double sum = Intercept;
        for (int k = 0; k < row.Length; k++) sum += Coefficients[k] * row[k];
        return sum;
    }

    /// <summary>The same with coefficients in an array, which is faster to read than a list.</summary>
    internal LinearOutput InArray() => Coefficients is double[] ? this : this with { Coefficients = Coefficients.ToArray() };

    /// <summary>Writes the number of each row as one of its outputs, once the coefficients are <see cref="InArray"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Write(SparseRows rows, RowOutputs to, int output)
    {
        double[] coefficients = (double[])Coefficients;
        ReadOnlySpan<int> starts = rows.Starts, columns = rows.Columns;
        ReadOnlySpan<double> values = rows.Values;
        for (int r = 0; r < to.Count; r++)
        {
            double sum = Intercept;
            for (int e = starts[r], end = starts[r + 1]; e < end; e++) sum += coefficients[columns[e]] * values[e];
            to.Row(r)[output] = sum;
        }
    }

    /// <summary>The number for a row's entries, once the coefficients are <see cref="InArray"/>. A dense row names no columns.</summary>
    internal double Of(ReadOnlySpan<double> entries, ReadOnlySpan<int> columns)
    {
        double[] coefficients = (double[])Coefficients;
        double sum = Intercept;
        for (int e = 0; e < entries.Length; e++) sum += coefficients[columns.IsEmpty ? e : columns[e]] * entries[e];
        return sum;
    }
}
