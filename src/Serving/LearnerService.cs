using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Serving;

/// <summary>
/// The learner of one node as a service. Any number of threads ask for predictions, bring labels and read figures. One thread, the
/// service's loop, does all else: it learns the rows that wait, merges what other nodes have learned, and saves.
/// </summary>
internal sealed class LearnerService(SparseLearner learner, RowLoss loss, LineOptions lines, ServiceLimits limits, CancellationToken stop)
{
    /// <summary>Begins a saved state. Release 0.3.0 began with the <see cref="Kind"/>, and in the files of nodes with a mark before that.</summary>
    private const string Mark = "gossip service ";
    private const int Version = 5;

    private const int SecondsBetweenComplaints = 60;

    /// <summary>Held while the model changes or is exported. Predictions do not wait for it.</summary>
    private readonly Lock _learning = new();

    private readonly ServiceMeter _meter = new(limits.Wall);
    private readonly KeyQueue _unsaved = new();
    private readonly bool _hasStart = learner.Model.States.Any();
    private long _savedRows;
    private long _refusedLines;
    private long _wrongLines;
    private long _nextComplaint;
    private bool _hasToldOfExpiry;

    public int Node => learner.Node;

    public LiveModel Weights => learner.Model;

    public int Dimension => lines.Slots * Weights.Outputs;

    public LabelQueue Labels { get; } = new(new(loss, lines), limits, stop);

    public LineReader Reader => Labels.Reader;

    /// <summary>What a checkpoint must agree with, in words.</summary>
    public required string Kind { get; init; }

    /// <summary>The <see cref="Kind"/> of a model with only so many of the classes; null where no class can be appended.</summary>
    public Func<int, string>? KindWith { get; init; }

    /// <inheritdoc cref="ServiceMessage.Classes"/>
    public IReadOnlyList<uint> ClassHashes { get; init; } = [];

    /// <summary>Makes the model that users get of the weights, and of <see cref="LineReader.KeepsSpelling"/>.</summary>
    public required Func<LiveModel, bool, TrainedModel> Export { get; init; }

    /// <summary>The number of the start from which the weights descend.</summary>
    public int Generation { get; set; }

    /// <summary>Whether the weights are those of the service, and not only a start that another node's model would replace.</summary>
    public bool HasModel { get; set; }

    /// <summary>Whether other nodes have taken over the ids, so that they are not to be saved here.</summary>
    public bool HasHandedOver { get; private set; }

    /// <summary>Whether the changes since the last save cannot be told as additions.</summary>
    public bool NeedsWholeSave { get; private set; } = true;

    public bool HasUnsaved => NeedsWholeSave || _unsaved.Count > 0 || Labels.HasUnsavedIds || Totals.Rows != _savedRows;

    /// <summary>Called when the loop has work.</summary>
    public Action Wake { get; set; } = () => { };

    /// <summary>Told the keys of the features that own rows have changed.</summary>
    public Action<int[]> Learned { get; set; } = _ => { };

    /// <summary>Asks the other nodes for some ids; null where ids stay at their node.</summary>
    public Func<string[], Task<FoundIds>>? Search { get; set; }

    /// <summary>The rows of its own stream, and their summed loss.</summary>
    public (long Rows, double Loss) Totals => _meter.Totals;

    public ServiceFigures Figures =>
        Labels.AddCounts(_meter.Figures(lines.Classes is not null)) with
        {
            RefusedLines = Interlocked.Read(ref _refusedLines),
            WrongLines = Interlocked.Read(ref _wrongLines),
            QuotedNumbers = Reader.QuotedNumbers,
            Outliers = learner.Outliers,
        };

    /// <summary>The present weights as one vector, output after output.</summary>
    public double[] Point()
    {
        double[] x = new double[Dimension];
        lock (_learning)
            Weights.WriteVector(x, lines.Bias);
        return x;
    }

    /// <summary>The model that predicts now.</summary>
    public TrainedModel Model()
    {
        lock (_learning)
            return Export(Weights, Reader.KeepsSpelling);
    }

