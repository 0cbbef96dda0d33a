namespace Gossip.Methods.Linear;

/// <summary>Which constants <see cref="Dadao"/> runs with.</summary>
public enum DadaoConstantSet
{
    /// <summary>The paper's, <see cref="DadaoConstants"/>. Their rate is proven.</summary>
    Paper,

    /// <summary>Constants from a numerical search. They need about a third of the steps; their rate is predicted, not proven.</summary>
    Tuned,

    /// <summary>Constants with a theorem of this project. Their proven rate is 3.2 times the paper's from L/μ = 20 on.</summary>
    Certified,

    /// <summary>The tuned constants for an L and a μ that the run measures. No proof covers them.</summary>
    Adaptive,

    /// <summary>
    /// The best that an experiment allows: adaptive ones, or else fixed ones that train well.
    /// Outside an experiment, they are the tuned ones.
    /// </summary>
    Auto,
}
