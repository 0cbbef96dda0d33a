using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>The update with the least weighted sum of squared distances to its n − f − 2 nearest others (Blanchard et al., NeurIPS 2017).</summary>
[Choice("krum", "the update that is closest to its nearest others (Blanchard et al., 2017)")]
internal sealed record Krum : Aggregator
{
    /// <inheritdoc/>
    public override int Quorum => 2 * Liars + 3;

    /// <summary>The updates by their scores, the best first.</summary>
    internal static ReadOnlySpan<(double Value, int Place)> Ranked(Updates v, int f)
    {
        double all = v.TotalWeight / v.Count;
        v.Room[..v.Count].Clear();
        for (int i = 0; i < v.Count; i++)
            foreach ((double square, int other) in v.Around(i)[1..^(f + 1)]) v.Room[i] += v.Weight(other) / all * square;
        return v.Sorted(0, static (v, i, _) => v.Room[i]);
    }

    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => v.Mean(Ranked(v, Liars)[..1], result);
}
