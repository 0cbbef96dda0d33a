using System.ComponentModel;

namespace Gossip.Nodes.Rounds;

/// <summary>Earlier members of runtimes in rounds.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierRoundMembers
{
    extension(RoundRuntime runtime)
    {
        public RoundSwarm Swarm => runtime.Definition;
    }
}
