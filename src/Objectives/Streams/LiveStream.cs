using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>
/// Rows that come as lines of JSON, <c>{"x": [1, 2], "y": 0.5}</c>, one a round, for as long as they come; y is a list where a row has several targets. A line may have a
/// <c>weight</c>, which its loss is multiplied by, and a <c>hint</c>, what its sender expects the gradient to be. Rounds do not come twice.
/// </summary>
public sealed class LiveStream : RowStream
{
    private const int MostUnknown = 10;
    private static readonly string[] s_keys = ["x", "y", "weight", "hint"];

    private readonly LineSource _source;
    private readonly LineOptions _options;
    private readonly LiveFeatures _features;
    private readonly double[] _row, _target, _hint;
    private readonly HashSet<string> _unknown = [];
    private double _weight = 1;
    private bool _hasHint;

    /// <summary>A stream before its first line.</summary>
    public LiveStream(LineSource source, RowLoss loss, LineOptions options) : this(source, loss, options, new LiveFeatures(options))
    {
    }

    private LiveStream(LineSource source, RowLoss loss, LineOptions options, LiveFeatures features) : base(loss, features.Count)
    {
        (_source, _options, _features, _row, _target) = (source, options, features, new double[features.Count], new double[loss.Outputs]);
        _hint = new double[Padding.Of(Dimension)];
    }

    /// <summary>Told of every line that is skipped, and why; and once of each key that means nothing.</summary>
    public Action<string> Notice { get; set; } = _ => { };

    /// <summary>Lines skipped.</summary>
    public long Skips { get; private set; }

    /// <inheritdoc/>
    public override double Weight => _weight;

    /// <inheritdoc/>
    public override ReadOnlySpan<double> Hint => _hasHint ? _hint : [];

    /// <inheritdoc/>
    public override int Batch => 1;

    /// <inheritdoc/>
    public override bool IsWaiting => !_source.IsOver;

    /// <inheritdoc/>
    public override ReadOnlySpan<double> Row(int k) => _row;

    /// <inheritdoc/>
    public override ReadOnlySpan<double> Target(int k) => _target;

    /// <inheritdoc/>
    public override bool Next()
    {
        while (_source.Next() is { } line)
        {
            if (string.IsNullOrWhiteSpace(line)) continue;
            try
            {
                Read(line);
            }
            catch (InputException mistake)
            {
                // who waits for each answer waits for this one too
                _source.Answer($$"""{"error":"{{JsonEncodedText.Encode(mistake.Message, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}}"}""");
                if (!_options.Skips) throw;
                Skips++;
                Notice($"skipped: {mistake.Message}");
                continue;
            }
            Round++;
            return true;
        }
        return false;
    }

    /// <summary>A run that goes on counts from where it was; lines are what comes next.</summary>
    public override bool TryReturn(long round)
    {
        if (Round == 0) Round = round;
        return false;
    }

    /// <summary>How the columns of lines become features by now; <paramref name="classes"/> are the labels of classes.</summary>
    public FeatureMap Map(IReadOnlyList<string> classes) => _features.Map(classes);

    /// <summary>Writes what the preparation of the next line depends on.</summary>
    public void Save(BinaryWriter to) => _features.Save(to);

    /// <summary>Reads it.</summary>
    public void Load(BinaryReader from) => _features.Load(from);

    /// <summary>Answers the present line.</summary>
    public void Answer(IReadOnlyList<double> predictions, double loss)
    {
        string told = string.Join(',', predictions.Select(each => each.ToString(CultureInfo.InvariantCulture)));
        _source.Answer(string.Create(CultureInfo.InvariantCulture, $$"""{"round":{{Round}},"prediction":{{(predictions.Count == 1 ? told : $"[{told}]")}},"loss":{{(double.IsFinite(loss) ? $"{loss}" : "null")}}}"""));
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        _source.Dispose();
        base.Dispose(disposing);
    }

