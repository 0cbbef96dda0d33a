using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>The answer to the commands of earlier releases, which ask Akka for the way. At the lane that it names, they are told that the versions differ.</summary>
internal sealed record DiscoveryResponse(string Digest, PeerAddress Lane)
{
    /// <summary>The question.</summary>
    public const string Question = Mark + " where";

    private const string Mark = "gossip-1";

    public override string ToString() => $"{Mark} here {Digest} {Lane}";
}
