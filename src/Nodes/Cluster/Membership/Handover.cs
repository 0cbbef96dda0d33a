using System.Collections.Immutable;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A place in a cluster that one host passes to the next, so that the process stays a member when its nodes begin.</summary>
/// <param name="Port">The connections.</param>
/// <param name="Wire">The lane.</param>
/// <param name="Cluster">Its incarnation in the cluster, without a listener.</param>
/// <param name="Roles">What the member says of itself.</param>
/// <param name="Digest">The digest by which the members know each other, in hexadecimal digits.</param>
/// <param name="Known">The addresses of all processes that the member has met.</param>
/// <param name="Expulsion">What it knows of the members that it cannot reach.</param>
internal sealed record Handover(
    IPort Port,
    Transport Wire,
    ICluster Cluster,
    MemberRoles Roles,
    string Digest,
    ImmutableHashSet<PeerAddress> Known,
    Expulsion Expulsion
);
