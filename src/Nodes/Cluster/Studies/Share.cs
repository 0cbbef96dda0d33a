namespace Gossip.Nodes.Studies;

/// <summary>What one node contributes to a topic of the set-up.</summary>
/// <param name="Member">The name of the member that has the node.</param>
/// <param name="Node">The node; −1 before the roster is known.</param>
/// <param name="Json">The contribution.</param>
internal sealed record Share(string Member, int Node, System.Text.Json.JsonElement Json);
