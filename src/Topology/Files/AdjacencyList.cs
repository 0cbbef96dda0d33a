using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>
/// A line for each node with its neighbours, as NetworkX's <c>write_adjlist</c> has it, or with their number and then a line for each, as in
/// <c>write_multiline_adjlist</c>. Both begin with the date; without it, every node must begin one line, and the lines must differ in length.
/// </summary>
[Choice("adjacency-list", "adjacency lists of NetworkX")]
internal sealed class AdjacencyList : GraphFormat
{
    private const string Blanks = "names with blanks need another delimiter, such as delimiter=\"\\t\"";

    public override bool Knows(GraphText file)
    {
        if (file.Start.StartsWith('#') && file.Start.Contains("\n# GMT ", StringComparison.Ordinal)) return true;
        HashSet<string> first = [], all = [], lengths = [];
        foreach ((_, string[] cells, string data) in Rows(file, FirstSeparator(file)))
        {
            if (data != "" || !first.Add(cells[0])) return false;
            all.UnionWith(cells);
            lengths.Add($"{cells.Length}");
        }
        return lengths.Count > 1 && all.Count == first.Count;
    }

    public override void Read(GraphText file, GraphDraft to)
    {
        char usual = FirstSeparator(file);
        // names may have commas, so the separator is the one by which the whole file fits
        char separator = ((char[])[usual, '\t', ';', ' ']).FirstOrDefault(each => Fits(file, each), usual);
        bool isMultiline = Rows(file, separator).Any(row => row.Data != "");
        // the order of their own lines is that of the nodes in the other formats
        foreach ((_, string[] cells, _) in Rows(file, separator).Where(row => row.Data == "")) to.Node(cells[0]);
        HashSet<int> first = [];
        int node = 0, left = 0;
        foreach ((int line, string[] cells, string data) in Rows(file, separator))
        {
            to.Line = line;
            if (isMultiline && cells.Length != (left > 0 ? 1 : 2)) throw file.Wrong(line, $"'{string.Join(' ', cells)}'", $"{(left > 0 ? "a neighbour and its data" : "a node and the number of its neighbours")}; {Blanks}");
            if (left > 0)
            {
                to.Link(node, to.Node(cells[0]));
                EdgeList.Attributes(to, data);
                left--;
                continue;
            }
            node = to.Node(cells[0]);
            first.Add(node);
            if (isMultiline) left = file.Whole32(line, cells[1], "the number of neighbours");
            else foreach (string neighbour in cells.Skip(1)) to.Link(node, to.Node(neighbour));
        }
        int missing = Enumerable.Range(0, to.Ids.Count).FirstOrDefault(id => !first.Contains(id), -1);
        if (missing >= 0) throw InputException.At(file.Name, $"no line that begins with node {to.Names[missing]}", $"one for each node; {Blanks}");
    }

    /// <summary>Whether a separator gives links, and each neighbour a line of its own.</summary>
    private static bool Fits(GraphText file, char separator)
    {
        IEnumerable<(int Line, string[] Cells, string Data)> rows = Rows(file, separator);
        HashSet<string> nodes = [.. rows.Where(row => row.Data == "").Select(row => row.Cells[0])];
        IEnumerable<string> neighbours = rows.Any(row => row.Data != "") ? rows.Where(row => row.Data != "").SelectMany(row => row.Cells) : rows.SelectMany(row => row.Cells.Skip(1));
        return neighbours.Any() && neighbours.All(nodes.Contains);
    }

    /// <summary>Several lines count, since a node without neighbours stands alone in its line.</summary>
    private static char FirstSeparator(GraphText file) => EdgeList.Rows(file).Take(9).SelectMany(row => row.Text.Split('{')[0]).FirstOrDefault(c => c is '\t' or ';' or ',', ' ');

    /// <summary>The cells of each line that says something, and the attributes in braces behind them.</summary>
    private static IEnumerable<(int Line, string[] Cells, string Data)> Rows(GraphText file, char separator)
    {
        foreach ((int line, string text) in EdgeList.Rows(file))
        {
            int brace = text.IndexOf('{', StringComparison.Ordinal);
            string[] cells = (brace < 0 ? text : text[..brace]).Split(separator, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (cells.Length > 0) yield return (line, cells, brace < 0 ? "" : text[brace..]);
        }
    }
}
