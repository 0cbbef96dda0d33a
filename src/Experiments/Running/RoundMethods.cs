using Gossip.Methods.Rounds;
using Gossip.Nodes.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>From the section <c>method</c> to a method in rounds with the weights of its gossip steps.</summary>
internal static class RoundMethods
{
    /// <summary>What a runtime of rounds runs.</summary>
    public static RoundRunDefinition Of(Experiment experiment, Curvature curvature, IReadOnlyList<IObjective> objectives, TimeVaryingGraph schedule)
    {
        RoundOptions options = (RoundOptions)experiment.Method;
        TimeVaryingGraph weights = GossipWeighting.Of(options.Weights, schedule);
        return new()
        {
            Method = options.Build(new GossipFacts(experiment, curvature, schedule.Chi1, () => schedule.Chi2, weights)).Checked() with { Schedule = experiment.StepSchedule, Distrust = experiment.Distrust },
            Objectives = objectives,
            Weights = weights,
            Seed = experiment.Seed,
            Outbox = experiment.Outbox,
        };
    }
}
