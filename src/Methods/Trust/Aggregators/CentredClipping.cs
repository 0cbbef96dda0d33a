using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>c ← c + mean shorten(vᵢ − c, τ), from the last round's c (Karimireddy, He and Jaggi, ICML 2021).</summary>
[Choice("centred", "the mean of the updates, clipped around the last round's result (Karimireddy et al., 2021)")]
internal sealed record CentredClipping : Aggregator
{
    /// <summary>τ.</summary>
    [Key("the largest distance of an update from the last result", Above = 0)]
    public required double Clip { get; init; }

    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result)
    {
        for (int i = 0; i < v.Count; i++)
        {
            Vectors.Add(-1, result, v[i]);
            Clipping.Shorten(v[i], Clip);
        }
        double total = v.TotalWeight;
        for (int i = 0; i < v.Count; i++) Vectors.Add(v.Weight(i) / total, v[i], result);
    }
}
