using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Who sees what of a node's data in a run, and what its privacy does not cover (docs/how-to/privacy.md has all modes).</summary>
internal static class Disclosure
{
    private const string Covered = "Covered by epsilon.", Open = "Not protected: these can reveal rows.";

    public static IEnumerable<ReportEntry> Table(Experiment e)
    {
        bool hasGraph = e.Graph.Specs.Count > 0, hasServer = e.Profile.HasServer && !hasGraph, isSecure = e.Exchange.Secure == true;
        string covered = e.HasSecretNoise ? Covered : "Covered by epsilon, but only in simulation: the seed gives the noise away.", ofNode = e.ProtectsRows && e.Method is not FedAvg { Protocol: not null } ? covered : Open, ofModel = e.Privacy is null ? Open : covered;
        if (hasGraph) yield return new("neighbours", "the vectors that a node sends", ofNode);
        if (hasServer) yield return new("the server", isSecure ? "the sum of each round's updates" : "each client's update", isSecure && !e.ProtectsRows ? "Single updates are hidden, but a sum can reveal rows." : ofNode);
        if (hasServer) yield return new("other clients", "the model of each round", e.Runtime.IsReal && !e.ProtectsRows ? "Any of their processes may host the server, or ask for its state." : ofModel);
        yield return new("the operator", "all rows", "This run read all data on one machine, to measure.");
        yield return new("readers of the model", "its numbers", NoPromise(e) is { } why ? $"Not protected: {why}." : ofModel);
        yield return new("readers of this report", "losses, accuracies and counts", "Not protected: they come from the rows without noise.");
    }

    /// <summary>What epsilon does not cover; <paramref name="fromRows"/> is a key whose default a learner took from the rows.</summary>
    public static IEnumerable<string> Notes(Experiment e, string? fromRows = null)
    {
        if (e.Privacy is null) yield break;
        if (NoPromise(e) is { } why) yield return why;
        else if (!e.Runtime.IsReal) yield return "epsilon covers the model, but not the losses and accuracies in the other files";
        if (e.Method is FedAvg { Protocol: not null }) yield return "the server adds the noise, and is trusted: epsilon covers its models, but not the updates that it receives or its checkpoints";
        if (e.HasSecretNoise && (fromRows ?? KeysFromRows.OfSteps(e)) is { } key)
            yield return $"step sizes are not derived from private rows, and assume features of about the size 1; set {key} for others";
        if (e.Scheduled?.Shape is not null) yield return "epsilon does not cover the shape of the step sizes; take it from a run on public rows";
        if (e.Clients.CountsRows) yield return "epsilon does not cover the numbers of rows behind clients.weights: they count as public";
        if (e is { Profile.IsOnline: true, Runtime.Kind: RuntimeSettings.Cluster }) yield return "every process of a cluster of learners reads all rows, to measure regret";
        if (e.Method is Dadao) yield return "dadao has no step size to average the noise out; a short run of ad-psgd with a small step-size usually ends closer";
    }

    /// <summary>Why the model of a run with privacy claims no ε; null where it does, and without privacy.</summary>
    private static string? NoPromise(Experiment e) =>
        e.Privacy is null ? null
        : e.Audit is not null ? "the model of an audit claims no epsilon"
        : !e.HasSecretNoise ? "privacy is simulated, so no model claims an epsilon; privacy.generator: system keeps the noise secret"
        : ModelStamp.NotCovered(e) is [_, ..] keys ? $"the model claims no epsilon: rows reach it without noise, by {WordList.Of(keys)}"
        : null;
}
