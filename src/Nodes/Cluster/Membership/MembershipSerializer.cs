using Akka.Actor;
using Akka.Cluster.Serialization;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// What members of the cluster tell each other, and nothing else that Akka's serialiser of that name reads: no orders that somebody is to leave or
/// is down, and no routers.
/// </summary>
internal sealed class MembershipSerializer(ExtendedActorSystem system) : ClusterMessageSerializer(system)
{
    private static readonly HashSet<string> Known =
    [
        "HB", "HBR", .. ((string[])["GossipStatus", "GossipEnvelope", "InternalClusterAction+Join", "InternalClusterAction+Welcome", "InternalClusterAction+InitJoin",
            "InternalClusterAction+InitJoinAck", "InternalClusterAction+InitJoinNack", "InternalClusterAction+ExitingConfirmed"]).Select(name => $"Akka.Cluster.{name}, Akka.Cluster"),
    ];

    /// <inheritdoc/>
    public override int Identifier => 5;

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest) =>
        Known.Contains(manifest) ? base.FromBinary(bytes, manifest) : throw new NotSupportedException("a membership command came from another process");
}
