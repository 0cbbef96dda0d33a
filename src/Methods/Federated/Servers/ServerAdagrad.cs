using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>FedAdagrad: v ← v + D², β₁ = 0. Its steps become shorter for ever.</summary>
[Choice("adagrad", "step sizes from the sum of squared updates (FedAdagrad, Reddi et al., 2021)")]
internal sealed record ServerAdagrad : AdaptiveServer
{
    /// <inheritdoc/>
    protected override Vector512<double> Next(Vector512<double> v, Vector512<double> square) => v + square;
}
