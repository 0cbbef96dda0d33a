namespace Gossip.Methods.Linear;

/// <summary>
/// DADAO's two sets of constants with long steps. The tuned ones come from a numerical search on hard quadratics whose gradients are
/// up to four units old, and no proof covers them. <see cref="CertifiedTheory"/> has the theorem of the certified ones.
/// The letters are those of <see cref="DadaoConstants"/>, but y and z each have their own α.
/// </summary>
/// <param name="IsCertified">Whether they are the certified ones, or else the tuned ones.</param>
/// <param name="Mu">μ, the strong convexity of every node's objective, &gt; 0.</param>
/// <param name="L">L, the smoothness of every node's objective, ≥ μ.</param>
/// <param name="Chi1">χ₁ of the edge rates in force, or an upper bound of it.</param>
internal readonly record struct LongStepConstants(bool IsCertified, double Mu, double L, double Chi1)
{
    /// <summary>The long steps are stable only from this L/μ on, so easier problems are run with a smaller μ.</summary>
    public const double LeastCondition = 20;

    /// <summary>
    /// c of <see cref="Dadao.NoiseTolerance"/>. From the second moments on two nodes, the limit is 1.1 for L = 20μ. It stays there for the
    /// certified constants. For the tuned ones, it grows at least as the fourth root of L/μ, up to 10.
    /// Below L = 20μ, what counts is the smaller μ that the method runs with.
    /// </summary>
    public double NoiseTolerance
    {
        get
        {
            double root = Math.Sqrt(L / Mu / LeastCondition);
            return Math.Min(Dadao.NoiseTolerance, 0.9 * Math.Min(root, IsCertified ? 1 : Math.Sqrt(root)));
        }
    }

    public double Nu => (IsCertified ? 0.9 : 0.3) * Math.Min(Mu, L / LeastCondition);

    public double Q => Math.Sqrt(Nu / L);

    public double Gamma => (IsCertified ? 1 : 1.2) / L;

    public double GammaTilde => (IsCertified ? 0.3 : 0.225) / Math.Sqrt(L * Nu);

    public double Eta => (IsCertified ? 0.8 : 1.125) * Q;

    public double EtaTilde => (IsCertified ? 0.05 : 0.075) * Q;

    public double AlphaY => (IsCertified ? 0.8 : 0.6) * Q;

    public double AlphaZ => (IsCertified ? 0.8 : 0.3) * Q;

    public double AlphaTilde => (IsCertified ? 0.3 : 0.1) * Q;

    public double Theta => (IsCertified ? 0.6 : 1) / Q;

    /// <summary>δ + δ̃.</summary>
    public double Delta => (IsCertified ? 0.75 : 0.4) + Q / 4;

    public double BetaTilde => (IsCertified ? 0.625 : 1.5) * Chi1 / Q;
}
