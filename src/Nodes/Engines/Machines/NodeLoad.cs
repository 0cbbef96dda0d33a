namespace Gossip.Nodes.Live;

/// <summary>What the exchanges of a node take in a unit of time.</summary>
/// <param name="Chi1">χ₁ of the rates.</param>
/// <param name="Rate">R, how many they are.</param>
/// <param name="Sum">All of them, one after another.</param>
/// <param name="Squares">The sum of the squares, link by link.</param>
internal readonly record struct NodeLoad(double Chi1, double Rate = 0, double Sum = 0, double Squares = 0)
{
    /// <summary>
    /// The shortest unit in which an accelerated method is stable. Exchanges that are under way on different links of a node do not see each other,
    /// and its momentum amplifies that; s is the chance that two exchanges use different links. So each of the R exchanges adds a little energy.
    /// Only gradients take it out again, once in a unit, and the exchanges beyond the 2χ₁ that the proof needs. Tori and optimal rates have none to spare.
    /// The numbers are fitted to simulations with up to 400 nodes and L/μ → ∞.
    /// </summary>
    public double Stable
    {
        get
        {
            if (!(Sum > 0)) return 0;
            double s = 1 - Squares / (Sum * Sum), gain = Rate * (0.06 + 7.5 * Math.Max(0, s - 0.5)), damping = 1 + 5 * Math.Max(0, Rate - 2 * Chi1);
            return Sum * Math.Max(1, Math.Max(7 * s * s * s, gain / damping));
        }
    }

    /// <summary>With one more link: its rate, and the time of an exchange.</summary>
    public NodeLoad With(double rate, double time) => new(Chi1, Rate + rate, Sum + rate * time, Squares + Math.Pow(rate * time, 2));
}
