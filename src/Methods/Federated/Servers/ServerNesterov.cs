using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>Nesterov's momentum, as in DiLoCo (Douillard et al., 2023): b ← βb + D, x ← x + η(D + βb).</summary>
/// <param name="Beta">β.</param>
[Choice("nesterov", "Nesterov's momentum (DiLoCo, Douillard et al., 2023)")]
internal sealed record ServerNesterov([Key("the decay of the direction per round", Least = 0, Below = 1)] double Beta = 0.9)
    : ServerOptimizer
{
    /// <inheritdoc/>
    public override double UsualRate => 0.7;

    /// <inheritdoc/>
    protected override int Rows => 1;

    /// <inheritdoc/>
    public override double Lasting => 1 / (1 - Beta);

    /// <inheritdoc/>
    public override MomentumLimit Limit => new(Beta, LooksAhead: true);

    /// <inheritdoc/>
    protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
    {
        Vectors.Combine(displacement, Beta, rows, rows);
        Vectors.Add(rate, displacement, model);
        Vectors.Add(rate * Beta, rows, model);
    }
}
