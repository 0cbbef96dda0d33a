namespace Gossip.Core.Tables;

/// <summary>
/// Cuts a text into lines and fields. A quoted field may have several lines. Comments begin with # above the first row, and with # and a blank below it.
/// </summary>
internal static class CsvLines
{
    /// <summary>Lines that a quoted text may have.</summary>
    private const int MostLines = 100;

    /// <summary>The fields of a line as texts; <paramref name="room"/> is overwritten.</summary>
    public static string[] Fields(string line, char separator, List<Range> room)
    {
        Split(line, separator, room);
        return [.. room.Select(field => Plain(line.AsSpan(field)).Trim().ToString())];
    }

    /// <summary>A line of quoted fields.</summary>
    public static string Join(IEnumerable<string> fields, char separator) => string.Join(separator, fields.Select(Quote));

    /// <summary>A field in quotes.</summary>
    public static string Quote(string field) => $"\"{field.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    /// <summary>Where the fields of a line are, without surrounding blanks and quotes.</summary>
    public static void Split(string line, char separator, List<Range> fields)
    {
        fields.Clear();
        for (int at = 0; TryNext(line, separator, ref at, out Range field); )
            fields.Add(field);
    }

    /// <summary>Finds the field that begins at a place of a line, and moves the place to the next one. False where the line has no more.</summary>
    public static bool TryNext(ReadOnlySpan<char> line, char separator, ref int at, out Range field)
    {
        field = default;
        bool isFirst = at == 0;
        while (at < line.Length && line[at] is ' ' or '\t' && (separator == ' ' || line[at] != separator))
            at++;
        if (at > line.Length || separator == ' ' && at == line.Length && !isFirst)
            return false;
        int start = at,
            close = at < line.Length && line[at] is '"' or '\'' ? Close(line, at) : -1;
        int end = Next(line, separator, Math.Max(at, close + 1));
        // what follows on a quote belongs to the field, with the quotes
        if (close > 0 && line[(close + 1)..end].IsWhiteSpace())
        {
            at = end;
            (start, end) = (start + 1, close);
        }
        else
        {
            at = end = close < 0 ? end : Next(line, separator, start);
            while (end > start && char.IsWhiteSpace(line[end - 1]))
                end--;
        }
        field = start..end;
        at++;
        return true;
    }

    /// <summary>A field with one quote where its line has two.</summary>
    public static ReadOnlySpan<char> Plain(ReadOnlySpan<char> text) =>
        text.Contains("\"\"", StringComparison.Ordinal) ? text.ToString().Replace("\"\"", "\"", StringComparison.Ordinal) : text;

    /// <summary>The lines of a text with their numbers, without empty lines and comments. Those above the first line go to <paramref name="comments"/>.</summary>
    public static IEnumerable<(int Number, string Text)> Read(TextReader reader, string path, List<(int Number, string Text)> comments) =>
        Read(Numbered(reader), path, comments);

    /// <summary>The same of a text that is cut at its line breaks already. No line is read ahead.</summary>
    public static IEnumerable<(int Number, string Text)> Read(
        IEnumerable<(int Number, string Text)> cut,
        string path,
        List<(int Number, string Text)> comments
    )
    {
        bool hasRows = false;
        using IEnumerator<(int Number, string Text)> lines = cut.GetEnumerator();
        while (lines.MoveNext())
        {
            (int number, string line) = lines.Current;
            if (!hasRows && line.StartsWith('#'))
                comments.Add((number, line));
            // a row may begin with #DIV/0! or #ff0000
            if (string.IsNullOrWhiteSpace(line) || line[0] == '#' && !(hasRows && line.Length > 1 && !char.IsWhiteSpace(line[1])))
                continue;
            int first = number;
            for (bool isOpen = IsOpen(line); isOpen; number++)
            {
                if (number - first > MostLines || !lines.MoveNext())
                    throw InputException.At(
                        $"{path}, line {first}",
                        "a quote without an end",
                        $"the second quote within {MostLines} lines"
                    );
                string next = lines.Current.Text;
                line = $"{line}\n{next}";
                isOpen = int.IsOddInteger(next.Count('"')) != isOpen;
            }
            hasRows = true;
            yield return (first, line);
        }
    }

    /// <summary>Whether a field begins with a quote that this line does not end.</summary>
    public static bool IsOpen(ReadOnlySpan<char> line)
    {
        if (int.IsEvenInteger(line.Count('"')))
            return false;
        for (int at = line.IndexOf('"'); at >= 0; at = Find(line, '"', at + 1))
            if (at == 0 || line[at - 1] is ',' or ';' or '\t' or '|')
                return true;
        return false;
    }

    private static IEnumerable<(int Number, string Text)> Numbered(TextReader reader)
    {
        for (int number = 1; reader.ReadLine() is { } line; number++)
            yield return (number, line);
    }

    private static int Next(ReadOnlySpan<char> line, char separator, int from) =>
        line[from..].IndexOfAny(separator, separator == ' ' ? '\t' : separator) is >= 0 and int at ? from + at : line.Length;

    private static int Find(ReadOnlySpan<char> line, char letter, int from) =>
        line[from..].IndexOf(letter) is >= 0 and int at ? from + at : -1;

    /// <summary>The end of a quote; two quotes are one in the text.</summary>
    private static int Close(ReadOnlySpan<char> line, int open)
    {
        for (int at = Find(line, line[open], open + 1); at >= 0; at = Find(line, line[open], at + 2))
        {
            if (at + 1 >= line.Length || line[at + 1] != line[open])
                return at;
            if (at + 2 >= line.Length)
                return -1;
        }
        return -1;
    }
}
