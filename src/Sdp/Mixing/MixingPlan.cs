using System.Collections.Immutable;
using Gossip.Topology;

namespace Gossip.Sdp.Mixing;

/// <summary>
/// Weights for rounds x ← Wx with W = I − Σ w_e eeᵀ, and the proof that no weights are much better. With d_e = eᵀ(Z₁ − Z₂)e all weights have
/// (1 − ρ)(Tr Z₁ + Tr Z₂) ≤ 2 Tr Z₂ + Σ w_e d_e. The last sum is at most Σ |d_e|, and for mixing at most Σ p_i + Σ max(0, d_e − p_i − p_j).
/// </summary>
internal sealed record MixingPlan
{
    /// <summary>The graph whose edges get weights.</summary>
    public required Graph Graph { get; init; }

    /// <summary>Which weights are allowed.</summary>
    public required MixingObjective Objective { get; init; }

    /// <summary>w_e = W_ij by edge number. A node keeps the rest for itself.</summary>
    public required ImmutableArray<double> Weights { get; init; }

    /// <summary>ρ = ‖W − 11ᵀ/n‖: a round multiplies the distance from the mean by at most this factor.</summary>
    public required double Value { get; init; }

    /// <summary>No allowed weights have a smaller ρ.</summary>
    public required double Bound { get; init; }

    /// <summary>(value − bound)/(1 − value): the share by which the spectral gap 1 − ρ could still grow.</summary>
    public double Gap => Math.Max(0, (Value - Bound) / (1 - Value));

    /// <summary>ρ of the Metropolis–Hastings weights 1/max(deg i, deg j).</summary>
    public required double Metropolis { get; init; }

    /// <summary>ρ of the weights 1/(1 + max(deg i, deg j)) that runs use (<see cref="MixingWeights"/>).</summary>
    public required double Usual { get; init; }

    /// <summary>Rows z of n numbers with Z₁ = Σ zzᵀ, the dual of the largest eigenvalue of W below 1.</summary>
    public required ImmutableArray<ImmutableArray<double>> Slow { get; init; }

    /// <summary>Rows z of n numbers with Z₂ = Σ zzᵀ, the dual of the least eigenvalue of W.</summary>
    public required ImmutableArray<ImmutableArray<double>> Alternating { get; init; }

    /// <summary>p_i ≥ 0 by node, the duals of W_ii ≥ 0; zero for averaging.</summary>
    public required ImmutableArray<double> Prices { get; init; }

    /// <summary>Iterations of the solver.</summary>
    public required int Iterations { get; init; }

    /// <summary>Why the solver stopped.</summary>
    public required Termination Termination { get; init; }
}
