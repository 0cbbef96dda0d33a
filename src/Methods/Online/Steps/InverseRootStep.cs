namespace Gossip.Methods.Online.Steps;

/// <summary>η_t = c/√t; c = D/G for plain gradient descent (Zinkevich, 2003).</summary>
internal sealed record InverseRootStep(double Scale) : StepRule
{
    /// <inheritdoc/>
    public override double At(long round, double deviation) => Scale / Math.Sqrt(round);
}
