using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Rounds;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Runs.Inputs;

/// <summary>Whether a run uses the rates in a graph's file. The file's reader cannot know that, since it depends on the method.</summary>
internal static class RateUse
{
    /// <summary>Whether the rates of the edges matter to the method.</summary>
    public static bool HasRates(Experiment experiment) => experiment.Profile.UsesRates && (!experiment.Serves || IsPaced(experiment));

    /// <summary>
    /// Whether a service sends at the ticks of Poisson clocks. A run's folder lists the defaults too, so only other values count.
    /// </summary>
    public static bool IsPaced(Experiment experiment) => experiment.Rates != new RateSettings() || experiment.Cluster.HasTimeScale;

    /// <summary>The files, with a note on unused rates in the place of the reader's note that it has read them.</summary>
    public static GraphFile[] Noted(Experiment experiment, GraphFile[] files)
    {
        if (files is [var only] && RateFile.Doubt(experiment.Locate(experiment.Rates.Kind), only.Graph) is { } doubt)
            files = [only with { Notes = [.. only.Notes, doubt] }];
        string? reason =
            !HasRates(experiment) ? $"{experiment.Method.Name} takes no rates{Cure(experiment)}"
            : experiment.Rates.Kind != RateSettings.Auto ? "edge-rates replaces them"
            : files.Any(file => file.Rates is null || (file.HasMeanRates && files.Length > 1)) ? "another graph of the schedule has none"
            : null;
        return reason is null
            ? files
            : [.. files.Select(file => file is { Rates: not null, HasMeanRates: false } ? Noted(file, reason) : file)];
    }

    private static GraphFile Noted(GraphFile file, string reason)
    {
        string claim = $"{file.Graph.Name}: {LinkNumbers.ReadAs(LinkWeight.Rate)}";
        return file with
        {
            Notes = [.. file.Notes.Except([claim]), $"{file.Graph.Name}: its rates or weights are not used, since {reason}"],
        };
    }

    private static string Cure(Experiment experiment) =>
        experiment.Profile.MixesInStep && !experiment.Serves && experiment.Method is not (AllReduceGd or AllReduceNesterov)
            ? "; it mixes with Metropolis weights, or with those of a table with the header round,i,j,w"
            : "";
}
