using System.Runtime.InteropServices;
using Gossip.Objectives.Streams;

namespace Gossip.Serving;

/// <summary>The last thing that has happened to an id. Of two records of one id, the later one holds, at whichever node it was made.</summary>
/// <param name="Id">The id.</param>
/// <param name="Ticks">When it happened, in ticks of UTC.</param>
internal abstract record IdRecord(string Id, long Ticks)
{
    /// <summary>Writes records, until they end.</summary>
    public static void WriteAll(BinaryWriter to, IEnumerable<IdRecord> records)
    {
        foreach (IdRecord record in records)
        {
            to.Write(true);
            to.Write(record.Id);
            to.Write(record.Ticks);
            to.Write(record is OpenId);
            record.WriteContent(to);
        }
        to.Write(false);
    }

    /// <summary>Reads those of a model with <paramref name="written"/> outputs, for one with <paramref name="outputs"/>.</summary>
    public static List<IdRecord> ReadAll(BinaryReader from, int written, int outputs, bool hasBlended = true)
    {
        List<IdRecord> records = [];
        while (from.ReadBoolean())
        {
            (string id, long ticks, bool isOpen) = (from.ReadString(), from.ReadInt64(), from.ReadBoolean());
            records.Add(
                isOpen ? OpenId.ReadContent(from, id, ticks, written, outputs, hasBlended) : new ClosedId(id, ticks, from.ReadUInt32())
            );
        }
        return records;
    }

    protected abstract void WriteContent(BinaryWriter to);
}

/// <summary>
/// A prediction that waits for its label, with the features, the scores that were served, and these scores before they were rescaled.
/// A score that is not known, as of an appended class, is NaN.
/// </summary>
internal sealed record OpenId(string Id, long Ticks, Feature[] X, double[] Scores, double[] Blended) : IdRecord(Id, Ticks)
{
    public const long LeaseTicks = 5 * TimeSpan.TicksPerSecond;

    /// <summary>The other node that has asked for it, and may learn its label until some ticks. Meanwhile, no further node may.</summary>
    public (int Node, long Until) Lease { get; set; }

    /// <summary>Whether the lease lasts. One that ends too far ahead was given while the clock was wrong.</summary>
    public bool IsLeased(long now) => Lease.Until - now is >= 0 and <= LeaseTicks;

    public static OpenId ReadContent(BinaryReader from, string id, long ticks, int written, int outputs, bool hasBlended)
    {
        double[] scores = ReadScores(from, written, outputs);
        double[] blended = ReadScores(from, hasBlended ? written : 0, outputs);
        uint count = from.ReadUInt32();
        Feature[] x = count <= ServiceLimits.WaitingFeatures ? new Feature[count] : throw new InvalidDataException("too many features");
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(x.AsSpan()));
        return new(id, ticks, x, scores, blended);
    }

    protected override void WriteContent(BinaryWriter to)
    {
        to.Write(MemoryMarshal.AsBytes<double>(Scores));
        to.Write(MemoryMarshal.AsBytes<double>(Blended));
        to.Write(X.Length);
        to.Write(MemoryMarshal.AsBytes<Feature>(X));
    }

    private static double[] ReadScores(BinaryReader from, int written, int outputs)
    {
        double[] scores = new double[written];
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(scores.AsSpan()));
        Array.Resize(ref scores, outputs);
        scores.AsSpan(Math.Min(written, outputs)).Fill(double.NaN);
        return scores;
    }
}

/// <summary>An id whose label has been accepted, with a hash of its row, by which a repetition is known.</summary>
internal sealed record ClosedId(string Id, long Ticks, uint RowHash) : IdRecord(Id, Ticks)
{
    protected override void WriteContent(BinaryWriter to) => to.Write(RowHash);
}

/// <summary>
/// The ids that a node knows. Beyond its limits, it forgets the oldest. They age by a monotonic clock, so setting the date neither
/// shortens nor extends their life. Not for several threads at once.
/// </summary>
internal sealed class IdTable(ServiceLimits limits)
{
    /// <summary>The table is also full once its rows have so many numbers for each id of its limit, or the queue's limit if that is more.</summary>
    private const long NumbersPerId = 100;

