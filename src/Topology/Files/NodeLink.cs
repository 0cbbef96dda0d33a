using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>JSON with a list of nodes and one of links, as NetworkX's <c>node_link_data</c> and D3 have it. Without ids, nodes are known by their number.</summary>
[Choice("node-link", "JSON of NetworkX's node_link_data and of D3")]
internal sealed partial class NodeLink : GraphFormat
{
    public override bool Knows(GraphText file) => file.Start.StartsWith('{');

    public override void Read(GraphText file, GraphDraft to)
    {
        using JsonDocument document = Parse(file);
        JsonElement root = document.RootElement;
        if (!root.TryGetProperty("nodes", out JsonElement nodes) || !(root.TryGetProperty("links", out JsonElement links) || root.TryGetProperty("edges", out links)) || nodes.ValueKind != JsonValueKind.Array || links.ValueKind != JsonValueKind.Array)
            throw InputException.At(file.Name, "JSON without lists of nodes and links", """{ "nodes": [{ "id": ... }], "links": [{ "source": ..., "target": ... }] }""");
        to.IsDirected = root.TryGetProperty("directed", out JsonElement directed) && directed.ValueKind == JsonValueKind.True;
        foreach ((int k, JsonElement node) in nodes.EnumerateArray().Index())
        {
            bool isObject = node.ValueKind == JsonValueKind.Object;
            int number = to.Node(isObject ? node.TryGetProperty("id", out JsonElement id) ? Text(id) : k.ToString(CultureInfo.InvariantCulture) : Text(node));
            if (!isObject) continue;
            foreach (JsonProperty about in node.EnumerateObject()) to.OfNode(number, about.Name, Text(about.Value));
        }
        foreach (JsonElement link in links.EnumerateArray())
        {
            to.Link(to.Node(End(link, "source")), to.Node(End(link, "target")));
            foreach (JsonProperty about in link.EnumerateObject()) to.OfLink(about.Name, Text(about.Value));
        }

        string End(JsonElement link, string which) => link.ValueKind == JsonValueKind.Object && link.TryGetProperty(which, out JsonElement end)
            ? Text(end) : throw InputException.At(file.Name, $"a link without '{which}'", """{ "source": ..., "target": ... }""");
    }

    private static string Text(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    /// <summary>Python writes NaN and Infinity, which JSON allows only in quotes.</summary>
    [GeneratedRegex(@"""(?>\\.|[^""\\]+)*""?|NaN|-?Infinity")]
    private static partial Regex TextOrNonFinite();

    private static JsonDocument Parse(GraphText file)
    {
        try
        {
            return JsonDocument.Parse(TextOrNonFinite().Replace(file.Whole, found => found.ValueSpan[0] == '"' ? found.Value : $"\"{found.Value}\""));
        }
        catch (JsonException error)
        {
            throw file.Wrong((int)(error.LineNumber ?? 0) + 1, "no valid JSON", "a complete JSON file");
        }
    }
}
