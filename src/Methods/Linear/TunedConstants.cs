namespace Gossip.Methods.Linear;

/// <summary>
/// DADAO's constants as a numerical search found them, on hard quadratics whose gradients are up to four units old.
/// No proof covers them. The letters are those of <see cref="DadaoConstants"/>, but y and z each have their own α.
/// </summary>
/// <param name="Mu">μ, the strong convexity of every node's objective, &gt; 0.</param>
/// <param name="L">L, the smoothness of every node's objective, ≥ μ.</param>
/// <param name="Chi1">χ₁ of the edge rates in force, or an upper bound of it.</param>
internal readonly record struct TunedConstants(double Mu, double L, double Chi1)
{
    /// <summary>The long steps are stable only from this L/μ on, so easier problems are run with a smaller μ.</summary>
    public const double LeastCondition = 20;

    /// <summary>
    /// c of <see cref="Dadao.NoiseTolerance"/>. From the second moments on two nodes, the limit is 1.1 for L = 20μ. It grows at least
    /// as the fourth root of L/μ, up to 10. Below L = 20μ, what counts is the smaller μ that the method runs with.
    /// </summary>
    public static double NoiseTolerance(double mu, double l)
    {
        double root = Math.Sqrt(l / mu / LeastCondition);
        return Math.Min(Dadao.NoiseTolerance, 0.9 * Math.Min(root, Math.Sqrt(root)));
    }

    public double Nu => 0.3 * Math.Min(Mu, L / LeastCondition);

    public double Q => Math.Sqrt(Nu / L);

    public double Gamma => 1.2 / L;

    public double GammaTilde => 0.225 / Math.Sqrt(L * Nu);

    public double Eta => 1.125 * Q;

    public double EtaTilde => 0.075 * Q;

    public double AlphaY => 0.6 * Q;

    public double AlphaZ => 0.3 * Q;

    public double AlphaTilde => 0.1 * Q;

    public double Theta => 1 / Q;

    /// <summary>δ + δ̃.</summary>
    public double Delta => 0.4 + Q / 4;

    public double BetaTilde => 1.5 * Chi1 / Q;
}
