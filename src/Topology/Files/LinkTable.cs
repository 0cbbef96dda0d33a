using System.Buffers;
using Gossip.Core;
using Gossip.Core.Tables;

namespace Gossip.Topology.Files;

/// <summary>
/// Passes a table of links or places through the reader of tables, <see cref="TableText"/>. The formats then see plain lines: without
/// titles, units and totals, and with decimal points.
/// </summary>
internal static class LinkTable
{
    private static readonly SearchValues<byte> s_plainNumbers = SearchValues.Create("0123456789+-.eE \t\r\n"u8);

    /// <summary>Whether a file is an Excel workbook.</summary>
    public static bool IsWorkbook(GraphText file) =>
        file.Bytes is [(byte)'P', (byte)'K', 3, 4, ..] && file.Bytes.AsSpan().IndexOf("xl/workbook.xml"u8) >= 0;

    /// <summary>Whether a file has nothing but numbers between blanks.</summary>
    public static bool HasOnlyNumbers(GraphText file) => !file.Bytes.AsSpan().ContainsAnyExcept(s_plainNumbers);

    /// <summary>The plain lines of a workbook's sheet.</summary>
    public static GraphText OfWorkbook(GraphText file, GraphReading reading)
    {
        TableHints hints = new() { Dialect = Workbook.Dialect };
        Workbook book = Workbook.Read(new MemoryStream(file.Bytes), file.Name, reading.Sheet, hints);
        GraphText text = new(file.Name, string.Join('\n', book.Lines.Select(line => line.Text))) { Reading = reading };
        GraphText plain = Tidy(text, book.Lines, hints) ?? text.WithLines(book.Lines, []);
        plain.SheetChoice = book.Choice("'sheet'");
        return plain;
    }

    /// <summary>The plain lines of a text; null where it is no regular table, or is plain already.</summary>
    public static GraphText? OfText(GraphText file)
    {
        if (HasOnlyNumbers(file))
            return null;
        using StreamReader reader = file.Open();
        List<(int Number, string Text)> comments = [];
        try
        {
            return Tidy(
                file,
                EdgeList.WithoutComments(CsvLines.Read(reader, file.Name, comments)),
                new() { HasComma = false, Comments = comments }
            );
        }
        catch (InputException mistake) when (!DecimalMarks.IsDoubt(mistake))
        {
            // The file's own format reports an empty file or an open quote in its own words.
            return null;
        }
    }

    private static GraphText? Tidy(GraphText file, IEnumerable<(int Number, string Text)> source, TableHints hints)
    {
        using TableText table = new(
            file.Name,
            source,
            hints with
            {
                IsHeader = fields => NamesEnds(file, fields) || PlaceTable.IsHeader(fields),
            }
        );
        char separator = table.Dialect.Separator;
        List<Range> room = [];
        string[] first = CsvLines.Fields(table.First.Text, separator, room);
        bool isComment = hints.Comments.Any(comment => comment.Number == table.First.Number);
        bool hasHeader = table.HasHeader && (!isComment || AddsMeaning(first));
        List<(int Number, string Text)> lines = [.. isComment && !hasHeader ? table.Rest() : table.Rest().Prepend(table.First)];
        if (
            lines.Count > 2
            && CsvLines.Fields(lines[^1].Text, separator, room) is var last
            && last.Any(SummaryWords.Contains)
            && last.Take(2).Contains("")
        )
        {
            table.Skip(lines[^1], "a row of totals");
            lines.RemoveAt(lines.Count - 1);
        }
        bool isKnown = NamesEnds(file, first) || PlaceTable.IsHeader(first);
        bool hasOddLines = lines.Exists(line => IsOdd(line.Text, separator) || DecimalMarks.MayMislead(file.Reading, line.Text, separator));
        bool isPlain =
            !table.Notes.Any() && !hasOddLines && separator != '|' && !file.Start.StartsWith("sep=", StringComparison.OrdinalIgnoreCase);
        // Between blanks, a line of words may be a link with a mistake, unless a header or numbered nodes say otherwise.
        if (
            isPlain && !(hasHeader && (isComment || !isKnown))
            || separator == ' ' && !isKnown && !CsvLines.Fields(lines[^1].Text, ' ', room).All(TableShape.IsNumber)
        )
            return null;
        string[][] rows = [.. lines.Select(line => CsvLines.Fields(line.Text, separator, room))];
        if (rows.Any(row => row.Length != first.Length) || first.Length < 2 || !isKnown && lines.Exists(line => line.Text.Contains('{')))
            return null;
        List<string> notes = [.. table.Notes];
        rows = WithoutEmptyColumns(rows);
        bool isNamed = LinkHeader.IsNamed(rows[0], file.Reading);
        if (hasHeader && !isKnown && !isNamed && AreNumberedLinks(rows))
            (rows[0][0], rows[0][1]) = ("source", "target");
        DecimalMarks.UsePoints(file, rows, separator, hasNames: isKnown || isNamed, notes);
        return file.WithLines([.. lines.Select((line, k) => (line.Number, CsvLines.Join(rows[k], '\t')))], notes);
    }

    /// <summary>Whether a line, read alone, would mislead: with a line break, a decimal comma, or another separator inside a name.</summary>
    private static bool IsOdd(string line, char separator) =>
        separator == ',' ? line.AsSpan().ContainsAny("\n;\t") || line.Contains('"') : line.AsSpan().ContainsAny('\n', ',');

    private static bool NamesEnds(GraphText file, string[] fields) =>
        EdgeList.Ends(fields) is not null || LinkEnds.AreNamedIn(fields, file.Reading);

    /// <summary>A comment such as "# i j rate time" describes the usual columns, which need no header.</summary>
    private static bool AddsMeaning(string[] names) =>
        PlaceTable.IsHeader(names)
        || names[0] != "i" && names.Skip(2).Any(name => LinkColumn.Of(name)?.Weight is > LinkWeight.Rate and not LinkWeight.Ignore);

    /// <summary>Whether two unknown names stand above the numbers of nodes, in a table that is no matrix.</summary>
    private static bool AreNumberedLinks(string[][] rows) =>
        rows.Length - 1 != rows[0].Length
        && rows[0].Length >= 2
        && rows[0].Take(2).All(TableShape.IsText)
        && rows.Skip(1).All(row => row.Take(2).All(cell => uint.TryParse(cell, out _)));

    private static string[][] WithoutEmptyColumns(string[][] rows)
    {
        int[] filled = [.. Enumerable.Range(0, rows[0].Length).Where(k => rows.Any(row => row[k] != ""))];
        return filled.Length == rows[0].Length ? rows : [.. rows.Select(row => filled.Select(k => row[k]).ToArray())];
    }
}