    /// <summary>Predicts rows, and remembers those with an id.</summary>
    /// <exception cref="ServiceRefusal">A row has an id, and the service is closed.</exception>
    public Prediction[] Predict(IReadOnlyList<LiveLine> rows)
    {
        Prediction[] predictions = new Prediction[rows.Count];
        List<(string Id, Feature[] X, double[] Scores, double[] Blended)>? opened = null;
        for (int k = 0; k < rows.Count; k++)
        {
            double[] scores = new double[Weights.Outputs];
            double[] blended = rows[k].Id is null ? [] : new double[Weights.Outputs];
            Weights.Score(rows[k].X, scores, blended);
            predictions[k] = Prediction.Of(scores, loss, lines.Classes);
            if (rows[k].Id is { } id)
                (opened ??= []).Add((id, rows[k].X!, scores, blended));
        }
        if (opened is not null)
            Labels.Open(opened);
        return predictions;
    }

    /// <summary>Finds the predictions of labelled rows, here or at other nodes, and queues the rows. Says what became of each.</summary>
    /// <exception cref="ServiceRefusal">No row was accepted.</exception>
    public async Task<Acceptance[]> Accept(IReadOnlyList<LiveLine> rows)
    {
        string[] ids = Search is null || Labels.IsClosed ? [] : Labels.IdsToSearch(rows);
        Acceptance[] outcomes = Labels.Accept(rows, ids.Length == 0 ? null : await Search!(ids).ConfigureAwait(false));
        Wake();
        return outcomes;
    }

    public void CountRefusedLines(int count) => Interlocked.Add(ref _refusedLines, count);

    /// <summary>Counts a line that got an error, and logs at most one a minute.</summary>
    public void CountWrongLine(string mistake)
    {
        long count = Interlocked.Increment(ref _wrongLines);
        (long now, long due) = (limits.Wall.GetTimestamp(), Interlocked.Read(ref _nextComplaint));
        long next = now + SecondsBetweenComplaints * limits.Wall.TimestampFrequency;
        if (now >= due && Interlocked.CompareExchange(ref _nextComplaint, next, due) == due)
            Reader.Notice($"a line got an error ({count} so far; one a minute is logged): {Core.Texts.ControlCharacters.Show(mistake)}");
    }

    /// <summary>Learns all rows that wait, and forgets the ids that are too old.</summary>
    public void LearnWaiting()
    {
        LearnAll(Labels.TakeRows());
        if (_hasToldOfExpiry || Labels.ExpiredIds == 0)
            return;
        _hasToldOfExpiry = true;
        Reader.Notice(
            "the oldest predictions without a label are forgotten, as problem.stream.open-ids and id-lifetime say; "
                + "the metric gossip_learner_expired_ids_total counts them"
        );
    }

    /// <summary>Learns one row at once, for a stream that answers each row in turn. Returns the prediction before that, and its loss.</summary>
    public (Prediction Prediction, double Loss) Play(LiveLine row)
    {
        (double[] scores, double paid) = Learn(new(row.X!, row.Y!, row.Weight, Served: null));
        _meter.Publish();
        return (Prediction.Of(scores, loss, lines.Classes), paid);
    }

    /// <summary>
    /// Merges the states of another node of the same generation. Returns the keys that have changed, and the averaged ones.
    /// </summary>
    public (int[] Changed, int[] Averaged) Merge(List<FeatureState> states)
    {
        int[] averaged;
        lock (_learning)
            averaged = Weights.Merge(states, learner.Author);
        return (TakeChanged(), averaged);
    }

    /// <summary>Takes the whole model of another node in the place of its own.</summary>
    public void Adopt(List<FeatureState> states, int generation)
    {
        lock (_learning)
            Weights.Replace(states);
        Weights.TakeChanged();
        (Generation, HasModel, NeedsWholeSave) = (generation, true, true);
    }

    public void MarkHandedOver() => HasHandedOver = NeedsWholeSave = true;

