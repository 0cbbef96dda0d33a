using System.Collections.Immutable;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Simulated;

/// <summary>How uneven the nodes may be for a method to keep its pace.</summary>
/// <param name="LeastRate">The fewest gradients of a node in a unit.</param>
/// <param name="AwayShare">The largest share of its time that a node is away.</param>
internal sealed record UnevenTolerance(double LeastRate, double AwayShare)
{
    /// <summary>DADAO's tuned constants diverge at 0.3 gradients in a unit, and at twice as many absences.</summary>
    public static UnevenTolerance Tuned { get; } = new(0.5, 0.1);

    /// <summary>DADAO's certified constants stall at 0.6 gradients in a unit, and at twice as many absences.</summary>
    public static UnevenTolerance Certified { get; } = new(0.8, 0.05);
}

/// <summary>
/// The machines and links that a run in virtual time is imagined on. The unit of all times is what a gradient takes on a node of speed 1.
/// Speeds and absences change which events happen; the rest only changes how long it would all take.
/// </summary>
internal sealed record Machines
{
    /// <summary>sᵢ, gradients per unit of time of each node that never waits.</summary>
    public required IReadOnlyList<double> Speeds { get; init; }

    /// <summary>How a gradient's time varies about 1/sᵢ where nodes wait for each other; clocks without rounds are Poisson's in any case.</summary>
    public DurationDistribution Law { get; init; } = new FixedTime();

    /// <summary>ℓ_e, the time of a message over each edge of the schedule's union, by number.</summary>
    public required ImmutableArray<double> Latency { get; init; }

    /// <summary>What each further vector adds to a message over each edge; empty for nothing.</summary>
    internal ImmutableArray<double> TimeOfVector { get; init; } = [];

    /// <summary>The time of a whole exchange over each edge, likewise; 1 where none are given.</summary>
    public ImmutableArray<double> ExchangeTimes { get; init; }

    /// <summary>Whether a node exchanges with all neighbours while it computes, so that <see cref="Latency"/> counts. Else it does one thing at a time, and <see cref="ExchangeTimes"/> count.</summary>
    public bool Overlap { get; init; } = true;

    /// <summary>The share of its time that a node is away, 0 to below 1.</summary>
    public double AwayShare { get; init; }

    /// <summary>The mean length of a spell away; spells, and the times between them, are exponential.</summary>
    public double AwayFor { get; init; } = 1;

    /// <summary>The absences that replace random ones, whose means <see cref="AwayShare"/> and <see cref="AwayFor"/> then are.</summary>
    internal AbsenceTrace? Trace { get; init; }

    /// <summary>The root seed of times and absences.</summary>
    public required ulong Seed { get; init; }

    /// <summary>
    /// Whether gradients take time between events too, as on a real cluster: see <see cref="TimedGradients"/> and <see cref="UnitRule"/>.
    /// Else they take none, and a node's clock ticks at its speed. It needs <see cref="Overlap"/>.
    /// </summary>
    internal bool TimesGradients { get; init; }

    /// <summary>
    /// What a method with long steps bears; null for other methods. The clocks make up for slower nodes and for more absences.
    /// A unit of time then lasts longer, as on a real cluster: see <see cref="Stretch"/> and <see cref="Presence"/>.
    /// </summary>
    internal UnevenTolerance? Bears { get; init; }

    /// <summary>The delays that the method bears. Only its limit on gradients counts here: all methods get the same unit beside slow links.</summary>
    internal DelayTolerance Delays { get; init; } = DelayTolerance.Usual;

    /// <summary>The factor by which a unit grows, so that the slowest node takes <see cref="UnevenTolerance.LeastRate"/> gradients in it. No node takes more than one.</summary>
    internal double Stretch => Bears is not null && !TimesGradients ? Math.Max(1, Bears.LeastRate / Speeds.Min()) : 1;

    /// <summary>The share of time that a node is there, where clocks tick faster to make up for random absences; else 1.</summary>
    internal double Presence => Trace is null && AwayShare > Bears?.AwayShare ? 1 - AwayShare : 1;

    /// <summary>The units that each node's gradients would last on a cluster with ordered events; null where <see cref="UnitRule"/> says it.</summary>
    internal double[]? Spans { get; init; }

    /// <summary>Whether plain steps are weighted by the <see cref="SpeedRule"/>.</summary>
    internal bool WeighsSteps { get; init; }

    /// <summary>The rounds of each learner, where learners follow the <see cref="SpeedRule"/>; else null.</summary>
    internal long? PlannedRounds { get; init; }

    /// <summary>Whether it changes which events happen.</summary>
    public bool ChangesEvents => IsUneven || TimesGradients || PlannedRounds is not null;

    /// <summary>Whether some nodes are away at times.</summary>
    internal bool HasAbsences => AwayShare > 0 || Trace is not null;

    /// <summary>Whether some nodes are slow or away.</summary>
    internal bool IsUneven => HasAbsences || Speeds.Any(s => s != 1);

    /// <summary>The ticks of each node's gradient clock in a unit of time.</summary>
    internal double[] GradientRates()
    {
        double stretch = Stretch;
        return [.. Speeds.Select(speed => (TimesGradients ? 1 : stretch > 1 ? Math.Min(1, stretch * speed) : speed) / Presence)];
    }

    /// <summary>The units of time that a gradient takes on each node, with <see cref="TimesGradients"/>.</summary>
    internal double[] Durations(TimeVaryingGraph schedule)
    {
        if (Spans is not null) return Spans;
        double unit = OverlappingUnit(schedule);
        return [.. Speeds.Select(speed => 1 / speed / unit)];
    }

    /// <summary>The factor of each node's steps; null where they have none.</summary>
    internal double[]? Weights(TimeVaryingGraph schedule)
    {
        if (!WeighsSteps) return null;
        double[] rates = [.. TimesGradients ? Durations(schedule).Select(SpeedRule.ShareOfTicks) : Speeds];
        double slowest = rates.Min();
        return [.. rates.Select(rate => SpeedRule.Weight(rate, slowest))];
    }

    /// <summary>The unit where nodes exchange while they compute.</summary>
    internal double OverlappingUnit(TimeVaryingGraph schedule)
    {
        Graph union = schedule.Union;
        double slowest = 0;
        foreach (RatedGraph graph in Latency.Any(latency => latency > 0) ? schedule.Graphs : [])
            for (int i = 0; i < union.Nodes; i++)
            {
                double rate = 0, latency = 0;
                foreach (Neighbour other in graph.Graph.NeighboursOf(i))
                    if (graph.Rates[other.Edge] > 0) (rate, latency) = (rate + graph.Rates[other.Edge], Math.Max(latency, Latency[union.IndexOf(i, other.Node)]));
                slowest = Math.Max(slowest, latency * Math.Min(1, rate));
            }
        double ofGradients = TimesGradients ? UnitRule.OfGradients(Speeds.Select(speed => 1 / speed), Delays) : Stretch;
        return Math.Max(ofGradients / Presence, 2 * UnitRule.RoundTrips * slowest);
    }

    /// <summary>The time that each node spends on exchanges in a unit of time; the most in any graph of a schedule.</summary>
    public double[] Loads(TimeVaryingGraph schedule) => schedule.Graphs.Distinct()
        .Select(rated => Load.Of(rated, ExchangeTimes.IsDefault ? default(ImmutableArray<double>) : [.. rated.Graph.Edges.Select(edge => ExchangeTimes[schedule.Union.IndexOf(edge.I, edge.J)])]))
        .Aggregate((most, loads) => [.. most.Zip(loads, Math.Max)]);
}
