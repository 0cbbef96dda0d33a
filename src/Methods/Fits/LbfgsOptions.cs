using Gossip.Core;

namespace Gossip.Methods.Fits;

/// <summary>Preconditioned L-BFGS on the sum over all nodes (docs/methods/newton.md).</summary>
[Choice("lbfgs", "the pooled fit of wide or sparse models, of softmax, or of your own smooth loss, from gradients (Liu and Nocedal, 1989)")]
internal sealed record LbfgsOptions : FitOptions
{
    /// <inheritdoc/>
    [Key("the distance to the optimum at which a fit of rows ends, in standard errors", Above = 0)]
    public override double Tolerance { get; init; } = 0.1;

    internal override Fit Begin(FitProblem problem) => new LbfgsFit(problem, Tolerance);
}
