using System.Buffers;
using Gossip.Core.Tables;
using Gossip.Core.Texts;

namespace Gossip.Topology.Files;

/// <summary>Lines of tables that people write: with tabs, semicolons, commas or blanks between the cells, and quotes around some.</summary>
internal static class LineCells
{
    private const string Separators = "\t;,";

    private static readonly SearchValues<char> s_ofNumbers = SearchValues.Create("0123456789+-.eE \t;,");
    private static readonly SearchValues<char> s_special = SearchValues.Create(",\"\r\n#;\t{|");

    /// <summary>A text as a cell between commas, in quotes where it needs them. An apostrophe in front keeps spreadsheets from taking it for a formula.</summary>
    public static string Quoted(string text)
    {
        string guarded = FormulaGuard.Add(text);
        return guarded.AsSpan().IndexOfAny(s_special) < 0 && guarded is not ['%' or '\'', ..] ? guarded : CsvLines.Quote(guarded);
    }

    /// <summary>The cells of a line. The first of tab, semicolon, comma and blank that it has outside quotes separates them.</summary>
    public static string[] Of(string line)
    {
        if (line.AsSpan().IndexOfAny("\",;\t") < 0) return line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        string bare = line.Contains('"') ? string.Concat(line.Split('"').Where((_, part) => part % 2 == 0)) : line;
        char separator = Separators.FirstOrDefault(bare.Contains, ' ');
        List<string> cells = [];
        bool isQuoted = false;
        for (int k = 0, begin = 0; k <= line.Length; k++)
        {
            if (k < line.Length && line[k] == '"') isQuoted = !isQuoted;
            if (k < line.Length && (isQuoted || line[k] != separator)) continue;
            string cell = line[begin..k].Trim();
            if (separator != ' ' || cell != "") cells.Add(Unguarded(cell is ['"', .. var name, '"'] ? name.Replace("\"\"", "\"", StringComparison.Ordinal) : cell));
            begin = k + 1;
        }
        // numbers have no blanks inside: between them, blanks separate too
        bool isMixed = separator != ' ' && cells.Exists(cell => cell.Contains(' ')) && line.AsSpan().IndexOfAnyExcept(s_ofNumbers) < 0;
        return isMixed ? line.Split((char[])[' ', separator], StringSplitOptions.RemoveEmptyEntries) : [.. cells];
    }

    private static string Unguarded(string cell) => cell is ['\'', ..] ? FormulaGuard.Remove(cell).ToString() : cell;
}
