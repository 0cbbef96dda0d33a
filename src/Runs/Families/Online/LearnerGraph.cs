using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Online;
using Gossip.Runs.Building;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Runs.Families.Online;

/// <summary>The graph of an online experiment: who shares what with whom, and when.</summary>
/// <param name="Schedule">The graph, with the rates of its exchanges; one a round where learners go in step.</param>
/// <param name="Mixing">What is shared.</param>
/// <param name="IsOnClocks">Whether rounds and exchanges have Poisson clocks.</param>
/// <param name="Plans">The plans behind optimal rates.</param>
/// <param name="Notes">What the user should know, a sentence each.</param>
internal sealed record LearnerGraph(TimeVaryingGraph Schedule, NetworkMixing Mixing, bool IsOnClocks, IReadOnlyList<Plan> Plans, IReadOnlyList<string> Notes)
{
    private const string Untracked =
        "with messages, gradients are not tracked, so the regret of unlike nodes grows linearly; method.optimism: none shortens the steps";

    /// <summary>The graph of an experiment; null where it has none.</summary>
    public static LearnerGraph? Of(Experiment experiment, SetupOptions options)
    {
        LearnerOptions method = (LearnerOptions)experiment.Method;
        if (experiment.Graph.Specs.Count == 0) return null;
        bool isOnClocks = method.Pace == LearnerSchedule.Asynchronous;
        GraphFile[] files = Networks.Graphs(experiment);
        if (files[0].Rounds?.Laplacians.Any(round => round.Shares().Any(share => share.Weight < 0 || round.Degrees[share.To] > 1 + 1e-6)) == true)
            throw InputException.At(experiment.Source.Root.Place("graph"), "negative weights", "weights of at least 0: a learner must stay in its domain");
        OptimalRates? optimal = isOnClocks && experiment.Rates.Plan is not null ? new(experiment, options) : null;
        TimeVaryingGraph schedule = isOnClocks
            ? Networks.Rate(experiment, files, double.PositiveInfinity, optimal)
            : new([RatedGraph.Uniform(files[0].Graph, files[0].Graph.Edges.Length)], double.PositiveInfinity) { Rounds = files[0].Rounds };
        bool needsTracking = LearnerRules.NeedTracking(experiment);
        // Tracking would add up the errors of compressed messages.
        bool tracks = needsTracking && experiment.Messages is null;
        NetworkMixing mixing = method.Mixing switch
        {
            null when tracks => NetworkMixing.Tracked,
            Sharing.GradientTracking => NetworkMixing.Tracked,
            Sharing.CombineThenAdapt => NetworkMixing.CombineThenAdapt,
            _ => NetworkMixing.AdaptThenCombine,
        };
        string[] notes =
        [
            .. files[0].Notes, .. optimal?.Notes ?? [], .. SimulatedMachines.BiasNotes(experiment, files[0].Graph),
            .. needsTracking && !tracks ? [Untracked] : Array.Empty<string>(),
        ];
        return new(schedule, mixing, isOnClocks, optimal?.Plans ?? [], notes);
    }
}
