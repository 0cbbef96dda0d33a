namespace Gossip.Nodes.Live;

/// <summary>What the exchanges of a node take in a unit of time.</summary>
/// <param name="Sum">All of them, one after another.</param>
/// <param name="Squares">The sum of the squares, link by link.</param>
internal readonly record struct NodeLoad(double Sum, double Squares)
{
    private const double Margin = 7;

    /// <summary>
    /// The shortest unit in which an accelerated method is stable. Exchanges that are under way on different links of a node do not see each other,
    /// and its momentum amplifies that. The rule is fitted to simulations with up to 128 nodes and L/μ = 10⁶: rings need one load, cubic graphs 1.6,
    /// and exponential graphs 4.3. Tori need more than it gives (docs/how-to/cluster.md). The bracket is the chance that two exchanges of the node use different links.
    /// </summary>
    public double Stable => Sum > 0 ? Math.Max(1, Margin * Math.Pow(1 - Squares / (Sum * Sum), 3)) * Sum : 0;

    /// <summary>With one more link: its rate times the time of an exchange.</summary>
    public NodeLoad With(double link) => new(Sum + link, Squares + link * link);
}
