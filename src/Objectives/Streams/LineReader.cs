using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>One feature of a row, by the slot of its weight. Checkpoints hold these twelve bytes.</summary>
[StructLayout(LayoutKind.Sequential, Pack = 4)]
internal readonly record struct Feature(int Slot, double Value);

/// <summary>What a line of a live stream says. A part that it leaves out is null.</summary>
/// <param name="X">The features that it has, without the bias.</param>
/// <param name="Y">The targets, as the loss wants them.</param>
/// <param name="Weight">The factor of its loss.</param>
/// <param name="Id">What joins a prediction to its later label.</param>
/// <param name="Hint">The gradient that its sender expects.</param>
internal sealed record LiveLine(Feature[]? X, double[]? Y, double Weight, string? Id, double[]? Hint);

/// <summary>Where a line stands, for messages.</summary>
internal readonly record struct LinePlace(string Source, long Number)
{
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Source}, line {Number}");
}

/// <summary>Reads the lines of a live stream, such as <c>{"x": {"age": 42, "job": "cook"}, "y": 1}</c>. For several threads.</summary>
internal sealed class LineReader(RowLoss loss, LineOptions options)
{
    /// <summary>The most features of a line whose features are hashed.</summary>
    public const int MostFeatures = 10_000;

    /// <summary>The most bytes of an id, and of a label.</summary>
    public const int LongestId = 256;

    private const int MostUnknown = 10;
    private const int MostShown = 60;
    private static readonly string[] s_keys = ["x", "y", "weight", "hint"];

    [ThreadStatic]
    private static List<Feature>? t_features;

    private readonly HashSet<string> _unknown = [];
    private readonly Dictionary<string, int>? _slots = options.Names?.Index().ToDictionary(name => name.Item, name => name.Index);

    /// <summary>Told once of each key that means nothing.</summary>
    public Action<string> Notice { get; set; } = _ => { };

    /// <summary>What a line looks like, to complete "expected …".</summary>
    private string Form =>
        options.HashBits is not null ? """{"x": {"name": number or text}, "y": label}"""
        : options.Names is null ? """{"x": [numbers], "y": number}"""
        : """{"x": {"name": number}, "y": number}""";

    /// <summary>Reads a line of UTF-8, which may have Python's NaN.</summary>
    /// <param name="line">The line.</param>
    /// <param name="place">Where it stands.</param>
    /// <param name="readsLabel">Whether its y counts.</param>
    /// <exception cref="InputException">The line is no such object.</exception>
    public LiveLine Read(ReadOnlySpan<byte> line, LinePlace place, bool readsLabel = true) =>
        TryRead(line, place, readsLabel)
        ?? TryRead(Encoding.UTF8.GetBytes(PythonJson.WithQuotedWords(Encoding.UTF8.GetString(line))), place, readsLabel)
        ?? throw Malformed(line, place);

    /// <summary>The mistake of a line that has another form, or lacks a part.</summary>
    public InputException Malformed(ReadOnlySpan<byte> line, LinePlace place) => InputException.At($"{place}", $"'{Shown(line)}'", Form);

