using System.Runtime.CompilerServices;
using Gossip.Core.Tables;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>What the rows of a table look like.</summary>
/// <param name="Dialect">The separator and the decimal mark.</param>
/// <param name="HasNames">For each column, whether its numbers are names.</param>
/// <param name="First">The first line, which may come again as a header.</param>
internal sealed record RowFormat(CsvDialect Dialect, bool[] HasNames, string First)
{
    public int Width => HasNames.Length;
}

/// <summary>
/// Whole lines of a text, whose plain rows can be parsed ahead on any thread. A plain row is a line that none of the rules of
/// <see cref="CsvLines"/> and <see cref="TableText"/> skips, joins or refuses. Its fields other than plain numbers are only located.
/// </summary>
internal sealed class LineBlock
{
    private readonly List<Line> _lines = [];
    private readonly List<(int Column, Range Place)> _fields = [];
    private double[] _numbers = [];
    private ShortFields? _short;

    /// <summary>The letters; the first <see cref="Length"/> of them are this block's.</summary>
    public char[] Text { get; set; } = [];

    public int Length { get; set; }

    public int Lines => _lines.Count;

    public int PlainRows { get; private set; }

    public bool IsPlain(int line) => _lines[line].Row >= 0;

    public string TextOf(int line) => new(Text.AsSpan(_lines[line].Place));

    /// <summary>The plain rows from a plain one on.</summary>
    public int PlainRowsFrom(int line) => PlainRows - _lines[line].Row;

    /// <summary>Finds the lines, and parses the plain rows if the format is known.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Scan(RowFormat? format)
    {
        _lines.Clear();
        _fields.Clear();
        PlainRows = 0;
        ReadOnlySpan<char> text = Text.AsSpan(0, Length);
        for (int start = 0; start < text.Length; )
        {
            int end = text[start..].IndexOfAny('\n', '\r') is >= 0 and var length ? start + length : text.Length;
            int fields = _fields.Count;
            bool isPlain = format is not null && TryParse(start, end, format);
            _lines.Add(new(start..end, isPlain ? PlainRows++ : -1, fields, _fields.Count));
            start = end + (text[end..] is ['\r', '\n', ..] ? 2 : 1);
        }
    }

    /// <summary>Adds consecutive plain rows, and returns how many. The first has this number in its file.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int AddRows(int line, int most, int number, Cells cells, bool hasComma)
    {
        int count = 1;
        while (count < most && IsPlain(line + count))
            count++;
        int first = cells.AddLines(number, _numbers.AsSpan(_lines[line].Row * cells.Width, count * cells.Width));
        for (int r = 0; r < count; r++)
        {
            (Range place, _, int firstField, int endField) = _lines[line + r];
            for (int k = firstField; k < endField; k++)
                cells.SetField(first + r, _fields[k].Column, Text.AsSpan(place)[_fields[k].Place], hasComma);
        }
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryParse(int lineStart, int lineEnd, RowFormat format)
    {
        ReadOnlySpan<char> line = Text.AsSpan(lineStart..lineEnd);
        if (_numbers.Length < (PlainRows + 1) * format.Width)
            Array.Resize(ref _numbers, 2 * (PlainRows + 1) * format.Width);
        Span<double> row = _numbers.AsSpan(PlainRows * format.Width, format.Width);
        (char separator, char mark) = (format.Dialect.Separator, format.Dialect.HasComma ? ',' : '.');
        // Where commas separate, only a quoted field has a decimal comma.
        char bareMark = mark == separator ? '\n' : mark;
        (int at, bool[] hasNames, int before) = (0, format.HasNames, _fields.Count);
        bool areAllBare = true;
        ShortFields fields = _short ??= new(format);
        bool hasShortOnes = fields.TryRead(Text, lineStart, lineEnd, row);
        for (int column = 0; column < row.Length; column++)
        {
            // After a quote with a separator in it, the short fields are no longer those of the row.
            hasShortOnes = hasShortOnes && at == fields.StartOf(column);
            if (hasShortOnes)
            {
                column = FirstUnread(row, hasNames, column);
                at = fields.StartOf(column);
                if (column == row.Length)
                    break;
            }
            int end = PlainNumber.Read(line, at, bareMark, out row[column]);
            if (
                end >= 0
                && ((uint)end >= (uint)line.Length || line[end] == separator)
                && !hasNames[column]
                && !Cells.IsPadded(line[at..end])
            )
            {
                at = end + 1;
                continue;
            }
            areAllBare = false;
            at = ReadField(line, at, column, format, out row[column]);
            if (at < 0)
                return false;
        }
        bool isWhole = at > line.Length || separator == ' ' && line[at..].IndexOfAnyExcept(' ', '\t') < 0;
        bool hasNumber = _fields.Count - before < row.Length;
        return isWhole && hasNumber && (areAllBare || line[0] != '#' && !CsvLines.IsOpen(line)) && !TableText.Repeats(line, format.First);
    }

    /// <summary>The first column from one on that is NaN or has names; the width for none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static int FirstUnread(ReadOnlySpan<double> row, bool[] hasNames, int column)
    {
        while ((uint)column < (uint)row.Length && !double.IsNaN(row[column]) && !hasNames[column])
            column++;
        return column;
    }

    /// <summary>Reads a field that is no bare number, and returns where the next begins; −1 if the line has no more.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int ReadField(ReadOnlySpan<char> line, int at, int column, RowFormat format, out double value)
    {
        value = 0;
        if (!CsvLines.TryNext(line, format.Dialect.Separator, ref at, out Range place))
            return -1;
        ReadOnlySpan<char> field = line[place];
        if (
            format.HasNames[column]
            || Cells.IsPadded(field)
            || PlainNumber.Read(field, 0, format.Dialect.HasComma ? ',' : '.', out value) != field.Length
        )
            _fields.Add((column, place));
        return at;
    }

    /// <summary>A line: its letters, its number among the plain rows or −1, and its stretch of the located fields.</summary>
    private readonly record struct Line(Range Place, int Row, int FirstField, int EndField);
}
