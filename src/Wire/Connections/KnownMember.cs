namespace Gossip.Wire.Connections;

/// <summary>A member of the cluster, as far as the <see cref="Switchboard"/> needs to know it.</summary>
internal sealed record KnownMember(PeerAddress Address, string Name)
{
    public bool IsReachable { get; init; } = true;

    /// <summary>Whether it has no data, and is there only to relay.</summary>
    public bool OnlyRelays { get; init; }
}
