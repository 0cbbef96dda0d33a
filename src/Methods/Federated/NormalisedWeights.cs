using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>
/// ωᵢ = pᵢ/Σ pⱼ over the clients of a cohort, so the new model is a mean of their models (McMahan et al., 2017). A round never
/// overshoots, but with sampling, small clients count more than their pᵢ.
/// </summary>
[Choice("normalised", "for fedavg: the weights of each round's clients add up to 1, as in Flower")]
internal sealed record NormalisedWeights : WeightPolicy;
