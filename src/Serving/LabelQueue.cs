using System.Runtime.InteropServices;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Serving;

/// <summary>A row that waits to be learned, with the prediction that was served for it, if any.</summary>
internal readonly record struct LabelledRow(Feature[] X, double[] Y, double Weight, OpenId? Served);

/// <summary>What the other nodes know of some ids.</summary>
internal sealed class FoundIds
{
    /// <summary>The latest record of each id.</summary>
    public Dictionary<string, IdRecord> Latest { get; } = [];

    /// <summary>The nodes at which they are open.</summary>
    public List<(int Node, OpenId Record)> Holders { get; } = [];

    /// <summary>The ids that a third node is about to close.</summary>
    public HashSet<string> Leased { get; } = [];

    /// <summary>A node that may know more, but is away; null where all have answered.</summary>
    public int? Away { get; set; }
}

/// <summary>
/// Joins labels to their predictions, and keeps the labelled rows until they are learned. It accepts the rows of a request together, or
/// none of them. For several threads.
/// </summary>
internal sealed class LabelQueue(LineReader reader, ServiceLimits limits, CancellationToken stop)
{
    private readonly Lock _gate = new();
    private readonly IdTable _ids = new(limits);
    private List<LabelledRow> _waiting = [];
    private List<(int Node, IdRecord Record)> _forHolders = [];
    private long _waitingFeatures;
    private long _repeated;
    private volatile bool _isClosed;

    /// <summary>Whether it accepts nothing more from clients.</summary>
    public bool IsClosed => _isClosed || stop.IsCancellationRequested;

    public LineReader Reader => reader;

    /// <summary>Whether clients cannot choose their node, so that an id which is open here may have a later prediction elsewhere.</summary>
    public bool SearchesOpenIds { get; set; }

    public bool HasUnsavedIds => _ids.HasChanged;

    public long ExpiredIds => _ids.Expired;

    private long Now => limits.Wall.GetUtcNow().UtcTicks;

    public void Close() => _isClosed = true;

    public ServiceFigures AddCounts(ServiceFigures figures)
    {
        lock (_gate)
            return figures with
            {
                WaitingRows = _waiting.Count,
                OpenIds = _ids.OpenCount,
                ExpiredIds = _ids.Expired,
                RepeatedLines = _repeated,
            };
    }

    /// <summary>Remembers predictions. Each replaces an earlier one with the same id.</summary>
    /// <exception cref="ServiceRefusal">The queue is closed.</exception>
    public void Open(List<(string Id, Feature[] X, double[] Scores, double[] Blended)> predictions)
    {
        lock (_gate)
        {
            RequireOpen();
            long now = Now;
            foreach ((string id, Feature[] x, double[] scores, double[] blended) in predictions)
                _ids.Put(new OpenId(id, IdTable.NextTicks(now, _ids.Find(id)), x, scores, blended), now);
            _ids.ForgetOldest();
        }
    }

    /// <summary>The ids of some rows of which other nodes may know more.</summary>
    public string[] IdsToSearch(IReadOnlyList<LiveLine> rows)
    {
        lock (_gate)
            return
            [
                .. rows.Select(row => row.Id)
                    .OfType<string>()
                    .Where(id => SearchesOpenIds || _ids.Find(id) is not OpenId { Lease.Until: 0 })
                    .Distinct(),
            ];
    }

    /// <summary>Tells another node the records of some ids, and leases the open ones to it. Also returns those that a third node has leased.</summary>
    public (List<IdRecord> Records, List<string> Leased) Lease(IEnumerable<string> ids, int node)
    {
        lock (_gate)
        {
            long now = Now;
            List<IdRecord> records = [.. ids.Select(_ids.Find).OfType<IdRecord>()];
            foreach (OpenId open in records.OfType<OpenId>().Where(open => !open.IsLeased(now)))
                open.Lease = (node, now + OpenId.LeaseTicks);
            return (records, [.. records.OfType<OpenId>().Where(open => open.Lease.Node != node).Select(open => open.Id)]);
        }
    }

    /// <summary>Queues labelled rows, and says what became of each.</summary>
    /// <exception cref="ServiceRefusal">The rows do not fit, the queue is closed, or the fate of an id cannot be told at present.</exception>
    public Acceptance[] Accept(IReadOnlyList<LiveLine> rows, FoundIds? found)
    {
        lock (_gate)
        {
            try
            {
                return QueueAll(rows, found);
            }
            finally
            {
                // A record that is still open ends its lease, so that the request can be repeated at any node.
                foreach ((int node, OpenId held) in found?.Holders ?? [])
                {
                    IdRecord? closed = Latest(held.Id, found) as ClosedId;
                    if (closed is not null || !found!.Leased.Contains(held.Id))
                        _forHolders.Add((node, closed ?? held));
                }
            }
        }
    }

