using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Inputs;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip design</c> is asked.</summary>
/// <param name="Problem">Candidates and limits.</param>
/// <param name="Source">What the times of exchanges come from, in words; empty where all are alike.</param>
/// <param name="Notes">What was done with the files.</param>
internal sealed record DesignQuestion(DesignProblem Problem, string Source, IReadOnlyList<string> Notes)
{
    public static readonly Option<string?> Among = new("--candidates")
    {
        Description = "What can be built: the links of GRAPH, or all pairs of its nodes. Default: its links if there is a choice among them, or if only they have times.",
        HelpName = "links|pairs",
    };

    /// <summary>The milliseconds of a gradient, where they were given or measured.</summary>
    public double? Gradient { get; init; }

    /// <summary>Whether some times of the candidates are defaults, or estimates from distances.</summary>
    public bool HasAssumedTimes { get; init; }

    /// <summary>Predicts the seconds of networks.</summary>
    public PlanTiming Timing => PlanTimings.OfEqualNodes(Problem.Nodes, Gradient);

    private static bool HasMeasuredTimes(GraphFile file) =>
        !file.HasAssumedTimes && file.Weight != LinkWeight.Length && (file.Times ?? file.Latencies)?.Any(double.IsNaN) == false;

    /// <summary>From a number of nodes, a generator or a file, and the options.</summary>
    public static DesignQuestion Of(ParseResult parsed, string spec)
    {
        GraphFile file =
            !int.TryParse(spec, NumberStyles.None, CultureInfo.InvariantCulture, out int n)
            ? TimeOptions.WithClearTimes(Options.Resolve(parsed, spec, isPart: true))
            : n is >= 2 and <= 100_000 ? new(new(n, [], $"{n} nodes"), null, null) : throw InputException.At("GRAPH", spec, "2 to 100000 nodes");
        Graph graph = file.Graph;
        ExchangeTimes model = TimeOptions.Of(parsed);
        if (graph.Edges.IsEmpty && graph.Places is [{ IsOnEarth: false }, ..]) model = model with { Distance = model.Distance ?? 1 };
        bool hasPlaces = !model.PlacesOf(graph).IsEmpty;
        string? among = Options.Word(parsed, Among);
        if (!graph.Edges.IsEmpty && !hasPlaces && among is null) Connectivity.Require(graph, graph.Name, "links that connect all nodes, --part largest, or a header x,y above places");
        GraphFile? built = parsed.GetValue(DesignLimits.Keep) is { } path
            ? GraphFile.Read(path, new(), isPart: true)
            : null;
        ImmutableArray<Edge> kept = built is null ? [] : [.. built.Graph.Edges.Select(link => Edge.Between(Node(link.I), Node(link.J)))];
        List<string> notes = [.. file.Notes.Union(built?.Notes ?? [])];

        (ImmutableArray<double> times, string source) = model.Read(file);
        // measurements of all pairs leave nothing to estimate
        bool isMeasured = graph.Edges.Length == (long)graph.Nodes * (graph.Nodes - 1) / 2 && file.IsMeasured;
        bool isRemoving = parsed.GetValue(DesignLimits.Remove) is not null;
        bool hasChoice = parsed.GetValue(DesignLimits.Add) is not null ? built is not null && graph.Edges.Except(kept).Any()
            : parsed.GetValue(DesignLimits.Price) is not null && file.Prices is not null || (Options.Whole(parsed, DesignLimits.Links) ?? 2 * graph.Nodes) < graph.Edges.Length;
        if (among == "links" || among is null && !graph.Edges.IsEmpty && (isRemoving || hasChoice || isMeasured || !hasPlaces && (file.Times ?? file.Prices) is not null))
        {
            if (graph.Edges.IsEmpty) throw InputException.At(Among.Name, "links, but GRAPH has none", "pairs");
            TimeOptions.RefuseIdle(parsed, source, other => other.Of(file).SequenceEqual(times));
            return new(
                DesignLimits.Of(parsed, Listed(), isRemoving ? graph.Edges : kept, kept),
                source,
                [.. notes.Union(TimeOptions.NotesOf(parsed, file))]
            )
            {
                Gradient = model.Gradient ?? file.Gradient,
                HasAssumedTimes = !HasMeasuredTimes(file) || built is { Times: not null, HasAssumedTimes: true },
            };
        }

        if (graph.Places.Any(place => place is { IsKnown: true, IsOnEarth: false }) && !hasPlaces) notes.Add($"{graph.Name}: x and y do not count as distances; --distance says what a unit of them adds");
        bool isOfLinks = (file.Times ?? file.Latencies ?? file.Lengths) is not null || !hasPlaces;
        if (source != "" && !graph.Edges.IsEmpty && (isOfLinks || file.Bandwidths is not null)) notes.Add($"{graph.Name}: {(isOfLinks ? source : "the bandwidths of the links")} are not used, since other pairs have no such numbers{(parsed.GetValue(DesignLimits.Add) is null ? "; '--candidates links' uses them" : "")}");
        if (built?.Times is not null) notes.Add($"{built.Graph.Name}: its times are not used: all pairs get theirs by one rule");
        if (parsed.GetValue(DesignLimits.Price) is not null && hasPlaces && graph.Places.Count(place => !place.IsKnown) is > 0 and var unknown)
            throw InputException.At(DesignLimits.Price.Name, $"{unknown} nodes without a place", "a place for every node: a link's price is its length");
        if (hasPlaces && Enumerable.Range(0, graph.Nodes).FirstOrDefault(node => !graph.Places[node].IsKnown && graph.Degree(node) == 0, -1) is >= 0 and var lost)
            throw InputException.At(graph.Name, $"node {graph.NameOf(lost)} without a place and without links", "a place for it, or --part largest");
        TimeOptions.RefuseIdle(parsed, "", other => other.Exchange == model.Exchange && (!hasPlaces || other.Distance == model.Distance));
        return new(
            DesignLimits.Of(parsed, new(graph, model), graph.Edges.IsEmpty ? kept : graph.Edges, kept),
            hasPlaces ? model.Read(new(new(graph.Nodes, []) { Places = graph.Places }, null, null)).Source : "",
            notes
        )
        {
            Gradient = model.Gradient,
            HasAssumedTimes = true,
        };

        int Node(int other) => graph.Find(built.Graph.NameOf(other)) is >= 0 and var found ? found
            : throw InputException.At(built.Graph.Name, $"node {built.Graph.NameOf(other)}", $"a node of {graph.Name}{Nearest.Hint(built.Graph.NameOf(other), graph.Names)}");

        // links that stay have their own times, and need not be in the list if these are known
        Candidates Listed()
        {
            Graph all = new(graph.Nodes, graph.Edges.Union(kept), graph.Name) { Names = graph.Names, Places = graph.Places };
            ImmutableArray<double> others = built?.Times is not null ? model.Of(built) : file.Times is null && (hasPlaces || source == "") ? [.. kept.Select(new Candidates(graph, model).Time)] : default;
            return new(all, [.. all.Edges.Select(link => graph.IndexOf(link.I, link.J) is >= 0 and var e && (built?.Times is null || !kept.Contains(link)) ? times[e] : !others.IsDefault ? others[kept.IndexOf(link)]
                : throw InputException.At(built!.Graph.Name, $"no time of the link {graph.NameOf(link.I)} - {graph.NameOf(link.J)}", $"a column time, or that link in {graph.Name}"))],
                file.Prices is { } prices ? [.. all.Edges.Select(link => graph.IndexOf(link.I, link.J) is >= 0 and var e ? prices[e] : 0)] : default);
        }
    }
}
