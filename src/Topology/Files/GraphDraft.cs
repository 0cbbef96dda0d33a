using System.Globalization;
using System.Net;
using Gossip.Core;
using Gossip.Core.Texts;

namespace Gossip.Topology.Files;

/// <summary>A network as a file tells it: nodes with names and places, links with numbers. <see cref="DraftRules"/> make a graph of it.</summary>
/// <param name="file">The file, for messages.</param>
public sealed class GraphDraft(GraphText file)
{
    private readonly Dictionary<string, int> _ids = new(StringComparer.Ordinal);
    private readonly Dictionary<string, LinkColumn?> _columns = [];

    /// <summary>The file's name.</summary>
    public string Name => file.Name;

    /// <summary>What the file calls its nodes where it speaks of links.</summary>
    public List<string> Ids { get; } = [];

    /// <summary>What people call them; the id where that is not said.</summary>
    public List<string> Names { get; } = [];

    /// <summary>Where they are.</summary>
    public List<Place> Places { get; } = [];

    /// <summary>The links in their order.</summary>
    public List<(int From, int To)> Links { get; } = [];

    /// <summary>The numbers at the links.</summary>
    public LinkNumbers Numbers { get; } = new(file);

    /// <summary>What numbers without a name are in such a file.</summary>
    public LinkWeight Unnamed { get; set; } = LinkWeight.Ignore;

    /// <summary>Whether links lead one way.</summary>
    public bool IsDirected { get; set; }

    /// <summary>The weights of rounds, if the file has these instead of links.</summary>
    internal RoundDraft Rounds { get; } = new();

    /// <summary>What the reader wants to tell, a sentence each.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>See <see cref="GraphFile.Gradient"/>.</summary>
    public double? Gradient { get; set; }

    /// <summary>The line that is read, where the format has lines.</summary>
    public int Line { get; set; }

    /// <summary>How the user wants the file to be read.</summary>
    internal GraphReading Reading { get; init; } = GraphReading.Usual;

    /// <summary>The labels that nodes have. In GML and Pajek, NetworkX writes a node there, and numbers the ids itself.</summary>
    internal Dictionary<int, string> Labels { get; } = [];

    /// <summary>Whether the links come from a table with a header.</summary>
    internal bool HasHeader { get; set; }

    /// <summary>Whether the links are the rows of a table, with or without a header.</summary>
    internal bool IsTable { get; set; }

    /// <summary>The columns of numbers that the header does not explain; null for none.</summary>
    internal UnreadNumbers? Unread { get; set; }

    /// <summary>The first values of each attribute of links whose name has no known meaning.</summary>
    internal Dictionary<string, List<string>> UnknownAttributes { get; } = [];

    /// <summary>The names of the attributes of links whose numbers count.</summary>
    internal string[] KnownAttributes =>
        [.. _columns.Where(each => each.Value is { Weight: not LinkWeight.Ignore }).Select(each => each.Key)];

    /// <inheritdoc cref="GraphFile.HasAssumedTimes"/>
    internal bool HasAssumedTimes { get; set; }

    /// <summary>Whether the name of the column of bandwidths, or its cells, state a unit.</summary>
    internal bool HasBandwidthUnit { get; set; }

    /// <summary>The node of an id; a new one where it was not there before.</summary>
    public int Node(ReadOnlySpan<char> id)
    {
        id = SameText.Normalise(id);
        if (_ids.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(id, out int known)) return known;
        Capacity.Require(Ids.Count, GraphFile.NumbersEach, Name);
        string text = id.ToString();
        _ids.Add(text, Ids.Count);
        Ids.Add(text);
        Names.Add(text);
        Places.Add(Place.Unknown);
        return Ids.Count - 1;
    }

