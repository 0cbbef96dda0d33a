using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Data.Preparation;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Models;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// The means that a fit subtracts from its features, so that a column's origin costs no digits. A free intercept absorbs them, and so
/// does Cox's baseline: the model stays the same. Units need no such care, since both methods are invariant under them.
/// </summary>
internal sealed class FitCentres
{
    /// <summary>A mean of so many deviations hides a column behind the intercept.</summary>
    private const double Far = 100;

    private readonly double[] _byFeature;
    private readonly FitColumns _columns;

    private FitCentres(double[] byFeature, FitColumns columns) => (_byFeature, _columns) = (byFeature, columns);

    /// <summary>The mean of a prepared feature.</summary>
    public double this[int feature] => _byFeature[feature];

    /// <summary>The means of all nodes' rows; null where nothing is to be subtracted.</summary>
    /// <param name="problem">The fit.</param>
    /// <param name="columns">Its features.</param>
    /// <param name="tables">The rows of all nodes, or those of this site.</param>
    /// <param name="all">What the sites have told of their rows; null where all rows are here.</param>
    public static FitCentres? Of(FitProblem problem, FitColumns columns, IReadOnlyList<Table> tables, AllSums? all)
    {
        bool isAbsorbed = problem.Family is CoxFamily || HasFreeIntercept(problem);
        bool areUnknown = all is not null && (all.OmitsZeros || columns.Features.Matrix is not null);
        if (!isAbsorbed || areUnknown || tables[0].Sparse is { FullColumns: [] })
            return null;
        FeatureMap features = columns.Features;
        double[] means =
            all is not null ? [.. all.Standard(features, 1).Means.Select((mean, k) => (mean - features.Shifts[k]) * features.Factors[k])]
            : tables[0].Sparse is null ? DenseScaling.Of(tables).Means
            : SparseScaling.MomentsOf(tables).Means;
        double[] centres = new double[features.Width];
        // Compressed rows keep their zeros.
        foreach (int k in columns.Kept.Intersect(tables[0].Sparse?.FullColumns ?? Enumerable.Range(0, features.Columns.Count)))
            centres[k] = means[k];
        return new(centres, columns);
    }

    /// <summary>The columns of compressed rows that are still far from 0, since they keep their zeros.</summary>
    /// <inheritdoc cref="Of"/>
    public static FarColumn[] FarColumns(FitProblem problem, FitColumns columns, IReadOnlyList<Table> tables, AllSums? all)
    {
        FeatureMap features = columns.Features;
        bool isKnown = all is null || features.Matrix is null;
        if (!HasFreeIntercept(problem) || problem.Penalty.Kinks is not null || tables[0].Sparse is not { } rows || !isKnown)
            return [];
        Standardisation moments = all?.Standard(features, 1) ?? SparseScaling.MomentsOf(tables);
        HashSet<int> centred = [.. rows.FullColumns];
        return
        [
            .. from kept in columns.Kept.SkipLast(1).Index()
            let k = kept.Item
            let deviations = moments.Means[k] * moments.Factors[k]
            where Math.Abs(deviations) > Far && !centred.Contains(k)
            select new FarColumn(kept.Index, moments.Means[k] * (all is null ? 1 : features.Factors[k]), deviations),
        ];
    }

    /// <summary>Subtracts the means, in place.</summary>
    public void Centre(IReadOnlyList<Table> tables) =>
        Preparation.Standardise(tables, new Standardisation(_byFeature, [.. _byFeature.Select(_ => 1.0)], []));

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
