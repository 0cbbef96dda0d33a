namespace Gossip.Wire.Connections;

/// <summary>What a connection can be asked for. A request is the service, the caller's address and an argument.</summary>
internal static class Service
{
    /// <summary>Vectors, sums and reports.</summary>
    public const string Lane = "lane";

    /// <summary>The frames of Akka.Remote.</summary>
    public const string Membership = "akka";

    /// <summary>The reply is the process's <see cref="PeerInfo"/>.</summary>
    public const string Where = "where";

    /// <summary>Whether the caller can be dialled at its address, which must be the one that it calls from.</summary>
    public const string DialBack = "dial-back";

    /// <summary>The connection stays open, so that a relay can ring the caller.</summary>
    public const string Hold = "hold";

    /// <summary>The caller was rung with a ticket.</summary>
    public const string Answer = "answer";

    /// <summary>A relay is to join the caller to a member.</summary>
    public const string Call = "call";
}
