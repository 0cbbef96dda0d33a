using System.ComponentModel;

namespace Gossip.Nodes.Online;

/// <summary>Earlier members of networks of learners.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierLearnerMembers
{
    extension(PoissonNetwork network)
    {
        public Swarm Swarm => network.Definition;
    }
}
