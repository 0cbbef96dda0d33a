using Gossip.Methods.Linear;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Simulated;

/// <summary>What sets the pace of a cluster with ordered events, apart from its links. Real nodes and predictions share these rules.</summary>
/// <param name="Gradients">The seconds of each node's gradient; 0 for a node that computes none.</param>
/// <param name="Delays">The spans that the method bears.</param>
internal sealed record ClusterPace(IReadOnlyList<double> Gradients, DelayTolerance Delays)
{
    /// <summary>The seconds that a message takes even over the fastest link, since threads must hand it on.</summary>
    public const double ShortestMessage = 2e-4;

    /// <summary>Under a limit of speed, a node that has waited may catch up by so many units, and by the seconds that an alarm may be late.</summary>
    private const double CatchUpUnits = 2;
    private const double CatchUpSeconds = 2e-3;

    /// <summary>Whether nodes wait for a gradient at the end of its span.</summary>
    public bool AwaitsGradients { get; init; } = true;

    /// <summary>Whether nodes may exchange while they compute.</summary>
    public bool Overlap { get; init; } = true;

    /// <summary>The user's limit of speed, in seconds of a unit.</summary>
    public double LeastUnit { get; init; }

    /// <summary>The median node takes the typical span. If the slowest would pass the longest span, all spans shrink together.</summary>
    public double UnitWithoutLinks()
    {
        double[] all = [.. Gradients.Where(seconds => seconds > 0).DefaultIfEmpty(ShortestMessage).Order()];
        double unit = Math.Max(UnitRule.Typical(all) / Delays.TypicalGradient, all[^1] / Delays.LongestGradient);
        double ofMany = all[(2 * all.Length - 1) / 3] / Delays.LongestOfMany;
        return Math.Max(LeastUnit, Math.Max(unit, ofMany));
    }

    /// <summary>The least seconds of a unit that gradients and links allow, for the seconds of a message on each edge.</summary>
    public double ShortestUnit(RatedGraph rated, IEnumerable<double> oneWay)
    {
        double[] loads = Load.Of(rated, [.. oneWay.Select(seconds => 2 * seconds)]);
        return Math.Max(UnitWithoutLinks(), Gradients.Zip(loads, (gradient, load) => NeedOf(gradient, load, Overlap)).Max());
    }

    /// <summary>The seconds of a unit that a node asks for, whose round trips in a unit add up to a load. An exchange takes one way.</summary>
    public static double NeedOf(double gradient, double load, bool overlap) =>
        overlap ? load / 2 : Math.Max(gradient + load, UnitRule.TypicalGradients * gradient);

    /// <summary>The moment at which a limit of speed lets a node be some units further, given the moment at which it allowed the node's time.</summary>
    public static double AllowedAt(double before, double now, double units, double limit) =>
        Math.Max(before, now - CatchUpUnits * limit - CatchUpSeconds) + units * limit;
}
