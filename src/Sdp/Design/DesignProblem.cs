using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>The question: which links to build, and at which rates.</summary>
/// <param name="Candidates">What could be built.</param>
/// <param name="Links">The most links, those that stay included.</param>
/// <param name="Degree">The most links at a node, likewise.</param>
/// <param name="Objective">What the links are best for; the times of exchanges are the costs of rates.</param>
internal sealed record DesignProblem(Candidates Candidates, int Links, int Degree, RateObjective Objective = RateObjective.Time)
{
    /// <summary>The most that new links may cost together.</summary>
    public double Price { get; init; } = double.PositiveInfinity;

    /// <summary>Links that exist and stay; they cost nothing.</summary>
    public ImmutableArray<Edge> Kept { get; init; } = [];

    /// <summary>The links of today, to start from and to compare with; they need not stay.</summary>
    public ImmutableArray<Edge> Own { get; init; } = [];

    /// <summary>n.</summary>
    public int Nodes => Candidates.Nodes;

    /// <summary>What the new ones among some links cost.</summary>
    public double PriceOf(IEnumerable<Edge> links) => links.Except(Kept).Sum(Candidates.Price);

    /// <summary>A plan's value as something to be made small.</summary>
    public double Burden(double value) => Objective == RateObjective.Connectivity ? 1 / value : value;

    /// <summary>Refuses limits that no connected network can keep.</summary>
    internal void Check()
    {
        if (Nodes < 2) throw InputException.At(Candidates.Graph.Name, $"{Nodes} node", "at least 2 nodes");
        if (Candidates.Model is null)
        {
            Connectivity.Require(Candidates.Graph, Candidates.Graph.Name, "candidates that connect all nodes");
            _ = Candidates.Program(Candidates.All, Objective, "");
        }
        (double fastest, double slowest) = Candidates.All.Take(2_000_000).Select(Candidates.Time).Aggregate((Least: double.MaxValue, Most: 0.0), (seen, time) => (Math.Min(seen.Least, time), Math.Max(seen.Most, time)));
        if (!(slowest <= 1e5 * fastest) || slowest > 1e15 || fastest < 1e-15)
            throw InputException.At(Candidates.Graph.Name, FormattableString.Invariant($"exchanges of {fastest:G3} to {slowest:G3} gradients"), "times within a factor of 100000: check the units, and leave out the slowest links");
        Graph kept = new(Nodes, Kept);
        int least = Kept.Length + kept.Components().Length - 1, fullest = Enumerable.Range(0, Nodes).MaxBy(kept.Degree);
        if (Degree < Math.Min(2, Nodes - 1)) throw InputException.At("degree", $"{Degree}", $"at least 2 to connect {Nodes} nodes");
        if (Degree < kept.Degree(fullest)) throw InputException.At("degree", $"{Degree}", $"at least {kept.Degree(fullest)}: so many links stay at node {Candidates.Graph.NameOf(fullest)}");
        if (Links < least) throw InputException.At("links", $"{Links}", $"at least {least} to connect {Nodes} nodes{(Kept.IsEmpty ? "" : $", with the {Kept.Length} that stay")}");
    }
}
