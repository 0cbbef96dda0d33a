using System.Net;
using System.Text.Json;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Cluster.Hosting;

/// <summary>
/// Lets the members of a pool that share their checkpoints find each other. Each leaves its address there, in a file of its own.
/// </summary>
internal sealed class PoolAddresses : IDisposable
{
    private const string Ending = ".gossip-address";

    private static readonly TimeSpan s_look = TimeSpan.FromSeconds(5);

    /// <summary>A member renews its file so often, and one that is ten times as old is deleted.</summary>
    private static readonly TimeSpan s_renewal = TimeSpan.FromSeconds(30);

    private readonly string _own;
    private readonly ClusterHost _host;
    private readonly PoolSeat _seat;
    private readonly ITimer _timer;
    private readonly Lock _gate = new();
    private bool _hasWarned;
    private bool _isDisposed;

    public PoolAddresses(string folder, ClusterHost host, PoolSeat seat)
    {
        (_own, _host, _seat) = (Path.Combine(folder, Uri.EscapeDataString(host.Name) + Ending), host, seat);
        Look();
        _timer = host.Platform.CreateTimer(_ => Look(), null, s_look, s_look);
    }

    public void Dispose()
    {
        _timer.Dispose();
        lock (_gate)
        {
            _isDisposed = true;
            Tolerate(() => DiskFile.Delete(_own));
        }
    }

    /// <summary>Other members replace and delete these files, and the next look comes soon.</summary>
    private static void Tolerate(Action work)
    {
        try
        {
            work();
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or JsonException) { }
    }

    private void Look()
    {
        lock (_gate)
            if (!_isDisposed)
                Tolerate(Exchange);
    }

    private void Exchange()
    {
        DateTimeOffset now = _host.Platform.GetUtcNow();
        Dictionary<string, Entry> all = [];
        foreach (string file in Directory.GetFiles(Path.GetDirectoryName(_own)!, $"*{Ending}"))
            Tolerate(() => all[file] = JsonSerializer.Deserialize<Entry>(DiskFile.ReadText(file))!);
        Entry own = new(_host.Lane.Host, _host.Lane.Port, Environment.MachineName, now);
        if (
            !_host.Options.OutboundOnly
            && !(all.GetValueOrDefault(_own) is { } left && left with { At = now } == own && now < left.At + s_renewal)
        )
            AtomicFile.Write(_own, JsonSerializer.Serialize(own));
        all.Remove(_own);
        foreach (string file in all.Keys.Where(file => now > all[file].At + 10 * s_renewal))
            DiskFile.Delete(file);
        DeleteUnfinished(before: File.GetLastWriteTimeUtc(_own) - 2 * s_renewal);
        _seat.Addresses = [.. all.Values.Where(IsReachable).Select(entry => new PeerAddress(entry.Host, entry.Port))];
        if (_hasWarned || all.Values.FirstOrDefault(entry => !IsReachable(entry)) is not { } apart)
            return;
        _hasWarned = true;
        _host.Notice(
            $"warning: a member on {apart.Machine} listens only on loopback, so it trains apart; "
                + "give all members one secret from 'gossip secret'"
        );
    }

    /// <summary>A member that is killed while it writes a checkpoint leaves a hidden file of that size.</summary>
    private void DeleteUnfinished(DateTime before)
    {
        foreach (string file in Directory.GetFiles(Path.GetDirectoryName(_own)!, ".*.????????.tmp"))
            if (File.GetLastWriteTimeUtc(file) < before)
                DiskFile.Delete(file);
    }

    private bool IsReachable(Entry entry) =>
        entry.Machine == Environment.MachineName
        || !IPAddress.TryParse(entry.Host, out IPAddress? address)
        || !IPAddress.IsLoopback(address);

    private sealed record Entry(string Host, int Port, string Machine, DateTimeOffset At);
}
