using Gossip.Core;
using Gossip.Methods.Federated;

namespace Gossip.Papers;

/// <summary>
/// FRUGAL (Zmushko, Beznosikov, Takáč and Horváth, ICML 2025): Adam on one block of coordinates, x −= η·free·sign(g) on the others.
/// Blocks are round(1/ρ) runs of coordinates. They take turns, and each begins with a state of zero.
/// </summary>
/// <param name="Density">ρ.</param>
/// <param name="Gap">T, the steps of a turn; null takes 200.</param>
/// <param name="Free">The factor on sign steps.</param>
/// <param name="Beta1">β₁.</param>
/// <param name="Beta2">β₂.</param>
/// <param name="Epsilon">ε.</param>
[Choice("frugal", "adam on a block of coordinates, signs on the others (Zmushko et al., 2025)")]
internal sealed record Frugal(
    [Key("the fraction of coordinates with adam's state, rounded to 1/n", Least = 0, Most = 1)] double Density = 0.25,
    [Key("steps until the next block has its turn; default 200", Least = 1)] int? Gap = null,
    [Key("the factor on the step size of the other coordinates", Least = 0)] double Free = 1,
    [Key("the decay of the gradient average", Name = "beta", Least = 0, Below = 1)] double Beta1 = 0.9,
    [Key("the decay of the squares' average", Least = 0, Below = 1)] double Beta2 = 0.999,
    [Key("added to the denominator", Above = 0)] double Epsilon = 1e-8) : LocalOptimizer
{
    /// <inheritdoc/>
    public override bool IsNormalised => true;

    /// <summary>Both moments of half the coordinates fit into one vector.</summary>
    public override int Rows => Blocks switch { 0 => 0, 1 => 2, _ => 1 };

    private long Blocks => Density == 0 ? 0 : (int)Math.Round(1 / Density);

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(LocalOptions local)
    {
        if (local is { Epochs: null, State: not OptimizerState.Keep } && Gap >= local.Steps) yield return new("gap", "fewer than steps, or state: keep; else no other block has a turn");
        if (Blocks == 1 && Free != 1) yield return new("free", "no free: at this density, adam has all coordinates");
        if (Blocks == 0 && this != new Frugal(0, Free: Free)) yield return new("density", "more than 0 beside gap, beta, beta2 or epsilon, which are adam's");
    }

    /// <inheritdoc/>
    public override void Step(in LocalStep at, Span<double> x, ReadOnlySpan<double> g, Span<double> rows) => Step(at.Rate, at.Number, x[..at.Objective.Dimension], g, rows);

    /// <summary>Takes a step; the blocks divide all of <paramref name="x"/>, so leave its padding out.</summary>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows)
    {
        (int turn, int before) = Math.DivRem(step - 1, Gap ?? 200);
        (long first, long end) = Blocks == 0 ? (0, 0) : (x.Length * (turn % Blocks) / Blocks, x.Length * (turn % Blocks + 1) / Blocks);
        if (before == 0) rows.Clear();
        double size = rate / (1 - Power(Beta1, before + 1)), bias = 1 - Power(Beta2, before + 1);
        for (int k = 0, j = 0; k < x.Length; k++)
        {
            if (k < first || k >= end)
            {
                x[k] -= rate * Free * (g[k] > 0 ? 1 : g[k] < 0 ? -1 : g[k]);
                continue;
            }
            ref double m = ref rows[j++], v = ref rows[j++];
            m = Beta1 * m + (1 - Beta1) * g[k];
            v = Beta2 * v + (1 - Beta2) * g[k] * g[k];
            x[k] -= size * m / (Math.Sqrt(v / bias) + Epsilon);
        }
    }
}
