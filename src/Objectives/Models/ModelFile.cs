using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Stored;

namespace Gossip.Objectives.Models;

/// <summary>
/// model.json. A linear model gives a row intercept + Σ coefficients·columns, in the units of the file; its preparation shows what training did to the
/// columns. A neural network has its features and their preparation here, and its parameters in a file of their own.
/// </summary>
internal static class ModelFile
{
    private const string Expected = "model.json of a run";

    /// <summary>The format that is written. <see cref="StoredModel"/> turns the others into it.</summary>
    private const int Format = 7;

    private static readonly JsonSerializerOptions s_options = new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    /// <summary>The model as one JSON object.</summary>
    public static string ToJson(TrainedModel model) => TreeOf(model).ToJsonString(s_options) + "\n";

    /// <summary>Writes the text of a model's tree without holding it in memory.</summary>
    internal static void Write(Stream to, JsonNode tree)
    {
        using (Utf8JsonWriter writer = new(to, new() { Indented = true, NewLine = s_options.NewLine, Encoder = s_options.Encoder })) tree.WriteTo(writer);
        to.WriteByte((byte)'\n');
    }

    /// <summary>The model as a tree, in which the coefficients are <see cref="NamedNumbers"/>.</summary>
    internal static JsonObject TreeOf(TrainedModel model)
    {
        FeatureMap features = model.Features;
        string[] names = Unique(features.Columns);
        JsonObject json = new() { ["format"] = Format, ["loss"] = model.Loss.Name };
        Entry loss = Catalogue.Of<RowsLoss>().Single(entry => entry.Name == model.Loss.Name);
        JsonObject keys = [];
        foreach (Key key in loss.Keys)
            if (loss.ValueOf(model.Loss, key) is { } value) keys[key.Name] = JsonSerializer.SerializeToNode(value);
        if (keys.Count > 0) json["loss_keys"] = keys;
        if (features.Targets.Count > 0) json["targets"] = Texts(features.Targets);
        if (model.Loss is CoxLoss { Time: { } time }) json["time"] = time;
        if (features.Classes.Count > 0) json["classes"] = Texts(features.Classes);
        AddLabels(json, features);
        if (features.HashBits is { } bits) json["hash_bits"] = bits;
        if (features.ComposesAccents) json["composes_accents"] = true;
        json["outputs"] = Outputs(model.Terms);
        if (model.Units.Count > 0) json["units"] = new JsonArray([.. model.Units.Select(Unit)]);
        if (features.Matrix?.For(features.Columns) is { } matrix) json["formula"] = FormulaOf(matrix, isOfCox: model.Loss is CoxLoss);
        json["preparation"] = PreparationOf(features, names);
        if (model.Loss is CoxLoss) json["preparation"]!["ties_near_times"] = true;
        return json;

        JsonArray Outputs(IEnumerable<LinearOutput> terms) => new([.. terms.Select(Output)]);
        JsonObject Unit(GatedUnit unit) => new() { ["gate"] = Output(unit.Gate), ["outputs"] = Outputs(unit.Terms) };
        JsonObject Output(LinearOutput term) => new() { ["name"] = term.Name, ["intercept"] = term.Intercept, ["coefficients"] = ByName(names, term.Coefficients) };
    }

    /// <summary>What belongs to the parameters of a neural network in the file <paramref name="parameters"/>.</summary>
    internal static JsonObject TreeOf(FeatureMap features, string parameters)
    {
        string[] names = Unique(features.Columns);
        JsonObject json = new() { ["format"] = Format, ["loss"] = ProblemOptions.Network, ["parameters"] = parameters };
        if (features.Targets.Count > 0) json["targets"] = Texts(features.Targets);
        (json["classes"], json["features"], json["preparation"]) = (Texts(features.Classes), Texts(names), PreparationOf(features, names));
        AddLabels(json, features);
        return json;
    }

    private static void AddLabels(JsonObject json, FeatureMap features)
    {
        if (features.SpeltClasses is not null) json["labels"] = Texts(features.ClassLabels);
        if (features.HasTextLabels) json["labels_are_texts"] = true;
    }

    /// <summary>Reads a linear model.</summary>
    public static TrainedModel Read(string path) => Parse(InputFile.Text(path, Expected), path);

