using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Tables as text. <see cref="TableText"/> finds the dialect and the rows; here their fields become numbers, texts and gaps.</summary>
internal static class CsvFile
{
    /// <summary>So many lines at the end may be totals or remarks.</summary>
    private const int LastLines = SummaryRow.Most + TableShape.MostBelow;

    /// <summary>In so many rows at the top, quotes are looked at.</summary>
    private const int FirstRows = 20;

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using StreamReader reader = DataFile.OpenText(path, options, reading);
        List<(int Number, string Text)> comments = [];
        LineBlocks blocks = new(reader);
        EmptyRows? empty = options.KeepsEmptyRows ? new() : null;
        TableHints hints = HintsOf(options) with { Comments = comments, AdmitsRowNames = options.Header != false };
        return Read(path, CsvLines.Read(empty?.Watch(blocks.Lines()) ?? blocks.Lines(), path, comments), options, hints, blocks, empty);
    }

    /// <summary>What the user's keys say of the text of a table.</summary>
    public static TableHints HintsOf(ColumnOptions options) => new()
    {
        HasHeader = options.Header,
        HasComma = options.Decimal == DecimalMark.Auto ? null : options.Decimal == DecimalMark.Comma,
        IsHeader = options.Target?.Names[0] is { } target && !TableShape.IsNumber(target) ? fields => fields.Contains(target) : null,
        KeepsEmptyRows = options.KeepsEmptyRows,
    };

    /// <summary>Reads a table from its lines, with their numbers. Where the lines come from <paramref name="blocks"/>, plain rows are taken from there.</summary>
    public static RawData Read(
        string path,
        IEnumerable<(int Number, string Text)> lines,
        ColumnOptions options,
        TableHints hints,
        LineBlocks? blocks = null,
        EmptyRows? empty = null)
    {
        using TableText text = new(path, lines, hints);
        CsvDialect dialect = text.Dialect;
        List<Range> fields = [];
        CsvLines.Split(text.First.Text, dialect.Separator, fields);
        Cells cells = new(path, options.ClientColumn is null ? new NumberedNames(fields.Count) : Names(), options);
        bool hasBlankRows = empty is not null && (blocks is null || cells.Width == 1);
        if (dialect.Separator is ',' or ';' or '\t' or '|' or ' ' && !hasBlankRows)
            blocks?.Expect(new(dialect, [.. Enumerable.Range(0, cells.Width).Select(cells.HasNames)], text.First.Text));
        Queue<(int Number, string Text)> waiting = [];
        foreach ((int Number, string Text) line in text.Body())
        {
            waiting.Enqueue(line);
            bool isAtPlainRow = text.IsInStep && blocks?.IsAtPlainRow(LastLines) == true;
            while (waiting.Count > (isAtPlainRow ? 0 : LastLines)) Add(waiting.Dequeue(), fields, path, dialect, cells, options);
            if (isAtPlainRow) blocks!.AddPlainRows(cells, LastLines);
        }
        List<(int Number, string Text)> last = text.WithoutRemarks([.. waiting]);
        foreach ((int k, (int Number, string Text) line) in last.Index())
        {
            bool mayBeSummary = !hints.IsBare && k >= last.Count - SummaryRow.Most;
            bool isSummary = mayBeSummary && SummaryRow.Is(CsvLines.Fields(line.Text, dialect.Separator, fields), cells, dialect);
            if (isSummary) text.Skip(line, "a row of totals or means");
            else Add(line, fields, path, dialect, cells, options);
        }
        CsvLines.Split(text.First.Text, dialect.Separator, fields);
        (bool isHeader, string? doubt) = CsvHeader.Of(text.First.Text, fields, cells, dialect, text.HasHeader || text.HasRowNames ? true : options.Header);
        if (text.IsHeaderInComment) doubt = $"the comment in line {text.First.Number} names the columns";
        if (!isHeader) Add(text.First, fields, path, dialect, cells, options);
        RawData data = cells.Done(isHeader ? Names() : null, lastIsFirst: !isHeader) with
        {
            HasComma = dialect.HasComma,
            HasRowNames = text.HasRowNames,
            Notes = [.. text.Notes.Append(doubt).OfType<string>()],
        };
        int lastRow = data.Lines!.LastOrDefault();
        IEnumerable<int> blanks = hasBlankRows ? empty!.Blanks.Where(line => line > text.First.Number && line < lastRow) : [];
        return EmptyRows.Insert(data, [.. text.EmptyRows.Where(line => !isHeader || line > text.First.Number), .. blanks]);

        string[] Names() => [.. fields.Select(field => CsvLines.Plain(text.First.Text.AsSpan(field)).ToString())];
    }

    private static void Add(
        (int Number, string Text) line, List<Range> fields, string path, CsvDialect dialect, Cells cells, ColumnOptions options)
    {
        CsvLines.Split(line.Text, dialect.Separator, fields);
        if (fields.Count != cells.Width && fields.Count >= options.LeastFields)
            fields = [.. fields.Concat(Enumerable.Repeat(..0, cells.Width)).Take(cells.Width)];
        if (fields.Count != cells.Width)
            throw InputException.At($"{path}, line {line.Number}", fields.Count == 1 ? "1 field" : $"{fields.Count} fields", $"{cells.Width} as in the first line");
        cells.Begin(line.Number);
        foreach (Range field in fields) cells.AddField(line.Text.AsSpan(field), dialect.HasComma);
        if (cells.Rows <= FirstRows && line.Text.Contains('"')) DoubtQuoted(line.Text, fields, dialect, cells);
    }

    /// <summary>Beside bare numbers, a fraction that is quoted without need was a text to its writer.</summary>
    private static void DoubtQuoted(string line, List<Range> fields, CsvDialect dialect, Cells cells)
    {
        int[] numbers = [.. Enumerable.Range(0, fields.Count).Where(k => !TextNumbers.IsGap(line.AsSpan(fields[k])) && TextNumbers.TryRead(line.AsSpan(fields[k]), dialect.HasComma, out _))];
        int[] quoted = Array.FindAll(numbers, k => line.AsSpan(..fields[k].Start).EndsWith('"'));
        foreach (int k in quoted.Length < numbers.Length ? quoted : [])
            if (line[fields[k]] is var field && field.Contains('.') && !field.Contains(dialect.Separator)) cells.Doubt(k);
    }
}
