using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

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

    /// <summary>
    /// The experiment's graphs, with rates and costs where their files have some. Rounds with given weights stay only for methods that go in step.
    /// Graphs that are connected only together become their union, unless the method takes them in turns.
    /// </summary>
    public static GraphFile[] Graphs(Experiment experiment)
    {
        string place = experiment.Source.Root.Place("graph");
        GraphFile[] files = RateUse.Noted(experiment, GraphDraws.Of(experiment, place));
        if (files.Length == 1 && MeasuredNetwork.IsNamedBy(experiment)) files = [MeasuredNetwork.Attach(experiment, files[0])];
        else if (experiment.Links is not { Ends: null, Columns: null })
            throw experiment.Refusal("links.latencies", "a table with a header, beside links.ends or links.columns; the graph's own file takes graph.ends and graph.columns");
        if (files is [var only]) return [only.Rounds is null || experiment.Profile.MixesInStep ? only : WithoutRounds(only, experiment)];
        files = AlternatingGraphs.OnSameNodes([.. files.Select(file => file.Rounds is null ? file : WithoutRounds(file, null) with { Rates = null, HasMeanRates = false })], place);
        if (experiment.Profile.IsInRounds && !experiment.Profile.Is(Traits.NeedsConnected) || files.All(file => file.Graph.IsConnected())) return files;
        if (experiment.Graph.LinkFailure is not null) throw experiment.Refusal("graph.link-failure", "no link-failure: the graphs of the schedule are connected only together");
        GraphFile union = AlternatingGraphs.Mean(files);
        return [union with { Notes = [.. union.Notes, $"the graphs of the schedule are connected only together: {experiment.Method.Name} uses their union{(RateUse.HasRates(experiment) ? " with mean rates" : "")}, and graph.every has no effect"] }];
    }

    /// <summary>Gives the graphs their rates, and refuses those with χ₁χ₂ above <paramref name="product"/>.</summary>
    public static TimeVaryingGraph Rate(Experiment experiment, GraphFile[] files, double product, OptimalRates? optimal)
    {
        RateSettings settings = experiment.Rates;
        string place = experiment.Source.Root.Place("edge-rates");
        double kappa = double.IsFinite(product) ? product : RateValidator.Kappa;
        Graph[] graphs = [.. files.Select(file => file.Graph)];
        if (files[0].Rounds is not null && settings != new RateSettings())
            throw experiment.Refusal("edge-rates", $"no edge-rates: {experiment.Method.Name} uses the given weights of {graphs[0].Name}");
        RatedGraph[] rated = settings.Kind switch
        {
            RateSettings.Auto when files is [{ HasMeanRates: true, Rates: { } mean }] => [RateValidator.Smallest(new(graphs[0], mean), kappa)],
            RateSettings.Auto when files.All(file => file.Rates is not null) => [.. files.Select(file => new RatedGraph(file.Graph, file.Rates!.Value))],
            RateSettings.Auto or RateSettings.Uniform => Uniform(experiment, graphs, kappa),
            RateSettings.Optimal => optimal!.Of(files, kappa),
            string file => [FromFile(file, experiment, graphs, place)],
        };
        if (settings.TotalFor(graphs[0].Nodes) is { } total) rated = [.. rated.Select(g => g.Scale(total / g.TotalRate))];
        TimeVaryingGraph schedule = new(rated, files.Length < experiment.Graph.Specs.Count ? double.PositiveInfinity : experiment.Graph.Every ?? double.PositiveInfinity) { Rounds = files[0].Rounds };
        if (experiment.Graph.LinkFailure > 0) schedule = GraphDraws.WithFailures(experiment, schedule, product);
        RateValidator.RequireTimeToPass(schedule, place);
        if (experiment.Profile.TakesGradients) RateValidator.RequireRates(schedule, place);
        if (double.IsFinite(product)) RateValidator.Require(schedule, product, place);
        return schedule;
    }

    /// <summary>What the user should know of the rates, a sentence each.</summary>
    public static IEnumerable<string> Notes(TimeVaryingGraph schedule) => schedule.IsBounded
        ? ["chi1 and chi2 are upper bounds, since exact values would take long on this graph: the rates are safe, but higher than needed"]
        : [];

    /// <summary>
    /// Equal rates. A simulation on a large graph takes them from bounds, unless only the exact values admit a given total.
    /// </summary>
    private static RatedGraph[] Uniform(Experiment experiment, Graph[] graphs, double kappa)
    {
        bool mayBound = experiment is { Profile.IsOnGraph: true, Runtime.IsReal: false };
        RatedGraph[]? bounded = mayBound ? UniformRates.ByBounds(graphs, kappa) : null;
        bool isTooLow = double.IsFinite(experiment.LargestChiProduct) && experiment.Rates.TotalFor(graphs[0].Nodes) < bounded?[0].TotalRate;
        return bounded is null || isTooLow ? UniformRates.Smallest(graphs, kappa) : bounded;
    }

    private static GraphFile WithoutRounds(GraphFile file, Experiment? experiment) => file with
    {
        Rounds = null,
        Notes = [.. file.Notes, $"{file.Graph.Name} has rounds with given weights: " + experiment switch
        {
            null => "a schedule uses only their union",
            { Profile.HasServer: true } => "servers use their union with Metropolis weights",
            _ when !RateUse.HasRates(experiment) => $"{experiment.Method.Name} does not use these weights",
            _ => $"{experiment.Method.Name} has clocks, and uses their union with mean rates unless edge-rates says otherwise",
        }],
    };

    private static RatedGraph FromFile(string file, Experiment experiment, Graph[] graphs, string place)
    {
        if (graphs.Length > 1) throw InputException.At(place, $"one file for {graphs.Length} graphs", "uniform or optimal, for a time-varying graph");
        string path = experiment.Locate(file);
        if (!File.Exists(path))
            throw InputException.At(place, $"'{file}', which is not a file in {experiment.Folder}", $"{string.Join(", ", RateSettings.Words)}, or a file with rates{Nearest.Hint(file, RateSettings.Words)}");
        return RateFile.Read(path, graphs[0]);
    }
}
