using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>argmin Σ wᵢ|z − vᵢ|, by Weiszfeld's iteration from the median of each coordinate.</summary>
[Choice("geometric", "the point with the least sum of distances to the updates (Pillutla et al., 2022)")]
internal sealed record GeometricMedian : Aggregator
{
    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result)
    {
        Span<double> z = result, next = v.Room[..result.Length];
        Median.Of(v, z);
        double spread = 0, usual = v.Sorted(0, static (v, i, _) => Vectors.Norm(v[i]))[v.Count / 2].Value;
        for (int i = 0; i < v.Count; i++) spread = Math.Max(spread, Math.Sqrt(v.Around(i)[^1].Value));
        // distances have a floor. By the spread alone, a liar could raise it above all honest distances
        double floor = Math.Max(1e-12 * Math.Min(spread, 1e6 * usual), 1e-150), moved = spread;
        // weights of about 1 keep the sums far from overflow
        double all = v.TotalWeight / v.Count;
        for (int step = 0; step < 20_000 && moved > 1e-14 * usual; step++)
        {
            double total = 0;
            next.Clear();
            for (int i = 0; i < v.Count; i++)
            {
                double weight = v.Weight(i) / all / Math.Max(floor, Math.Sqrt(Vectors.SquaredDistance(v[i], z)));
                Vectors.Add(weight, v[i], next);
                total += weight;
            }
            Vectors.Scale(1 / total, next);
            moved = Math.Sqrt(Vectors.SquaredDistance(next, z));
            next.CopyTo(z);
        }
    }
}