    private void Read(string line)
    {
        string expected = _options.Names is null ? """{"x": [numbers], "y": number}""" : """{"x": {"name": number}, "y": number}""";
        string Shown() => $"'{(line.Length > 60 ? line[..60] + "…" : line)}'";
        using (JsonDocument document = PythonJson.TryParse(line) ?? throw InputException.At(_source.Place, Shown(), expected))
        {
            if (document.RootElement.ValueKind != JsonValueKind.Object
                || !document.RootElement.TryGetProperty("x", out JsonElement x) || x.ValueKind != (_options.Names is null ? JsonValueKind.Array : JsonValueKind.Object)
                || !document.RootElement.TryGetProperty("y", out JsonElement y)) throw InputException.At(_source.Place, Shown(), expected);
            Span<double> features = _row.AsSpan(0, _options.Features);
            if (_options.Names is { } names) Named(x, features, names);
            else Numbers(x, features, "x");
            if (_target.Length > 1) Numbers(y, _target, "y");
            else _target[0] = Number(y, "y");
            foreach (ref double given in _target.AsSpan())
                given = Loss.Target(given) ?? throw InputException.At(_source.Place, string.Create(CultureInfo.InvariantCulture, $"y {given}"), Loss.Targets);
            _hasHint = document.RootElement.TryGetProperty("hint", out JsonElement hint) && _options.TakesHints;
            if (_hasHint) Numbers(hint, _hint.AsSpan(0, Dimension), "hint");
            else if (hint.ValueKind != JsonValueKind.Undefined) Ignore("hint", ": method.optimism: hint would use it");
            _weight = document.RootElement.TryGetProperty("weight", out JsonElement weight) ? Number(weight, "weight") : 1;
            if (_weight < 0) throw InputException.At(_source.Place, string.Create(CultureInfo.InvariantCulture, $"weight {_weight}"), "0 or more");
            foreach (JsonProperty key in document.RootElement.EnumerateObject())
                if (!s_keys.Contains(key.Name)) Ignore(key.Name, Nearest.Hint(key.Name, s_keys));
        }
        _features.Prepare(_row);
    }

    /// <summary>Features by name; one that is left out, null or NaN is NaN.</summary>
    private void Named(JsonElement x, Span<double> to, IReadOnlyList<string> names)
    {
        to.Fill(double.NaN);
        foreach (JsonProperty feature in x.EnumerateObject())
        {
            int k = 0;
            while (k < names.Count && !feature.NameEquals(names[k])) k++;
            if (k < names.Count) to[k] = IsMissing(feature.Value) ? double.NaN : Number(feature.Value, feature.Name);
            else Ignore(feature.Name, Nearest.Hint(feature.Name, names));
        }
    }

    private static bool IsMissing(JsonElement value) => value.ValueKind == JsonValueKind.Null || value.ValueKind == JsonValueKind.String && value.ValueEquals("NaN");

    private void Ignore(string key, string advice)
    {
        if (_unknown.Count < MostUnknown && _unknown.Add(key)) Notice($"{_source.Place}: '{key}' is ignored{advice}");
    }

    private void Numbers(JsonElement list, Span<double> to, string key)
    {
        int found = list.ValueKind == JsonValueKind.Array ? list.GetArrayLength() : 0;
        if (found != to.Length) throw InputException.At(_source.Place, $"{found} numbers in {key}", $"{to.Length}");
        int k = 0;
        foreach (JsonElement each in list.EnumerateArray()) to[k++] = Number(each, key);
    }

    private double Number(JsonElement element, string key) =>
        element.ValueKind is JsonValueKind.True or JsonValueKind.False ? element.GetBoolean() ? 1 : 0
        : element.ValueKind == JsonValueKind.Number && element.TryGetDouble(out double value) && double.IsFinite(value)
            ? value
            : throw InputException.At(_source.Place, $"{element.GetRawText()} in {key}", "a finite number");
}
