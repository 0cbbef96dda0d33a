using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>FedYogi: v ← v − (1 − β₂)D² sign(v − D²), which follows smaller squares more slowly than FedAdam's.</summary>
/// <param name="Beta">β₁.</param>
/// <param name="Beta2">β₂.</param>
[Choice("yogi", "adam, with a slower decay of large squares (FedYogi, Reddi et al., 2021)")]
internal sealed record ServerYogi(
    [Key("the decay of the direction per round", Least = 0, Below = 1)] double Beta = 0.9,
    [Key("the decay of the squares per round", Least = 0, Below = 1)] double Beta2 = 0.99) : AdaptiveServer
{
    /// <inheritdoc/>
    protected override double Keeps => Beta;

    /// <inheritdoc/>
    protected override Vector512<double> Next(Vector512<double> v, Vector512<double> square)
    {
        Vector512<double> change = (1 - Beta2) * square;
        return Vector512.ConditionalSelect(Vector512.GreaterThan(v, square), v - change, Vector512.ConditionalSelect(Vector512.LessThan(v, square), v + change, v));
    }
}
