namespace Gossip.Nodes.Cluster.Reports;

/// <summary>An upper bound of the privacy that a node has spent, wherever it has run.</summary>
/// <param name="Releases">Its noisy sums.</param>
/// <param name="Epsilon">The ε of these sums; 0 where only their number is known.</param>
internal readonly record struct Spending(long Releases, double Epsilon)
{
    /// <summary>The bound that holds when two are known.</summary>
    public Spending Max(Spending other) => new(Math.Max(Releases, other.Releases), Math.Max(Epsilon, other.Epsilon));
}
