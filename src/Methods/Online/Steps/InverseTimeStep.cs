namespace Gossip.Methods.Online.Steps;

/// <summary>
/// η_t = c/(t − s). For λ-strongly convex losses c = 2/λ with hints, 1/λ without; 1/(λ(t − 1)) makes <see cref="Centering.Mean"/> the
/// exact leader, whose first point is the start.
/// </summary>
internal sealed record InverseTimeStep(double Scale, int Shift = 0) : StepRule
{
    /// <inheritdoc/>
    public override double At(long round, double deviation) => round > Shift ? Scale / (round - Shift) : 0;
}