    /// <summary>Learns the rows that wait, and then writes all that going on needs, or what has changed since the last call.</summary>
    public void Save(BinaryWriter file, bool whole)
    {
        (List<LabelledRow> rows, IdRecord[] ids) = Labels.TakeRowsAndIds(whole);
        LearnAll(rows);
        // A checksummed file hashes each small write apart, which is slow.
        BinaryWriter to = new(new BufferedStream(file.BaseStream, 1 << 16));
        to.Write($"{Mark}{Version}");
        to.Write(Kind);
        to.Write(Generation);
        to.Write(Reader.KeepsSpelling);
        to.Write(learner.IsOddStart);
        int[] unsaved = _unsaved.TakeAll();
        Weights.Write(to, whole ? Weights.Keys : unsaved);
        _meter.Save(to);
        lines.Classes?.Save(to);
        IdRecord.WriteAll(to, HasHandedOver ? [] : ids);
        to.Flush();
        (NeedsWholeSave, _savedRows) = (false, Totals.Rows);
    }

    /// <summary>
    /// Reads a whole state and then the changes after it, before the first request. Weights of a lower generation are left out.
    /// </summary>
    /// <exception cref="InputException">The checkpoint, which is at <paramref name="place"/>, holds another kind of model.</exception>
    public void Load(IEnumerable<BinaryReader> parts, string place)
    {
        List<FeatureState> states = [];
        (int generation, bool keepsSpelling, int outputs) = (0, false, Weights.Outputs);
        foreach (BinaryReader from in parts)
        {
            string mark = from.ReadString();
            // Version 3 only lacks the state of the trust, and version 4 the blended scores of the open ids.
            int version = Enumerable.Range(1, Version).FirstOrDefault(each => mark == $"{Mark}{each}");
            outputs = OutputsOf(version >= 1 ? from.ReadString() : mark, place);
            generation = version >= 2 ? from.ReadInt32() : 0;
            keepsSpelling = version < 3 || from.ReadBoolean();
            states.AddRange(version >= 2 ? ReadPart(from, outputs, hasBlended: version >= 5) : ReadFirstFormat(from, outputs));
        }
        if (generation < Generation)
        {
            Reader.Notice($"node {Node} leaves the model of its checkpoint for generation {Generation}, and keeps its ids");
            return;
        }
        string advice = _hasStart && lines.TakesIds ? $"; to return to start.from, set problem.stream.generation: {generation + 1}" : "";
        Reader.Notice($"node {Node} resumes from its checkpoint after {Totals.Rows} rows{advice}");
        if (outputs < Weights.Outputs)
            Reader.Notice($"node {Node} appends {WordList.Of([.. lines.Classes!.Names.Skip(outputs)])} to its {outputs} classes");
        Adopt(states, generation);
        HasModel = states.Count > 0 || generation > 0;
        Reader.KeepsSpelling = keepsSpelling && states.Count > 0;
    }

    /// <summary>The outputs of a saved model of some kind, which may lack the last classes.</summary>
    private int OutputsOf(string kind, string place)
    {
        if (kind == Kind)
            return Weights.Outputs;
        if (kind.StartsWith(Mark, StringComparison.Ordinal))
            throw InputException.At(place, "a checkpoint of another version", $"a '{Mark}{Version}'");
        for (int classes = Weights.Outputs - 1; KindWith is not null && classes > 1; classes--)
            if (kind == KindWith(classes))
                return classes;
        string cure = KindWith is null ? "" : "new classes go to the end of the list, and ";
        throw InputException.At(place, $"a model of {kind}", $"one of {Kind}; {cure}another folder starts anew");
    }

    private List<FeatureState> ReadPart(BinaryReader from, int outputs, bool hasBlended)
    {
        learner.IsOddStart = !from.ReadBoolean();
        List<FeatureState> states = Weights.Read(from, outputs);
        ReadCounts(from);
        Labels.RestoreIds(IdRecord.ReadAll(from, outputs, Weights.Outputs, hasBlended));
        return states;
    }

