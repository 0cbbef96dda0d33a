using System.Runtime.InteropServices;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Row = System.Collections.Generic.IEnumerable<(string Name, System.Text.Json.JsonElement Value)>;

namespace Gossip.Data.Formats;

/// <summary>
/// JSON: an object a line, or one of the <see cref="JsonTables"/>. Keys name the columns, and a key that a row lacks is a gap. A list is a
/// column for each of its numbers.
/// </summary>
internal static class JsonLinesFile
{
    private const string Example = "an object such as {\"a\": 1, \"y\": 2}";

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        List<string> names = [];
        Dictionary<string, int> columns = [];
        // A pass that meets a new key below the first row only collects keys from there on, and a second pass reads the values.
        return ReadOnce() ?? ReadOnce() ?? throw InputException.At(path, "no rows", "one sample per line");

        RawData? ReadOnce()
        {
            using StreamReader reader = DataFile.OpenText(path, options, reading);
            Cells? cells = null;
            JsonElement[] values = [];
            Dictionary<string, ListColumn> lists = [];
            foreach ((int number, Row row) in Rows(reader, path))
            {
                string place = $"{path}, line {number}";
                List<(string Name, JsonElement Value)> found = [.. Flat(row)];
                // Only new rows are held to the lengths of lists.
                if (options.Needed is not null) Measure(row, place, lists);
                AddNames(found, names, columns, place);
                cells ??= new(path, names, options);
                if (cells.Width < names.Count) continue;
                if (values.Length == 0) values = new JsonElement[cells.Width];
                Array.Clear(values);
                foreach ((string name, JsonElement value) in found) values[columns[name]] = value;
                cells.Begin(number);
                foreach (JsonElement value in values) Add(cells, value, place);
            }
            if (cells?.Width != names.Count) return null;
            return cells.Done() with { Lists = [.. lists.Values.Select(list => list with { First = columns[$"{list.Name}1"] })] };
        }
    }

    /// <summary>Keeps the greatest and the least length of the lists under each key. An empty list is a missing one.</summary>
    private static void Measure(Row row, string place, Dictionary<string, ListColumn> lists)
    {
        foreach ((string name, JsonElement value) in row)
        {
            if (value.ValueKind != JsonValueKind.Array || value.GetArrayLength() is not (> 0 and var length)) continue;
            ListColumn list = lists.GetValueOrDefault(name) ?? new(name, 0, length) { Shortest = (length, place) };
            lists[name] = list with
            {
                Length = Math.Max(list.Length, length),
                Shortest = length < list.Shortest!.Value.Length ? (length, place) : list.Shortest,
            };
        }
    }

    /// <summary>Puts each new key behind the key that precedes it in its row.</summary>
    private static void AddNames(List<(string Name, JsonElement Value)> row, List<string> names, Dictionary<string, int> columns, string place)
    {
        if (row.TrueForAll(field => columns.ContainsKey(field.Name))) return;
        HashSet<string> seen = [];
        int at = 0;
        foreach ((string name, _) in row)
        {
            if (!seen.Add(name)) throw InputException.At(place, $"'{name}' twice", "unique names");
            if (columns.ContainsKey(name)) at = names.IndexOf(name) + 1;
            else names.Insert(at++, name);
        }
        foreach ((int k, string name) in names.Index()) columns[name] = k;
    }

    /// <summary>The rows with their lines, or with their numbers where the file is one value.</summary>
    private static IEnumerable<(int Number, Row Row)> Rows(StreamReader reader, string path)
    {
        using IEnumerator<(int Number, string Text)> lines = Lines(reader).GetEnumerator();
        if (!lines.MoveNext()) yield break;
        (int first, string text) = lines.Current;
        using JsonDocument? line = PythonJson.TryParse(text);
        if (line is null || !lines.MoveNext())
        {
            using JsonDocument? indented = line is null ? Parsed($"{text}\n{reader.ReadToEnd()}", text.StartsWith('[') ? path : $"{path}, line {first}") : null;
            JsonElement root = (line ?? indented)!.RootElement;
            IEnumerable<Row>? rows = JsonTables.Rows(root, path);
            foreach ((int k, Row row) in (rows ?? [JsonTables.Fields(root, $"{path}, line {first}")]).Index()) yield return (rows is null ? first : k + 1, row);
            yield break;
        }
        yield return (first, JsonTables.Fields(line.RootElement, $"{path}, line {first}"));
        do
        {
            string place = $"{path}, line {lines.Current.Number}";
            using JsonDocument row = Parsed(lines.Current.Text, place);
            yield return (lines.Current.Number, JsonTables.Fields(row.RootElement, place));
        } while (lines.MoveNext());
    }

    private static IEnumerable<(int Number, string Text)> Lines(StreamReader reader)
    {
        for (int number = 1; reader.ReadLine() is { } line; number++)
            if (!string.IsNullOrWhiteSpace(line)) yield return (number, line);
    }

    private static JsonDocument Parsed(string text, string place) => PythonJson.TryParse(text) ?? throw InputException.At(place, "invalid JSON", Example);

    private static Row Flat(Row row)
    {
        foreach ((string name, JsonElement value) in row)
        {
            if (value.ValueKind != JsonValueKind.Array) yield return (name, value);
            else
                foreach ((int k, JsonElement item) in value.EnumerateArray().Index()) yield return ($"{name}{k + 1}", item);
        }
    }

    private static void Add(Cells cells, JsonElement value, string place)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Undefined or JsonValueKind.Null: cells.AddGap(); break;
            case JsonValueKind.True or JsonValueKind.False: cells.AddTruth(value.GetBoolean()); break;
            case JsonValueKind.Number when cells.IsAtVerbatim: cells.AddText(value.GetRawText()); break;
            case JsonValueKind.Number when value.TryGetDouble(out double number):
                cells.Add(number, JsonMarshal.GetRawUtf8Value(value).EndsWith(".0"u8));
                break;
            case JsonValueKind.String: cells.AddDeclaredText(value.GetString()); break;
            default: throw InputException.At(place, value.ToString() is { Length: > 60 } text ? $"'{text[..60]}…'" : $"'{value}'", "a number, a text, true, false or null");
        }
    }
}
