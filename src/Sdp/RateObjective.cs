using Gossip.Sdp.Mixing;

namespace Gossip.Sdp;

/// <summary>What the best rates are best for.</summary>
public enum RateObjective
{
    /// <summary>Least total (cost-weighted) rate Σ c_e λ_e with χ₁χ₂ ≤ κ: what DADAO needs.</summary>
    Communications,
    /// <summary>Largest λ₂(Λ) with Σ c_e λ_e ≤ 1: the fastest mixing in continuous time. <see cref="MixingObjective"/> is for rounds.</summary>
    Connectivity,
    /// <summary>Least total effective resistance n Tr Λ⁺ with Σ c_e λ_e ≤ 1.</summary>
    Resistance,
    /// <summary>Least load B = max_i Σ_j c_ij λ_ij of the busiest node with χ₁χ₂ ≤ κ, the costs being the times of exchanges.</summary>
    Time,
}
