using Gossip.Core;
using Gossip.Objectives.Measures;

namespace Gossip.Papers.Sharpness;

/// <summary>tr H. With the squared loss and batches of one row, a minimum that fits all rows is stable only if tr H ≤ 2/η (Wu and Su, ICML 2023).</summary>
[Choice("hessian-trace", "the trace of the Hessian of F, estimated from 32 products with it (Wu and Su, 2023)")]
internal sealed record HessianTrace : Measure
{
    /// <inheritdoc/>
    public override string Title => "trace of H";

    /// <inheritdoc/>
    public override string Needs => Hessian.Needs;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => new Hessian(now.Problem, [.. now.Mean]).Trace();
}
