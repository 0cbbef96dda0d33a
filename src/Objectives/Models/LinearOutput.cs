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

    /// <summary>The number for a row of a table. Compressed rows stay compressed.</summary>
    internal double Of(Table rows, int row)
    {
        if (rows.Sparse is not { } sparse) return Of(rows[row]);
        double sum = Intercept;
        for (int e = sparse.Starts[row]; e < sparse.Starts[row + 1]; e++) sum += Coefficients[sparse.Columns[e]] * sparse.Values[e];
        return sum;
    }
}
