using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// The way to a running cluster for somebody who knows the addresses that its processes give each other as seeds: asks them what they
/// run and where they can be asked for their state. Whoever asks has the cluster's secret or certificate, and does not become a member.
/// </summary>
internal static class ClusterDiscovery
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>A client of the cluster, the digest of its experiment in hexadecimal digits, and the lanes of those that answered; null where none did. A seed with another secret is an <see cref="InputException"/>, and seeds where nobody listens for ten seconds, or for all of the patience, are a <see cref="RunFailedException"/>.</summary>
    /// <param name="options">Name, seeds, secret and certificate of whoever asks.</param>
    /// <param name="patience">How long to look for somebody.</param>
    /// <param name="stop">Ends it.</param>
    public static async Task<(ClusterClient Client, string Digest, IReadOnlyList<PeerAddress> Lanes)?> Find(HostOptions options, TimeSpan patience, CancellationToken stop = default)
    {
        using IPort port = options.Platform.Open(options.Visitor(options.Name));
        WireException? ofProxy = null;
        port.Refused += (why, _) => ofProxy = why;
        long began = options.Wall.GetTimestamp();
        bool isAlwaysRefused = true;
        while (true)
        {
            Probe[] probes = await LookAtSeeds(options, port).WaitAsync(stop).ConfigureAwait(false);
            TimeSpan waited = options.Wall.GetElapsedTime(began);
            isAlwaysRefused &= probes.All(probe => probe.State == PeerProbe.Refused);
            if (isAlwaysRefused && (waited > Timeouts.RefusedConnections || waited > patience))
                throw new RunFailedException($"no process answers at {string.Join(", ", options.Seeds)}: connection refused");
            if (probes.Select(probe => probe.Found).OfType<PeerInfo>().Where(one => one.Entries.Count > 0).ToArray() is [var first, ..] found)
            {
                PeerInfo[] alike = [.. found.Where(one => one.Digest == first.Digest)];
                PeerAddress[] relays = [.. options.Seeds.Union(alike.SelectMany(one => one.Relays))];
                ClusterClient client = new(options.Visitor(options.Name) with { Experiment = Convert.FromHexString(first.Digest), Relays = relays });
                return (client, first.Digest, [.. alike.SelectMany(one => one.Entries).Distinct()]);
            }
            if (waited > patience && ofProxy is not null)
                throw new RunFailedException($"no way to {string.Join(", ", options.Seeds)}: {ofProxy.Message}");
            if (waited > patience)
                return probes.Any(probe => probe.State == PeerProbe.OtherVersion)
                    ? throw new RunFailedException($"the process at {string.Join(", ", options.Seeds)} {Probe.OfOtherVersion}")
                    : null;
            await Task.Delay(Pause, options.Wall, stop).ConfigureAwait(false);
        }
    }

    /// <summary>What stands at the seeds. Once one of them has answered, the others get a moment only.</summary>
    private static async Task<Probe[]> LookAtSeeds(HostOptions options, IPort port)
    {
        Task<Probe[]>[] looks = [.. options.Seeds.Select(seed => LookAt(seed, port))];
        await foreach (Task<Probe[]> look in Task.WhenEach(looks).ConfigureAwait(false))
            if ((await look.ConfigureAwait(false)).Any(probe => probe.Found is { Entries.Count: > 0 })) break;
        await Task.WhenAny(Task.WhenAll(looks), Task.Delay(Pause, options.Platform)).ConfigureAwait(false);
        return [.. looks.Where(look => look.IsCompletedSuccessfully).SelectMany(look => look.Result)];
    }

    /// <summary>A name may stand for several processes.</summary>
    private static async Task<Probe[]> LookAt(PeerAddress seed, IPort port)
    {
        IEnumerable<string> names = await ClusterBootstrap.Names(seed.Host).ConfigureAwait(false);
        Probe[] probes = await Task.WhenAll(names.Select(name => port.Look(new(name, seed.Port)))).ConfigureAwait(false);
        return probes.FirstOrDefault(probe => probe.State == PeerProbe.Other) is { } other
            ? throw InputException.At($"{seed}", other.Refusal is { } refusal ? $"a process that {refusal}" : "a process with another secret or certificate, or none", "the secret or certificate of the cluster")
            : probes;
    }
}
