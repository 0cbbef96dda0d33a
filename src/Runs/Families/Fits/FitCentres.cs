using Gossip.Data.Tables;
using Gossip.Methods.Fits;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Problems;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// The means that a fit subtracts from its features, so that a column's origin costs no digits. A free intercept absorbs them, and so
/// does Cox's baseline: the model stays the same. Units need no such care, since both methods are invariant under them.
/// </summary>
internal sealed class FitCentres
{
    /// <summary>A column in one row of 10,000 has a mean of so many deviations. Together, commoner ones repeat the intercept.</summary>
    private const double Common = 0.01;

    private readonly double[] _byFeature;
    private readonly FitColumns _columns;

    private FitCentres(double[] byFeature, FitColumns columns) => (_byFeature, _columns) = (byFeature, columns);

    /// <summary>The mean of a prepared feature.</summary>
    public double this[int feature] => _byFeature[feature];

    /// <summary>The means of all nodes' rows; null where nothing is to be subtracted.</summary>
    /// <param name="problem">The fit.</param>
    /// <param name="columns">Its features.</param>
    /// <param name="tables">The rows that are here.</param>
    public static FitCentres? Of(FitProblem problem, FitColumns columns, PreparedTables tables)
    {
        bool isAbsorbed = problem.Family is CoxFamily || HasFreeIntercept(problem);
        bool areUnknown = tables.Merge.Told is { } told && (told.OmitsZeros || tables.Features.Matrix is not null);
        if (!isAbsorbed || areUnknown || tables.Nodes[0].Sparse is { FullColumns: [] })
            return null;
        FeatureSums sums = tables.Merge.ForCentring(tables.Nodes, tables.Features);
        double[] centres = new double[tables.Features.Width];
        // Compressed rows keep their zeros.
        foreach (int k in columns.Kept.Intersect(tables.Nodes[0].FullColumns).Where(k => k < tables.Features.Columns.Count))
            centres[k] = sums[k].Mean;
        return new(centres, columns);
    }

    /// <summary>The columns of compressed rows that are still far from 0, since they keep their zeros.</summary>
    /// <param name="problem">The fit.</param>
    /// <param name="columns">Its features.</param>
    /// <param name="tables">The rows that are here.</param>
    /// <param name="entries">The rows that have each feature; null where that is not known.</param>
    /// <param name="takesCommon">Whether all common columns count. That saves most passes over texts and categories.</param>
    public static FarColumn[] FarColumns(FitProblem problem, FitColumns columns, PreparedTables tables, long[]? entries, bool takesCommon)
    {
        if (!HasFreeIntercept(problem) || problem.Penalty.Kinks is not null || tables.Nodes[0].Sparse is not { } rows)
            return [];
        HashSet<int> centred = [.. rows.FullColumns];
        double least = takesCommon && entries is not null ? Common : FarColumn.Hiding;
        // A zero in one row of a hundred already keeps a mean within ten deviations.
        if (
            !takesCommon
            && entries is not null
            && !columns.Kept.SkipLast(1).Any(k => entries[k] > 0.99 * entries[^1] && !centred.Contains(k))
        )
            return [];
        FeatureSums sums = tables.Merge.OfPrepared(tables.Nodes, tables.Features);
        return
        [
            .. from kept in columns.Kept.SkipLast(1).Index()
            let k = kept.Item
            let deviations = sums[k].Mean * sums.FactorOf(k)
            where Math.Abs(deviations) > least && !centred.Contains(k)
            select new FarColumn(kept.Index, sums[k].Mean, deviations),
        ];
    }

    /// <summary>The tables less the means.</summary>
    public PreparedTables Centred(PreparedTables tables)
    {
        Standardisation centring = new(_byFeature, [.. _byFeature.Select(_ => 1.0)]);
        return tables with
        {
            Nodes = [.. tables.Nodes.Select(centring.Apply)],
            Test = tables.Test is { } test ? centring.Apply(test) : null,
        };
    }

    /// <summary>The parameters that predict the same from the features before they were centred.</summary>
    public double[] Uncentred(double[] x)
    {
        (double[] outer, int[] kept) = ([.. x], _columns.Kept);
        for (int k = 0; _columns.Features.HasBias && k < x.Length; k++)
            outer[(k / kept.Length + 1) * kept.Length - 1] -= x[k] * _byFeature[kept[k % kept.Length]];
        return outer;
    }

    private static bool HasFreeIntercept(FitProblem problem) => problem.HasIntercept && problem.Penalty.L2[^1] == 0;
}
