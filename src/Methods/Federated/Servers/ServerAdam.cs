using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>FedAdam: v ← β₂v + (1 − β₂)D².</summary>
/// <param name="Beta">β₁.</param>
/// <param name="Beta2">β₂.</param>
[Choice("adam", "step sizes from the average of squared updates (FedAdam, Reddi et al., 2021)")]
internal sealed record ServerAdam(
    [Key("the decay of the direction per round", Least = 0, Below = 1)] double Beta = 0.9,
    [Key("the decay of the squares per round", Least = 0, Below = 1)] double Beta2 = 0.99) : AdaptiveServer
{
    /// <summary>Its v forgets, so that its steps stay as long as its rate, however far the model swings.</summary>
    public override bool SlowsWhenStale => true;

    /// <inheritdoc/>
    protected override double Keeps => Beta;

    /// <inheritdoc/>
    protected override Vector512<double> Next(Vector512<double> v, Vector512<double> square) => Beta2 * v + (1 - Beta2) * square;
}
