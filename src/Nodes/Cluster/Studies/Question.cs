namespace Gossip.Nodes.Cluster.Studies;

/// <summary>A topic that a member needs settled before it can build its nodes.</summary>
/// <param name="Topic">The topic.</param>
/// <param name="Own">The member's own shares.</param>
/// <param name="Objections">Why shares do not fit the others, by the names of their members. The same function at all members.</param>
internal sealed record Question(
    string Topic,
    IReadOnlyList<Share> Own,
    Func<IReadOnlyList<Share>, IReadOnlyDictionary<string, string>> Objections
);

/// <summary>What one node contributes to a topic of the set-up.</summary>
/// <param name="Member">The name of the member that has the node.</param>
/// <param name="Node">The node; −1 before the roster is known.</param>
/// <param name="Json">The contribution.</param>
internal sealed record Share(string Member, int Node, System.Text.Json.JsonElement Json);
