using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Runs.Support;

/// <summary>
/// The defaults of an asynchronous server in real time: round times are measured, and weights are estimated. With the defaults of a
/// simulation, all clients would take equally long, and so keep the pace of the slowest. In any runtime, latest models
/// take no momentum with privacy, because it would amplify the noise.
/// </summary>
internal static class AsynchronousDefaults
{
    private const string Times = "clients.round-times";
    private const string Weights = "method.aggregation-weights";
    private const string Estimated = "estimated";

    /// <summary>The keys that the experiment's file leaves open; none where the file gives times, or needs them in advance.</summary>
    public static IEnumerable<Change> Of(Experiment experiment)
    {
        if (experiment is { Profile.KeepsLatestModels: true, Privacy: not null } && !experiment.Source.Has("method.momentum"))
            yield return experiment.Source.Default("method.momentum", 0);
        if (experiment is not { Runtime.IsReal: true, Profile.HasAsynchronousRounds: true, Graph.Specs.Count: 0 })
            yield break;
        Document file = experiment.Source;
        // latest models count by clients.weights alone, whatever the times are
        bool needsWeights = !experiment.Profile.KeepsLatestModels;
        bool hasWeights = needsWeights && file.Root.Child("method").Has("aggregation-weights");
        bool measures = !file.Root.Child("clients").Has("round-times") && !NeedsKnownTimes(experiment, hasWeights);
        if (measures)
            yield return file.Default(Times, ClientSettings.Measured);
        if (needsWeights && !hasWeights && (measures || experiment.Clients.IsMeasured))
            yield return file.Default(Weights, Estimated);
    }

    /// <summary>Privacy plans its noise for a number of updates, and an aggregator has no weights that could make up for speed.</summary>
    private static bool NeedsKnownTimes(Experiment experiment, bool hasWeights) =>
        experiment.Clients is not { Law: null, LostUpdates: null, Reweighting: null }
        || experiment.Nodes.Attack?.Slowness > 1
        || experiment.Privacy is not null
        || experiment.Profile.Aggregator is not null
        || (hasWeights && experiment.Method is ServerOptions { Weights: UnbiasedWeights or GivenWeights });
}
