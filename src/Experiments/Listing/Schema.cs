using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Listing;

/// <summary>A JSON Schema (draft 7) of experiment and sweep files, with which editors complete and check them, as the <see cref="Catalogue"/> has them.</summary>
internal static class Schema
{
    private static readonly JsonSerializerOptions s_readable = new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The schema as text.</summary>
    public static string Text()
    {
        JsonObject sweep = Section(Catalogue.Section(typeof(SweepSettings)));
        sweep["properties"]!["experiment"] = new JsonObject { ["anyOf"] = new JsonArray(new JsonObject { ["type"] = "string" }, Reference("experiment")) };
        JsonObject experiment = Section(Catalogue.Section(typeof(Experiment)));
        // learners that are compared on one live stream
        experiment["properties"]!["method"]!["anyOf"]!.AsArray().Add(new JsonObject { ["type"] = "array" });
        experiment["properties"]![DerivedValues.Section] = new JsonObject { ["description"] = DerivedValues.Meaning, ["type"] = "object" };
        foreach (JsonNode keys in (JsonNode[])[experiment["properties"]!, sweep["properties"]!])
        {
            keys[StoredFile.FormatKey] = new JsonObject { ["description"] = "The format of a stored file.", ["type"] = "integer" };
            keys[StoredFile.DefaultsKey] = new JsonObject { ["description"] = StoredFile.Meaning, ["type"] = "object" };
        }
        return new JsonObject
        {
            ["$schema"] = "http://json-schema.org/draft-07/schema#",
            ["title"] = "A Gossip experiment or sweep",
            ["if"] = new JsonObject { ["required"] = new JsonArray("experiment") },
            ["then"] = Reference("sweep"),
            ["else"] = Reference("experiment"),
            ["definitions"] = new JsonObject { ["experiment"] = experiment, ["sweep"] = sweep },
        }.ToJsonString(s_readable) + "\n";
    }

    private static JsonArray NamesIn(string word, Entry choice) =>
        [word, .. choice.Keys.SelectMany(own => own.Names).Distinct().Select(name => (JsonNode)name)];

    private static JsonObject Reference(string definition) => new() { ["$ref"] = $"#/definitions/{definition}" };

    private static JsonObject Section(params IReadOnlyList<Entry> entries)
    {
        JsonObject properties = [];
        foreach (Entry entry in entries) Add(properties, entry);
        return new() { ["type"] = Types("object"), ["properties"] = properties, ["additionalProperties"] = false };
    }

    private static void Add(JsonObject properties, Entry entry)
    {
        foreach (Key key in entry.Keys)
        {
            if (!key.Facts.IsFlat) AdmitLeast(properties[key.Name] ??= Described(Value(key), key), key);
            else if (key.Choices.Count > 0) properties[key.Name] = Described(properties[key.Name] is { } other ? Either(other.DeepClone(), Names(key)) : Names(key), key);
            foreach (Entry beside in key.Facts.IsFlat ? key.Inner : []) Add(properties, beside);
        }
    }

    /// <summary>Choices share the schema of a key. If one of them admits the lower end of its range, so does the schema.</summary>
    private static void AdmitLeast(JsonNode shared, Key key)
    {
        Interval within = Interval.Of(key.Facts);
        if (within.Open || (double?)shared["exclusiveMinimum"] != within.Least) return;
        shared.AsObject().Remove("exclusiveMinimum");
        shared["minimum"] = within.Least;
    }

    private static JsonObject Value(Key key)
    {
        if (key.Choices.Count > 0) return Of(key, key.Facts.Word ?? "name");
        if (key.IsSection)
        {
            Entry section = Catalogue.Section(key.Type);
            return key.Facts.Word is { } word ? Either(Value(section.Keys.First(inner => inner.Name == word)), Section(section)) : Section(section);
        }
        Interval within = Interval.Of(key.Facts);
        JsonObject value = key.Type == typeof(double) ? Number("number", within)
            : key.Type == typeof(int) || key.Type == typeof(ulong) ? Number("integer", within)
            : key.Type == typeof(bool) ? new() { ["type"] = Types("boolean") }
            : key.Type == typeof(string) || key.Type.IsEnum ? key.Options is null ? new() { ["type"] = Types("string", "number", "boolean") } : Names(key)
            : Binder.MayNameSites(key) || key.Type == typeof(IReadOnlyList<KeyValuePair<string?, double>>) ? new() { ["type"] = Types("string", "number", "array", "object") }
            : key.Type.Name.StartsWith("IReadOnlyList", StringComparison.Ordinal) ? new() { ["type"] = Types("string", "number", "array") } : [];
        return key.Facts.None is { } none && key.Type == typeof(int) ? Either(new JsonObject { ["enum"] = new JsonArray(none) }, value) : value;
    }

    /// <summary>One of several choices: a word, or a section with it and the keys that it has.</summary>
    private static JsonObject Of(Key key, string word)
    {
        JsonObject section = Section(key.Choices);
        section["properties"]!.AsObject().Insert(0, word, Names(key));
        section["allOf"] = new JsonArray([.. key.Choices.Select(choice => (JsonNode)new JsonObject
        {
            ["if"] = new JsonObject { ["properties"] = new JsonObject { [word] = new JsonObject { ["const"] = choice.Name } }, ["required"] = new JsonArray(word) },
            ["then"] = new JsonObject { ["propertyNames"] = new JsonObject { ["enum"] = NamesIn(word, choice) } },
        })]);
        JsonObject value = Either(Names(key), section);
        if (key.Choices.Any(choice => choice.IsOfNumbers)) value["anyOf"]!.AsArray().Add(new JsonObject { ["type"] = "array" });
        return value;
    }

    private static JsonObject Names(Key key)
    {
        JsonObject names = new() { ["enum"] = new JsonArray([.. key.Options!.Select(word => (JsonNode)word), null]) };
        // what editors show beside each word
        if (key.Choices.Count > 0) names["markdownEnumDescriptions"] = new JsonArray([.. key.Options!.Append("").Select(word => (JsonNode)(key.Choices.FirstOrDefault(choice => choice.Name == word)?.Meaning ?? ""))]);
        return names;
    }

    private static JsonObject Number(string type, Interval within)
    {
        JsonObject number = new() { ["type"] = Types(type) };
        if (double.IsFinite(within.Least)) number[within.Open ? "exclusiveMinimum" : "minimum"] = within.Least;
        if (double.IsFinite(within.Below)) number["exclusiveMaximum"] = within.Below;
        return number;
    }

    private static JsonObject Either(JsonNode one, JsonNode other) => new() { ["anyOf"] = new JsonArray(one, other) };

    /// <summary>Types that may stand there; a key without a value is not given.</summary>
    private static JsonArray Types(params string[] types) => [.. types.Append("null").Select(type => (JsonNode)type)];

    private static JsonObject Described(JsonObject schema, Key key)
    {
        string meaning = key.Facts.Meaning;
        schema.Insert(0, "description", string.Concat(char.ToUpper(meaning[0], CultureInfo.InvariantCulture), meaning[1..]));
        return schema;
    }
}
