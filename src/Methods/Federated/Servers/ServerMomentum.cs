using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>FedAvgM (Hsu et al., 2019): b ← βb + D, x ← x + ηb.</summary>
/// <param name="Beta">β.</param>
[Choice("momentum", "adds the direction of earlier rounds (FedAvgM, Hsu et al., 2019)")]
internal sealed record ServerMomentum([Key("the decay of the direction per round", Least = 0, Below = 1)] double Beta = 0.9)
    : ServerOptimizer
{
    /// <inheritdoc/>
    protected override int Rows => 1;

    /// <inheritdoc/>
    public override double Lasting => 1 / (1 - Beta);

    /// <inheritdoc/>
    public override MomentumLimit Limit => new(Beta, LooksAhead: false);

    /// <inheritdoc/>
    protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
    {
        Vectors.Combine(displacement, Beta, rows, rows);
        Vectors.Add(rate, rows, model);
    }
}
