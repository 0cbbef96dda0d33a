using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>The count, mean and squares of each feature. They are made at each look, since sparse rows have millions of features.</summary>
/// <param name="rows">The number of rows, with or without gaps.</param>
/// <param name="sumsOf">The sums of a feature.</param>
internal sealed class FeatureSums(long rows, Func<int, ColumnSums> sumsOf)
{
    public long Rows => rows;

    /// <summary>The same sums with their squares, where these need no second look at gaps; else null.</summary>
    public Func<FeatureSums>? WithSquares { get; init; }

    public ColumnSums this[int feature] => sumsOf(feature);

    /// <summary>Sums the rows of some tables with the same features.</summary>
    public static FeatureSums Of(params IReadOnlyList<Table> tables)
    {
        ShiftedMoments moments = new(tables);
        return new(tables.Sum(table => (long)table.Rows), k => moments[k]);
    }

    /// <summary>The same with the rounding of the fills and scales that stored runs have. Dense rows may lack the squares.</summary>
    public static FeatureSums AroundZero(IReadOnlyList<Table> tables, Func<TwoPassMoments, FeatureSums> ofDense)
    {
        if (tables[0].Sparse is null)
            return ofDense(new(tables));
        SparseMoments sparse = new([.. tables.Select(table => table.Sparse!)]);
        long rows = tables.Sum(table => (long)table.Rows);
        return new(rows, k => sparse[k]) { WithSquares = () => new(rows, k => sparse[k]) };
    }

    public long GapsOf(int feature) => rows - this[feature].Count;

    /// <summary>The standard deviation of a feature whose gaps are filled with its mean.</summary>
    public double DeviationOf(int feature) => Math.Sqrt(this[feature].Squares / rows);

    /// <summary>What gives a feature the deviation 1. It is 0 for a constant one: each row may put the mean off by a rounding.</summary>
    public double FactorOf(int feature)
    {
        double rounding = Math.Max(1e-13, 2e-16 * rows);
        double deviation = DeviationOf(feature);
        return deviation > rounding * Math.Abs(this[feature].Mean) ? 1 / deviation : 0;
    }

    /// <summary>The sums after all features are divided by a number.</summary>
    public FeatureSums DividedBy(double divisor) => new(rows, k => this[k].Scaled(0, 1 / divisor));
}
