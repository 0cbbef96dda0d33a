namespace Gossip.Objectives.Contracts;

/// <summary>What a node says on a topic of the set-up.</summary>
/// <param name="Site">The name of the node's process.</param>
/// <param name="Node">The node.</param>
/// <param name="Value">What it says.</param>
internal sealed record NodeShare<T>(string Site, int Node, T Value);
