using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Nodes.Online;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Experiments.Online;

/// <summary>The graph of an online experiment: who shares what with whom, and when.</summary>
/// <param name="Schedule">The graph, with the rates of its exchanges; one a round where learners go in step.</param>
/// <param name="Mixing">What is shared.</param>
/// <param name="IsOnClocks">Whether rounds and exchanges have Poisson clocks.</param>
/// <param name="Plans">The plans behind optimal rates.</param>
/// <param name="Notes">What the user should know, a sentence each.</param>
internal sealed record LearnerGraph(TimeVaryingGraph Schedule, NetworkMixing Mixing, bool IsOnClocks, IReadOnlyList<Plan> Plans, IReadOnlyList<string> Notes)
{
    /// <summary>The graph of an experiment; null where it has none.</summary>
    public static LearnerGraph? Of(Experiment experiment, SetupOptions options)
    {
        LearnerOptions method = (LearnerOptions)experiment.Method;
        StreamSettings stream = experiment.Problem.Stream!;
        if (experiment.Graph.Specs.Count == 0)
        {
            if ((method.Mixing is null ? method.Pace is null ? null : "schedule" : "mixing") is { } key) throw Refused("method", key, experiment.Source.Found($"method.{key}"), "a graph as well");
            if (method.Deviation == Deviation.Shared) throw Refused("method", "deviation", "'shared'", "a graph as well");
            return stream.Heterogeneity == 0 ? null : throw Refused("problem", "stream.heterogeneity", $"{stream.Heterogeneity}", "a graph as well, with nodes that differ");
        }
        if (!method.SharesOneVector)
            throw Refused("method", "name", $"'{method.Name}' on a graph", "sea-omd, optimistic-ftrl, ogd or adagrad, which share one vector");
        if (method.Optimism is Expectation.Hint or Expectation.MiddleGradient) throw Refused("method", "optimism", $"{experiment.Source.Found("method.optimism")} on a graph", "last-gradient, average or none");
        if (stream.IsLive) throw Refused("problem", "stream.input", $"'{stream.Input}' on a graph", "a file or a synthetic stream, divided between the nodes");
        if (experiment.Record.Predictions == true) throw Refused("record", "predictions", "'true' on a graph", "no predictions: every node has its own");
        bool isOnClocks = method.Pace == LearnerSchedule.Asynchronous;
        if (experiment.Record.Events && !isOnClocks) throw Refused("record", "events", "'true'", "method.schedule: asynchronous: synchronous learners exchange every round");
        if (isOnClocks && method.Deviation == Deviation.Shared) throw Refused("method", "deviation", "'shared'", $"own: with schedule: asynchronous, nodes have no common rounds");
        if (isOnClocks && method.Mixing == Sharing.CombineThenAdapt) throw Refused("method", "mixing", "'combine-then-adapt'", $"adapt-then-combine or gradient-tracking: asynchronous exchanges happen between rounds");
        GraphFile[] files = Networks.Graphs(experiment);
        if (files[0].Rounds?.Laplacians.Any(round => round.Shares().Any(share => share.Weight < 0 || round.Degrees[share.To] > 1 + 1e-6)) == true)
            throw InputException.At(experiment.Source.Root.Place("graph"), "negative weights", "weights of at least 0: a learner must stay in its domain");
        OptimalRates? optimal = isOnClocks && experiment.Rates.Plan is not null ? new(experiment, options) : null;
        if (optimal is not null && experiment.Rates.Plan!.MeasuresCosts && !experiment.Runtime.IsReal) throw Refused("edge-rates", "costs", $"'{PlanSettings.Measured}'", "a file: in virtual time, exchanges take no time");
        TimeVaryingGraph schedule = isOnClocks
            ? Networks.Rate(experiment, files, double.PositiveInfinity, optimal)
            : new([RatedGraph.Uniform(files[0].Graph, files[0].Graph.Edges.Length)], double.PositiveInfinity) { Rounds = files[0].Rounds };
        NetworkMixing mixing = method.Mixing switch
        {
            Sharing.GradientTracking => NetworkMixing.Tracked,
            Sharing.CombineThenAdapt => NetworkMixing.CombineThenAdapt,
            _ => NetworkMixing.AdaptThenCombine,
        };
        return new(schedule, mixing, isOnClocks, optimal?.Plans ?? [], [.. files[0].Notes, .. optimal?.Notes ?? []]);

        InputException Refused(string section, string key, string found, string expected) => InputException.At(experiment.Place(section, key), found, expected);
    }
}
