using System.Buffers;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Papers;

/// <summary>
/// Stochastic surrogate optimisation (Lavington, Vaswani, Babanezhad, Schmidt and Le Roux, ICML 2023). The loss is asked once for its slopes s in the
/// outputs z(x). Then come m steps w −= α∇q(w) from x, on q(w) = mean[sᵀz(w) + |z(w) − z(x)|²/(2η)] + (l2/2)|w|². α is the client's step size.
/// </summary>
/// <param name="Inner">m.</param>
/// <param name="TargetStep">η; null takes the largest for which q lies above the loss.</param>
[Choice("sso", "several steps on a surrogate for each gradient of an expensive loss (Lavington et al., 2023)")]
internal sealed record Sso(
    [Key("steps on the surrogate for each gradient of the loss", Least = 1)] int Inner = 5,
    [Key("the step size in the model's outputs; default 1 / the greatest curvature of the loss", Above = 0)] double? TargetStep = null) : LocalOptimizer
{
    /// <inheritdoc/>
    public override int Rows => 0;

    /// <inheritdoc/>
    public override bool HasOwnDirection => true;

    /// <inheritdoc/>
    public override double Reach(int steps, bool keepsState) => Inner;

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(LocalOptions local)
    {
        if (TargetStep is not null && Inner == 1) yield return new("target-step", "inner: 2 or more as well: the first step is a plain one");
        if (TargetStep is not null && local.Rate is null) yield return new("target-step", "a step-size as well: the default one is for the default target-step");
    }

    /// <inheritdoc/>
    public override string? Misses(IObjective objective) => new TargetSurrogate(objective) switch
    {
        { Length: 0 } => "another optimizer: sso needs a linear model of rows, or a program with outputs, slopes and backward",
        { Curvature: double.PositiveInfinity } when TargetStep is null && Inner > 1 => "a target-step as well: the curvature of this loss is not known",
        _ => null,
    };

    /// <summary>The sum of the m gradients of q, so that a plain step ends where they do.</summary>
    public override void Direction(in LocalStep at, ReadOnlySpan<double> x, Span<double> g, Span<double> rows)
    {
        TargetSurrogate q = new(at.Objective);
        double η = TargetStep ?? (Inner == 1 ? 1 : 1 / q.Curvature);
        double[] room = ArrayPool<double>.Shared.Rent(2 * x.Length + q.Length);
        Span<double> w = room.AsSpan(0, x.Length), slope = room.AsSpan(x.Length, x.Length), anchor = room.AsSpan(2 * x.Length, q.Length);
        Array.Clear(room);
        q.Anchor(x, at.Draw, anchor);
        x.CopyTo(w);
        g.Clear();
        for (int k = 0; k < Inner; k++)
        {
            q.Gradient(w, at.Draw, anchor, η, slope);
            Vectors.Add(-at.Rate, slope, w);
            Vectors.Add(1, slope, g);
        }
        ArrayPool<double>.Shared.Return(room);
    }

    /// <inheritdoc/>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows) => Vectors.Add(-rate, g, x);
}