    /// <summary>The same from the text of its file.</summary>
    public static TrainedModel Parse(string text, string path) => Read(text, path, json =>
    {
        string loss = (string)json["loss"]!;
        Entry entry = Catalogue.Of<RowsLoss>().FirstOrDefault(entry => entry.Name == loss) ?? throw InputException.At($"{path}, loss", $"'{loss}'", $"one of {Catalogue.Names<RowsLoss>()}, or the plug-in that has it (--plugin)");
        JsonArray outputs = json["outputs"]!.AsArray();
        string[] columns = [.. outputs[0]!["coefficients"]!.AsObject().Select(pair => pair.Key)];
        FeatureMap features = FeaturesOf(json, columns) with { Matrix = MatrixOf(json["formula"], path, hasBaseline: entry.Name == new CoxLoss().Name) };
        TrainedModel model = new((RowsLoss)entry.Make(key => json["loss_keys"]?[key.Name]?.Deserialize(key.Type)), features, [.. outputs.Select(Output)])
        {
            Units = [.. (json["units"]?.AsArray() ?? []).Select(unit => new GatedUnit(Output(unit!["gate"]), [.. outputs.Select((_, o) => Output(unit["outputs"]![o]))]))],
        };
        if (model.Loss is CoxLoss) model = model with { Loss = new CoxLoss { Time = (string?)json["time"] } };
        int needed = model.Loss.Labels switch { Labels.Classes => features.Classes.Count, Labels.Vectors => outputs.Count, _ => 1 };
        return outputs.Count == needed && (model.Loss.Labels != Labels.Signs || features.Classes.Count == 2) ? model
            : throw InputException.At(path, $"{outputs.Count} outputs and {features.Classes.Count} classes", $"those of {loss}");

        LinearOutput Output(JsonNode? output) => new((string)output!["name"]!, (double)output["intercept"]!,
            [.. columns.Select(name => (double?)output["coefficients"]![name] ?? throw InputException.At($"{path}, coefficients", $"no '{name}'", "the same features for all outputs"))]);
    });

    /// <summary>The features of a neural network and the name of the file with its parameters; null for a linear model.</summary>
    public static (FeatureMap Features, string Parameters)? ReadNetwork(string path) =>
        Read(InputFile.Text(path, Expected), path, json => (string)json["loss"]! != ProblemOptions.Network ? ((FeatureMap, string)?)null
        : (FeaturesOf(json, [.. TextsOf(json["features"])]), (string)json["parameters"]!));

    private static T Read<T>(string text, string path, Func<JsonObject, T> read)
    {
        try
        {
            JsonObject json = JsonNode.Parse(text)!.AsObject();
            FileFormat.Require(path, (int?)json["format"], Format);
            StoredModel.Upgrade(json);
            return read(json);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or NullReferenceException or FormatException or ArgumentException)
        {
            throw InputException.At(path, "another kind of file", Expected);
        }
    }

    private static FeatureMap FeaturesOf(JsonObject json, string[] columns)
    {
        JsonNode? preparation = json["preparation"];
        return new(columns, TextsOf(json["targets"]), Numbers("subtracted", 0), Numbers("then_multiplied_by", 1), (bool?)preparation?["intercept"] ?? true, TextsOf(json["classes"]))
        {
            SpeltClasses = json["labels"] is { } labels ? TextsOf(labels) : null,
            HasTextLabels = (bool?)json["labels_are_texts"] == true,
            Kinds = preparation?["kinds"]?.AsObject().ToDictionary(column => column.Key, column => KindOf((string)column.Value!)),
            HashBits = HashBitsOf(json, columns),
            ComposesAccents = (bool?)json["composes_accents"] == true,
            Categories = Each("categories").ToDictionary(column => column.Key, column => TextsOf(column.Value)),
            Ranges = preparation?["cut_to"]?.AsObject().ToDictionary(column => column.Key, column => RangeOf(column.Value!)),
            Fills = Each("gaps_become").ToDictionary(column => column.Key, column => (double)column.Value!),
            SpareFills = Each("new_gaps_become").ToDictionary(column => column.Key, column => (double)column.Value!),
            Reading = new()
            {
                Header = (bool?)preparation?["header"],
                Decimal = Enum.Parse<DecimalMark>((string?)preparation?["decimal"] ?? "auto", ignoreCase: true),
                Categories = (string?)preparation?["category_limit"] ?? "auto",
                Missing = (bool?)preparation?["drops_gaps"] == true ? MissingValues.Drop : MissingValues.Refuse,
                AdmitsProportions = (bool?)preparation?["admits_proportions"] == true,
                FirstIndex = (int?)preparation?["first_index"],
                Encoding = (string?)preparation?["encoding"],
                StoredEncoding = (string?)preparation?[StoredModel.OtherEncodingKey],
                TakesTextsAsWritten = (bool?)preparation?["texts_as_written"] == true,
                TakesCodesByValue = (bool?)preparation?["codes_by_value"] == true,
            },
        };

        IEnumerable<KeyValuePair<string, JsonNode?>> Each(string key) => preparation?[key]?.AsObject() ?? [];

        double[] Numbers(string key, double otherwise) => [.. columns.Select(name => (double?)preparation?[key]?[name] ?? otherwise)];
    }

    private static CellKind KindOf(string word) => Enum.GetValues<CellKind>().First(kind => Key.Text(kind) == word);

    private static (double, double) RangeOf(JsonNode ends) =>
        ((double)ends[0]!, (double)ends[1]!) is var (low, high) && low <= high ? (low, high) : throw new FormatException("no range");

