using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>Whether features differ so much in size that steps for the largest are far too short for the others.</summary>
internal static class Sizes
{
    /// <summary>How many times as large as the median feature one has to be.</summary>
    private const double Much = 100;

    /// <summary>Rows that are looked at, evenly.</summary>
    private const int Some = 1000;

    /// <summary>A sentence where that is so.</summary>
    public static IEnumerable<string> Note(IReadOnlyList<Table> tables)
    {
        int step = (int)Math.Max(1, tables.Sum(table => (long)table.Rows) / Some);
        double[] sizes = [.. Largest(tables, step).Where(size => size > 0).Order()];
        if (sizes.Length > 1 && sizes[^1] > Much * sizes[(sizes.Length - 1) / 2])
            yield return FormattableString.Invariant($"some features are {sizes[^1] / sizes[(sizes.Length - 1) / 2]:G2} times as large as others, which slows gradient methods down: problem.standardise: true scales them");
    }

    /// <summary>The largest absolute value of each feature, in rows that are <paramref name="step"/> apart.</summary>
    public static double[] Largest(IReadOnlyList<Table> tables, int step)
    {
        double[] largest = new double[tables[0].Width], row = new double[largest.Length];
        foreach (Table table in tables)
            for (int r = 0; r < table.Rows; r += step)
            {
                SparseRows? sparse = table.Sparse;
                if (sparse is null) table.CopyRow(r, row);
                ReadOnlySpan<double> values = sparse is null ? row : sparse.ValuesOf(r);
                for (int e = 0; e < values.Length; e++)
                {
                    int k = sparse is null ? e : sparse.ColumnsOf(r)[e];
                    largest[k] = Math.Max(largest[k], Math.Abs(values[e]));
                }
            }
        return largest;
    }
}
