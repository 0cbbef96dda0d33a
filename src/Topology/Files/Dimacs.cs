using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Graphs of the DIMACS challenges: <c>p edge n m</c> or <c>p sp n m</c>, then <c>e i j</c> or <c>a i j length</c>, from 1.</summary>
[Choice("dimacs", "DIMACS, for colouring (e i j) and shortest paths (a i j length)")]
internal sealed partial class Dimacs : GraphFormat
{
    public override bool Knows(GraphText file) => Beginning().IsMatch(file.Start);

    public override void Read(GraphText file, GraphDraft to)
    {
        foreach ((int line, string text) in file.Lines())
        {
            to.Line = line;
            string[] cells = text.Split((char[])[' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            switch (cells)
            {
                case [] or ["c", ..] or ["n", ..]: break;
                case ["p", _, var nodes, ..]: to.Nodes(file.Whole32(line, nodes, "the number of nodes"), from: 1); break;
                case ["e" or "a", var from, var end, .. var rest]:
                    to.Link(Node(from), Node(end));
                    if (rest.Length > 0) to.OfLink(LinkWeight.Ignore, rest[0]);
                    to.IsDirected |= cells[0] == "a";
                    break;
                default: throw file.Wrong(line, $"'{text.Trim()}'", "e i j, or a i j length");
            }

            int Node(string cell) => file.NodeIndex(line, cell, to.Ids.Count);
        }
    }

    [GeneratedRegex(@"\A(c\b[^\n]*\n)*p +\w+ +\d+ +\d+")]
    private static partial Regex Beginning();
}