    private static int? HashBitsOf(JsonObject json, string[] slots) => (int?)json["hash_bits"] is not { } bits ? null
        : bits is > 0 and <= FeatureHash.MostBits && slots.All(column => HashedColumns.SlotOf(column) < 1 << bits) ? bits
        : throw new FormatException("no slots");

    private static JsonObject PreparationOf(FeatureMap features, string[] names)
    {
        JsonObject json = [];
        if (features.Categories.Count > 0) json["categories"] = new JsonObject(features.Categories.Select(column => new KeyValuePair<string, JsonNode?>(column.Key, Texts(column.Value))));
        if (features.Kinds is { } kinds)
            json["kinds"] = new JsonObject(kinds.Select(column => KeyValuePair.Create(column.Key, (JsonNode?)Key.Text(column.Value))));
        if (features.Fills.Count > 0) json["gaps_become"] = new JsonObject(features.Fills.Select(column => new KeyValuePair<string, JsonNode?>(column.Key, column.Value)));
        if (features.SpareFills is { Count: > 0 } spare)
            json["new_gaps_become"] = ByName([.. spare.Keys], [.. spare.Values]);
        if (features.Ranges is { } ranges)
            json["cut_to"] = new JsonObject(ranges.Select(each => KeyValuePair.Create(each.Key, (JsonNode?)new JsonArray(each.Value.Low, each.Value.High))));
        ColumnOptions reading = features.Reading;
        if (reading.Header is { } header) json["header"] = header;
        if (reading.Decimal != DecimalMark.Auto) json["decimal"] = Key.Text(reading.Decimal);
        if (reading.Categories != "auto") json["category_limit"] = reading.Categories;
        if (reading.Missing == MissingValues.Drop) json["drops_gaps"] = true;
        if (reading.AdmitsProportions) json["admits_proportions"] = true;
        if (reading.FirstIndex is { } first) json["first_index"] = first;
        json["subtracted"] = ByName(names, features.Shifts, except: 0);
        json["then_multiplied_by"] = ByName(names, features.Factors, except: 1);
        json["intercept"] = features.HasBias;
        if (reading.Encoding is { } encoding) json["encoding"] = encoding;
        if (reading.StoredEncoding is { } stored) json[StoredModel.OtherEncodingKey] = stored;
        if (reading.TakesTextsAsWritten) json["texts_as_written"] = true;
        if (reading.TakesCodesByValue && features.HasCodes) json["codes_by_value"] = true;
        return json;
    }

    private static JsonObject FormulaOf(ModelMatrix matrix, bool isOfCox)
    {
        JsonObject json = new()
        {
            ["text"] = matrix.Formula.Text,
            ["columns"] = Texts(matrix.Columns),
            ["unchanged"] = Texts(matrix.Formula.Carried),
            ["levels"] = new JsonObject(matrix.Levels.Select(column => new KeyValuePair<string, JsonNode?>(column.Key, Texts(column.Value)))),
            ["gaps_become"] = ByName([.. matrix.Fills.Keys], [.. matrix.Fills.Values]),
        };
        if (isOfCox && !matrix.Formula.HasBaseline) json["has_baseline"] = false;
        if (matrix.Formula.Truths.Count > 0) json["truths"] = Texts(matrix.Formula.Truths);
        if (matrix.TrueFirst.Count > 0) json["true_first"] = Texts(matrix.TrueFirst);
        if (matrix.Formula.Codes is [_, ..] codes) json["codes"] = Texts(codes);
        return json;
    }

    private static ModelMatrix? MatrixOf(JsonNode? json, string path, bool hasBaseline) => json is null ? null : new(
        new((string)json["text"]!, $"{path}, formula")
        {
            Carried = TextsOf(json["unchanged"]),
            Truths = TextsOf(json["truths"]),
            Codes = TextsOf(json["codes"]),
            HasBaseline = (bool?)json["has_baseline"] ?? hasBaseline,
        },
        TextsOf(json["columns"]),
        json["levels"]!.AsObject().ToDictionary(column => column.Key, column => TextsOf(column.Value)))
    { Fills = json["gaps_become"]!.AsObject().ToDictionary(column => column.Key, column => (double)column.Value!), TrueFirst = TextsOf(json["true_first"]) };

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    private static IReadOnlyList<string> TextsOf(JsonNode? list) => list is null ? [] : [.. list.AsArray().Select(text => (string)text!)];

    private static JsonValue ByName(string[] names, IReadOnlyList<double> values, double? except = null) => JsonValue.Create(new NamedNumbers(names, values, except))!;

    /// <summary>The names, those that stand twice with the number of their column.</summary>
    private static string[] Unique(IReadOnlyList<string> columns)
    {
        HashSet<string> seen = new(columns.Count);
        return [.. columns.Select((name, k) => seen.Add(name) ? name : string.Create(CultureInfo.InvariantCulture, $"{name} (column {k + 1})"))];
    }
}
