using System.ComponentModel;

namespace Gossip.Nodes.Simulated;

/// <summary>The earlier name of <see cref="TimingModel"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class WallClock
{
    public abstract double At(double time);

    public static implicit operator WallClock(TimingModel present) => new OfModel(present);

    private sealed class OfModel(TimingModel model) : WallClock
    {
        public override double At(double time) => model.At(time);
    }
}
