using Gossip.Core;

namespace Gossip.Objectives.Worth;

/// <summary>H ≈ I: a row is worth what its gradient has in common with that of the validation loss.</summary>
[Choice("identity", "no curvature, for any network: only the signs and the order of its estimates mean something")]
internal sealed record IdentityCurvature : InverseCurvature
{
    /// <inheritdoc/>
    public override double[] Solve(Problem problem, double[] w, double[] v, CancellationToken cancellation) => [.. v];
}
