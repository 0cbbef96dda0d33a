using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Runs.Families.Fits;

/// <summary>The members that take the sums of a fit.</summary>
/// <param name="Sites">The members, with the way of their sums.</param>
/// <param name="Nodes">The number of their nodes.</param>
internal sealed record FitMembers(IReadOnlyList<FitSite> Sites, int Nodes)
{
    /// <summary>The names of the sites or nodes that are absent.</summary>
    public IReadOnlyList<string> Lacking { get; init; } = [];

    /// <summary>Whether masks hide each member's share.</summary>
    public bool IsMasked { get; init; }

    /// <summary>The edges of the tree of sums.</summary>
    public int Links => Sites.Count - 1;

    /// <summary>The members of a round, and then each node whose part they await.</summary>
    public static FitMembers Of(IFitNodes parts, Quorum quorum)
    {
        FitMembers present = Of(parts, [.. quorum.Names], quorum.NodesOf, quorum.Tree);
        IEnumerable<FitSite> awaited =
            from node in quorum.Awaited
            select new FitSite(quorum.NameOf(node), parts.RowsByNode.GetValueOrDefault(node), present.Sites[MemberTree.Root].Name);
        return new([.. present.Sites, .. awaited], present.Nodes + quorum.Awaited.Count) { Lacking = quorum.Lacking };
    }

    /// <summary>Members with these names and nodes, whose sums follow a tree.</summary>
    public static FitMembers Of(IFitNodes parts, IReadOnlyList<string> names, IReadOnlyList<IReadOnlyList<int>> nodes, MemberTree tree)
    {
        IEnumerable<FitSite> sites = names.Select(
            (name, member) =>
                new FitSite(
                    name,
                    nodes[member].Sum(parts.RowsByNode.GetValueOrDefault),
                    member == MemberTree.Root ? null : names[tree.ParentOf(member)]
                )
        );
        return new([.. sites], nodes.Sum(own => own.Count));
    }
}
