namespace Gossip.Wire;

/// <summary>A link between two members whose bytes a third one carries. All three are given by their names.</summary>
internal sealed record RelayedLink(string From, string To, string Through);
