using System.Globalization;
using System.Runtime.InteropServices;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Services;

/// <summary>The predictions that wait for their label, by their ids. Not for several threads at once.</summary>
internal sealed class OpenIds(ServiceLimits limits)
{
    /// <summary>The table is also full once its rows have so many features for each id of its limit, or the queue's limit if that is more.</summary>
    private const long FeaturesPerId = 100;

    private static readonly TimeSpan s_betweenLooks = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, Entry> _entries = [];
    private DateTimeOffset _lookedAt;
    private long _features;

    public int Count => _entries.Count;

    /// <summary>The ids that were forgotten without a label.</summary>
    public long Expired { get; private set; }

    /// <summary>The message for a request that finds no room.</summary>
    public string Full =>
        field ??= string.Create(
            CultureInfo.InvariantCulture,
            $"too many predictions wait for their label (the limit is {limits.OpenIds}); send labels, predict without an id, or change problem.stream.open-ids or id-lifetime"
        );

    public bool HasRoomFor(List<(string Id, Feature[] X, double[] Scores)> more) =>
        _features < Math.Max(FeaturesPerId * limits.OpenIds, ServiceLimits.WaitingFeatures)
        && (Count + more.Count <= limits.OpenIds || Count + more.Select(each => each.Id).Distinct().Count(IsNew) <= limits.OpenIds);

    public void Add(List<(string Id, Feature[] X, double[] Scores)> more)
    {
        DateTimeOffset now = limits.Wall.GetUtcNow();
        foreach ((string id, Feature[] x, double[] scores) in more)
            Add(new Entry(id, x, scores, now));
    }

    /// <summary>Removes the row of an id, and returns it with the scores that were served; null where the id is not open.</summary>
    public (Feature[] X, double[] Scores)? Take(string id)
    {
        if (!_entries.Remove(id, out Entry? entry))
            return null;
        _features -= entry.X.Length;
        return (entry.X, entry.Scores);
    }

    /// <summary>Forgets the ids that are too old. Returns a sentence for the operator the first time that happens, and else null.</summary>
    public string? Expire()
    {
        DateTimeOffset now = limits.Wall.GetUtcNow();
        if ((now - _lookedAt).Duration() < s_betweenLooks)
            return null;
        _lookedAt = now;
        long before = Expired;
        foreach (Entry entry in _entries.Values)
            if (now - entry.ServedAt > limits.IdLifetime && Take(entry.Id) is not null)
                Expired++;
        return before == 0 && Expired > 0
            ? "predictions that got no label within problem.stream.id-lifetime are forgotten; the metric gossip_learner_expired_ids_total counts them"
            : null;
    }

    /// <summary>The entries now, which never change.</summary>
    public Entry[] Copy() => [.. _entries.Values];

    public static void Save(BinaryWriter to, Entry[] entries)
    {
        to.Write(entries.Length);
        foreach (Entry entry in entries)
        {
            to.Write(entry.Id);
            to.Write(entry.ServedAt.ToUnixTimeMilliseconds());
            to.Write(MemoryMarshal.AsBytes<double>(entry.Scores));
            to.Write(entry.X.Length);
            to.Write(MemoryMarshal.AsBytes<Feature>(entry.X));
        }
    }

    public void Load(BinaryReader from, int outputs)
    {
        for (int left = from.ReadInt32(); left > 0; left--)
        {
            (string id, DateTimeOffset servedAt) = (from.ReadString(), DateTimeOffset.FromUnixTimeMilliseconds(from.ReadInt64()));
            double[] scores = new double[outputs];
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(scores.AsSpan()));
            Feature[] x = new Feature[from.ReadInt32()];
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(x.AsSpan()));
            Add(new Entry(id, x, scores, servedAt));
        }
    }

    private bool IsNew(string id) => !_entries.ContainsKey(id);

    private void Add(Entry entry)
    {
        Take(entry.Id);
        _entries[entry.Id] = entry;
        _features += entry.X.Length;
    }

    /// <summary>A prediction that was served.</summary>
    internal sealed record Entry(string Id, Feature[] X, double[] Scores, DateTimeOffset ServedAt);
}
