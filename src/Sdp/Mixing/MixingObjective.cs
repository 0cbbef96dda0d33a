namespace Gossip.Sdp.Mixing;

/// <summary>Which symmetric weights W may be chosen to make ρ = ‖W − 11ᵀ/n‖ small, for rounds x ← Wx.</summary>
internal enum MixingObjective
{
    /// <summary>No entry of W is negative: the fastest mixing Markov chain (Boyd, Diaconis and Xiao, SIAM Review 46, 2004).</summary>
    FastestMixing,
    /// <summary>Entries of any sign: the fastest linear averaging (Xiao and Boyd, Systems &amp; Control Letters 53, 2004).</summary>
    FastestAveraging,
}
