using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;

namespace Gossip.Papers.ValuesOnly;

/// <summary>
/// Local steps x ← x − η g from values alone, then the mean of all nodes' x. g = Σ u (f(x + hu) − f(x − hu))/2h over the d axes u,
/// or d/k times that sum over k random unit vectors (FedZO: Fang et al., 2022).
/// </summary>
[Choice("finite-differences", "local steps along central differences of values, then the global mean")]
internal sealed record FiniteDifferences(
    [Key("η; default 1/(steps·L), less with random directions", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("local steps in a round", Least = 1, Most = 10_000)] int Steps = 1,
    [Key("h: how far from x values are taken", Above = 0)] double Radius = 1e-4,
    [Key("k: random directions of a step, two values each; default: all axes", Least = 1, Most = 10_000)] int? Directions = null) : RoundOptions
{
    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        LocalRules.RefuseBatches(facts, Name);
        int d = facts.Dimension, k = Directions ?? d;
        double η = Rate ?? facts.Step((Directions is null ? 1 : k / (k + d - 1.0)) / Steps);
        return LocalRules.Method(Name, [[RoundStep.Local(2 * k * Steps, Descend), RoundStep.Means(0)]]);

        void Descend(RoundNode node)
        {
            Draws draws = node.Random();
            for (int t = 0; t < Steps; t++)
            {
                Span<double> x = node.Row(0), g = node.Spare(0), at = node.Spare(1);
                for (int j = 0; j < k; j++)
                {
                    Span<double> u = node.Spare(2);
                    if (Directions is null) u[j] = 1;
                    else foreach (ref double each in u[..d]) each = draws.Normal();
                    Vectors.Scale(1 / Vectors.Norm(u), u);
                    Vectors.Combine(x, Radius, u, at);
                    double ahead = node.Value(at);
                    Vectors.Combine(x, -Radius, u, at);
                    Vectors.Add((ahead - node.Value(at)) / (2 * Radius) * d / k, u, g);
                }
                Vectors.Add(-η, g, x);
            }
        }
    }
}
