using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;

namespace Gossip.Runs.Support;

/// <summary>Refuses keys that have no effect beside the other keys of an experiment, where no declaration of a key can say so.</summary>
internal static class IdleKeys
{
    public const string NoEffect = "no such value, since it has no effect";

    public static void Refuse(Experiment experiment)
    {
        if ((experiment.Problem.Program ?? experiment.Problem.Stream?.Program) is not null)
            return;
        foreach ((string key, string reason) in Of(experiment))
            experiment.Source.Refuse(key, $"{NoEffect}: {reason}");
    }

    private static IEnumerable<(string Key, string Reason)> Of(Experiment experiment)
    {
        if (experiment is { Method: EventOptions { Name: "ad-psgd" or "a2cid2" }, Start.Kind: StartSettings.Gradient })
            yield return ("start.kind", "this method cannot start with a gradient");
        if (experiment.Problem is { Split: not null, Data: { } data } && HasFilePerNode(experiment.Locate(data)))
            yield return ("problem.split", "each node has its own file");
        if (experiment is { Problem.Stream.IsSynthetic: true, Record.Comparators: > 0 })
            yield return ("record.comparators", "the best points of synthetic losses are known");
        if (experiment is not { Method: LearnerOptions learner, Graph.Specs.Count: 0, Problem.Stream: { } stream })
            yield break;
        if (experiment.Record.Events)
            yield return ("record.events", "a single learner has no clock");
        if (stream.IsSynthetic && experiment.Record.Predictions == true)
            yield return ("record.predictions", "a synthetic stream has no predictions");
        if (learner.Optimism == Expectation.Hint && !stream.IsLive)
            yield return ("method.optimism", "only live streams have hints");
    }

    private static bool HasFilePerNode(string data) => Directory.Exists(data) || Path.GetFileName(data).AsSpan().ContainsAny('*', '?');
}
