using System.ComponentModel;

namespace Gossip.Nodes.Simulated;

/// <summary>The earlier name of <see cref="EventTimingModel"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class EventWall(Swarm swarm, Machines machines) : WallClock
{
    private readonly EventTimingModel _present = new(swarm, machines);

    public override double At(double time) => _present.At(time);
}
