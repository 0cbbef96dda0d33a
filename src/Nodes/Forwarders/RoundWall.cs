using System.ComponentModel;
using Gossip.Nodes.Rounds;

namespace Gossip.Nodes.Simulated;

/// <summary>The earlier name of <see cref="RoundTimingModel"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RoundWall(RoundSwarm swarm, Machines machines) : WallClock
{
    private readonly RoundTimingModel _present = new(swarm, machines);

    public override double At(double time) => _present.At(time);
}
