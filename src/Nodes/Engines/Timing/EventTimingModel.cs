using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Engines.Timing;

/// <summary>
/// Methods without rounds wait for nobody: their time goes on as the wall's does, with every node's gradients at its own pace, unless
/// links are slow. A unit then lasts ten messages over the slowest edge in use. This is a rule of thumb, and not the pace of a cluster.
/// Where nodes exchange less than once in a unit, the time between their exchanges lasts that long.
/// With <see cref="Machines.TimesGradients"/>, a unit is also as long as <see cref="UnitRule"/> says.
/// Without <see cref="Machines.Overlap"/>, a unit lasts a gradient and the exchanges of the busiest node, 1 + B.
/// </summary>
internal sealed class EventTimingModel : TimingModel
{
    private readonly double _unit;

    /// <summary>The clock of a run without rounds.</summary>
    public EventTimingModel(RunDefinition definition, Machines machines) =>
        _unit = machines.Overlap ? machines.OverlappingUnit(definition.Schedule) : ((definition.Method.TakesGradients ? machines.Stretch : 0) + machines.Loads(definition.Schedule).Max() / machines.Presence) / machines.Presence;

    /// <inheritdoc/>
    public override double At(double time) => _unit * time;
}
