using System.Runtime.CompilerServices;
using Gossip.Core;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The meat Σ uuᵀ of a sandwich, where u is the sum of the scores of a cluster's rows (Liang and Zeger, 1986).</summary>
/// <param name="clusters">The key of each row's cluster; null makes each row a cluster.</param>
/// <param name="totals">The sums that get the meat.</param>
internal sealed class ScoreProducts(long[]? clusters, RowTotals totals)
{
    private readonly OrderedDictionary<long, double[]> _sums = [];

    /// <summary>Adds c·vvᵀ to a lower triangle.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddOuter(double c, ReadOnlySpan<double> v, Span<double> triangle)
    {
        for (int i = 0, at = 0; i < v.Length; at += ++i)
            if (v[i] != 0)
                Reals.Add(c * v[i], v[..(i + 1)], triangle[at..]);
    }

    public void AddScore(int row, ReadOnlySpan<double> score)
    {
        if (clusters is null)
            AddOuter(1, score, totals.Meat);
        else if (_sums.TryGetValue(clusters[row], out double[]? sum))
            Reals.Add(1, score, sum);
        else
            _sums[clusters[row]] = [.. score];
    }

    /// <summary>Completes the meat after the last row.</summary>
    public void Close()
    {
        foreach (double[] sum in _sums.Values)
            AddOuter(1, sum, totals.Meat);
        totals.Clusters.Fill(_sums.Count);
    }
}
