using Gossip.Methods.Online;
using Gossip.Nodes.Cluster;

namespace Gossip.Serving;

/// <summary>
/// What a node of a service knows of another one, and what it still has to send there. Weights go in rounds: a round has the features
/// that were queued at its start, in as many batches as they need. One batch is under way at a time.
/// </summary>
/// <param name="node">The other node.</param>
/// <param name="since">The seconds at which it was first expected.</param>
/// <param name="clock">Draws the seconds until its Poisson clock ticks; null where changes are sent at once.</param>
internal sealed class ServiceLink(int node, double since, Func<double>? clock)
{
    /// <summary>A batch ends once it has about so many bytes.</summary>
    private const int BatchBytes = 1 << 18;

    /// <summary>
    /// After a round, a link rests so many seconds for each feature. A few features thus travel at once, and a busy node collects its
    /// changes, which mostly concern the same features.
    /// </summary>
    private const double RestForFeature = 2e-4;
    private const double LongestRest = 0.5;

    /// <summary>
    /// A replica has all changes from their source, unless a link is broken. So the others relay them late, and the later the more they
    /// are.
    /// </summary>
    private const double RelayDelayForFeature = 2e-3;
    private const double ShortestRelayDelay = 1;
    private const double LongestRelayDelay = 30;

    /// <summary>Between rounds, a link keeps room for so many states, so that it need not allocate a large list for each.</summary>
    private const int KeptStates = 1 << 15;

    private const double BurstSeconds = 1;
    private const double FirstPatience = 1;
    private const double LongestPatience = 16;

    private readonly KeyQueue _keys = new();

    /// <summary>The keys that other nodes have changed, and since when the oldest is held back.</summary>
    private readonly KeyQueue _relayed = new();
    private double _relayedSince;

    /// <summary>The keys at the head of the queue that belong to a round which has begun.</summary>
    private int _leftOfRound;
    private int _sizeOfRound;

    /// <summary>The seconds at which the next round is due; infinite while nothing has changed.</summary>
    private double _roundAt = double.PositiveInfinity;
    private double _restsUntil;
    private long _batches;
    private double _sentAt;
    private double _paidUntil;

    public int Node => node;

    /// <summary>What it has last said of itself; null before its first message.</summary>
    public ServiceStanding? Standing { get; set; }

    public (long Rows, double Loss) Totals { get; set; }

    public double HeardAt { get; set; } = since;

    /// <summary>The messages that have come from it.</summary>
    public long Messages { get; set; }

    /// <summary>The seconds from the last batch to its receipt.</summary>
    public double RoundTrip { get; private set; }

    /// <summary>The seconds after which a batch is sent again.</summary>
    public double Patience { get; private set; } = FirstPatience;

    /// <summary>The part of its present round that has come so far. A round is taken in only as a whole.</summary>
    public List<FeatureState> Arrived { get; } = [];

    /// <summary>The records of ids that it is to get.</summary>
    public Queue<IdRecord> Records { get; } = new();

    /// <summary>The batch that waits for its receipt.</summary>
    public ServiceMessage? UnderWay { get; private set; }

    /// <summary>Whether its labels have been found to contradict this node's.</summary>
    public bool HasOtherClasses { get; set; }

    /// <summary>The seconds at which the next batch of weights is due; infinite while there is nothing to send.</summary>
    public double DueAt => Math.Max(_paidUntil - BurstSeconds, _leftOfRound > 0 ? 0 : Math.Max(_roundAt, _restsUntil));

    /// <summary>The same for a node that waits for no clock and no pause.</summary>
    public double UrgentAt => _keys.Count > 0 ? 0 : _roundAt;

    /// <summary>The seconds at which the keys that it holds back are to be queued.</summary>
    public double RelayAt => _relayedSince + Math.Clamp(RelayDelayForFeature * _relayed.Count, ShortestRelayDelay, LongestRelayDelay);

    public bool HasUnconfirmedWeights => _keys.Count > 0 || UnderWay is { States.Count: > 0 };

    public bool IsOverdue(double now) => UnderWay is not null && now - _sentAt > Patience;

