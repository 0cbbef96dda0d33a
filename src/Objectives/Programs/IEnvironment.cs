namespace Gossip.Objectives.Programs;

/// <summary>The distribution D_t behind the present round's loss, where it is known: F_t = E f_t.</summary>
internal interface IEnvironment
{
    /// <summary>Whether F_t(x) = ⟨c_t, x⟩; else F_t(x) = (a/2)|x − c_t|² + a constant.</summary>
    bool IsLinear { get; }

    /// <summary>c_t, padded.</summary>
    ReadOnlySpan<double> Centre { get; }

    /// <summary>F_t(x).</summary>
    double Expected(ReadOnlySpan<double> x);

    /// <summary>σ_t² = sup |∇f_t − ∇F_t|² in expectation, over x in the unit ball where it depends on x.</summary>
    double Variance { get; }

    /// <summary>sup |∇F_t − ∇F_{t−1}|²; 0 in the first round.</summary>
    double Variation { get; }
}
