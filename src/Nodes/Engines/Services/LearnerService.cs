using Gossip.Methods.Online;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Services;

/// <summary>
/// The learner of one node as a service. Any number of threads ask for predictions and bring labels. Labelled rows wait in a queue until
/// somebody calls <see cref="LearnWaiting"/>, and no request waits for that. A request is accepted whole, or refused whole.
/// </summary>
internal sealed class LearnerService(int node, SparseLearner learner, RowLoss loss, LineOptions lines, ServiceLimits limits)
{
    /// <summary>Guards the queue and the ids.</summary>
    private readonly Lock _gate = new();

    /// <summary>Held while the weights change.</summary>
    private readonly Lock _learning = new();

    /// <summary>Pulsed when rows have arrived.</summary>
    private readonly object _arrived = new();

    private readonly OpenIds _ids = new(limits);
    private readonly ServiceMeter _meter = new(limits.Wall);
    private readonly double[] _scores = new double[loss.DimensionFor(1)];
    private List<LabelledRow> _waiting = [];
    private long _waitingFeatures;
    private long _refused;
    private long _version;
    private volatile bool _isClosed;

    public int Node => node;

    public int Dimension => learner.Dimension;

    public LineReader Reader { get; } = new(loss, lines);

    /// <summary>What a checkpoint must agree with, in words.</summary>
    public required string Kind { get; init; }

    /// <summary>Makes the model of some weights.</summary>
    public required Func<double[], TrainedModel> ModelOf { get; init; }

    /// <summary>Closes the service, as <see cref="Close"/> does.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>Whether it accepts nothing more that it would have to save.</summary>
    public bool IsClosed => _isClosed || Stop.IsCancellationRequested;

    /// <summary>Grows whenever there is something new to save.</summary>
    public long Version => Interlocked.Read(ref _version);

    public ServiceFigures Figures
    {
        get
        {
            lock (_gate)
                return _meter.Figures(lines.Classes is not null) with
                {
                    WaitingRows = _waiting.Count,
                    OpenIds = _ids.Count,
                    ExpiredIds = _ids.Expired,
                    RefusedLines = _refused,
                };
        }
    }

    /// <summary>The weights that predict now.</summary>
    public double[] Point()
    {
        lock (_learning)
            return learner.Point[..Dimension].ToArray();
    }

    /// <summary>The model that predicts now.</summary>
    public TrainedModel Model() => ModelOf(Point());

    /// <summary>Predicts rows, and remembers those with an id. A prediction replaces an earlier one with the same id.</summary>
    /// <exception cref="ServiceRefusal">The ids do not fit, or the service is closed.</exception>
    public Prediction[] Predict(IReadOnlyList<LiveLine> rows)
    {
        Prediction[] predictions = new Prediction[rows.Count];
        List<(string Id, Feature[] X, double[] Scores)>? opened = null;
        for (int k = 0; k < rows.Count; k++)
        {
            double[] scores = new double[_scores.Length];
            learner.Score(rows[k].X, scores);
            predictions[k] = Prediction.Of(scores, loss, lines.Classes);
            if (rows[k].Id is { } id)
                (opened ??= []).Add((id, rows[k].X!, scores));
        }
        if (opened is null)
            return predictions;
        lock (_gate)
        {
            Require(_ids.HasRoomFor(opened), rows.Count, _ids.Full);
            _ids.Add(opened);
        }
        Interlocked.Increment(ref _version);
        return predictions;
    }

    /// <summary>Queues labelled rows. Returns for each whether it was accepted: one without features needs an open id.</summary>
    /// <exception cref="ServiceRefusal">The rows do not fit into the queue, or the service is closed.</exception>
    public bool[] Accept(IReadOnlyList<LiveLine> rows)
    {
        bool[] isAccepted = new bool[rows.Count];
        lock (_gate)
        {
            bool hasRoom = _waiting.Count + rows.Count <= ServiceLimits.WaitingRows && _waitingFeatures < ServiceLimits.WaitingFeatures;
            Require(hasRoom, rows.Count, "too many rows wait to be learned; send this request again in a moment");
            for (int k = 0; k < rows.Count; k++)
            {
                (Feature[] X, double[] Scores)? served = rows[k].Id is { } id ? _ids.Take(id) : null;
                if ((served?.X ?? rows[k].X) is not { } x)
                    continue;
                _waiting.Add(new(x, rows[k].Y!, rows[k].Weight, served?.Scores));
                _waitingFeatures += x.Length;
                isAccepted[k] = true;
            }
        }
        lock (_arrived)
            Monitor.Pulse(_arrived);
        return isAccepted;
    }

