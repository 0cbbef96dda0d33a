using Gossip.Experiments.Config.Yaml;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Yaml;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;

namespace Gossip.Experiments.Support;

/// <summary>
/// Keys that the first release accepted although they had no effect. Files that have them still run: the key is ignored, with a note.
/// Every other key without effect is refused.
/// </summary>
internal static class IgnoredKeys
{
    private const string Unused = "does not use it here";
    private const string Averaging = "averages vectors";
    private const string NoGradients = "computes no gradients";
    private const string OfFiles = "streams of a file's rows";
    private const string OfRows = "streams of rows";
    private const string Quadratic = "with loss: quadratic";

    /// <summary>Refusals that become notes: the keys, a part of the refusal's text, and the reason that the note gives.</summary>
    private static readonly (string[] Keys, string Refusal, string Reason)[] s_refused =
    [
        (["problem.split"], "a single learner", "a single learner reads all rows"),
        (["problem.split"], "with client-column", "problem.client-column assigns the rows"),
        (["problem.split", "problem.target"], OfFiles, "this stream has no file"),
        (["problem.scale", "problem.standardise", "problem.bias"], OfRows, "a synthetic stream has no rows"),
        (
            ["problem.split", "problem.target", "problem.classes", "problem.l2", "problem.scale", "problem.standardise", "problem.bias"],
            Quadratic,
            "a quadratic has no rows"
        ),
        (["problem.split.alpha"], " as well", "only the splits dirichlet and quantity use it"),
        (["problem.classes"], "belongs to softmax", "only softmax and networks use it"),
        (["problem.batch"], "method.local.batch replaces it", "method.local.batch replaces it"),
        (["problem.batch", "problem.mu", "problem.l"], Averaging, "this method averages vectors, without an objective"),
        (["problem.stream.classes"], "loss: softmax as well", "only softmax uses it"),
        (["method.curvature"], "a constant step", "a constant step does not depend on the curvature"),
        (["method.diameter", "method.gradient-bound", "method.smoothness"], Unused, "the steps of this method do not depend on it"),
        (["method.deviation"], "does not use prediction errors", "the steps of this method do not depend on it"),
        (["method.server-step-size"], "the diameter determines", "the diameter determines the steps"),
        (["nodes.speed", "nodes.gradient-times", "nodes.downtime"], NoGradients, "this method computes no gradients"),
        (["nodes.gradient-times"], "method: one of", "only methods in rounds wait for gradients"),
        (["nodes.downtime.mean-duration"], "fraction as well", "without nodes.downtime.fraction, no node is ever down"),
        (["record.optimum"], "an online learner", "an online learner is measured by its regret"),
    ];

    /// <summary>The first key of an experiment that is to be ignored; null if there is none.</summary>
    public static IgnoredKey? Find(Experiment experiment)
    {
        // The first release had no programs of the user's.
        if ((experiment.Problem.Program ?? experiment.Problem.Stream?.Program) is not null)
            return null;
        Document file = experiment.Source;
        if (experiment.Method is EventOptions { Name: "ad-psgd" or "a2cid2" } && experiment.Start.Kind == StartSettings.Gradient)
            return new("start.kind", "this method cannot start with a gradient");
        foreach ((string[] keys, string refusal, string reason) in s_refused)
        {
            if (keys.FirstOrDefault(key => file.Refuses(key, refusal)) is { } key)
                return new(key, reason) { Along = Dependents(key) };
        }
        // Kinds that have a parameter have given it their own name by now.
        if (experiment.Problem.Stream is { IsSynthetic: true } && file.Root.Child("problem").Child("stream").Has("par"))
            return new("problem.stream.par", "this kind of stream has no parameter");
        if (experiment.Problem is { Split: not null, Data: { } data } && HasFilePerNode(experiment.Locate(data)))
            return new("problem.split", "each node has its own file");
        if (file.IsResolvedByFirstRelease && OfStoredRun(experiment) is { } stored && file.IsFromFile(stored.Path))
            return stored;
        return experiment is { Method: LearnerOptions, Graph.Specs.Count: 0, Problem.Stream: { } stream }
            ? OfSingleLearner(experiment, stream)
            : OfLearners(experiment);
    }

    /// <summary>Keys that have an effect now, but had none in the first release, which stored this run.</summary>
    private static IgnoredKey? OfStoredRun(Experiment experiment)
    {
        const string AsTheyCame = "the release that wrote this file took live lines as they came";
        return experiment switch
        {
            { Problem: { Stream.IsLive: true, Standardise: true } } => new("problem.standardise", AsTheyCame),
            { Problem: { Stream.IsLive: true, Bias: true } } => new("problem.bias", AsTheyCame),
            { Problem: { Stream.IsLive: true, Scale: not 1 } } => new("problem.scale", AsTheyCame),
            { Method: not GossipOptions, Record.State: false } => new(
                "record.state",
                "the release that wrote this file always saved the state"
            ),
            _ => null,
        };
    }

    private static IgnoredKey? OfSingleLearner(Experiment experiment, StreamSettings stream)
    {
        if (experiment.Record.Events)
            return new("record.events", "a single learner has no clock");
        if (stream.IsSynthetic && experiment.Record.Predictions == true)
            return new("record.predictions", "a synthetic stream has no predictions");
        bool expectsHints =
            experiment.Method is LearnerOptions { Optimism: Expectation.Hint } && !experiment.Source.Refuses("method.optimism", "");
        if (expectsHints && !stream.IsLive)
            return new("method.optimism", "only live streams have hints, so the learner expects nothing") { Instead = "none" };
        return OfLearners(experiment);
    }

    private static IgnoredKey? OfLearners(Experiment experiment) =>
        experiment is { Problem.Stream.IsSynthetic: true, Record.Comparators: > 0 }
            ? new("record.comparators", "the best points of synthetic losses are known")
            : null;

    /// <summary>Keys that mean nothing once the given key is ignored.</summary>
    private static string[] Dependents(string key) =>
        key switch
        {
            "method.curvature" => ["method.strong-convexity"],
            "nodes.gradient-times" => ["nodes.sigma"],
            _ => [],
        };

    private static bool HasFilePerNode(string data) => Directory.Exists(data) || Path.GetFileName(data).AsSpan().ContainsAny('*', '?');
}
