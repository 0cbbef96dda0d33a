using Gossip.Core;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>
/// Rows that come as lines of JSON, <c>{"x": [1, 2], "y": 0.5}</c>, one a round, for as long as they come; y is a list where a row has several targets. A line may have a
/// <c>weight</c>, which its loss is multiplied by, and a <c>hint</c>, what its sender expects the gradient to be. Rounds do not come twice.
/// </summary>
internal sealed class LiveStream : RowStream
{
    private readonly LineSource _source;
    private readonly LineOptions _options;
    private readonly LineReader _reader;
    private readonly LineFeed _feed;
    private readonly LiveFeatures _features;
    private readonly double[] _row, _target, _hint;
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
        _reader = new(loss, options);
        _feed = new(source, _reader, options.Skips);
    }

    /// <summary>Told of every line that is skipped, and why; and once of each key that means nothing.</summary>
    public Action<string> Notice { get => _reader.Notice; set => _reader.Notice = value; }

    /// <summary>Lines skipped.</summary>
    public long Skips => _feed.Skips;

    /// <summary>Called for a line without a label, which is then the stream's row, but no round. Where it is null, such a line is invalid.</summary>
    internal Action? Unlabelled { get; set => (field, _feed.TakesUnlabelled) = (value, value is not null); }

    /// <summary>The labels of the classes; null where targets are numbers.</summary>
    internal LiveClasses? Classes => _options.Classes;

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
        if (_feed.Next() is not { } line) return false;
        _row.AsSpan().Fill(double.NaN);
        foreach (Feature feature in line.X!) _row[feature.Slot] = feature.Value;
        _features.Prepare(_row, counts: line.Y is not null);
        if (line.Y is null)
        {
            Unlabelled!();
            return false;
        }
        line.Y.CopyTo(_target, 0);
        line.Hint?.CopyTo(_hint, 0);
        (_weight, _hasHint) = (line.Weight, line.Hint is not null);
        Round++;
        return true;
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

    /// <summary>Answers the present line; <paramref name="loss"/> is null for one without a label.</summary>
    internal void Answer(Prediction prediction, double? loss) => _feed.Answer(prediction, loss is { } paid ? (Round, paid) : null);

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        _source.Dispose();
        base.Dispose(disposing);
    }
}
