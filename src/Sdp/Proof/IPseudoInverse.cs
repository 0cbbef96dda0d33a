namespace Gossip.Sdp.Proof;

/// <summary>G = Λ⁺ of a rated graph, as far as a proof needs it.</summary>
internal interface IPseudoInverse
{
    /// <summary>λ₂ of Λ.</summary>
    double Lambda2 { get; }

    /// <summary>b ← G b for up to eight vectors b that sum to zero. Calls may run side by side.</summary>
    void Solve(double[][] columns);
}
