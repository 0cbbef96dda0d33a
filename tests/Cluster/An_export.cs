using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Outside;
using Gossip.Nodes.Wire;

namespace Gossip.Cluster.Tests;

/// <summary>An export first takes the cluster's status, and then fetches the rows of its nodes.</summary>
public sealed class An_export : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Names_a_process_that_dies_after_the_status_and_makes_no_archive_without_it()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Running first = _lab.Start("node", "lab.yaml", "--nodes", "0-5");
        string seed = JsonNode.Parse(first.Prints("^{"))!["address"]!.GetValue<string>();
        Running second = _lab.Start("node", "lab.yaml", "--nodes", "6-7", "--seeds", seed);
        string lane = JsonNode.Parse(second.Prints("^{"))!["lane"]!.GetValue<string>();
        first.Tells("8 of 8 nodes");
        await using ClusterInspector visit = (
            await ClusterInspector.Begin("test", [PeerAddress.Parse(seed, "seed")], new(null, null), Effort.Patience(30), stop)
        ).ShouldNotBeNull();
        ClusterStatus status = await visit.Look(TimeSpan.Zero, stop);
        status.Silent.ShouldBeEmpty();

        second.Signal(Running.Kill);
        second.Code();

        ClusterStatus exported = await ClusterExport.Write(visit, status, null, new(_lab.Folder), stop);
        exported.Silent.ShouldBe([lane]);
        RunFailedException refusal = await Should.ThrowAsync<RunFailedException>(() =>
            ClusterExport.Write(visit, status, null, new(_lab.Folder), mustBeWhole: true, stop)
        );
        refusal.Message.ShouldStartWith($"the process at {lane} does not answer");
    }
}
