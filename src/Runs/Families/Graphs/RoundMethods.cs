using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Runs.Families.Graphs;

/// <summary>From the section <c>method</c> to a method in rounds with the weights of its gossip steps.</summary>
internal static class RoundMethods
{
    /// <summary>What a runtime of rounds runs.</summary>
    public static RoundRunDefinition Of(Experiment experiment, Curvature curvature, IReadOnlyList<IObjective> objectives, TimeVaryingGraph schedule)
    {
        RoundOptions options = (RoundOptions)experiment.Method;
        TimeVaryingGraph weights = schedule.Rounds is null ? GossipWeighting.Of(options.Weights, schedule) : schedule;
        GossipFacts facts = new(experiment, curvature, schedule.Chi1, () => schedule.Chi2, weights) { Objectives = objectives };
        FittedRounds? fitted = schedule.Rounds is { } given ? Fitted(experiment, options, facts, given) : null;
        RoundMethod method = (fitted?.Method ?? options.Build(facts)).Checked();
        facts.RecordStep(fitted?.Damping ?? 1);
        if (!method.IsLinear) RefuseBesideRules(experiment);
        return new()
        {
            Method = method with { Schedule = experiment.StepSchedule, Distrust = experiment.Distrust },
            Objectives = objectives,
            Weights = fitted is null ? weights : new(weights.Graphs, weights.Every) { Rounds = fitted.Rounds },
            Seed = experiment.Seed,
            Outbox = experiment.Outbox,
            Notes = fitted?.Note is { } note ? [note] : [],
        };
    }

    /// <summary>Nothing is known of what a local step reads, or of what its messages mean.</summary>
    private static void RefuseBesideRules(Experiment experiment)
    {
        string name = experiment.Method.Name;
        if (experiment.Privacy is not null) throw experiment.Refusal("method.name", $"another method with privacy, such as dgd: the noise does not cover the steps of {name}");
        if (experiment.Nodes.Attack is not null) throw experiment.Refusal("nodes.attack.kind", $"none: {name} has no simulated attacks");
    }

    private static FittedRounds Fitted(Experiment experiment, RoundOptions options, IGossipFacts facts, MixingRounds given)
    {
        FittedRounds fitted = FittedRounds.Of(options, facts, given, experiment.Source.Root.Place("graph"));
        if (fitted.Hops == 1) return fitted;
        string why = $"on this graph, a gossip step of {options.Name} takes {fitted.Hops} rounds of messages";
        if (experiment.Exchange.Bits is not null) throw experiment.Refusal("exchange.bits", $"no bits, or a fixed graph: {why}");
        return fitted.Method.Smoothness is null ? fitted : throw experiment.Refusal("method.largest-step-size", $"one step size for all nodes, or a fixed graph: {why}");
    }
}
