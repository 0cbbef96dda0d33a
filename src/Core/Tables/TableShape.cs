namespace Gossip.Core.Tables;

/// <summary>The separator and the columns of a table, found from the rows in its middle: the lines above and below may be prose.</summary>
internal sealed class TableShape
{
    /// <summary>How many lines may stand above the rows.</summary>
    public const int MostAbove = 30;

    /// <summary>How many lines may stand below the rows.</summary>
    public const int MostBelow = 5;

    private const int SampledRows = 50;

    private readonly List<Range> _fields = [];
    private readonly HashSet<string> _values;

    /// <summary>Looks at the first lines of a table.</summary>
    public TableShape(IReadOnlyList<string> lines, char? separator)
    {
        Separator = separator ?? CsvDialect.RegularSeparator(lines, _fields) ?? FindSeparator(lines) ?? CsvDialect.Fallback(lines[0]);
        string[][] sample = [.. lines.Skip(Math.Min(MostAbove, lines.Count / 3)).Take(SampledRows).Select(Split)];
        Width = sample.Reverse().CountBy(row => row.Length).MaxBy(width => width.Value).Key;
        string[][] rows = [.. sample.Where(row => row.Length == Width && row.Any(IsNumber))];
        _values = [.. rows.SelectMany(row => row).Where(IsText)];
        Numeric = [.. Enumerable.Range(0, Width).Where(k => rows.Count(row => IsNumber(row[k])) > rows.Count(row => IsText(row[k])))];
    }

    /// <summary>The character between two fields.</summary>
    public char Separator { get; }

    /// <summary>The number of fields of a row.</summary>
    public int Width { get; }

    /// <summary>The columns that hold numbers.</summary>
    public int[] Numeric { get; }

    /// <summary>Whether a field is a number with either decimal mark.</summary>
    public static bool IsNumber(string field) =>
        !TextNumbers.IsGap(field)
        && (TextNumbers.TryRead(field, hasComma: false, out _) || TextNumbers.TryRead(field, hasComma: true, out _));

    /// <summary>Whether a field is neither a number nor a missing value.</summary>
    public static bool IsText(string field) => !TextNumbers.IsGap(field) && !IsNumber(field);

    /// <summary>The fields of a line.</summary>
    public string[] Split(string line) => CsvLines.Fields(line, Separator, _fields);

    /// <summary>Whether a line has numbers in most numeric columns.</summary>
    public bool IsRow(string[] fields) => fields.Length == Width && 2 * Numeric.Count(k => IsNumber(fields[k])) > Numeric.Length;

    /// <summary>Whether a line has words and no number above the numeric columns, as names and units have.</summary>
    public bool IsCaption(string[] fields) =>
        fields.Length == Width && Numeric.Any(k => IsText(fields[k])) && !Numeric.Any(k => IsNumber(fields[k]));

    /// <summary>Whether a line below the header is a caption, and not a sample whose numbers are spoilt, as in "about 10" or "inf".</summary>
    public bool IsUnits(string[] fields) =>
        IsCaption(fields)
        && !fields.Any(_values.Contains)
        && Numeric.Select(k => fields[k]).Any(field => IsText(field) && !field.Any(char.IsDigit) && !IsInfinite(field));

    /// <summary>Whether a line is prose: a lone text in front, or words that are not cut like a row.</summary>
    public bool IsProse(string[] fields)
    {
        string[] filled = [.. fields.Where(field => field.Length > 0)];
        if (fields.Length != Width)
            return Separator == ' ' ? IsText(fields[0]) && fields.Count(IsNumber) < fields.Count(IsText)
                : filled is [var only] ? IsText(only)
                : !filled.Any(IsNumber) && filled.Any(field => field.Contains(' '));
        int column = Array.FindIndex(fields, field => field.Length > 0);
        return filled is [var text] && Width > 1 && column < Width - 1 && IsText(text) && (Numeric.Contains(column) || text.Contains(' '));
    }

    private static bool IsInfinite(string field) => field.TrimStart('+', '-').ToLowerInvariant() is "inf" or "infinity" or "∞";

    /// <summary>The first separator that cuts all lines alike, apart from a few at either end.</summary>
    private char? FindSeparator(IReadOnlyList<string> lines)
    {
        int above = Math.Min(MostAbove, lines.Count / 2);
        int below = Math.Min(MostBelow, lines.Count / 4);
        return CsvDialect.RegularSeparator([.. lines.Skip(above).SkipLast(below).Take(SampledRows)], _fields);
    }
}
