using System.Collections.Immutable;
using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// Averaging by Chebyshev-accelerated gossip (Arioli and Scott, 2014; Scaman et al., ICML 2017): after k rounds every node holds
/// P_k(Λ) of the start, the best that any polynomial of Λ can do from γ alone. See <see cref="Chebyshev"/>.
/// </summary>
[Choice("chebyshev-gossip", "averaging with Chebyshev polynomials (Arioli and Scott, 2014)")]
internal sealed record ChebyshevGossip : RoundOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.Averages | Traits.OneGraph;

    /// <inheritdoc/>
    public override GossipWeights Weights => GossipWeights.Rates;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(facts.Range.Gap);

    /// <summary>The method for weights whose Λ has its eigenvalues, but for the zero, in [γ, 1].</summary>
    public static RoundMethod Create(double gamma)
    {
        double c3 = Chebyshev.Slope(gamma);
        Combination x = Combination.Row(0), p = Combination.Row(1), v = Combination.Vector();
        return new()
        {
            Name = "chebyshev-gossip",
            Rows = ["x", "x_previous"],
            Rounds =
            [
                [RoundStep.Gossip(x, (x, x - c3 * v), (p, x))],
                .. Chebyshev.UntilConstant(gamma).Select(w => (ImmutableArray<RoundStep>)[RoundStep.Gossip(x, (x, w * (x - c3 * v) + (1 - w) * p), (p, x))]),
            ],
            Weights = GossipWeights.Rates,
            Estimate = [1, 0],
            Start = [1, 0],
        };
    }
}
