using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Experiments.Running;

/// <summary>
/// The defaults that no key declares, since the code works them out. A file that writes one out describes the same run.
/// Defaults that are computed from the rows, such as a step size, are not among them: they are unknown when a start is compared.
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
            "problem.l2" when !HasProblemFacts(experiment) => "0",
            "problem.hidden" => "128",
            "problem.stream.batch" => "1",
            "clients.distribution" => "fixed",
            "clients.lost-updates" => "0",
            "method.local.proximal" when experiment.Profile.Local?.Correction is FedProx => "0.1",
            "record.formats" => "csv",
            "record.pictures" => "svg",
            _ => null,
        };

    private static bool GraphHasRates(Experiment experiment) =>
        experiment.Graph.Specs.Count > 0 && Networks.Graphs(experiment).All(graph => graph.Rates is not null);

    /// <summary>A folder of data can bring its own penalty.</summary>
    private static bool HasProblemFacts(Experiment experiment)
    {
        string data = experiment.Locate(experiment.Problem.Data ?? "");
        return new[] { data, Path.GetDirectoryName(data) ?? "" }.Any(folder => File.Exists(Path.Combine(folder, ProblemFacts.FileName)));
    }
}
