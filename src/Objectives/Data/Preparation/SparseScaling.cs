using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Preparation;

/// <summary>Standardises compressed rows. Subtracting a mean would fill a column, so only <see cref="SparseRows.FullColumns"/> are centred.</summary>
internal static class SparseScaling
{
    private const string Note = "standardise scales sparse features to deviation 1 without centring them";

    /// <summary>The means and factors of all these rows, as for dense ones.</summary>
    public static Standardisation MomentsOf(IReadOnlyList<Table> tables)
    {
        SparseMoments moments = new([.. tables.Select(table => table.Sparse!)]);
        double[] means = new double[tables[0].Width];
        double[] factors = new double[means.Length];
        for (int k = 0; k < means.Length; k++)
        {
            ColumnSums column = moments[k];
            double deviation = Math.Sqrt(column.Squares / column.Count);
            bool isConstant = deviation <= Standardisation.Rounding(column.Count) * Math.Abs(column.Mean);
            (means[k], factors[k]) = (column.Mean, isConstant ? 0 : 1 / deviation);
        }
        return new(means, factors, Preparation.ConstantsNote(tables[0].Columns, factors));
    }

    /// <summary>The same factors, with only those means that leave a table's zeros in place.</summary>
    public static Standardisation Uncentred(Standardisation centred, Table like)
    {
        if (like.Sparse is not { } rows)
            return centred;
        double[] means = new double[rows.Width];
        foreach (int k in rows.FullColumns)
            means[k] = centred.Means[k];
        return new(means, centred.Factors, [Note, .. centred.Notes]);
    }

    /// <summary>Sets each number to (number − mean)·factor, in place. False, without a change, if the table is dense or would become so.</summary>
    public static bool TryApply(Table table, IReadOnlyList<double> means, IReadOnlyList<double> factors)
    {
        if (table.Sparse is not { } rows || means.Count(mean => mean != 0) > rows.FullColumns.Count(k => means[k] != 0))
            return false;
        for (int e = 0; e < rows.Values.Length; e++)
            rows.Values[e] = (rows.Values[e] - means[rows.Columns[e]]) * factors[rows.Columns[e]];
        return true;
    }
}