    /// <summary>Null for a line that is no JSON, or has another form.</summary>
    private LiveLine? TryRead(ReadOnlySpan<byte> line, LinePlace place, bool readsLabel)
    {
        try
        {
            Utf8JsonReader json = new(line);
            return json.Read() && json.TokenType == JsonTokenType.StartObject ? ReadObject(ref json, place, readsLabel) : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private LiveLine ReadObject(ref Utf8JsonReader json, LinePlace place, bool readsLabel)
    {
        (Feature[]? x, double weight, string? id, double[]? hint) = (null, 1, null, null);
        Utf8JsonReader label = default;
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            Utf8JsonReader key = json;
            json.Read();
            if (key.ValueTextEquals("x"u8))
                x = Features(ref json, place) ?? throw new JsonException("x has another form");
            else if (key.ValueTextEquals("y"u8))
                label = json;
            else if (key.ValueTextEquals("weight"u8))
                weight = Weight(ref json, place);
            else if (key.ValueTextEquals("id"u8) && options.TakesIds)
                id = Id(ref json, place);
            else if (key.ValueTextEquals("hint"u8) && options.TakesHints)
                hint = Numbers(ref json, loss.DimensionFor(options.Slots), "hint", place);
            else
                Ignore(key.GetString()!, s_keys, place);
            json.Skip();
        }
        // The reader throws if more than white space follows.
        json.Read();
        // The label comes last, since it may name a class, and a bad line must not.
        bool hasLabel = readsLabel && label.TokenType is not (JsonTokenType.None or JsonTokenType.Null);
        return new(x, hasLabel ? Targets(ref label, place) : null, weight, id, hint);
    }

    /// <summary>The features of x; null where x has another form.</summary>
    private Feature[]? Features(ref Utf8JsonReader json, LinePlace place)
    {
        List<Feature> features = t_features ??= [];
        features.Clear();
        if (json.TokenType == JsonTokenType.StartArray && options.Names is null)
            AddListed(ref json, features, place);
        else if (json.TokenType == JsonTokenType.StartObject && options.HashBits is { } bits)
            AddHashed(ref json, bits, features, place);
        else if (json.TokenType == JsonTokenType.StartObject && options.Names is not null)
            AddNamed(ref json, features, place);
        else
            return null;
        return options.HashBits is null || features.Count <= MostFeatures
            ? [.. features]
            : throw InputException.At($"{place}", $"{features.Count} features", $"at most {MostFeatures}");
    }

    /// <summary>Numbers by their places. Where features are hashed, these are called x1, x2, and so on.</summary>
    private void AddListed(ref Utf8JsonReader json, List<Feature> features, LinePlace place)
    {
        while (json.Read() && json.TokenType != JsonTokenType.EndArray)
        {
            int k = features.Count;
            features.Add(new(options.HashBits is { } bits ? FeatureHash.Slot($"x{k + 1}", bits) : k, Number(ref json, "x"u8, place)));
        }
        if (options.HashBits is null && features.Count != options.Features)
            throw InputException.At($"{place}", $"{features.Count} numbers in x", $"{options.Features}");
    }

    private void AddNamed(ref Utf8JsonReader json, List<Feature> features, LinePlace place)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            ReadOnlySpan<byte> bytes = TextOf(ref json);
            string name = json.GetString()!;
            json.Read();
            if (!_slots!.TryGetValue(name, out int slot))
                Ignore(name, options.Names!, place);
            else if (!IsMissing(ref json))
                features.Add(new(slot, Number(ref json, bytes, place)));
            json.Skip();
        }
    }

    /// <summary>A number is one feature. A text, and each text of a list, is a feature of its own with the value 1.</summary>
    private void AddHashed(ref Utf8JsonReader json, int bits, List<Feature> features, LinePlace place)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            ReadOnlySpan<byte> name = TextOf(ref json);
            uint hash = FeatureHash.Of(name);
            json.Read();
            if (IsMissing(ref json))
                continue;
            if (IsText(ref json))
                features.Add(new(FeatureHash.Slot(FeatureHash.WithText(hash, TextOf(ref json)), bits), 1));
            else if (json.TokenType != JsonTokenType.StartArray)
                features.Add(new(FeatureHash.Slot(hash, bits), Number(ref json, name, place)));
            else
                while (json.Read() && json.TokenType != JsonTokenType.EndArray)
                    features.Add(
                        json.TokenType == JsonTokenType.String
                            ? new(FeatureHash.Slot(FeatureHash.WithText(hash, TextOf(ref json)), bits), 1)
                            : throw Wrong(ref json, name, place, "a list of texts; give each number a name of its own")
                    );
        }
    }

    private double[] Targets(ref Utf8JsonReader json, LinePlace place)
    {
        if (options.Classes is { } classes && (json.TokenType == JsonTokenType.String || classes.AreTexts))
            return [ClassOf(ref json, classes, place)];
        double[] targets = loss.Outputs > 1 ? Numbers(ref json, loss.Outputs, "y", place) : [Number(ref json, "y"u8, place)];
        foreach (ref double given in targets.AsSpan())
            given = loss.Target(given) ?? throw InputException.At($"{place}", $"y {Key.Text(given)}", loss.Targets);
        return options.Classes?.TakesNumber() == false ? [ClassOf(ref json, options.Classes, place)] : targets;
    }

    private static double ClassOf(ref Utf8JsonReader json, LiveClasses classes, LinePlace place)
    {
        bool isWord =
            json.TokenType is JsonTokenType.Number or JsonTokenType.True or JsonTokenType.False
            || (IsText(ref json) && !IsMissing(ref json));
        string? label = isWord && json.ValueSpan.Length is > 0 and <= LongestId ? Encoding.UTF8.GetString(TextOf(ref json)) : null;
        return (label is null ? null : classes.TargetOf(label)) ?? throw Wrong(ref json, "y"u8, place, classes.Expected);
    }

    private double Weight(ref Utf8JsonReader json, LinePlace place) =>
        Number(ref json, "weight"u8, place) is var weight && weight >= 0
            ? weight
            : throw InputException.At($"{place}", $"weight {Key.Text(weight)}", "0 or more");

    private static string? Id(ref Utf8JsonReader json, LinePlace place) =>
        json.TokenType == JsonTokenType.Null ? null
        : json.TokenType is not (JsonTokenType.String or JsonTokenType.Number) || json.ValueSpan.Length > LongestId
            ? throw Wrong(ref json, "id"u8, place, $"a text or a number of at most {LongestId} bytes")
        : json.TokenType == JsonTokenType.String ? json.GetString()
        : Encoding.UTF8.GetString(json.ValueSpan);

    private double[] Numbers(ref Utf8JsonReader json, int count, string key, LinePlace place)
    {
        List<double> numbers = [];
        byte[] name = Encoding.UTF8.GetBytes(key);
        if (json.TokenType == JsonTokenType.StartArray)
            while (json.Read() && json.TokenType != JsonTokenType.EndArray)
                numbers.Add(Number(ref json, name, place));
        return numbers.Count == count ? [.. numbers] : throw InputException.At($"{place}", $"{numbers.Count} numbers in {key}", $"{count}");
    }

    private double Number(ref Utf8JsonReader json, ReadOnlySpan<byte> key, LinePlace place)
    {
        if (json.TokenType is JsonTokenType.True or JsonTokenType.False)
            return json.GetBoolean() ? 1 : 0;
        if (json.TokenType != JsonTokenType.Number || !json.TryGetDouble(out double value) || !double.IsFinite(value))
            throw Wrong(ref json, key, place, "a finite number");
        return Math.Abs(value) <= options.LargestNumber
            ? value
            : throw Wrong(ref json, key, place, $"a number within ±{Key.Text(options.LargestNumber)}");
    }

    private static bool IsMissing(ref Utf8JsonReader json) =>
        json.TokenType == JsonTokenType.Null || (json.TokenType == JsonTokenType.String && json.ValueTextEquals("NaN"u8));

    /// <summary>Python's infinities have become strings, but are no texts.</summary>
    private static bool IsText(ref Utf8JsonReader json) =>
        json.TokenType == JsonTokenType.String && !json.ValueTextEquals("Infinity"u8) && !json.ValueTextEquals("-Infinity"u8);

    /// <summary>The bytes of the present token, without escapes.</summary>
    private static ReadOnlySpan<byte> TextOf(scoped ref Utf8JsonReader json) =>
        json.ValueIsEscaped ? Encoding.UTF8.GetBytes(json.GetString()!) : json.ValueSpan;

    private static InputException Wrong(ref Utf8JsonReader json, ReadOnlySpan<byte> key, LinePlace place, string expected)
    {
        using JsonDocument value = JsonDocument.ParseValue(ref json);
        return InputException.At($"{place}", $"{Shown(value.RootElement.GetRawText())} in {Shown(key)}", expected);
    }

    private static string Shown(ReadOnlySpan<byte> text) =>
        Shown(Encoding.UTF8.GetString(text[..Math.Min(text.Length, 4 * MostShown + 4)]));

    private static string Shown(string text) =>
        text.Length <= MostShown ? text : text[..(char.IsHighSurrogate(text[MostShown - 1]) ? MostShown - 1 : MostShown)] + "…";

    private void Ignore(string key, IEnumerable<string> known, LinePlace place)
    {
        lock (_unknown)
            if (_unknown.Count >= MostUnknown || !_unknown.Add(key))
                return;
        Notice($"{place}: '{Shown(key)}' is ignored{(key == "hint" ? ": method.optimism: hint would use it" : Nearest.Hint(key, known))}");
    }
}
