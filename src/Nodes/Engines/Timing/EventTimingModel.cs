using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Nodes.Simulated;

/// <summary>
/// Methods without rounds wait for nobody: their time goes on as the wall's does, with every node's gradients at its own pace, unless
/// links are slow. A unit then lasts ten messages over the slowest edge in use, as it does on a real cluster (<see cref="TimeScaleController"/>).
/// Where nodes exchange less than once in a unit, the time between their exchanges lasts that long.
/// With <see cref="Machines.TimesGradients"/>, a unit is also as long as <see cref="UnitRule"/> says.
/// Without <see cref="Machines.Overlap"/>, a unit lasts a gradient and the exchanges of the busiest node, 1 + B.
/// </summary>
public sealed class EventTimingModel : TimingModel
{
    private readonly double _unit;

    /// <summary>The clock of a run without rounds.</summary>
    public EventTimingModel(RunDefinition definition, Machines machines) =>
        _unit = machines.Overlap ? Overlapping(definition.Schedule, machines) : (definition.Method.TakesGradients ? 1 : 0) + machines.Loads(definition.Schedule).Max();

    /// <inheritdoc/>
    public override double At(double time) => _unit * time;

    /// <summary>The unit where nodes exchange while they compute.</summary>
    internal static double Overlapping(TimeVaryingGraph schedule, Machines machines)
    {
        Graph union = schedule.Union;
        double slowest = 0;
        foreach (RatedGraph graph in machines.Latency.Any(latency => latency > 0) ? schedule.Graphs : [])
            for (int i = 0; i < union.Nodes; i++)
            {
                double rate = 0, latency = 0;
                foreach (Neighbour other in graph.Graph.NeighboursOf(i))
                    if (graph.Rates[other.Edge] > 0) (rate, latency) = (rate + graph.Rates[other.Edge], Math.Max(latency, machines.Latency[union.IndexOf(i, other.Node)]));
                slowest = Math.Max(slowest, latency * Math.Min(1, rate));
            }
        double ofGradients = machines.TimesGradients ? UnitRule.OfGradients(machines.Speeds.Select(speed => 1 / speed)) : 1;
        return Math.Max(ofGradients, 2 * TimeScaleController.PerRoundTrip * slowest);
    }
}
