using System.Runtime.InteropServices;

namespace Gossip.Peers;

/// <summary>
/// What all peers of a pool have done, the departed ones too, as a grow-only counter. Each peer raises only its own entry, and the larger
/// of two entries holds. So counts merge in any order, and no step counts twice.
/// </summary>
internal sealed class JobCounts
{
    private readonly Dictionary<long, PeerCounts> _entries = [];
    private long _own;

    /// <param name="own">The key of this peer's entry, which no other peer has ever had.</param>
    /// <param name="earlier">The counts behind the model that it brings.</param>
    public JobCounts(long own, ReadOnlySpan<byte> earlier)
    {
        _own = own;
        Merge(earlier);
    }

    public PeerCounts Total { get; private set; }

    /// <summary>The counts of a model that was trained outside the pool.</summary>
    public static byte[] Of(long steps) => BytesOf([new(0, new() { Steps = steps })]);

    public static PeerCounts TotalOf(ReadOnlySpan<byte> bytes) => new JobCounts(0, bytes).Total;

    /// <summary>Whether one model has so many more steps than another that late news cannot explain it.</summary>
    public static bool IsFarAhead(double steps, double other) => steps > 1.01 * other + 64;

    /// <summary>The steps that it would have after a merge with other counts.</summary>
    public double StepsWith(ReadOnlySpan<byte> bytes)
    {
        double steps = Total.Steps;
        foreach (Entry entry in MemoryMarshal.Cast<byte, Entry>(bytes))
            steps += Math.Max(0, entry.Counts.Steps - _entries.GetValueOrDefault(entry.Peer).Steps);
        return steps;
    }

    /// <summary>Whether other counts have many steps that these lack.</summary>
    public bool Lacks(ReadOnlySpan<byte> bytes) => IsFarAhead(StepsWith(bytes), Total.Steps);

    public void Add(PeerCounts more) => Raise(_own, _entries.GetValueOrDefault(_own).Plus(more));

    public void Merge(ReadOnlySpan<byte> bytes)
    {
        foreach (Entry entry in MemoryMarshal.Cast<byte, Entry>(bytes))
            Raise(entry.Peer, entry.Counts);
    }

    /// <summary>Takes the counts of another model. This peer begins a new entry, since that model lacks its steps.</summary>
    public void Replace(IEnumerable<byte[]> others)
    {
        _entries.Clear();
        Total = default;
        _own++;
        foreach (byte[] counts in others)
            Merge(counts);
    }

    public byte[] ToBytes() => BytesOf([.. _entries.Select(each => new Entry(each.Key, each.Value))]);

    /// <summary>The same for this peer's entry alone.</summary>
    public byte[] OwnBytes() => BytesOf([new(_own, _entries.GetValueOrDefault(_own))]);

    private static byte[] BytesOf(ReadOnlySpan<Entry> entries) => MemoryMarshal.AsBytes(entries).ToArray();

    private void Raise(long peer, PeerCounts counts)
    {
        PeerCounts before = _entries.GetValueOrDefault(peer);
        if (!(counts.Steps > before.Steps))
            return;
        _entries[peer] = counts;
        Total = Total.Plus(counts.Since(before));
    }

    private readonly record struct Entry(long Peer, PeerCounts Counts);
}
