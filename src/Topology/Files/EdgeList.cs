using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>
/// Lines of two nodes and what is said of their link. Gossip's own have nodes numbered from 0, then <c>[rate] [cost]</c>; others have names, other
/// numbers, a header such as <c>source,target,capacity</c>, or attributes in braces as NetworkX writes them. It is what a file is that nothing else knows.
/// </summary>
internal sealed partial class EdgeList : GraphFormat
{
    private static readonly string[] s_from = ["source", "from", "src", "node1", "start", "fromnodeid", "u", "i"], s_to = ["target", "to", "dst", "node2", "end", "tonodeid", "v", "j"];

    public override bool Knows(GraphText file) => true;

    public override void Read(GraphText file, GraphDraft to)
    {
        LinkHeader? head = null;
        LostPings? lost = null;
        int columns = 0, from = 0, end = 1;
        bool isOwn = true;
        to.IsDirected = Directed().IsMatch(file.Start);
        if (GraphText.Number(Gradient().Match(file.Start).Groups[1].Value) is > 0 and < double.PositiveInfinity and var gradient) to.Gradient = gradient;
        to.IsTable = true;
        to.HasAssumedTimes = file.Start.Contains(GraphFile.AssumedTimes, StringComparison.Ordinal);
        if (to.HasAssumedTimes) to.Notes.Add("its times were assumed by gossip design, and not measured");
        int? count = NodeCount(file);
        bool? areNumbered = null;
        foreach ((int line, string text) in Rows(file).Skip(count is not null || BeginsWithCounts(file) ? 1 : 0))
        {
            to.Line = line;
            int brace = BraceIn(text);
            string[] cells = LineCells.Of(brace < 0 ? text : text[..brace]);
            if (columns == 0)
            {
                columns = cells.Length;
                // the key columns then names attributes
                bool hasAttributes = brace >= 0 && file.Reading.Columns is not null;
                if (!hasAttributes && (head = LinkHeader.Of(file, to, cells)) is not null)
                {
                    (from, end, to.HasHeader, lost) = (head.From, head.To, true, new(cells, head));
                    continue;
                }
                if (columns is < 2 or > 4) throw file.Wrong(line, $"{columns} columns", "i j [rate] [cost]");
            }
            if (cells.Length != columns) throw file.Wrong(line, $"{cells.Length} columns", $"{columns} as in the lines before");
            if (cells[from] == "" || cells[end] == "")
                throw file.Wrong(line, "a link without a node", "a name or a number for both ends, or a matrix with one list of names");
            to.Link(to.Node(Name(cells[from])), to.Node(Name(cells[end])));
            isOwn &= head is null && brace < 0;
            if (brace >= 0) Attributes(to, text[brace..]);
            lost?.Mark(cells);
            for (int k = 0; k < columns; k++)
            {
                if (head is not null) to.OfLink(to.Links.Count - 1, head.Columns[k], cells[k]);
                else if (k > 1) Unnamed(file, to, k == 2 ? LinkWeight.Ignore : LinkWeight.Cost, cells[k]);
            }
        }
        if (count is { } stated && stated != to.Ids.Count) throw InputException.At(file.Name, $"links among {to.Ids.Count} nodes", $"{stated} nodes, as the first line says");
        isOwn &= to.Ids.TrueForAll(id => int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number < to.Ids.Count);
        if (isOwn) to.Unnamed = LinkWeight.Rate;
        else if (head is null && columns > 3) to.Numbers.Forget(LinkWeight.Cost);

        // 1.0 is node 1 among whole numbers, and a name beside 1.1
        string Name(string cell) => Id(cell) is var id && (id == cell || (areNumbered ??= !HasFractions(file, from, end))) ? id : cell;
    }

    private static bool HasFractions(GraphText file, int from, int end) =>
        Rows(file).Select(row => LineCells.Of(row.Text)).Any(cells => cells.Length > Math.Max(from, end) && (GraphText.Number(cells[from]) % 1 > 0 || GraphText.Number(cells[end]) % 1 > 0));

    /// <summary>The cells of the rows below a line.</summary>
    internal static IEnumerable<string[]> CellsBelow(GraphText file, int line) =>
        Rows(file).Where(row => row.Line > line).Select(row => LineCells.Of(BraceIn(row.Text) is >= 0 and var brace ? row.Text[..brace] : row.Text));

    /// <summary>The number of nodes, where it stands alone in the first line.</summary>
    private static int? NodeCount(GraphText file) =>
        int.TryParse(Rows(file).FirstOrDefault().Text?.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out int nodes) && Rows(file).Skip(1).Any() ? nodes : null;

