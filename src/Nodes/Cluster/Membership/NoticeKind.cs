namespace Gossip.Nodes.Cluster.Membership;

/// <summary>What a notice is about. Code decides by the kind who sees a notice; its text is for people alone.</summary>
internal enum NoticeKind
{
    /// <summary>Something that a person may have to act on.</summary>
    General,

    /// <summary>Nodes have come or gone, or the process joins again by itself.</summary>
    Membership,

    /// <summary>The clocks wait for other members, or run again.</summary>
    Pause,

    /// <summary>A connection has broken, and is dialled again.</summary>
    Connection,
}
