using System.Text.Json;
using Gossip.Core;
using Row = System.Collections.Generic.IEnumerable<(string Name, System.Text.Json.JsonElement Value)>;

namespace Gossip.Data.Formats;

/// <summary>The rows of a table that is one JSON value: every orientation of pandas' <c>to_json</c>, lists by column, and LEAF's data sets.</summary>
internal static class JsonTables
{
    /// <summary>The rows, each as named values; null where the value is one row itself.</summary>
    public static IEnumerable<Row>? Rows(JsonElement root, string path)
    {
        if (root.ValueKind == JsonValueKind.Array)
            return root.EnumerateArray()
                .Select((row, k) => row.ValueKind == JsonValueKind.Array ? Named([], row) : Fields(row, $"{path}, line {k + 1}"));
        if (root.ValueKind != JsonValueKind.Object)
            return null;
        if (root.TryGetProperty("user_data", out JsonElement users) && users.ValueKind == JsonValueKind.Object)
            return users.EnumerateObject().SelectMany(user => OfUser(user, path));
        if (Is(root, "data", JsonValueKind.Array) && Is(root, "columns", JsonValueKind.Array))
        {
            string[] names = [.. root.GetProperty("columns").EnumerateArray().Select(name => name.ToString())];
            return root.GetProperty("data")
                .EnumerateArray()
                .Select(row => row.ValueKind == JsonValueKind.Array ? Named(names, row) : Fields(row, path));
        }
        if (Is(root, "data", JsonValueKind.Array) && Is(root, "schema", JsonValueKind.Object))
            return Rows(root.GetProperty("data"), path)!.Select(row => row.Where(field => field.Name != "index"));
        JsonProperty[] parts = [.. root.EnumerateObject()];
        if (parts.Length == 0 || parts.Any(part => part.Value.ValueKind != parts[0].Value.ValueKind))
            return null;
        return parts[0].Value.ValueKind switch
        {
            JsonValueKind.Array when parts is [{ Value: var only }] => Rows(only, path),
            JsonValueKind.Array when parts.All(part => part.Value.GetArrayLength() == parts[0].Value.GetArrayLength()) => OfLists(
                parts,
                path
            ),
            JsonValueKind.Object when AreRowNumbers(parts) && !AreRowNumbers(parts[0].Value.EnumerateObject()) => parts.Select(row =>
                Fields(row.Value, path)
            ),
            JsonValueKind.Object => OfColumns(parts),
            _ => null,
        };
    }

    /// <summary>The named values of an object.</summary>
    public static Row Fields(JsonElement row, string place) =>
        row.ValueKind == JsonValueKind.Object
            ? row.EnumerateObject().Select(field => (field.Name, field.Value))
            : throw InputException.At(place, "no object", "one such as {\"a\": 1, \"y\": 2}");

    private static bool Is(JsonElement root, string key, JsonValueKind kind) =>
        root.TryGetProperty(key, out JsonElement value) && value.ValueKind == kind;

    private static bool AreRowNumbers(IEnumerable<JsonProperty> parts) => parts.All(part => long.TryParse(part.Name, out _));

    private static Row Named(string[] names, JsonElement row) =>
        row.EnumerateArray().Select((value, k) => (k < names.Length ? names[k] : $"x{k + 1}", value));

    private static IEnumerable<Row> OfColumns(JsonProperty[] columns) =>
        from column in columns
        from cell in column.Value.EnumerateObject()
        group (column.Name, cell.Value) by cell.Name;

    private static IEnumerable<Row> OfLists(JsonProperty[] columns, string place)
    {
        JsonElement[][] lists = [.. columns.Select(column => column.Value.EnumerateArray().ToArray())];
        if (lists.Any(list => list.Length != lists[0].Length))
            throw InputException.At(place, "lists of different lengths", "one entry in each list for every sample");
        return Enumerable.Range(0, lists[0].Length).Select(row => columns.Select((column, k) => (column.Name, lists[k][row])));
    }

    private static IEnumerable<Row> OfUser(JsonProperty user, string path)
    {
        string place = $"{path}, user {user.Name}";
        if (
            user.Value.ValueKind != JsonValueKind.Object
            || !Is(user.Value, "x", JsonValueKind.Array)
            || !Is(user.Value, "y", JsonValueKind.Array)
        )
            throw InputException.At(place, "no samples", "the lists x and y");
        JsonElement name = JsonSerializer.SerializeToElement(user.Name);
        JsonProperty[] lists =
        [
            .. user.Value.EnumerateObject().Where(list => list.Name is "x" or "y").OrderBy(list => list.Name, StringComparer.Ordinal),
        ];
        return OfLists(lists, place).Select(row => row.Prepend((LeafFile.ClientColumn, name)));
    }
}
