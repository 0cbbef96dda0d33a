using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Topology;

namespace Gossip.Experiments.Running;

/// <summary>From the sections <c>graph</c> and <c>rates</c> to a schedule of rated graphs.</summary>
internal static class Networks
{
    /// <summary>The number that was found for a node's name. Refuses nodes that the graph does not have.</summary>
    public static int Node(Graph graph, string name, int found, string place)
    {
        if (found >= 0 && found < graph.Nodes) return found;
        string known = graph.Names.IsEmpty ? $"0 to {graph.Nodes - 1}" : $"one of {string.Join(", ", graph.Names.Take(8))}{(graph.Nodes > 8 ? ", ..." : "")}";
        throw InputException.At(place, $"node {name}", $"{known}: the graph has {graph.Nodes} nodes{Nearest.Hint(name, graph.Names)}");
    }

    /// <summary>The experiment's graphs, with rates and costs where their files have some.</summary>
    public static GraphFile[] Graphs(Experiment experiment)
    {
        string place = experiment.Source.Root.Place("graph");
        GraphFile[] files = [.. experiment.Graph.Specs.Select(spec => GraphSpec.Resolve(spec, experiment.Seed, experiment.Folder, place, experiment.Graph.Reading, isPart: experiment.Graph.Specs.Count > 1))];
        return files.Length == 1 ? files : AlternatingGraphs.OnSameNodes(files, place);
    }

    /// <summary>Gives the graphs their rates, and refuses those with χ₁χ₂ above <paramref name="product"/>.</summary>
    public static TimeVaryingGraph Rate(Experiment experiment, GraphFile[] files, double product, OptimalRates? optimal)
    {
        RateSettings settings = experiment.Rates;
        string place = experiment.Source.Root.Place("edge-rates");
        double kappa = double.IsFinite(product) ? product : RateValidator.Kappa;
        Graph[] graphs = [.. files.Select(file => file.Graph)];
        RatedGraph[] rated = settings.Kind switch
        {
            RateSettings.Auto when files.All(file => file.Rates is not null) => [.. files.Select(file => new RatedGraph(file.Graph, file.Rates!.Value))],
            RateSettings.Auto or RateSettings.Uniform => UniformRates.Smallest(graphs, kappa),
            RateSettings.Optimal => optimal!.Of(files, kappa),
            string file => [FromFile(file, experiment, graphs, place)],
        };
        if (settings.TotalFor(graphs[0].Nodes) is { } total) rated = [.. rated.Select(g => g.Scale(total / g.TotalRate))];
        TimeVaryingGraph schedule = new(rated, experiment.Graph.Every ?? double.PositiveInfinity);
        RateValidator.RequireTimeToPass(schedule, place);
        if (experiment.Method is EventOptions accelerated && accelerated.Is(Traits.UsesBothChi)) RateValidator.RequireFastSwitching(schedule, experiment.Source.PlaceOf("graph.every"));
        if (experiment.Method is GossipOptions method && method.Is(Traits.NeedsConnected) && !schedule.IsConnected)
            throw InputException.At(experiment.Source.Root.Place("graph"), "disconnected graphs", $"connected graphs, which {method.Name} needs; dgd and gradient-tracking do not");
        if (experiment.Method is not GossipOptions { TakesGradients: false }) RateValidator.RequireRates(schedule, place);
        if (double.IsFinite(product)) RateValidator.Require(schedule, product, place);
        return schedule;
    }

    private static RatedGraph FromFile(string file, Experiment experiment, Graph[] graphs, string place)
    {
        if (graphs.Length > 1) throw InputException.At(place, $"one file for {graphs.Length} graphs", "uniform or optimal, for a time-varying graph");
        string path = experiment.Locate(file);
        if (!File.Exists(path))
            throw InputException.At(place, $"'{file}', which is not a file in {experiment.Folder}", $"{string.Join(", ", RateSettings.Words)}, or a file with rates{Nearest.Hint(file, RateSettings.Words)}");
        return RateFile.Read(path, graphs[0]);
    }
}
