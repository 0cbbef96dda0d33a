namespace Gossip.Dashboard.Views;

/// <summary>A training loop, with the peers that it sees, its bytes and its achieved H.</summary>
internal sealed record PeerLine(string Name, bool IsThere, string State, string Steps, string Members, string Sent, string Every);