    /// <summary>Empties the queue, and forgets the ids that are too old.</summary>
    public List<LabelledRow> TakeRows()
    {
        lock (_gate)
        {
            _ids.ForgetOldest();
            _waitingFeatures = 0;
            return Interlocked.Exchange(ref _waiting, []);
        }
    }

    /// <summary>Empties the queue, and at the same moment copies all ids or the unsaved ones. So a saved id is open, or its label is saved too.</summary>
    public (List<LabelledRow> Rows, IdRecord[] Ids) TakeRowsAndIds(bool all)
    {
        lock (_gate)
        {
            IdRecord[] changed = _ids.TakeChanged();
            return (TakeRows(), all ? _ids.Copy() : changed);
        }
    }

    /// <summary>What has become of the ids that other nodes have leased to this one, since the last call.</summary>
    public List<(int Node, IdRecord Record)> TakeRecordsForHolders()
    {
        lock (_gate)
            return Interlocked.Exchange(ref _forHolders, []);
    }

    public IdRecord[] CopyIds()
    {
        lock (_gate)
            return _ids.Copy();
    }

    /// <summary>Takes in the records of another node.</summary>
    public void AddIds(List<IdRecord> records)
    {
        long now = Now;
        lock (_gate)
            foreach (IdRecord record in records)
                _ids.Put(record, now);
    }

    /// <summary>Takes in the records of a checkpoint, before the first request. Those that it forgets again have been counted before.</summary>
    public void RestoreIds(List<IdRecord> records)
    {
        // What was saved later holds, even if the clock has been set back in between.
        foreach (IdRecord record in records)
            _ids.Forget(record.Id);
        AddIds(records);
        _ids.ForgetOldest();
        _ids.Expired = 0;
    }

    private Acceptance[] QueueAll(IReadOnlyList<LiveLine> rows, FoundIds? found)
    {
        RequireOpen();
        if (_waiting.Count + rows.Count > ServiceLimits.WaitingRows || _waitingFeatures >= ServiceLimits.WaitingFeatures)
            throw new ServiceRefusal(RefusalKind.Full, "too many rows wait to be learned; send this request again in a moment");
        long now = Now;
        foreach (LiveLine row in rows)
            RequireKnownFate(row, found, now);
        Acceptance[] outcomes = [.. rows.Select(row => Queue(row, Latest(row.Id, found), now))];
        _ids.ForgetOldest();
        return outcomes;
    }

    /// <summary>A hash of a row, whatever the order of its features.</summary>
    private static uint HashOf(Feature[] x, double[] y)
    {
        uint sum = 0;
        for (int k = 0; k < x.Length; k++)
        {
            uint hash = FeatureHash.Of(MemoryMarshal.AsBytes(x.AsSpan(k, 1)));
            sum += hash * (hash >> 15 | 1);
        }
        return FeatureHash.Add(sum, MemoryMarshal.AsBytes<double>(y));
    }

    private IdRecord? Latest(string? id, FoundIds? found)
    {
        if (id is null)
            return null;
        (IdRecord? here, IdRecord? there) = (_ids.Find(id), found?.Latest.GetValueOrDefault(id));
        return here is null || there?.Ticks > here.Ticks ? there : here;
    }

    private void RequireKnownFate(LiveLine row, FoundIds? found, long now)
    {
        string? doubt = Latest(row.Id, found) switch
        {
            null when row.X is null && found?.Away is { } node => $"may be open at node {node}, which is away",
            OpenId open when open.IsLeased(now) || found?.Leased.Contains(open.Id) == true => "is being looked up by another node",
            _ => null,
        };
        if (doubt is not null)
            throw new ServiceRefusal(RefusalKind.Unavailable, $"the id '{row.Id}' {doubt}; send this request again in a moment");
    }

    /// <summary>A row that is refused names no class, and leaves its id open.</summary>
    private Acceptance Queue(LiveLine row, IdRecord? known, long now)
    {
        OpenId? open = known as OpenId;
        if ((open?.X ?? row.X) is not { } x)
            return known is null ? Acceptance.UnknownId : Acceptance.ClosedId;
        if (reader.Settle(row) is not { } y)
            return Acceptance.NoClass;
        if (row.Id is { } id)
        {
            uint hash = HashOf(row.X ?? x, y);
            if (known is ClosedId closed && closed.RowHash == hash)
            {
                _repeated++;
                return Acceptance.Accepted;
            }
            _ids.Put(new ClosedId(id, IdTable.NextTicks(now, known), hash), now);
        }
        _waiting.Add(new(x, y, row.Weight, open));
        _waitingFeatures += x.Length;
        return Acceptance.Accepted;
    }

    private void RequireOpen()
    {
        if (IsClosed)
            throw new ServiceRefusal(RefusalKind.Unavailable, "this node is leaving; send this request to another node, or again later");
    }
}