    /// <summary>Where the attributes of a link begin, outside quotes; −1 where there are none.</summary>
    internal static int BraceIn(string text)
    {
        int brace = text.IndexOf('{', StringComparison.Ordinal);
        while (brace >= 0 && int.IsOddInteger(text.AsSpan(0, brace).Count('"')))
        {
            // CSV quotes attributes that have a comma
            if (QuotedAttributes().IsMatch(text.AsSpan(brace - 1))) return brace;
            brace = text.IndexOf('{', brace + 1);
        }
        return brace;
    }

    /// <summary>Takes what stands in braces behind a link, as Python prints it.</summary>
    internal static void Attributes(GraphDraft to, string text)
    {
        foreach (Match pair in Pair().Matches(text)) to.OfLink(pair.Groups[1].Value, pair.Groups[2].Value);
    }

    /// <summary>The lines that say something.</summary>
    internal static IEnumerable<(int Line, string Text)> Rows(GraphText file) => WithoutComments(file.Lines());

    /// <summary>Those of some lines that say something.</summary>
    internal static IEnumerable<(int Line, string Text)> WithoutComments(IEnumerable<(int Line, string Text)> lines) =>
        lines.Where(line => !line.Text.StartsWith('%')).Select(line => (line.Line, Text: line.Text.Contains('#') ? Comment().Replace(line.Text, "") : line.Text)).Where(line => !string.IsNullOrWhiteSpace(line.Text));

    /// <summary>Whether the first line has the numbers of nodes and links, as some programs write it.</summary>
    internal static bool BeginsWithCounts(GraphText file)
    {
        if (LineCells.Of(Rows(file).FirstOrDefault().Text ?? "") is not [var first, var second] || !int.TryParse(first, out int nodes) || !int.TryParse(second, out int links)) return false;
        HashSet<string> ids = [];
        int rows = 0;
        foreach ((_, string text) in Rows(file).Skip(1))
        {
            if (++rows > links || LineCells.Of(text) is not [var from, var to, ..]) return false;
            ids.Add(from);
            ids.Add(to);
        }
        // in a tree, the same two numbers may be a link like all others
        return rows == links && ids.Count == nodes && !(ids.Contains(second) && links == nodes - 1);
    }

    /// <summary>NumPy and pandas may write 1.0 for node 1.</summary>
    internal static string Id(string cell) =>
        cell.Contains('.') && GraphText.Number(cell) is >= 0 and <= int.MaxValue and var number && number == Math.Floor(number) ? number.ToString(CultureInfo.InvariantCulture) : cell;

    private static void Unnamed(GraphText file, GraphDraft to, LinkWeight weight, string cell)
    {
        if (cell == "") return;
        if (!CellUnits.IsMeasurement(cell))
            throw file.Wrong(to.Line, $"'{cell}'", "a number; names with blanks need quotes, or commas or tabs between them");
        to.OfLink(weight, cell);
    }

    /// <summary>Which columns of a header have the ends of a link; null where a line is no header.</summary>
    internal static (int From, int To)? Head(GraphText file, string[] cells)
    {
        if (Ends(cells) is var (from, to))
        {
            // nodes may be called u and v
            bool areNodes = cells[from].Count(char.IsLetterOrDigit) == 1 && Rows(file).Skip(1).Any(row => LineCells.Of(row.Text).Intersect([cells[from], cells[to]]).Any());
            return areNodes ? null : (from, to);
        }
        return cells.Skip(2).Any(cell => LinkNumbers.Meaning(cell) is not null || LinkColumn.Of(cell) is not null) ? (0, 1) : null;
    }

    /// <summary>The columns whose names are those of the two ends of a link; null where there are none.</summary>
    internal static (int From, int To)? Ends(string[] cells)
    {
        string[] words = [.. cells.Select(cell => string.Concat(cell.Where(char.IsLetterOrDigit)).ToLowerInvariant())];
        (int from, int to) = (Array.FindIndex(words, s_from.Contains), Array.FindIndex(words, s_to.Contains));
        return from >= 0 && to >= 0 && Array.IndexOf(s_from, words[from]) == Array.IndexOf(s_to, words[to]) ? (from, to) : null;
    }

    [GeneratedRegex("""['"]([^'"]+)['"]: *(?:np\.\w+\(|['"])?([^,'"})]*)""")]
    private static partial Regex Pair();

    [GeneratedRegex(@"^""\{('[^']+': .*)?\}""$")]
    private static partial Regex QuotedAttributes();

    /// <summary>A # at the begin of a line or behind a blank, outside quotes; names may have others.</summary>
    [GeneratedRegex("""(^|\s)#(?<=^[^"]*("[^"]*"[^"]*)*).*""")]
    private static partial Regex Comment();

    /// <summary>How <c>gossip design</c> says what its times are measured in.</summary>
    [GeneratedRegex(@"^(?:# assumed.*\n)?#.*times in gradients of (\S+) ms")]
    private static partial Regex Gradient();

    /// <summary>How SNAP and KONECT say that links lead one way.</summary>
    [GeneratedRegex("^(# *directed|% *asym)", RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Directed();
}
