using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Topology.Files;

namespace Gossip.Topology;

/// <summary>
/// A graph from a file of any format in <see cref="Files"/>, with what the file says of its edges. All of that goes by edge number, and is null
/// where the file has no such numbers.
/// </summary>
/// <param name="Graph">The graph.</param>
/// <param name="Rates">Exchanges per unit of time.</param>
/// <param name="Costs">What an exchange costs.</param>
public sealed record GraphFile(Graph Graph, ImmutableArray<double>? Rates, ImmutableArray<double>? Costs)
{
    /// <summary>What an edge takes until it is part of a graph.</summary>
    internal const int NumbersEach = 8;

    /// <summary>The comment by which a design says that its times are no measurements.</summary>
    internal const string AssumedTimes = "# assumed times, not measured ones";

    /// <summary>Refuses more links than there is room for.</summary>
    internal static void RequireRoom(long links, string place)
    {
        long most = Capacity.Numbers / NumbersEach;
        if (links > most)
            throw InputException.At(
                place,
                FormattableString.Invariant($"{links:N0} links or more"),
                FormattableString.Invariant($"at most {most:N0}, the limit of this machine's memory; take fewer nodes, or a sparser graph")
            );
    }

    /// <summary>What exchanges take, in milliseconds unless there is a <see cref="Gradient"/>: the times or costs that are given for the links. See <see cref="ExchangeTimes"/>.</summary>
    public ImmutableArray<double>? Times { get; init; }

    /// <summary>Where the file measures its times in gradients: the milliseconds of one.</summary>
    public double? Gradient { get; init; }

    /// <summary>What the user said that the numbers at the links are.</summary>
    internal LinkWeight? Weight { get; init; }

    /// <summary>What it costs to have the links.</summary>
    public ImmutableArray<double>? Prices { get; init; }

    /// <summary>What the file says that messages take, in milliseconds; NaN where it does not.</summary>
    internal ImmutableArray<double>? Latencies { get; init; }

    /// <summary>How long links are, in kilometres; likewise.</summary>
    internal ImmutableArray<double>? Lengths { get; init; }

    /// <summary>What the links carry: bits per second with <see cref="HasBandwidthUnit"/>, and else only proportions; NaN where the file does not say.</summary>
    internal ImmutableArray<double>? Bandwidths { get; init; }

    /// <summary>Whether <see cref="Times"/> only repeats the costs.</summary>
    internal bool TimesAreCosts { get; init; }

    /// <summary>Costs are no round trips, unless the file gives them a unit, as a design does.</summary>
    internal bool HasRoundTrips => Times is not null && (!TimesAreCosts || Gradient is not null);

    /// <summary>Whether some link has a latency, a round trip or a bandwidth.</summary>
    internal bool IsMeasured => LinkTimes.MeasuredColumns(this).Length > 0;

    /// <summary>Whether some time of a link is a stand-in: for a blank, or in a design without measurements.</summary>
    internal bool HasAssumedTimes { get; init; }

    /// <summary>Numbers that may be measurements, and are not used; null for none.</summary>
    internal UnreadNumbers? Unread { get; init; }

    /// <summary>The measurements of these edges from another file; null for none.</summary>
    internal GraphFile? Table { get; init; }

    /// <summary>Whether the file states the unit of its bandwidths.</summary>
    internal bool HasBandwidthUnit { get; init; }

    /// <summary>Rounds with given weights, whose union the graph is; null for a plain graph.</summary>
    public MixingRounds? Rounds { get; init; }

    /// <summary>Whether the rates are means over rounds. They are then proportions, and a run scales them.</summary>
    public bool HasMeanRates { get; init; }

    /// <summary>What was done with the file's network to make a graph of it, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Reads a file. Throws <see cref="InputException"/>, with the line where there is one, if it is no connected graph.</summary>
    /// <param name="path">The file.</param>
    /// <param name="reading">How its network becomes a graph.</param>
    /// <param name="isPart">Whether it need not be connected, as it is one of several graphs.</param>
    public static GraphFile Read(string path, GraphReading? reading = null, bool isPart = false) =>
        Read(new GraphText(path, InputFile.Bytes(path, "lines of i j [rate] [cost], or a graph file of another program")), reading ?? GraphReading.Usual, isPart);

    /// <summary>Reads a text; <paramref name="name"/> stands for the file in messages and names the graph.</summary>
    public static GraphFile Parse(string text, string name, GraphReading? reading = null) => Read(new GraphText(name, text), reading ?? GraphReading.Usual, isPart: false);

