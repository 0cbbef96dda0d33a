namespace Gossip.Wire;

/// <summary>How other processes reach a process.</summary>
internal enum Reach
{
    /// <summary>They dial its port.</summary>
    Listens,

    /// <summary>It listens on nothing, and is called through relays.</summary>
    OutboundOnly,

    /// <summary>They only answer it.</summary>
    Visitor,
}
