namespace Gossip.Core.Tables;

/// <summary>Recognises what R's <c>write.table</c> writes by default: each row begins with its name, for which the header has no field.</summary>
internal static class RowNames
{
    private const int SampledRows = 50;

    /// <summary>The separator of a table with such names; null for other tables.</summary>
    /// <param name="lines">The first lines, from the header on.</param>
    public static char? SeparatorOf(IEnumerable<string> lines)
    {
        string[] sample = [.. lines.Take(1 + SampledRows)];
        return sample.Length < 2 ? null : "\t;, ".Cast<char?>().FirstOrDefault(separator => AreIn(sample, separator!.Value));
    }

    /// <summary>A header may also lack a name by mistake. R quotes all names, or else numbers its rows from 1 and uses no comma.</summary>
    private static bool AreIn(string[] lines, char separator)
    {
        string[][] fields = [.. lines.Select(line => CsvLines.Fields(line, separator, []))];
        (string[] header, string[][] rows) = (fields[0], fields[1..]);
        if (header.Length < 2 || rows.Any(row => row.Length != header.Length + 1) || rows.All(row => row[^1] == ""))
            return false;
        string[] names = [.. rows.Select(row => row[0])];
        bool areQuoted = lines[0] == CsvLines.Join(header, separator) && lines.All(line => line.StartsWith('"'));
        bool areNumbered = separator is ' ' or '\t' && names.Index().All(name => name.Item == $"{name.Index + 1}");
        return areQuoted ? names.Distinct().Count() == names.Length : areNumbered && header.All(TableShape.IsText);
    }
}
