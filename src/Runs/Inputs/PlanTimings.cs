using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.Timing;
using Gossip.Sdp;

namespace Gossip.Runs.Inputs;

/// <summary>Lets planners compare rates by the seconds that <see cref="OrderedTiming"/> predicts.</summary>
internal static class PlanTimings
{
    /// <summary>For the nodes of an experiment. A cost of 1 stands for a round trip of so many seconds.</summary>
    public static PlanTiming Of(ClusterPace pace, double secondsOfCost, bool knowsGradients = true) =>
        new((rated, costs) => new OrderedTiming(rated, costs.Select(cost => cost * secondsOfCost / 2), pace).Unit(), knowsGradients);

    /// <summary>For commands without an experiment: DADAO's certified constants on equal nodes, whose gradient takes 1 ms unless it is given.</summary>
    public static PlanTiming OfEqualNodes(int nodes, double? gradientMs)
    {
        double seconds = (gradientMs ?? 1) / 1e3;
        ClusterPace pace = new([.. Enumerable.Repeat(seconds, nodes)], new Dadao { Constants = DadaoConstantSet.Certified }.Delays);
        return Of(pace, seconds, knowsGradients: gradientMs is not null);
    }
}