    private static readonly Comparer<Entry> s_byAge = Comparer<Entry>.Create(
        (a, b) => a.Since != b.Since ? a.Since.CompareTo(b.Since) : a.Number.CompareTo(b.Number)
    );

    private readonly Dictionary<string, Entry> _entries = [];
    private readonly SortedSet<Entry> _open = new(s_byAge);
    private readonly SortedSet<Entry> _closed = new(s_byAge);
    private readonly HashSet<string> _changed = [];
    private readonly long _began = limits.Wall.GetTimestamp();
    private long _numbers;
    private long _arrivals;

    public int OpenCount => _open.Count;

    /// <summary>The ids that were forgotten without a label.</summary>
    public long Expired { get; set; }

    public bool HasChanged => _changed.Count > 0;

    private long Elapsed => limits.Wall.GetElapsedTime(_began).Ticks;

    /// <summary>The time of a new record: now, but after the one that it replaces, whatever the clock of that one said.</summary>
    public static long NextTicks(long now, IdRecord? replaced) => Math.Max(now, 1 + (replaced?.Ticks ?? 0));

    /// <summary>All records, those of open ids first.</summary>
    public IdRecord[] Copy() => [.. _open.Concat(_closed).Select(entry => entry.Record)];

    public IdRecord? Find(string id) => _entries.GetValueOrDefault(id)?.Record;

    /// <summary>
    /// Keeps a record, unless a later one of its id is here. The copy of an open record replaces it, and has its age but no lease.
    /// A record from the future begins to age now.
    /// </summary>
    /// <param name="record">The record.</param>
    /// <param name="now">The ticks of UTC.</param>
    public void Put(IdRecord record, long now)
    {
        Entry? known = _entries.GetValueOrDefault(record.Id);
        if (known?.Record.Ticks > record.Ticks)
            return;
        Forget(record.Id);
        long since = known?.Record.Ticks == record.Ticks ? known.Since : Elapsed - Math.Max(0, now - record.Ticks);
        Entry entry = _entries[record.Id] = new(record, since, ++_arrivals);
        _changed.Add(record.Id);
        (record is OpenId ? _open : _closed).Add(entry);
        _numbers += NumbersOf(record);
    }

    /// <summary>Removes the record of an id, if it has one.</summary>
    public void Forget(string id)
    {
        if (!_entries.Remove(id, out Entry? entry))
            return;
        _changed.Remove(id);
        (entry.Record is OpenId ? _open : _closed).Remove(entry);
        _numbers -= NumbersOf(entry.Record);
    }

    /// <summary>Forgets the records that are too old, or too many.</summary>
    public void ForgetOldest()
    {
        long oldest = Elapsed - limits.IdLifetime.Ticks;
        long room = Math.Max(NumbersPerId * limits.OpenIds, ServiceLimits.WaitingFeatures);
        for (; _open.Min is { } open && (_open.Count > limits.OpenIds || _numbers > room || open.Since < oldest); Expired++)
            Forget(open.Record.Id);
        while (_closed.Min is { } closed && (_closed.Count > Math.Max(limits.OpenIds, ServiceLimits.WaitingRows) || closed.Since < oldest))
            Forget(closed.Record.Id);
    }

    /// <summary>The records that have come since the last call, and are still here.</summary>
    public IdRecord[] TakeChanged()
    {
        IdRecord[] records = [.. _changed.Select(id => _entries[id].Record)];
        _changed.Clear();
        return records;
    }

    private static int NumbersOf(IdRecord record) => record is OpenId open ? open.X.Length + open.Scores.Length : 0;

    /// <summary>A record, the <see cref="Elapsed"/> ticks from which its age counts, and its place in the order of arrival.</summary>
    private sealed record Entry(IdRecord Record, long Since, long Number);
}
