using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>A run once more, on processes of a cluster in virtual time that are hosted here.</summary>
internal sealed class OnProcesses : IProcesses, IAsyncDisposable
{
    private const string Secret = "drawn";
    private readonly List<VirtualHost> _hosts = [];
    private readonly Experiment _experiment;
    private readonly RunFolder _folder;

    private OnProcesses(string folder, int processes) =>
        (_folder, _experiment) = (new(folder), Experiment.Read(Path.Combine(folder, RunFolder.Experiment), [$"runtime={{ kind: cluster, time: virtual, processes: {processes} }}"]));

    /// <summary>What is another than in the folder of the run; null where nothing is.</summary>
    public static async Task<string?> Difference(string folder, int processes)
    {
        OnProcesses cluster = new(folder, processes);
        await using (cluster)
        {
            for (int p = 0; p < processes; p++) await cluster.Start(new(p, processes, 0));
            return cluster.Run();
        }
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(_hosts.Select(host => host.DisposeAsync().AsTask()));

    private async Task Start(NodeAssignment layout)
    {
        NodeSetup setup = NodeSetup.Of(_experiment, layout, "processes", new() { Folder = _folder });
        HostOptions options = new() { Name = $"p{layout.Replica}", Nodes = setup.OwnNodes, Seeds = [.. _hosts.Take(1).Select(first => first.Address)], Secret = Secret };
        _hosts.Add(await VirtualHost.Start(setup.Virtual!, setup.Own, options, new(1), Effort.Patience(10)));
    }

    public IClusterRuntime Start(ReadOnlyMemory<byte> digest, Func<IReadOnlyList<PeerAddress>, TransportOptions, CancellationToken, IClusterRuntime> connect) =>
        connect([.. _hosts.Select(host => host.Lane)], new() { Identity = "driver", Secret = Secret, Experiment = digest }, default);

    private string? Run()
    {
        using Setup setup = Setup.Of(_experiment, new() { Folder = _folder });
        using Session session = new(setup, processes: this);
        StopReason reason = session.Run(default);
        (string digest, Summary then) = (session.Runnable.Digest, Summary.FromJson(File.ReadAllText(_folder[RunFolder.Summary])));
        string[] now = [.. setup.Columns.Lines(session.Points)], before = File.ReadAllLines(_folder[RunFolder.Metrics]);
        return !now.SequenceEqual(before) ? $"{RunFolder.Metrics}: {now.Zip(before).FirstOrDefault(line => line.First != line.Second)}, {now.Length} lines and {before.Length}"
            : digest == then.Digest && reason == then.StopReason ? null : $"ended by {then.StopReason} at {then.Digest}, and by {reason} at {digest}";
    }
}
