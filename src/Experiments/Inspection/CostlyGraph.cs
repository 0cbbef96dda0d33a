using System.Globalization;
using Gossip.Experiments.Settings;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Experiments.Inspection;

/// <summary>Compares the graph of a first experiment with the exponential graph of as many nodes.</summary>
internal static class CostlyGraph
{
    /// <summary>So many times the exchanges are worth a note.</summary>
    private const double LeastRatio = 3;

    /// <summary>A note if the method needs far more exchanges on its graph, to which it gives equal rates; else null.</summary>
    public static string? Note(Experiment experiment)
    {
        if (!experiment.Profile.IsOnGraph || !double.IsFinite(experiment.LargestChiProduct) || experiment.Rates != new RateSettings())
            return null;
        if (Networks.Graphs(experiment) is not [{ Rates: null, Graph: var graph }])
            return null;
        string usual = $"exponential:{graph.Nodes}";
        Graph exponential = GraphSpec.Resolve(usual, experiment.Seed, experiment.Folder, "--network", experiment.Graph.Reading).Graph;
        double ratio = ExchangesOf(graph) / ExchangesOf(exponential);
        return ratio >= LeastRatio
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{graph.Name} needs about {ratio:0} times the exchanges of {usual}; take that network if any two nodes can be linked"
            )
            : null;
    }

    /// <summary>The exchanges in a unit of time.</summary>
    private static double ExchangesOf(Graph graph) =>
        (UniformRates.ByBounds([graph], RateValidator.Kappa) ?? UniformRates.Smallest([graph]))[0].TotalRate;
}