    /// <summary>Reads a file of rates for the edges of <paramref name="graph"/>: exactly these, each with its rate.</summary>
    public static RatedGraph ReadRates(string path, Graph graph)
    {
        GraphFile file = Read(path, new(Weight: LinkWeight.Rate));
        return new RatedGraph(file.Graph, file.Rates!.Value).On(graph) ?? throw InputException.At(path, $"rates of another graph ({file.Graph.Nodes} nodes, {file.Graph.Edges.Length} edges)",
            $"a rate for each edge of {graph.Name} ({graph.Nodes} nodes, {graph.Edges.Length} edges)");
    }

    /// <summary>
    /// What a short message takes on each edge, in milliseconds: its latency, half its round trip, or else what light takes in a fibre as long as the link, or as the way between
    /// the places of its nodes. Null where one is not known.
    /// </summary>
    public ImmutableArray<double>? Milliseconds() => new LinkTimes(this, bytes: 0).OfMessages();

    /// <summary>Refuses <see cref="Unread"/> numbers, for a caller whose result depends on times.</summary>
    internal void RequireClearTimes(ReadingKeys keys)
    {
        if (Unread is not null)
            throw Unread.Refusal(keys);
    }

    /// <summary>Another graph, whose edges have the numbers of some of this file's edges.</summary>
    internal GraphFile On(Graph graph, int[] edges)
    {
        return this with { Graph = graph, Rates = Of(Rates), Costs = Of(Costs), Times = Of(Times), Prices = Of(Prices), Latencies = Of(Latencies), Lengths = Of(Lengths), Bandwidths = Of(Bandwidths), Rounds = null, HasMeanRates = false };

        ImmutableArray<double>? Of(ImmutableArray<double>? values) => values is { } all ? [.. edges.Select(e => all[e])] : null;
    }

    /// <summary>The same graph as the union of some rounds, with their mean rates.</summary>
    internal GraphFile With(MixingRounds rounds) => this with { Rates = rounds.MeanRates(Graph), Rounds = rounds, HasMeanRates = true };

    private static GraphFile Read(GraphText text, GraphReading reading, bool isPart)
    {
        bool isWorkbook = LinkTable.IsWorkbook(text);
        if (reading.Sheet is { } sheet && !isWorkbook) throw InputException.At("sheet", sheet, $"no sheet: {Path.GetFileName(text.Name)} is not a workbook");
        text = isWorkbook ? LinkTable.OfWorkbook(text, reading) : text.Decoded(reading.Encoding);
        text.Reading = reading;
        try
        {
            MatrixText.RequireRoom(text);
            return Of(text, reading, isPart);
        }
        catch (OutOfMemoryException)
        {
            throw InputException.At(text.Name, "more links than fit in memory", "fewer nodes, or a sparser graph");
        }
        catch (InputException mistake) when (text.SheetChoice is { } choice)
        {
            throw new InputException($"{mistake.Message}; {choice}");
        }
    }

    private static GraphFile Of(GraphText text, GraphReading reading, bool isPart)
    {
        GraphDraft draft = FormatChoice.Read(text, reading);
        draft.RequireNamedColumns();
        if (text.SheetChoice is { } choice && reading.Sheet is null) draft.Notes.Add(choice);
        GraphFile file = draft.Rounds.IsEmpty ? new DraftRules(draft, reading).Apply() : draft.Rounds.Apply(draft, reading);
        if (file.Graph.Edges.IsEmpty) return isPart ? file : throw InputException.At(text.Name, "places without links", "a graph; 'gossip design' chooses links for places");
        if (reading.Part == GraphPart.Largest) return file.Largest();
        if (!isPart) Connectivity.Require(file.Graph, text.Name, "a connected graph, or 'part: largest'");
        return file;
    }

    /// <summary>The part with most nodes.</summary>
    private GraphFile Largest()
    {
        int[][] parts = Graph.Components();
        if (parts.Length == 1) return this;
        int[] kept = parts.MaxBy(part => part.Length)!;
        int[] position = [.. Enumerable.Repeat(-1, Graph.Nodes)];
        for (int node = 0; node < kept.Length; node++) position[kept[node]] = node;
        int[] edges = [.. Enumerable.Range(0, Graph.Edges.Length).Where(e => position[Graph.Edges[e].I] >= 0)];
        Graph part = new(kept.Length, edges.Select(e => new Edge(position[Graph.Edges[e].I], position[Graph.Edges[e].J])), Graph.Name)
        {
            Names = [.. kept.Select(Graph.NameOf)],
            Places = Graph.Places.IsEmpty ? [] : [.. kept.Select(node => Graph.Places[node])],
        };
        return On(part, edges) with { Notes = [.. Notes, $"{Graph.Name}: the largest of {parts.Length} parts is used, with {kept.Length} of {Graph.Nodes} nodes"] };
    }
}