    public bool IsPresent(double now) => Standing is { Stage: < ServiceStage.Left } && now - HeardAt < Timeouts.SilentService.TotalSeconds;

    /// <summary>
    /// Queues the keys of features that have changed, to be sent at some seconds, or at the clock's first tick after these. A Poisson clock
    /// has no memory, so the wait for that tick is drawn when the first change comes.
    /// </summary>
    public void Queue(ReadOnlySpan<int> keys, double dueAt)
    {
        foreach (int key in keys)
            _keys.Add(key);
        if (keys.IsEmpty)
            return;
        if (clock is null)
            _roundAt = Math.Min(_roundAt, dueAt);
        else if (double.IsInfinity(_roundAt))
            _roundAt = dueAt + clock();
    }

    /// <summary>Holds back the keys of features that other nodes have changed, until <see cref="ReleaseRelayed"/>.</summary>
    public void Relay(int[] keys, double now)
    {
        _relayedSince = _relayed.Count == 0 ? now : _relayedSince;
        foreach (int key in keys)
            _relayed.Add(key);
    }

    public void ClearArrived()
    {
        Arrived.Clear();
        Arrived.Capacity = Math.Min(Arrived.Capacity, KeptStates);
    }

    public void ReleaseRelayed(double now) => Queue(_relayed.TakeAll(), now);

    /// <summary>Begins to send a whole model, even an empty one, in the place of all keys so far. It waits for no tick.</summary>
    public void QueueModel(LiveModel model)
    {
        _keys.TakeAll();
        _relayed.TakeAll();
        UnderWay?.Records.ForEach(Records.Enqueue);
        foreach (int key in model.Keys)
            _keys.Add(key);
        (_leftOfRound, UnderWay, _roundAt) = (0, null, 0);
    }

    /// <summary>Makes the next batch of the queued records, and of the queued keys if there is a model to take them from.</summary>
    public ServiceMessage BeginBatch(LiveModel? model, double now)
    {
        (List<FeatureState> states, List<IdRecord> records, long bytes) = ([], [], 0);
        while (bytes < BatchBytes && Records.TryDequeue(out IdRecord? record))
        {
            records.Add(record);
            bytes += 32 + (record is OpenId open ? 12 * (open.X.Length + 2 * open.Scores.Length) : 0);
        }
        if (model is not null && _leftOfRound == 0)
            (_leftOfRound, _sizeOfRound, _roundAt) = (_keys.Count, _keys.Count, double.PositiveInfinity);
        for (; bytes < BatchBytes && model is not null && _leftOfRound > 0; _leftOfRound--)
        {
            states.Add(model[_keys.Take()]);
            bytes += 40 * (1 + states[^1].Weights.Length);
        }
        (_sentAt, Patience) = (now, Math.Clamp(3 * RoundTrip, FirstPatience, LongestPatience));
        return UnderWay = new(ServiceMessageKind.Batch, ++_batches)
        {
            States = states,
            Records = records,
            EndsRound = model is not null && _leftOfRound == 0,
        };
    }

    /// <summary>
    /// Charges the link the seconds that a batch takes at its share of the traffic. The next round waits for a least pause too.
    /// </summary>
    public void Charge(double seconds, double leastPause)
    {
        _paidUntil = Math.Max(_paidUntil, _sentAt) + seconds;
        _restsUntil = _sentAt + Math.Max(leastPause, Math.Min(LongestRest, RestForFeature * _sizeOfRound));
    }

    /// <summary>The batch under way, to be sent once more.</summary>
    public ServiceMessage RepeatBatch(double now)
    {
        (_sentAt, Patience) = (now, Math.Min(LongestPatience, 1.5 * Patience));
        return UnderWay!;
    }

    public void TakeReceipt(long batch, double now)
    {
        if (batch == UnderWay?.Number)
            (UnderWay, RoundTrip) = (null, now - _sentAt);
    }

    /// <summary>Removes the records that the other node has not confirmed, and returns them.</summary>
    public IdRecord[] TakeBackRecords()
    {
        IdRecord[] records = [.. UnderWay?.Records ?? [], .. Records];
        UnderWay?.Records.Clear();
        Records.Clear();
        return records;
    }
}
