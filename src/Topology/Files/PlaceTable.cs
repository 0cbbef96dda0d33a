using System.Globalization;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Nodes without links: a table with the columns x and y, or latitude and longitude, and perhaps one of names.</summary>
[Choice("places", "a table of places without links, for 'gossip design'")]
internal sealed class PlaceTable : GraphFormat
{
    private static readonly string[] s_names = ["name", "label", "city", "site", "place", "node", "id", ""];

    public override bool Knows(GraphText file) =>
        !file.Start.StartsWith('<') && !file.Start.StartsWith('{') && EdgeList.Rows(file).Take(2).Select(row => LineCells.Of(row.Text)).ToArray() is [var head, var first]
        && head.Length == first.Length && Axes(head) is [>= 0 and var x, >= 0 and var y] && EdgeList.Head(file, head) is null && !double.IsNaN(GraphText.Number(first[x]) + GraphText.Number(first[y]));

    public override void Read(GraphText file, GraphDraft to)
    {
        string[] head = LineCells.Of(EdgeList.Rows(file).First().Text);
        int[] axes = Axes(head);
        int name = s_names.Select(word => Column(head, word)).FirstOrDefault(column => column >= 0, -1);
        foreach ((int line, string text) in file.ReadLines().Where(row => row.Text is ['#' or '%', ..]))
            if (LineCells.Of(text) is var cells && cells.Length == head.Length && axes.All(axis => double.IsFinite(GraphText.Number(cells[axis]))))
                to.Notes.Add($"line {line} is skipped as a comment; a name that begins with {text[0]} needs quotes");
        foreach ((int line, string text) in EdgeList.Rows(file).Skip(1))
        {
            string[] cells = LineCells.Of(text);
            if (cells.Length != head.Length) throw file.Wrong(line, $"{cells.Length} columns", $"{head.Length} as in the header");
            int node = to.Node(to.Ids.Count.ToString(CultureInfo.InvariantCulture));
            if (name >= 0) to.OfNode(node, "name", cells[name]);
            foreach (int axis in axes) to.OfNode(node, head[axis], cells[axis]);
            if (to.Places[node] is { IsKnown: false } or { IsOnEarth: true, Y: < -90 or > 90 } or { IsOnEarth: true, X: < -180 or > 360 })
                throw file.Wrong(line, $"the place '{cells[axes[0]]}', '{cells[axes[1]]}'", $"numbers for {head[axes[0]]} and {head[axes[1]]}{(to.Places[node].IsOnEarth ? ": a longitude from -180 to 360, a latitude from -90 to 90" : "")}");
        }
    }

    /// <summary>Whether some fields name the two coordinates.</summary>
    internal static bool IsHeader(string[] fields) => Axes(fields) is [>= 0, >= 0];

    private static int[] Axes(string[] head) =>
        Column(head, "latitude", "lat") is >= 0 and var latitude ? [Column(head, "longitude", "lon", "lng", "long"), latitude] : [Column(head, "x"), Column(head, "y")];

    private static int Column(string[] head, params string[] words) => Array.FindIndex(head, cell => words.Contains(cell, StringComparer.OrdinalIgnoreCase));
}
