using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;

namespace Gossip.Papers;

/// <summary>
/// Momentum that is carried along to where the model is now (Fatkhullin, Barakat, Kireeva and He, ICML 2023):
/// d_t = (1 − η_t)d_{t−1} + η_t g_t and x_{t+1} = x_t − γ_t d_t/|d_t|, with t from 0 and η₀ = 1. Its rows are d, x_t − x_{t−1} and room for a point.
/// </summary>
public abstract record CarriedMomentum : LocalOptimizer
{
    /// <summary>A constant η; null where η and γ fall.</summary>
    [Key("the weight of a new gradient; with it, the step size is constant. Default: both fall with the steps, as in the paper", Above = 0, Most = 1)]
    public double? Eta { get; init; }

    /// <summary>Whether d is divided by its length.</summary>
    [Key("whether a step is as long as the step size")]
    public bool Normalised { get; init; } = true;

    /// <inheritdoc/>
    public override bool IsNormalised => Normalised;

    /// <inheritdoc/>
    public override bool HasOwnDirection => true;

    /// <inheritdoc/>
    public override int Rows => 3;

    /// <summary>The powers of 2/(t + 2) by which η and γ fall.</summary>
    protected abstract (double Eta, double Gamma) Powers { get; }

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(LocalOptions local) =>
        Eta is not null && local is { Steps: 1, Epochs: null, State: not OptimizerState.Keep } ? [new("eta", "state: keep, or more steps as well: a first step has no momentum")] : [];

    /// <inheritdoc/>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows)
    {
        Span<double> d = rows[..x.Length], moved = rows.Slice(x.Length, x.Length);
        Vectors.Mix(EtaOf(step), g, d);
        double γ = Eta is null ? rate * Math.Pow(2.0 / (step + 1), Powers.Gamma) : rate, length = Normalised ? Vectors.Norm(d) : 1;
        d.CopyTo(moved);
        Vectors.Scale(length == 0 ? 0 : -γ / length, moved);
        Vectors.Add(1, moved, x);
    }

    /// <summary>η_t of step number t + 1.</summary>
    protected double EtaOf(int step) => step == 1 ? 1 : Eta ?? Math.Pow(2.0 / (step + 1), Powers.Eta);
}
