using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>The mean of the n − f updates that <see cref="Krum"/> ranks best.</summary>
[Choice("multi-krum", "the mean of the updates that krum ranks best (Blanchard et al., 2017)")]
internal sealed record MultiKrum : Aggregator
{
    /// <inheritdoc/>
    public override int Quorum => 2 * Liars + 3;

    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => v.Mean(Krum.Ranked(v, Liars)[..^Liars], result);
}
