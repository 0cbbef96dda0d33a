using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>One feature of a row, by the slot of its weight. Checkpoints hold these twelve bytes.</summary>
[StructLayout(LayoutKind.Sequential, Pack = 4)]
internal readonly record struct Feature(int Slot, double Value)
{
    /// <summary>A text has no value: it is there or not.</summary>
    public bool IsText => double.IsNaN(Value);

    public static Feature Text(int slot) => new(slot, double.NaN);
}

/// <summary>What a line of a live stream says. A part that it leaves out is null.</summary>
/// <param name="X">The features that it has, without the bias.</param>
/// <param name="Y">The targets, as the loss wants them.</param>
/// <param name="Weight">The factor of its loss.</param>
/// <param name="Id">What joins a prediction to its later label.</param>
/// <param name="Hint">The gradient that its sender expects.</param>
internal sealed record LiveLine(Feature[]? X, double[]? Y, double Weight, string? Id, double[]? Hint)
{
    /// <summary>A label that is a text. <see cref="LineReader.Settle"/> finds its target.</summary>
    public string? Label { get; init; }
}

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
    private readonly Dictionary<string, int>? _slots = options.Names is { } names ? SlotsOf(names) : null;
    private readonly ConcurrentDictionary<uint, bool> _quotedNames = [];
    private long _quotedNumbers;

    /// <summary>The values so far that were numbers in quotes, and so counted as categories.</summary>
    public long QuotedNumbers => Interlocked.Read(ref _quotedNumbers);

    /// <summary>Told once of each key that means nothing.</summary>
    public Action<string> Notice { get; set; } = _ => { };

    /// <summary>
    /// Whether accents are hashed as they are written, and not composed. A model without <c>composes_accents</c> needs that.
    /// </summary>
    public bool KeepsSpelling { get; set; }

    public static ReadOnlySpan<byte> WhiteSpace => " \t\r\n"u8;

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
        TryReadWhole(line, place, readsLabel)
        ?? TryReadWhole(Encoding.UTF8.GetBytes(PythonJson.WithQuotedWords(Encoding.UTF8.GetString(line))), place, readsLabel)
        ?? throw Malformed(line, place);

    /// <summary>The targets of a labelled line that is to be learned, whose label may name a class by that; null where no class has it.</summary>
    public double[]? Settle(LiveLine line) =>
        line.Label is not { } label ? (options.Classes?.TakesNumber() == false ? null : line.Y)
        : options.Classes!.TargetOf(label) is { } target ? [target]
        : null;

    /// <summary>The mistake of a line that <see cref="Settle"/> has refused.</summary>
    public InputException NoClass(LiveLine line, LinePlace place) =>
        InputException.At($"{place}", line.Label is { } label ? $"'{Shown(label)}' in y" : "a number in y", options.Classes!.Expected);

    /// <summary>The mistake of a line that has another form, or lacks a part.</summary>
    public InputException Malformed(ReadOnlySpan<byte> line, LinePlace place) =>
        InputException.At($"{place}", $"'{Shown(line).ReplaceLineEndings(" ")}'", Form);

    /// <summary>Reads the object at the start of some bytes, and tells its length. Null where it is no JSON, or has another form.</summary>
    /// <exception cref="InputException">One of its values is wrong.</exception>
    public LiveLine? TryReadFirst(ReadOnlySpan<byte> bytes, LinePlace place, bool readsLabel, out int length)
    {
        length = 0;
        if (bytes.TrimStart(WhiteSpace) is not [(byte)'{', ..])
            return null;
        try
        {
            Utf8JsonReader json = new(bytes);
            json.Read();
            LiveLine line = ReadObject(ref json, place, readsLabel);
            length = (int)json.BytesConsumed;
            return line;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private LiveLine? TryReadWhole(ReadOnlySpan<byte> bytes, LinePlace place, bool readsLabel) =>
        TryReadFirst(bytes, place, readsLabel, out int length) is { } line && !bytes[length..].ContainsAnyExcept(WhiteSpace) ? line : null;

    private LiveLine ReadObject(ref Utf8JsonReader json, LinePlace place, bool readsLabel)
    {
        (Feature[]? x, double weight, string? id, double[]? hint) = (null, 1, null, null);
        Utf8JsonReader label = default;
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            ReadOnlySpan<byte> key = TextOf(ref json);
            json.Read();
            if (key.SequenceEqual("x"u8))
                x = Features(ref json, place) ?? throw new JsonException("x has another form");
            else if (key.SequenceEqual("y"u8))
                label = json;
            else if (key.SequenceEqual("weight"u8))
                weight = Weight(ref json, place);
            else if (key.SequenceEqual("id"u8) && options.TakesIds)
                id = Id(ref json, place);
            else if (key.SequenceEqual("hint"u8) && options.TakesHints)
                hint = Numbers(ref json, loss.DimensionFor(options.Slots), "hint", place);
            else
                Ignore(Encoding.UTF8.GetString(key), s_keys, place);
            json.Skip();
        }
        if (!readsLabel || label.TokenType is JsonTokenType.None or JsonTokenType.Null)
            return new(x, null, weight, id, hint);
        return options.Classes is { } classes && (label.TokenType == JsonTokenType.String || classes.AreTexts)
            ? new(x, [], weight, id, hint) { Label = Label(ref label, classes, place) }
            : new(x, Targets(ref label, place), weight, id, hint);
    }

    /// <summary>The features of x; null where x has another form.</summary>
    private Feature[]? Features(ref Utf8JsonReader json, LinePlace place)
    {
        List<Feature> features = t_features ??= [];
        features.Clear();
        if (json.TokenType == JsonTokenType.StartArray && options.Names is null)
            AddListed(ref json, features, place);
        else if (json.TokenType == JsonTokenType.StartObject && options.HashBits is not null)
            AddMembers(ref json, FeatureHash.Of([]), features, place);
        else if (json.TokenType == JsonTokenType.StartObject && options.Names is not null)
            AddNamed(ref json, "", features, place);
        else
            return null;
        if (options.HashBits is null || features.Count <= MostFeatures)
            return [.. features];
        t_features = null;
        throw InputException.At($"{place}", $"{features.Count} features", $"at most {MostFeatures}");
    }

    /// <summary>Numbers by their places. Where features are hashed, these are called x1, x2, and so on.</summary>
    private void AddListed(ref Utf8JsonReader json, List<Feature> features, LinePlace place)
    {
        for (int k = 0; json.Read() && json.TokenType != JsonTokenType.EndArray; k++)
        {
            if (options.HashBits is null)
                features.Add(new(k, Number(ref json, "x"u8, place)));
            else
                AddHashed(ref json, "x"u8, FeatureHash.Add(FeatureHash.Of("x"u8), k + 1), features, place);
        }
        if (options.HashBits is null && features.Count != options.Features)
            throw InputException.At($"{place}", $"{features.Count} numbers in x", $"{options.Features}");
    }

    /// <summary>The members of an inner object have names such as <c>user.age</c>.</summary>
    private void AddNamed(ref Utf8JsonReader json, string prefix, List<Feature> features, LinePlace place)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            ReadOnlySpan<byte> bytes = TextOf(ref json);
            string name = prefix + json.GetString();
            json.Read();
            bool isListed = _slots!.TryGetValue(name, out int slot) || _slots.TryGetValue(SameText.Compose(name), out slot);
            if (!isListed && json.TokenType == JsonTokenType.StartObject && name.Length <= LongestId)
                AddNamed(ref json, name + ".", features, place);
            else if (!isListed)
                Ignore(name, options.Names!, place);
            else if (!IsMissing(ref json))
                features.Add(new(slot, Number(ref json, bytes, place)));
            json.Skip();
        }
    }

    /// <summary>The members of an object, whose names continue a hash.</summary>
    private void AddMembers(ref Utf8JsonReader json, uint prefix, List<Feature> features, LinePlace place)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            ReadOnlySpan<byte> name = TextOf(ref json);
            uint hash = FeatureHash.Add(prefix, Spelled(name));
            json.Read();
            if (json.TokenType == JsonTokenType.String && IsNumeral(json.ValueSpan))
                CountQuotedNumber(name, hash, place);
            AddHashed(ref json, name, hash, features, place);
        }
    }

    /// <summary>A number is one feature, and so is a text. In a list, texts share the list's name, and other values add their place to it.</summary>
    private void AddHashed(ref Utf8JsonReader json, scoped ReadOnlySpan<byte> name, uint hash, List<Feature> features, LinePlace place)
    {
        int bits = options.HashBits!.Value;
        if (IsMissing(ref json))
            return;
        if (IsText(ref json))
            features.Add(HashedText(hash, TextOf(ref json), bits));
        else if (json.TokenType == JsonTokenType.StartObject)
            AddMembers(ref json, FeatureHash.Add(hash, "."u8), features, place);
        else if (json.TokenType != JsonTokenType.StartArray)
            features.Add(new(FeatureHash.Slot(hash, bits), Number(ref json, name, place)));
        else
            for (int k = 1; json.Read() && json.TokenType != JsonTokenType.EndArray; k++)
            {
                if (!IsText(ref json))
                    AddHashed(ref json, name, FeatureHash.Add(FeatureHash.Add(hash, "."u8), k), features, place);
                else if (!IsMissing(ref json))
                    features.Add(HashedText(hash, TextOf(ref json), bits));
            }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Feature HashedText(uint name, ReadOnlySpan<byte> text, int bits) =>
        Feature.Text(FeatureHash.Slot(FeatureHash.WithText(name, Spelled(text)), bits));

    /// <summary>Most texts are a few bytes long, so a loop is quicker than a call.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> Spelled(ReadOnlySpan<byte> text)
    {
        int bits = 0;
        foreach (byte each in text)
            bits |= each;
        return KeepsSpelling || bits < 0x80 ? text : SameText.Compose(text);
    }

    /// <summary>The slots of listed names, as they are written and with composed accents.</summary>
    private static Dictionary<string, int> SlotsOf(IReadOnlyList<string> names)
    {
        Dictionary<string, int> slots = names.Index().ToDictionary(name => name.Item, name => name.Index);
        foreach ((int slot, string name) in names.Index())
            slots.TryAdd(SameText.Compose(name), slot);
        return slots;
    }

    private static bool IsNumeral(ReadOnlySpan<byte> text) =>
        text is [<= (byte)'9', ..] and [.., >= (byte)'0' and <= (byte)'9']
        && Utf8Parser.TryParse(text, out double _, out int length)
        && length == text.Length;

    private void CountQuotedNumber(ReadOnlySpan<byte> name, uint hash, LinePlace place)
    {
        Interlocked.Increment(ref _quotedNumbers);
        if (!_quotedNames.ContainsKey(hash) && _quotedNames.Count < MostUnknown && _quotedNames.TryAdd(hash, true))
            Notice(
                $"{place}: '{Shown(name)}' is a number in quotes, so each value is a category of its own; send a quantity without quotes"
            );
    }

    private double[] Targets(ref Utf8JsonReader json, LinePlace place)
    {
        double[] targets = loss.Outputs > 1 ? Numbers(ref json, loss.Outputs, "y", place) : [Number(ref json, "y"u8, place)];
        foreach (ref double given in targets.AsSpan())
            given = loss.Target(given) ?? throw InputException.At($"{place}", $"y {Key.Text(given)}", loss.Targets);
        return targets;
    }

    private static string Label(ref Utf8JsonReader json, LiveClasses classes, LinePlace place)
    {
        bool isWord =
            json.TokenType is JsonTokenType.Number or JsonTokenType.True or JsonTokenType.False
            || (IsText(ref json) && !IsMissing(ref json));
        return isWord && json.ValueSpan.Length is > 0 and <= LongestId
            ? Encoding.UTF8.GetString(TextOf(ref json))
            : throw Wrong(ref json, "y"u8, place, classes.Expected);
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

    private double Number(ref Utf8JsonReader json, scoped ReadOnlySpan<byte> key, LinePlace place)
    {
        if (json.TokenType is JsonTokenType.True or JsonTokenType.False)
            return json.GetBoolean() ? 1 : 0;
        // Whole numbers are common, and much quicker to read.
        if (json.TokenType == JsonTokenType.Number && json.TryGetInt32(out int whole))
            return whole;
        if (json.TokenType != JsonTokenType.Number || !json.TryGetDouble(out double value) || !double.IsFinite(value))
            throw Wrong(ref json, key, place, "a finite number");
        return Math.Abs(value) <= options.LargestNumber
            ? value
            : throw Wrong(ref json, key, place, $"a number within ±{Key.Text(options.LargestNumber)}");
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsMissing(ref Utf8JsonReader json) =>
        json.TokenType == JsonTokenType.Null || (json.TokenType == JsonTokenType.String && json.ValueSpan.SequenceEqual("NaN"u8));

    /// <summary>Python's infinities have become strings, but are no texts.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsText(ref Utf8JsonReader json) =>
        json.TokenType == JsonTokenType.String
        && !json.ValueSpan.SequenceEqual("Infinity"u8)
        && !json.ValueSpan.SequenceEqual("-Infinity"u8);

    /// <summary>The bytes of the present token, without escapes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ReadOnlySpan<byte> TextOf(scoped ref Utf8JsonReader json) =>
        json.ValueIsEscaped ? Encoding.UTF8.GetBytes(json.GetString()!) : json.ValueSpan;

    private static InputException Wrong(ref Utf8JsonReader json, scoped ReadOnlySpan<byte> key, LinePlace place, string expected)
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
        Notice(
            $"{place}: '{Shown(key)}' is ignored{(key == "hint" && !options.TakesIds ? ": sea-omd with method.optimism: hint and a step-size would use it" : Nearest.Hint(key, known))}"
        );
    }
}
