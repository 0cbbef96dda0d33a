using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Experiments.Features.Privacy;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Trust;

/// <summary>Who sees what of a node's data in a run, and what its privacy does not cover (docs/how-to/privacy.md has all modes).</summary>
internal static class Disclosure
{
    private const string Covered = "Covered by epsilon.", Open = "Not protected: these can reveal rows.";

    public static IEnumerable<ReportEntry> Table(Experiment e, FeatureMap? features)
    {
        bool hasGraph = e.Graph.Specs.Count > 0, hasServer = e.Profile.HasServer && !hasGraph, isSecure = e.Exchange.Secure == true;
        string covered = e.HasSecretNoise ? Covered : "Covered by epsilon, but only in simulation: the seed gives the noise away.", ofNode = e.ProtectsRows && e.Method is not FedAvg { Protocol: not null } ? covered : Open, ofModel = e.Privacy is null ? Open : covered;
        if (hasGraph) yield return new("neighbours", "the vectors that a node sends", ofNode);
        if (hasServer) yield return new("the server", isSecure ? "the sum of each round's updates" : "each client's update", isSecure && !e.ProtectsRows ? "Single updates are hidden, but a sum can reveal rows." : ofNode);
        if (hasServer) yield return new("other clients", "the model of each round", e.Runtime.IsReal && !e.ProtectsRows ? "Any of their processes may host the server, or ask for its state." : ofModel);
        yield return new("the operator", "all rows", "This run read all data on one machine, to measure.");
        yield return new("readers of the model", "its numbers", ofModel + (e.Privacy is not null && Statistics(e) is [_, ..] keys ? $" The statistics of {string.Join(" and ", keys)} are not." : ""));
        if (e.Privacy is not null && NamesFromRows.Of(e, features).Text is { } names) yield return new("readers of the model", names, "Not protected: the model lists all, even one that a single row has.");
        yield return new("readers of this report", "losses, accuracies and counts", "Not protected: they come from the rows without noise.");
    }

    /// <summary>What epsilon does not cover; <paramref name="fromRows"/> is a key whose default a learner took from the rows.</summary>
    public static IEnumerable<string> Notes(Experiment e, FeatureMap? features, string? fromRows = null)
    {
        if (e.Privacy is null) yield break;
        if (!e.HasSecretNoise) yield return "privacy is simulated: the seed gives the noise away; set privacy.generator: system before you share a model";
        else if (!e.Runtime.IsReal && e.Audit is null) yield return "epsilon covers the model, but not the losses and accuracies that this run prints and stores";
        if (e.Method is FedAvg { Protocol: not null }) yield return "the server adds the noise, and is trusted: epsilon covers its models, but not the updates that it receives or its checkpoints";
        if (e.Audit is not null) yield return "the audit trains anew, with secret noise; it says nothing of an earlier model whose noise came from the seed";
        if (KeysFromRows.OfEnd(e) is { } end) yield return $"{end} is measured on the rows, so epsilon does not cover when the run ends";
        if ((fromRows ?? KeysFromRows.OfSteps(e)) is { } key)
            yield return e.HasSecretNoise ? $"step sizes are not derived from private rows, and assume features of about the size 1; set {key} for others"
                : $"step sizes are derived from the rows, which epsilon does not cover; set {key}";
        if (e.Scheduled?.Shape is not null) yield return "epsilon does not cover the shape of the step sizes; take it from a run on public rows";
        if (Statistics(e) is [_, ..] keys) yield return $"epsilon does not cover the statistics of all rows behind {string.Join(" and ", keys)}{(e.Problem.Standardise ? "; problem.means and problem.deviations take public numbers" : "")}";
        foreach (string note in NamesFromRows.Of(e, features).Notes) yield return note;
        if (e.Clients.CountsRows) yield return "epsilon does not cover the numbers of rows behind clients.weights: they count as public";
        if (e is { Profile.IsOnline: true, Runtime.Kind: Settings.RuntimeSettings.Cluster }) yield return "every process of a cluster of learners reads all rows, to measure regret";
        if (e.Method is Dadao) yield return "dadao has no step size to average the noise out; a short run of ad-psgd with a small step-size usually ends closer";
    }

    private static string[] Statistics(Experiment e) => [.. ExactStatistics.Keys(e)];
}
