using Gossip.Experiments;
using Gossip.Runs.Families;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>Builds the nodes of <c>method: peers</c>.</summary>
internal sealed class PeerBuilder : IFamilyBuilder
{
    public Setup InOneProcess(Experiment experiment, SetupOptions? options) => PeerSetup.Of(experiment, options);

    public NodeSetup InCluster(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options)
    {
        PeerSetup peers = PeerSetup.Of(experiment, options, all => ownOf(all, null));
        return new(peers, peers.Own);
    }
}
