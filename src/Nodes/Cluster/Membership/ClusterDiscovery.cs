using System.ComponentModel;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>
/// The way to a running cluster for somebody who knows the addresses that its processes give each other as seeds: asks them what they
/// run and where they can be asked for their state. Whoever asks has the cluster's secret or certificate, and does not become a member.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClusterDiscovery
{
    private static readonly TimeSpan AnswerPatience = TimeSpan.FromSeconds(3), Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>A client of the cluster, the digest of its experiment in hexadecimal digits, and the lanes of those that answered; null where none did. A seed with another secret is an <see cref="InputException"/>, and seeds where nobody listens are a <see cref="RunFailedException"/>.</summary>
    /// <param name="options">Name, seeds, secret and certificate of whoever asks.</param>
    /// <param name="patience">How long to look for somebody.</param>
    /// <param name="stop">Ends it.</param>
    public static async Task<(ClusterClient Client, string Digest, IReadOnlyList<PeerAddress> Lanes)?> Find(HostOptions options, TimeSpan patience, CancellationToken stop = default)
    {
        if ((await Task.WhenAll(options.Seeds.Select(seed => IsClosed(seed, options))).WaitAsync(stop).ConfigureAwait(false)).All(closed => closed))
            throw new RunFailedException($"no process answers at {string.Join(", ", options.Seeds)}: connection refused");
        ActorSystem system = await ProcessHost.StartSystem(options, new([], 0, 0)).ConfigureAwait(false);
        try
        {
            long deadline = Environment.TickCount64 + (long)patience.TotalMilliseconds;
            while (true)
            {
                DiscoveryResponse[] found = [.. (await Task.WhenAll(options.Seeds.Select(seed => Ask(seed, options, system))).ConfigureAwait(false)).SelectMany(d => d).Distinct()];
                if (found.Length > 0)
                {
                    string digest = found[0].Digest;
                    ClusterClient client = new(new() { Identity = options.Name, Experiment = Convert.FromHexString(digest), Secret = options.Secret, Certificate = options.Certificate });
                    return (client, digest, [.. found.Where(d => d.Digest == digest).Select(d => d.Lane)]);
                }
                if (Environment.TickCount64 > deadline) return null;
                await Task.Delay(Pause, stop).ConfigureAwait(false);
            }
        }
        finally
        {
            await system.Terminate().ConfigureAwait(false);
        }
    }

    private static async Task<bool> IsClosed(PeerAddress seed, HostOptions options)
    {
        foreach (string name in await ClusterBootstrap.Names(seed.Host).ConfigureAwait(false))
            if (await ControlChannelTls.Look(options, name, seed.Port).ConfigureAwait(false) != PeerProbe.Refused) return false;
        return true;
    }

    private static async Task<DiscoveryResponse[]> Ask(PeerAddress seed, HostOptions options, ActorSystem system)
    {
        List<DiscoveryResponse> found = [];
        foreach (string name in await ClusterBootstrap.Names(seed.Host).ConfigureAwait(false))
        {
            PeerProbe state = await ControlChannelTls.Look(options, name, seed.Port).ConfigureAwait(false);
            if (state == PeerProbe.Other) throw InputException.At($"{seed}", "a process with another secret or certificate, or none", "the secret or certificate of the cluster");
            if (state != PeerProbe.Same) continue;
            Address address = new PeerAddress(name, seed.Port).Of(Cluster.Get(system).SelfAddress.Protocol, system.Name);
            try
            {
                string answer = await system.ActorSelection(new RootActorPath(address) / "user" / "member").Ask<string>(DiscoveryResponse.Question, AnswerPatience).ConfigureAwait(false);
                if (DiscoveryResponse.Parse(answer) is { } directions) found.Add(directions);
                // who answers to the name itself answers to no address
                if (name == seed.Host) break;
            }
            catch (AskTimeoutException)
            {
                // not this one
            }
        }
        return [.. found];
    }
}
