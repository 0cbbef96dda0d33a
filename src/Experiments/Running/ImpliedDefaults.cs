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
    /// <summary>The value that would be in effect without the key; null where there is no such default.</summary>
    public static string? Of(Experiment experiment, string key) =>
        key switch
        {
            "edge-rates" when experiment.Rates.Kind == RateSettings.Uniform && !GraphHasRates(experiment) => RateSettings.Uniform,
            "nodes.overlap" => Key.Text(experiment.OverlapsByDefault),
            "nodes.speed-correction" => Key.Text(experiment.CorrectsSpeedByDefault),
            // A folder of data can bring the penalty of a logistic loss.
            "problem.l2" when experiment.Problem.Loss is not (null or "logistic") => "0",
            "problem.hidden" => "128",
            "problem.stream.batch" => "1",
            // Either key ends the measured round times of an asynchronous cluster.
            "clients.distribution"
            or "clients.lost-updates" when experiment is { Runtime.IsReal: true, Profile.HasAsynchronousRounds: true } => null,
            "clients.distribution" => "fixed",
            "clients.lost-updates" => "0",
            "method.local.proximal" when experiment.Profile.Local?.Correction is FedProx => "0.1",
            "record.formats" => "csv",
            "record.pictures" => "svg",
            _ => null,
        };

    private static bool GraphHasRates(Experiment experiment) =>
        experiment.Graph.Specs.Count > 0 && Networks.Graphs(experiment).All(graph => graph.Rates is not null);
}
