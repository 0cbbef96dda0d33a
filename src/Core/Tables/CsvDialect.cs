using System.Buffers;

namespace Gossip.Core.Tables;

/// <summary>How a table is written as text: what separates its fields, and its numbers' decimal mark.</summary>
/// <param name="Separator">Between two fields; a blank stands for any number of blanks and tabs.</param>
/// <param name="HasComma">Whether fractions have a comma.</param>
internal readonly record struct CsvDialect(char Separator, bool HasComma)
{
    /// <summary>What separates fields, the surest first: a comma may be a decimal mark, and a blank may stand in a text.</summary>
    private const string Separators = ";\t,| ";

    private static readonly SearchValues<char> s_ofNumbers = SearchValues.Create("0123456789+-.,eE");

    /// <summary>What the first lines say, and a note where they may mean something else; <paramref name="fields"/> is room for those of a line, <paramref name="said"/> the separator where the file tells it.</summary>
    public static CsvDialect Of(IReadOnlyList<string> lines, bool? isComma, List<Range> fields, out string? note, char? said = null)
    {
        note = null;
        char separator = said ?? (lines.Count == 0 ? ',' : RegularSeparator(lines, fields) ?? Fallback(lines[0]));
        if (isComma is { } given) return new(separator, given);
        (int points, int commas, string? either, string? thousands) = MarksIn(lines, separator, fields);
        // of both, the rarer one is a mistake, which is told at its line
        bool hasComma = commas > points || either is not null && points == 0 && separator == ';';
        if (either is not null && commas == points)
            note = $"numbers such as {either} are read as {(hasComma ? WithPoint(either) : Grouped(either))}; problem.decimal: {(hasComma ? "point" : "comma")} reads {(hasComma ? Grouped(either) : WithPoint(either))}";
        else if (thousands is not null && separator == ';' && points + commas == 0)
        {
            // semicolons separate where commas are decimal marks
            hasComma = true;
            note = $"numbers such as {thousands} are read as {thousands.Replace(".", "", StringComparison.Ordinal)}; problem.decimal: point reads {thousands}";
        }
        return new(separator, hasComma);
    }

    /// <summary>How many numbers have a decimal point or comma, and the first whose comma or point may also mark thousands.</summary>
    private static (int Points, int Commas, string? Either, string? Thousands) MarksIn(
        IReadOnlyList<string> lines, char separator, List<Range> fields)
    {
        int points = 0, commas = 0;
        string? either = null, thousands = null;
        foreach (string line in lines)
        {
            if (!line.AsSpan().ContainsAny('.', ',') || separator == ',' && !line.Contains('"') && !line.Contains('.')) continue;
            CsvLines.Split(line, separator, fields);
            foreach (Range field in fields)
            {
                ReadOnlySpan<char> text = line.AsSpan(field);
                if (text.IsEmpty || text.ContainsAnyExcept(s_ofNumbers) || IsDate(text)) continue;
                int comma = text.LastIndexOf(','), point = text.LastIndexOf('.');
                if (comma >= 0 && point >= 0) _ = comma > point ? commas++ : points++;
                else if (comma >= 0 && !TextNumbers.IsGrouped(text, ',')) commas++;
                else if (point >= 0 && !TextNumbers.IsGrouped(text, '.')) points++;
                else if (comma >= 0 && text.Count(',') == 1) either ??= text.ToString();
                else if (point >= 0) thousands ??= text.ToString();
            }
        }
        return (points, commas, either, thousands);
    }

    /// <summary>The surest separator that cuts all lines alike; null where none does.</summary>
    public static char? RegularSeparator(IReadOnlyList<string> lines, List<Range> fields) => Separators.Cast<char?>().FirstOrDefault(each => IsRegular(lines, each!.Value, fields));

    /// <summary>Whether points or commas cut a text as no number has them: 31.12.2024.</summary>
    private static bool IsDate(ReadOnlySpan<char> text) => text.Count('.') > 1 && !TextNumbers.IsGrouped(Whole(text, ','), '.') || text.Count(',') > 1 && !TextNumbers.IsGrouped(Whole(text, '.'), ',');

    private static ReadOnlySpan<char> Whole(ReadOnlySpan<char> text, char mark) => text.LastIndexOf(mark) is >= 0 and var end ? text[..end] : text;

    private static string WithPoint(string number) => number.Replace(',', '.');

    private static string Grouped(string number) => number.Replace(",", "", StringComparison.Ordinal);

    /// <summary>Whether a separator gives all lines the same number of fields, and more than one.</summary>
    private static bool IsRegular(IReadOnlyList<string> lines, char separator, List<Range> fields)
    {
        int width = 0;
        foreach (string line in lines)
        {
            if (!line.Contains(separator) && !(separator == ' ' && line.Contains('\t'))) return false;
            CsvLines.Split(line, separator, fields);
            if (width == 0) width = fields.Count;
            if (fields.Count < 2 || fields.Count != width) return false;
        }
        return true;
    }

    /// <summary>What lines of different lengths are told by.</summary>
    public static char Fallback(string line) => line.Contains(',') ? ',' : line.Contains(';') ? ';' : line.Contains('\t') ? '\t' : ',';
}