    /// <summary>In release 0.3.0, a text was a feature with the value 1.</summary>
    private IEnumerable<FeatureState> ReadFirstFormat(BinaryReader from, int outputs)
    {
        bool hasTexts = lines.HashBits is not null;
        StartWeights earlier = new(new(Weights.Slots, Weights.Outputs), lines.Bias, hasTexts);
        HashSet<int> numbers = earlier.ReadSparse(from, learner.Author);
        earlier.AppendClasses(outputs);
        ReadCounts(from);
        List<IdRecord> ids = [];
        for (int left = from.ReadInt32(); left > 0; left--)
        {
            (string id, DateTimeOffset servedAt) = (from.ReadString(), DateTimeOffset.FromUnixTimeMilliseconds(from.ReadInt64()));
            OpenId open = OpenId.ReadContent(from, id, servedAt.UtcTicks, outputs, Weights.Outputs, hasBlended: false);
            foreach (ref Feature feature in open.X.AsSpan())
                if (hasTexts && feature.Value == 1 && !numbers.Contains(feature.Slot))
                    feature = Feature.Text(feature.Slot);
            ids.Add(open);
        }
        Labels.RestoreIds(ids);
        return earlier.Model.States;
    }

    private void ReadCounts(BinaryReader from)
    {
        _meter.Load(from);
        lines.Classes?.Load(from, hasRounds: Totals.Rows > 0);
    }

    private int[] TakeChanged()
    {
        int[] keys = Weights.TakeChanged();
        foreach (int key in keys)
            _unsaved.Add(key);
        return keys;
    }

    private void LearnAll(List<LabelledRow> rows)
    {
        learner.Time = (limits.Wall.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalSeconds;
        lock (_learning)
            foreach (LabelledRow row in rows)
                Learn(row);
        _meter.Publish();
        if (rows.Count > 0)
            Learned(TakeChanged());
    }

    /// <summary>
    /// The loss is that of the prediction that was served with all classes, or else of the one that the row would have got.
    /// </summary>
    private (double[] Scores, double Loss) Learn(LabelledRow row)
    {
        long outliers = learner.Outliers;
        double[] before = learner.Learn(row.X, row.Y, row.Weight, row.Served?.Blended is [.., not double.NaN] blended ? blended : []);
        double[] scores = row.Served?.Scores is [.., not double.NaN] served ? served : before;
        double paid = row.Weight == 0 ? 0 : row.Weight * loss.Value(scores, [1], row.Y);
        _meter.Add(paid, isRight: ModelScore.ClassOf(scores) == Math.Max(0, row.Y[0]));
        if (outliers == 0 && learner.Outliers > 0)
            Reader.Notice(SparseLearner.OutlierNote);
        return (scores, paid);
    }
}

/// <summary>What a service holds at most.</summary>
/// <param name="OpenIds">Predictions that wait for their label.</param>
/// <param name="IdLifetime">The time for which each of them waits.</param>
/// <param name="Wall">The clock.</param>
internal sealed record ServiceLimits(int OpenIds, TimeSpan IdLifetime, TimeProvider Wall)
{
    /// <summary>Rows that wait to be learned, and so the lines of one request.</summary>
    public const int WaitingRows = 100_000;

    /// <summary>The queue is also full once its rows have so many features.</summary>
    public const int WaitingFeatures = 10_000_000;
}

/// <summary>What has become of a labelled row.</summary>
internal enum Acceptance
{
    Accepted,

    /// <summary>It has no features, and its id is not open.</summary>
    UnknownId,

    /// <summary>It has no features, and its id has had a label.</summary>
    ClosedId,

    /// <summary>Its label is that of no class.</summary>
    NoClass,
}

/// <summary>Why a service refuses a whole request.</summary>
internal enum RefusalKind
{
    /// <summary>It starts, or leaves.</summary>
    Unavailable,

    /// <summary>It has no room at present.</summary>
    Full,

    /// <summary>It will never have room for this request.</summary>
    TooLarge,

    /// <summary>The rows of the body cannot be told apart.</summary>
    Malformed,
}

/// <summary>A service has accepted nothing of a request.</summary>
internal sealed class ServiceRefusal(RefusalKind kind, string message) : InvalidOperationException(message)
{
    public RefusalKind Kind => kind;
}
