using System.Collections.Concurrent;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Tests;

/// <summary>Processes of a run in virtual time with actor systems and lanes of their own, on loopback.</summary>
internal sealed class VirtualCluster : IAsyncDisposable
{
    private readonly RunDefinition _definition;

    private VirtualCluster(RunDefinition definition) => _definition = definition;

    public List<VirtualHost> Hosts { get; } = [];

    public ConcurrentQueue<string> Notices { get; } = [];

    /// <summary>Starts so many processes, of which one is lost after <paramref name="patience"/> seconds; <paramref name="without"/> is a node that belongs to none.</summary>
    public static async Task<VirtualCluster> Start(RunDefinition definition, int processes, int without = -1, double patience = 100)
    {
        VirtualCluster cluster = new(definition);
        using NodeStates start = definition.Start();
        int[] processOf = Processes.Even(definition.Nodes, processes);
        for (int p = 0; p < processes; p++)
        {
            HostedNode[] own = [.. Enumerable.Range(0, definition.Nodes).Where(i => processOf[i] == p && i != without).Select(i => new HostedNode(i, definition.Objectives[i], start.Take(i)))];
            cluster.Hosts.Add(await VirtualHost.Start(VirtualEventRun.Of(definition, new byte[32]), own, new()
            {
                Name = $"p{p}",
                Nodes = [.. own.Select(o => o.Node)],
                Seeds = p == 0 ? [] : [cluster.Hosts[0].Address],
                Secret = "test",
                Notice = line => cluster.Notices.Enqueue(line),
            }, new(1), TimeSpan.FromSeconds(patience)));
        }
        return cluster;
    }

    public ClusterRuntime Connect(string secret = "test", double seconds = 50) => ClusterRuntime.Connect(_definition, _definition.Start(), [.. Hosts.Select(h => h.Lane)],
        new() { Identity = "driver", Secret = secret }, TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync() => await Task.WhenAll(Hosts.Select(h => h.DisposeAsync().AsTask()));
}
