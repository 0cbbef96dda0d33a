using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;

namespace Gossip.Experiments.Running;

/// <summary>
/// The defaults that no key declares, since the code works them out. A file that writes one out describes the same run.
/// Defaults that depend on the data, such as a step size, are not among them: they are unknown when a start is compared.
/// </summary>
internal static class ImpliedDefaults
{
    private static readonly Dictionary<string, Func<Experiment, string?>> s_byKey = new()
    {
        ["edge-rates"] = e => e.Rates.Kind is RateSettings.Auto or RateSettings.Uniform && !GraphHasRates(e) ? RateSettings.Uniform : null,
        ["nodes.overlap"] = e => Key.Text(e.OverlapsByDefault),
        ["nodes.speed-correction"] = e => Key.Text(e.CorrectsSpeedByDefault),
        // A folder of data can bring the penalty of a logistic loss.
        ["problem.l2"] = e => e.Problem.Loss is null or "logistic" ? null : "0",
        ["problem.hidden"] = _ => "128",
        ["problem.stream.batch"] = _ => "1",
        ["clients.distribution"] = e => MeasuresRoundTimes(e) ? null : "fixed",
        ["clients.lost-updates"] = e => MeasuresRoundTimes(e) ? null : "0",
        ["method.local.proximal"] = e => e.Profile.Local?.Correction is FedProx ? "0.1" : null,
        ["record.formats"] = _ => "csv",
        ["record.pictures"] = _ => "svg",
    };

    /// <summary>The keys that have such a default in some experiment.</summary>
    public static IEnumerable<string> Keys => s_byKey.Keys;

    /// <summary>The value that would be in effect without the key; null where there is no such default.</summary>
    public static string? Of(Experiment experiment, string key) => s_byKey.GetValueOrDefault(key)?.Invoke(experiment);

    /// <summary>The same part, marked as a default if it has that value.</summary>
    public static IdentityPart Mark(Experiment experiment, IdentityPart part) =>
        part.IsDefault || part.Value != Of(experiment, part.Key) ? part : part with { IsDefault = true };

    /// <summary>A stored identity with its defaults marked, which release 0.4.0 did not do.</summary>
    public static RunIdentity Mark(Experiment experiment, RunIdentity stored) =>
        new([.. stored.Parts.Select(part => Mark(experiment, part))], stored.Nodes);

    /// <summary>An asynchronous cluster measures its round times, unless a key describes them.</summary>
    private static bool MeasuresRoundTimes(Experiment experiment) =>
        experiment is { Runtime.IsReal: true, Profile.HasAsynchronousRounds: true };

    private static bool GraphHasRates(Experiment experiment) =>
        experiment.Graph.Specs.Count > 0 && Networks.Graphs(experiment).All(graph => graph.Rates is not null);
}