    /// <summary>Waits until rows have arrived, but no longer than the patience lasts.</summary>
    public void WaitForRows(TimeSpan patience)
    {
        lock (_arrived)
            if (Figures.WaitingRows == 0)
                Monitor.Wait(_arrived, patience);
    }

    /// <summary>Learns all rows that wait, and forgets the ids that are too old.</summary>
    public void LearnWaiting()
    {
        lock (_learning)
        {
            List<LabelledRow> rows;
            string? forgotten;
            lock (_gate)
            {
                (rows, _waiting, _waitingFeatures) = (_waiting, [], 0);
                forgotten = _ids.Expire();
            }
            foreach (LabelledRow row in rows)
                Learn(row);
            _meter.Publish();
            if (forgotten is not null)
                Reader.Notice(forgotten);
            if (rows.Count > 0)
                Interlocked.Increment(ref _version);
        }
    }

    /// <summary>Learns one row at once, for a stream that answers each row in turn. Returns the prediction before that, and its loss.</summary>
    public (Prediction Prediction, double Loss) Play(LiveLine row)
    {
        lock (_learning)
        {
            double paid = Learn(new(row.X!, row.Y!, row.Weight, Served: null));
            _meter.Publish();
            Interlocked.Increment(ref _version);
            return (Prediction.Of(_scores, loss, lines.Classes), paid);
        }
    }

    /// <summary>Calls <see cref="SharedWeights.Merge"/> between two rows.</summary>
    public void Merge(SharedWeights weights, ReadOnlySpan<double> vector, Span<double> change)
    {
        lock (_learning)
            if (weights.Merge(vector, change))
                Interlocked.Increment(ref _version);
    }

    /// <summary>Makes the weights that the node shares, from those that it has now.</summary>
    public SharedWeights Share() => new(learner);

    /// <summary>From now on, labels and predictions with an id are refused. Other predictions go on.</summary>
    public void Close() => _isClosed = true;

    /// <summary>Writes all that going on needs, after learning the rows that wait. So a checkpoint holds every label that was accepted before.</summary>
    public void Save(BinaryWriter file)
    {
        // A checksummed file hashes each small write apart, which is slow.
        BufferedStream buffer = new(file.BaseStream, 1 << 16);
        BinaryWriter to = new(buffer);
        OpenIds.Entry[] open;
        lock (_gate)
            open = _ids.Copy();
        lock (_learning)
        {
            LearnWaiting();
            learner.Save(to);
            _meter.Save(to);
        }
        lines.Classes?.Save(to);
        OpenIds.Save(to, open);
        buffer.Flush();
    }

    /// <summary>Reads it, before the first request.</summary>
    public void Load(BinaryReader from)
    {
        learner.Load(from);
        _meter.Load(from);
        lines.Classes?.Load(from, hasRounds: Figures.Rows > 0);
        _ids.Load(from, _scores.Length);
    }

    /// <summary>The loss is that of the prediction that was served, or else of the one that the row would have got.</summary>
    private double Learn(LabelledRow row)
    {
        if (row.Served is null)
            learner.Score(row.X, _scores);
        double[] scores = row.Served ?? _scores;
        double paid = row.Weight == 0 ? 0 : row.Weight * loss.Value(scores, [1], row.Y);
        _meter.Add(paid, isRight: ModelScore.ClassOf(scores) == Math.Max(0, row.Y[0]));
        learner.Learn(row.X, row.Y, row.Weight);
        return paid;
    }

    private void Require(bool hasRoom, int count, string full)
    {
        if (IsClosed)
            throw new ServiceRefusal(RefusalKind.Unavailable, "this node is leaving; send this request to another node, or again later");
        if (hasRoom)
            return;
        _refused += count;
        throw new ServiceRefusal(RefusalKind.Full, full);
    }

    private readonly record struct LabelledRow(Feature[] X, double[] Y, double Weight, double[]? Served);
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

/// <summary>Why a service refuses a whole request.</summary>
internal enum RefusalKind
{
    /// <summary>It starts, or leaves.</summary>
    Unavailable,

    /// <summary>It has no room at present.</summary>
    Full,

    /// <summary>It will never have room for this request.</summary>
    TooLarge,
}

/// <summary>A service has accepted nothing of a request.</summary>
internal sealed class ServiceRefusal(RefusalKind kind, string message) : InvalidOperationException(message)
{
    public RefusalKind Kind => kind;
}
