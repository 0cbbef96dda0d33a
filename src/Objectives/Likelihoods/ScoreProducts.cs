using Gossip.Core;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The meat Σ uuᵀ of a sandwich, where u is the sum of the scores of a cluster's rows (Liang and Zeger, 1986).</summary>
/// <param name="dimension">The length of a score.</param>
/// <param name="clusters">The key of each row's cluster; null makes each row a cluster.</param>
/// <param name="totals">The sums that get the meat.</param>
internal sealed class ScoreProducts(int dimension, long[]? clusters, RowTotals totals)
{
    private readonly OrderedDictionary<long, double[]> _sums = [];
    private readonly OuterProducts _meat = new(dimension);

    public void AddScore(int row, ReadOnlySpan<double> score)
    {
        if (clusters is null)
            _meat.Add(1, score);
        else if (_sums.TryGetValue(clusters[row], out double[]? sum))
            Reals.Add(1, score, sum);
        else
            _sums[clusters[row]] = [.. score];
    }

    /// <summary>Completes the meat after the last row.</summary>
    public void Close()
    {
        foreach (double[] sum in _sums.Values)
            _meat.Add(1, sum);
        _meat.CopyTo(totals.Meat);
        totals.Clusters.Fill(_sums.Count);
    }
}
