using System.ComponentModel;
using Gossip.Nodes.Virtual;

namespace Gossip.Nodes.Live;

/// <summary>Earlier members of the hosts of a cluster.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierHostMembers
{
    extension(LiveHost)
    {
        public static Task<LiveHost> Start(LiveSwarm swarm, IReadOnlyList<OwnNode> own, HostOptions options) =>
            LiveHost.Start((LiveRun)swarm, (HostedNode[])[.. own], options);
    }

    extension(VirtualHost)
    {
        public static Task<VirtualHost> Start(
            VirtualRun swarm,
            IReadOnlyList<OwnNode> own,
            HostOptions options,
            ActorOptions actors = default,
            TimeSpan? patience = default
        ) => VirtualHost.Start(swarm, (HostedNode[])[.. own], options, actors, patience);
    }
}
