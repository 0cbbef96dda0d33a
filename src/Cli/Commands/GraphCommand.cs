using System.CommandLine;
using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip graph</c>.</summary>
internal static class GraphCommand
{
    private static readonly Option<string?> Rates = new("--rates")
    {
        Description = "uniform: the smallest rates that the proof allows; or an edge-list file with rates, or a plan. Default: the file's own rates, or 1 on every edge.",
        HelpName = "uniform|FILE",
    };

    private static readonly Option<string?> Svg = new("--svg") { Description = "Draw the graph; widths are rates.", HelpName = "FILE" };

    private static readonly Option<string?> Map = new("--map") { Description = "Draw its nodes at their places, if the file has some.", HelpName = "FILE" };

    private static readonly Option<string?> GraphMl = new("--graphml") { Description = "Write the graph with its rates and costs as GraphML.", HelpName = "FILE" };

    private static readonly Option<string?> Dot = new("--dot") { Description = "Write the graph for Graphviz.", HelpName = "FILE" };

    private static readonly Option<string?> Weights = new("--weights") { Description = "Write the weights of its rounds as a table, if it has rounds.", HelpName = "FILE" };

    public static Command Create()
    {
        Command command = new("graph", "Show the properties of a graph: spectrum, resistances, and the smallest proven rates.") { Options.Graph, Options.Seed, Rates, Svg, Map, GraphMl, Dot, Weights, Options.Json };
        foreach (Option<string?> option in Options.Reading.Concat(TimeOptions.All)) command.Add(option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        OutputFile? drawn = OutputFile.Of(parsed, Svg, FileMark.Picture), map = OutputFile.Of(parsed, Map, FileMark.Picture), graphMl = OutputFile.Of(parsed, GraphMl, FileMark.GraphMl), dot = OutputFile.Of(parsed, Dot, FileMark.Dot), weights = OutputFile.Of(parsed, Weights, FileMark.Weights);
        (GraphFile file, RatedGraph rated, GraphFacts facts, string svg, string places) = ProgressView.Watch("graph", "building the graph", (told, _) =>
        {
            GraphFile made = Options.Resolve(parsed);
            if (Options.Given(parsed, TimeOptions.All) is not null) made = TimeOptions.WithClearTimes(made);
            if (map is not null && made.Graph.Places.IsEmpty) throw InputException.At("--map", "a graph without places of its nodes", "a file with latitudes and longitudes, or with x and y");
            if (weights is not null && made.Rounds is null) throw InputException.At("--weights", "a graph without rounds", "rounds with given weights, such as base:16,1");
            told("setting the rates");
            RatedGraph own = Rate(made, parsed.GetValue(Rates));
            told("computing the spectrum");
            GraphFacts known = GraphFacts.Of(own, TimeOptions.Of(parsed, made)) with { Rounds = made.Rounds is { } rounds ? RoundFacts.Of(rounds) : null };
            told("drawing");
            return (made, own, known, drawn is null ? "" : GraphDrawing.Svg(own), map is null ? "" : GraphDrawing.Map(own));
        });
        Options.Tell(TimeOptions.NotesOf(parsed, file));
        drawn?.Write(svg);
        map?.Write(places);
        graphMl?.Write(GraphExport.GraphMl(rated, file.Costs));
        dot?.Write(GraphExport.Dot(rated, file.Costs));
        weights?.Write(GraphExport.Weights(file.Rounds!, file.Graph));
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? facts.ToJson() : facts.ToText());
        return ExitCode.Done;
    }

    private static RatedGraph Rate(GraphFile file, string? rates)
    {
        Graph graph = file.Graph;
        if (rates is null) return file.Rates is { } own ? new(graph, own) : RatedGraph.Uniform(graph, graph.Edges.Length);
        if (rates == "uniform") return UniformRates.Smallest(graph);
        if (!File.Exists(rates)) throw InputException.At("--rates", $"'{rates}', which is not a file", $"uniform, or a file with rates{Nearest.Hint(rates, ["uniform"])}");
        return Connectivity.Require(RateFile.Read(rates, graph), rates);
    }
}
