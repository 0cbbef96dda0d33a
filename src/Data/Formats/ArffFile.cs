using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Weka's and OpenML's tables: lines <c>@attribute name type</c>, and after <c>@data</c> those of a table with commas; % starts a comment.</summary>
internal static class ArffFile
{
    private const string Attribute = "@attribute", Data = "@data";

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using StreamReader reader = DataFile.OpenText(path, options, reading);
        return CsvFile.Read(path, Lines(reader, path), options with { Header = true }, new() { Dialect = new(',', HasComma: false), IsBare = true });
    }

    private static IEnumerable<(int Number, string Text)> Lines(StreamReader reader, string path)
    {
        List<string>? names = [];
        for (int number = 1; reader.ReadLine()?.Trim() is { } line; number++)
        {
            if (line.Length == 0 || line[0] == '%') continue;
            if (names is null) yield return line[0] != '{' ? (number, line) : throw InputException.At($"{path}, line {number}", "a sparse row", "a value for each attribute");
            else if (line.StartsWith(Attribute, StringComparison.OrdinalIgnoreCase)) names.Add(Name(line[Attribute.Length..].TrimStart()));
            else if (line.StartsWith(Data, StringComparison.OrdinalIgnoreCase))
            {
                yield return (number, string.Join(',', names));
                names = null;
            }
        }
    }

    /// <summary>What stands before the type, with its quotes.</summary>
    private static string Name(string line) =>
        line.Length > 0 && line[0] is '\'' or '"' && line.IndexOf(line[0], 1) is > 0 and var end ? line[..(end + 1)] : line.Split(' ', '\t', '{')[0];
}