    /// <summary>Nodes with numbers, of which a header says how many there are.</summary>
    public void Nodes(long count, int from)
    {
        // a node that is linked to others takes more than a byte
        if (count > file.Bytes.Length) throw file.Wrong(Line, $"{count} nodes", "no more than the file has room for");
        for (int k = 0; k < count; k++) Node((k + from).ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Takes what a file says of a node, where that is its name or its place.</summary>
    public void OfNode(int node, string key, string value)
    {
        Place place = Places[node];
        double number = GraphText.Number(value);
        if (key == "label") Labels[node] = value;
        switch (key.ToLowerInvariant())
        {
            case "label" or "name" when PlainText(value) is { Length: > 0 } name: Names[node] = SameText.Normalise(name); break;
            case "longitude" or "lon" or "lng" or "long": Places[node] = new(number, place.IsOnEarth ? place.Y : double.NaN, true); break;
            case "latitude" or "lat": Places[node] = new(place.IsOnEarth ? place.X : double.NaN, number, true); break;
            case "x" when !place.IsOnEarth: Places[node] = place with { X = number }; break;
            case "y" when !place.IsOnEarth: Places[node] = place with { Y = number }; break;
        }
    }

    private static string PlainText(string html) =>
        string.Concat(WebUtility.HtmlDecode(html).ReplaceLineEndings(" ").Where(c => !char.IsControl(c))).Trim();

    /// <summary>Takes where a node is in a drawing, whose y grows downwards.</summary>
    public void Drawn(int node, string? x, string? y) => Places[node] = Places[node].IsOnEarth ? Places[node] : new(GraphText.Number(x), -GraphText.Number(y), false);

    /// <summary>Adds a link; what is said of links then is said of it.</summary>
    public void Link(int from, int to)
    {
        GraphFile.RequireRoom(Links.Count, Name);
        Links.Add((from, to));
    }

    /// <summary>Takes what a file says of the last link, where that is a number that may count.</summary>
    public void OfLink(string key, string value) => OfLink(Links.Count - 1, key, value);

    /// <summary>The same of any link. All formats read their attributes here.</summary>
    internal void OfLink(int link, string key, string value)
    {
        LinkColumn? column = ColumnOf(key);
        if (column is null) KeepUnknown(key, value);
        OfLink(link, column, value);
    }

    private void KeepUnknown(string key, string value)
    {
        const int EnoughCells = 100;
        if (!UnknownAttributes.TryGetValue(key, out List<string>? cells)) UnknownAttributes[key] = cells = [];
        if (cells.Count < EnoughCells) cells.Add(value);
    }

    /// <summary>The same of a column whose meaning is known; null for one that does not count.</summary>
    internal void OfLink(int link, LinkColumn? column, string value)
    {
        if (column is not (var weight, var factor) || string.IsNullOrWhiteSpace(value)) return;
        HasBandwidthUnit |= weight == LinkWeight.Bandwidth && column.Value.HasUnit;
        if (factor != 1 && GraphText.Number(value) * factor is >= 0 and < double.PositiveInfinity and var scaled) Numbers.Add(link, weight, scaled);
        else Numbers.Add(link, weight, value, Line);
    }

    /// <summary>Whether a link leads from a node to itself.</summary>
    internal bool IsLoop(int link) => Links[link].From == Links[link].To;

    /// <summary>A link by the names of its ends.</summary>
    internal string NameOf(int link) => $"{Names[Links[link].From]} - {Names[Links[link].To]}";

    /// <summary>What the name of a column or an attribute says of its numbers; null where they do not count.</summary>
    internal LinkColumn? ColumnOf(string key)
    {
        if (!_columns.TryGetValue(key, out LinkColumn? column))
            _columns[key] = column =
                Reading.Columns is not null ? LinkColumn.OfTable(key, Reading) : LinkColumn.OfWord(key) ?? LinkColumn.Of(key);
        return column;
    }

    /// <summary>Refuses keys that name columns which a file without a header does not have.</summary>
    internal void RequireNamedColumns()
    {
        if (HasHeader) return;
        if (Reading.Ends is not null) throw InputException.At(Name, "no table of links with a header", "such a table, or no 'ends'");
        foreach (string name in Reading.Columns ?? [])
            if (!_columns.Any(each => each.Value is not null && each.Key.Equals(name, StringComparison.OrdinalIgnoreCase)))
                throw InputException.At(Name, $"'{name}' in 'columns'", "an attribute of its links, whose meaning its name or 'weight' tells");
    }

    /// <summary>The same where it is known what the number is.</summary>
    public void OfLink(LinkWeight weight, ReadOnlySpan<char> value) => Numbers.Add(Links.Count - 1, weight, value, Line);
}
