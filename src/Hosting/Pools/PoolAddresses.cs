using System.Net;
using System.Text.Json;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Hosting.Pools;

/// <summary>
/// Lets the members of a pool that share their checkpoints find each other. Each leaves its address there, again and again under a new
/// name. Clocks of machines differ, so a file's age is the time since this process first saw it.
/// </summary>
/// <param name="folder">The folder.</param>
/// <param name="writer">The process, as its files name it.</param>
/// <param name="host">Its first host.</param>
internal sealed class PoolAddresses(SharedFolder folder, string writer, ClusterHost host)
{
    private const string Ending = ".gossip-address";

    /// <summary>A member renews its file so often, and one that is ten times as old is deleted.</summary>
    private static readonly TimeSpan s_renewal = TimeSpan.FromSeconds(30);

    private readonly Queue<(string Name, long At)> _own = [];
    private readonly DateTimeOffset _began = host.Platform.GetUtcNow();
    private Dictionary<string, (Entry? Entry, long SeenAt)> _others = [];
    private int _written;
    private bool _hasWarned;

    private Platform Clock => host.Platform;

    /// <summary>Writes the own address, if that is due. Of two that write before they list, at least one finds the other.</summary>
    public void Renew()
    {
        if (host.Options.OutboundOnly || (_own.Count > 0 && Clock.GetElapsedTime(_own.Last().At) < s_renewal))
            return;
        string name = $"{writer}-{++_written}{Ending}";
        Entry own = new(host.Lane.Host, host.Lane.Port, Environment.MachineName, Clock.GetUtcNow());
        folder.Create(name, to => JsonSerializer.Serialize(to, own));
        _own.Enqueue((name, Clock.GetTimestamp()));
        // The one before stays, since the new one may be listed late.
        while (_own.Count > 2)
            folder.Delete(_own.Dequeue().Name);
    }

    /// <summary>The addresses of the other members among some files.</summary>
    public PeerAddress[] Read(string[] files)
    {
        _others = files
            .Where(file => file.EndsWith(Ending, StringComparison.Ordinal) && _own.All(own => own.Name != file))
            .ToDictionary(
                file => file,
                file =>
                    _others.TryGetValue(file, out (Entry? Entry, long At) known)
                        ? (known.Entry ?? Read(file), known.At)
                        : (Read(file), Clock.GetTimestamp())
            );
        Entry[] entries = [.. _others.Values.Select(other => other.Entry).OfType<Entry>()];
        if (!_hasWarned && entries.FirstOrDefault(IsApart) is { } apart)
        {
            _hasWarned = true;
            host.Notice(
                $"warning: a member on {apart.Machine} listens only on loopback, so it trains apart; "
                    + "give all members one secret from 'gossip secret'"
            );
        }
        return [.. entries.Where(entry => !IsApart(entry)).Select(entry => new PeerAddress(entry.Host, entry.Port)).Distinct()];
    }

    /// <summary>Deletes the files of members that have gone without a word.</summary>
    public void DeleteOld()
    {
        foreach (string file in _others.Keys.Where(file => Clock.GetElapsedTime(_others[file].SeenAt) > 10 * s_renewal))
            folder.Delete(file);
    }

    /// <summary>Takes the own address out of the folder.</summary>
    public void Withdraw()
    {
        while (_own.TryDequeue(out (string Name, long) own))
            folder.Delete(own.Name);
    }

    /// <summary>Null for a file that is gone, or not whole.</summary>
    private Entry? Read(string file)
    {
        try
        {
            using Stream? from = folder.Open(file);
            return
                from is not null && JsonSerializer.Deserialize<Entry>(from) is { Host.Length: > 0, Port: > 0 and <= ushort.MaxValue } entry
                ? entry
                : null;
        }
        catch (Exception cause) when (cause is JsonException || SharedFolder.IsFault(cause))
        {
            return null;
        }
    }

    /// <summary>
    /// Whether an address is the loopback of another machine. A clone has the same name, and gives this process's own port.
    /// </summary>
    private bool IsApart(Entry entry) =>
        IPAddress.TryParse(entry.Host, out IPAddress? address)
        && IPAddress.IsLoopback(address)
        && (entry.Machine != Environment.MachineName || (host.Lane == new PeerAddress(entry.Host, entry.Port) && entry.At > _began));

    private sealed record Entry(string Host, int Port, string Machine, DateTimeOffset At);
}
