using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Networks of Pajek: sections that begin with a star, nodes numbered from 1 with a name and a place.</summary>
[Choice("pajek", "Pajek's .net, also of Gephi, igraph and NetworkX")]
internal sealed partial class Pajek : GraphFormat
{
    public override bool Knows(GraphText file) => Beginning().IsMatch(file.Start);

    public override void Read(GraphText file, GraphDraft to)
    {
        string section = "";
        int row = 0;
        foreach ((int line, string text) in file.Lines())
        {
            to.Line = line;
            string[] cells = Cells(text);
            if (cells.Length == 0 || text.TrimStart().StartsWith('%')) continue;
            if (cells[0].StartsWith('*'))
            {
                (section, row) = (cells[0].ToLowerInvariant(), 0);
                if (section == "*vertices") to.Nodes(file.Whole32(line, cells.ElementAtOrDefault(1) ?? "", "the number of nodes"), from: 1);
                if (section.StartsWith("*arcs", StringComparison.Ordinal)) to.IsDirected = true;
                continue;
            }
            int first = section == "*matrix" ? row++ : Node(cells[0]);
            switch (section)
            {
                case "*vertices":
                    if (cells.Length > 1) to.OfNode(first, "label", cells[1]);
                    if (cells.Length > 3) to.Drawn(first, cells[2], cells[3]);
                    foreach (string[] pair in Attributes(from: 5)) to.OfNode(first, pair[0], pair[1]);
                    break;
                case "*edges" or "*arcs":
                    to.Link(first, Node(cells.ElementAtOrDefault(1) ?? ""));
                    if (cells.Length > 2) to.OfLink(LinkWeight.Ignore, cells[2]);
                    foreach (string[] pair in Attributes(from: 3)) to.OfLink(pair[0], pair[1]);
                    break;
                case "*edgeslist" or "*arcslist":
                    foreach (string cell in cells.Skip(1)) to.Link(first, Node(cell));
                    break;
                case "*matrix":
                    AdjacencyMatrix.AddRow(to, first, cells.Select(cell => GraphText.Number(cell)));
                    break;
            }

            int Node(string cell) => file.NodeIndex(line, cell, to.Ids.Count);

            IEnumerable<string[]> Attributes(int from) => cells.Skip(from).Chunk(2).Where(pair => pair.Length == 2);
        }
        // NetworkX puts all nodes without a place at the origin
        if (to.Places.TrueForAll(place => place is { X: 0, Y: 0 })) CollectionsMarshal.AsSpan(to.Places).Fill(Place.Unknown);
    }

    private static string[] Cells(string line) =>
        [.. Cell().Matches(line).Select(cell => cell.Value is ['"', .. var text, '"'] ? Escape().Replace(text, "$1") : cell.Value)];

    [GeneratedRegex(@"""(?:\\.|[^""\\])*""|""[^""]*""|[^\s""]+")]
    private static partial Regex Cell();

    [GeneratedRegex(@"\\([""\\])")]
    private static partial Regex Escape();

    [GeneratedRegex(@"\A(\s*%[^\n]*\n|\s*\*network[^\n]*\n)*\s*\*vertices", RegexOptions.IgnoreCase)]
    private static partial Regex Beginning();
}
