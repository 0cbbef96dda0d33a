using Gossip.Experiments;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Server;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests;

/// <summary>A process that returns at its old address is asked for reports as soon as its port is open.</summary>
public sealed class A_process_without_actors_yet : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("clients: 8")]
    [InlineData("graph: ring:8")]
    public async Task Reports_that_it_has_not_joined(string layout)
    {
        string yaml = $"problem: {{ loss: least-squares, data: shards, l2: 4 }}\nmethod: fedavg\n{layout}\nstop: {{ time: 5 }}";
        LiveFederation all = NodeSetup.Of(Experiment.Parse(Paper.Of(yaml), _lab["run.yaml"]), "0", "test").Federated!;
        HostOptions options = new() { Name = "returning", Nodes = [0] };
        await using ProcessHost host = all.Federation.Graph is null
            ? new FederatedHost(all, [0], options, recording: null)
            : new NeighbourhoodHost(all, options, [new(0, 0, 0, 0, [])]);

        ProcessReport report = await host.Report(withRows: true);

        (report.Epoch, report.Standing).ShouldBe((0UL, "it has not joined a cluster yet"));
        report.Nodes.ShouldBeEmpty();
    }
}
