using Gossip.Core;
using Gossip.Methods.Trust.Aggregators;

namespace Gossip.Methods.Trust;

/// <summary>A mean of a round's updates that a few of them cannot move far. The result has a bias where clients differ.</summary>
public abstract record Aggregator
{
    /// <summary>f.</summary>
    [Key("the most updates of a round that may be lies", Least = 0, Most = 1_000_000)]
    public required int Liars { get; init; }

    /// <summary>Whether <see cref="NearestNeighbours"/> come first.</summary>
    [Key("first replace each update by the mean of those nearest to it (Allouah et al., 2023)")]
    public bool NearestNeighbourMixing { get; init; }

    /// <summary>The least n that it takes.</summary>
    public virtual int Quorum => 2 * Liars + 1;

    /// <summary>Whether <see cref="Fold"/> heeds <see cref="Updates.Weight"/>; else all clients need the same weight.</summary>
    public virtual bool TakesWeights => false;

    /// <summary>The share of all weight that the heaviest <paramref name="liars"/> of so many updates may have; larger weights are cut.</summary>
    public static double MostWeightOfLiars(int liars, int updates) => Math.Max(1.0 / 3, (double)liars / updates);

    /// <summary>Mixes where that is asked for, and folds. Overwrites the updates; <paramref name="result"/> is as for <see cref="Fold"/>.</summary>
    public void Apply(Updates updates, Span<double> result)
    {
        if (NearestNeighbourMixing) NearestNeighbours.Mix(updates, Liars);
        Fold(updates, result);
    }

    /// <summary>Makes one vector of at least <see cref="Quorum"/> updates, which it may overwrite. Allocates nothing.</summary>
    /// <param name="v">The updates, all of finite length.</param>
    /// <param name="result">Padded. On entry the result of the last round, at first zero.</param>
    protected abstract void Fold(Updates v, Span<double> result);
}
