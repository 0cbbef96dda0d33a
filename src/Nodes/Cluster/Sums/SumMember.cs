using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>One life of a process that takes part in sums.</summary>
/// <param name="Name">The name of the process, unique among the members.</param>
/// <param name="Incarnation">A number that grows with every start of the process.</param>
/// <param name="Nodes">The nodes of the process; empty for a site, whose node follows from the roster.</param>
internal sealed record SumMember(string Name, uint Incarnation, ImmutableArray<int> Nodes)
{
    /// <summary>Whether the process only dials out. The link between two such members is relayed.</summary>
    public bool IsHidden { get; init; }
}
