using Gossip.Core;

namespace Gossip.Methods.Trust;

/// <summary>
/// DP-FedAvg: the server takes Σ ωᵢ shorten(δᵢ, C) + σC max ω z (McMahan et al., ICLR 2018). A round costs client i (ωᵢ/max ω)² releases;
/// where coins choose the cohort, every round is one sampled release for all.
/// </summary>
/// <param name="Clip">C, or its first value.</param>
/// <param name="Sigma">σ of the account.</param>
/// <param name="Secret">The noise and the coins; null takes them from the seed, for a simulation.</param>
public sealed record ClientPrivacy(double Clip, double Sigma, Noise? Secret = null)
{
    /// <summary>σ_b: C follows the median length by a count with this noise (Andrew et al., NeurIPS 2021); null for a fixed C.</summary>
    public double? CountNoise { get; init; }

    /// <summary>Releases of a client at one server beyond which rounds with it change nothing.</summary>
    public double Limit { get; init; } = double.PositiveInfinity;

    /// <summary>Told of each round that the limit has denied.</summary>
    public Action? Exhausted { get; init; }

    /// <summary>The sum's share of the noise, (σ⁻² − σ_b⁻²)^(−1/2), since one client changes the count by 1. It requires σ_b &gt; σ.</summary>
    public double SigmaOfSum => CountNoise is { } b ? 1 / Math.Sqrt(1 / (Sigma * Sigma) - 1 / (b * b)) : Sigma;
}
