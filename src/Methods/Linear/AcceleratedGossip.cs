using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>The accelerated form of <see cref="RandomizedGossip"/>.</summary>
[Choice("accelerated-gossip", "pairwise averaging with momentum (Even et al., 2021)")]
internal sealed record AcceleratedGossip : EventOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.Averages | Traits.UsesBothChi;

    /// <inheritdoc/>
    public override LinearMethod Build(IGossipFacts facts) => RandomizedGossip.Accelerated(facts.Chi1, facts.Chi2);
}
