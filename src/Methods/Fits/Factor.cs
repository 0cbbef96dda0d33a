using System.Runtime.CompilerServices;

namespace Gossip.Methods.Fits;

/// <summary>
/// The Cholesky factor of some rows and columns of a positive semidefinite matrix. A column that is a combination of earlier ones is left
/// out, as R's <c>lm</c> does, and stays 0 in every solution.
/// </summary>
internal sealed class Factor
{
    /// <summary>A column of which a smaller share is left has no digits of its own.</summary>
    private const double Rounding = 1e-15;

    private readonly List<double[]> _rows = [];
    private readonly List<int> _kept = [];

    /// <param name="matrix">The matrix.</param>
    /// <param name="columns">The columns, in the order of their precedence.</param>
    /// <param name="least">The least share of its diagonal entry that earlier columns must leave of a column.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Factor(Symmetric matrix, int[] columns, double least = Rounding)
    {
        foreach (int column in columns)
        {
            Span<double> entries = matrix[column];
            double[] row = new double[_kept.Count + 1];
            for (int j = 0; j < _kept.Count; j++)
                row[j] = (entries[_kept[j]] - FitVectors.Dot(row.AsSpan(0, j), _rows[j])) / _rows[j][j];
            double left = entries[column] - FitVectors.Dot(row, row);
            if (!(left > least * entries[column]))
                continue;
            row[^1] = Math.Sqrt(left);
            _rows.Add(row);
            _kept.Add(column);
        }
    }

    /// <summary>The columns that were not left out.</summary>
    public IReadOnlyList<int> Kept => _kept;

    /// <summary>The diagonal of the inverse, with so many entries. It is 0 at the columns that were left out.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double[] InverseDiagonal(int order)
    {
        double[] diagonal = new double[order];
        double[] y = new double[_kept.Count];
        // Entry j is |y|² for the solution of Ly = eⱼ, which is 0 before its place j.
        for (int j = 0; j < y.Length; j++)
        {
            y[j] = 1 / _rows[j][j];
            for (int i = j + 1; i < y.Length; i++)
                y[i] = -FitVectors.Dot(y.AsSpan(j..i), _rows[i].AsSpan(j)) / _rows[i][i];
            diagonal[_kept[j]] = FitVectors.Dot(y.AsSpan(j), y.AsSpan(j));
        }
        return diagonal;
    }

    /// <summary>The solution of Ax = b in the kept columns.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double[] Solve(ReadOnlySpan<double> b)
    {
        double[] y = new double[_kept.Count];
        double[] x = new double[b.Length];
        for (int i = 0; i < y.Length; i++)
            y[i] = (b[_kept[i]] - FitVectors.Dot(y.AsSpan(0, i), _rows[i])) / _rows[i][i];
        for (int i = y.Length - 1; i >= 0; i--)
        {
            x[_kept[i]] = y[i] / _rows[i][i];
            FitVectors.Add(-x[_kept[i]], _rows[i].AsSpan(0, i), y);
        }
        return x;
    }
}
