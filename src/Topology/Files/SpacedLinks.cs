using System.Text.RegularExpressions;

namespace Gossip.Topology.Files;

/// <summary>
/// An edge list with blanks between its cells, whose lines would mislead one by one: names have commas, as in Rocketfuel's
/// <c>Paris,+France</c>, numbers have units, or a link lacks its measurement. The whole file decides that blanks separate.
/// </summary>
internal static partial class SpacedLinks
{
    /// <summary>The file with tabs between its cells; null where it is no such list.</summary>
    public static GraphText? WithTabs(GraphText file, GraphReading reading)
    {
        bool mayLack = reading.Weight is LinkWeight.Time or LinkWeight.Latency or LinkWeight.Length or LinkWeight.Bandwidth;
        if (file.HasPlainLines || (!mayLack && LinkTable.HasOnlyNumbers(file)))
            return null;
        IEnumerable<Row> rows = EdgeList.Rows(file).Select(row => Row.Of(row.Line, row.Text));
        (int fewest, int most, bool hasMarks, bool hasUnits) = (int.MaxValue, 0, false, false);
        foreach (Row row in rows)
        {
            if ((row.HasTabs && !mayLack) || !IsLink(row.Cells, mayBeHeader: most == 0) || row.Cells.Any(IsCutAtMark))
                return null;
            (fewest, most) = (Math.Min(fewest, row.Cells.Length), Math.Max(most, row.Cells.Length));
            hasMarks |= !row.HasTabs && row.Cells.Take(2).Any(HasMark);
            hasUnits |= !row.HasTabs && row.Cells.Skip(2).Any(CellUnits.HasUnit);
        }
        bool hasGaps = mayLack && (fewest, most) == (2, 3) && StartsWithLink(rows) && !EdgeList.BeginsWithCounts(file);
        bool fits = (fewest == most || hasGaps) && (hasMarks ? AreMarksInNames(rows) : hasUnits || hasGaps);
        return fits ? file.WithLines([.. rows.Select(row => (row.Line, row.Tabbed(most)))], []) : null;
    }

    /// <summary>Commas belong to names if the file is no table of them, and such a name recurs or some line has none.</summary>
    private static bool AreMarksInNames(IEnumerable<Row> rows)
    {
        int width = LineCells.Of(rows.First().Text).Length;
        bool isTable = rows.Index().All(row => HasMark(row.Item.Text) && IsTableRow(LineCells.Of(row.Item.Text), row.Index));
        IEnumerable<string> marked = rows.SelectMany(row => row.Cells.Take(2)).Where(HasMark);
        return !isTable && (rows.Any(row => !HasMark(row.Text)) || marked.CountBy(name => name).Any(name => name.Value > 1));

        bool IsTableRow(string[] cells, int index) => cells.Length == width && IsLink(cells, mayBeHeader: index == 0);
    }

    /// <summary>Two words in the first line may be a title, unless one of them is a node of another link.</summary>
    private static bool StartsWithLink(IEnumerable<Row> rows) =>
        rows.First().Cells is not [_, _] ends || rows.Skip(1).Any(row => row.Cells.Take(2).Any(ends.Contains));

    private static bool IsLink(string[] cells, bool mayBeHeader) =>
        cells.Length >= 2 && (cells.Skip(2).All(CellUnits.IsMeasurement) || (mayBeHeader && EdgeList.Ends(cells) is not null));

    private static bool HasMark(string text) => text.AsSpan().ContainsAny(',', ';');

    /// <summary>A comma at the end of a cell, or between bare numbers, separates.</summary>
    private static bool IsCutAtMark(string cell) =>
        cell is [',' or ';', ..] or [.., ',' or ';'] || (HasMark(cell) && cell.Split(',', ';').All(CellUnits.IsMeasurement));

    /// <summary>A text in quotes, a tuple as Python prints it, or a word.</summary>
    [GeneratedRegex("""(?:"[^"]*"|\([^()]*\))(?!\S)|\S+""")]
    private static partial Regex Cell();

    /// <summary>A line: its text before the attributes in braces, the cells of that text, and the attributes.</summary>
    private sealed record Row(int Line, string Text, string[] Cells, string Attributes)
    {
        public bool HasTabs => Text.Contains('\t');

        public static Row Of(int line, string whole)
        {
            string text = EdgeList.BraceIn(whole) is >= 0 and var brace ? whole[..brace] : whole;
            if (text.Contains('\t'))
                return new(line, text, text.Split('\t'), whole[text.Length..]);
            List<string> cells = [];
            foreach (ValueMatch match in Cell().EnumerateMatches(text))
            {
                string cell = text.Substring(match.Index, match.Length);
                if (cells.Count > 2 && CellUnits.HasUnit($"{cells[^1]} {cell}"))
                    cells[^1] += $" {cell}";
                else
                    cells.Add(cell);
            }
            return new(line, text, [.. cells], whole[text.Length..]);
        }

        public string Tabbed(int columns) => string.Join('\t', Cells) + new string('\t', columns - Cells.Length) + Attributes;
    }
}
