using System.Collections.Immutable;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Cluster.Tests;

public sealed class Orders_reach_every_process : IDisposable
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    private readonly Lab _lab = new();

    private Experiment Ring => _lab.Read("graph=ring:8", "cluster.min-time-scale=0.1");

    public void Dispose() => _lab.Dispose();

    [Fact]
    public Task A_pause_stops_all_clocks_also_of_who_joins_and_they_go_on_to_the_optimum() => World.Each(10, async world =>
        {
            world.Node(Ring, "one", "0-3");
            world.Node(Ring, "two", "4-5");
            Visitor visit = await world.Visit("two");
            // Six of eight nodes are enough after a while.
            await visit.Until(reports => reports is [{ Time: > 1 }, { Time: > 1 }]);

            await visit.Order(OperatorCommand.Pause);
            await visit.Until(reports => reports.All(r => r.IsHeld));
            world.Node(Ring, "three", "6-7");
            // The newcomer takes up the time of the others.
            IReadOnlyList<ProcessReport> held = await visit.Until(reports =>
                reports.Count(r => r is { IsHeld: true, Members: 8, Time: > 1 }) == 3
            );
            await world.Run(20);
            (await visit.Ask()).Select(r => r.Time).ShouldBe(held.Select(r => r.Time));
            (await visit.Status()).Notes.ShouldBe(["its clocks are paused on request"]);

            await (await world.Visit("one")).Order(OperatorCommand.Resume);
            await visit.ShouldReachOptimum(Lab.All);
            (await visit.Ask()).ShouldAllBe(r => !r.IsHeld && r.Paused == "");
        });

    [Fact]
    public Task Rates_change_at_all_nodes_in_one_epoch_and_a_stop_ends_all_with_their_mean() => World.Each(10, async world =>
        {
            Process[] both = [world.Node(Ring, "one", "0-3", checkpoint: "kept"), world.Node(Ring, "two", "4-7", checkpoint: "kept")];
            (Visitor one, Visitor two) = (await world.Visit("one"), await world.Visit("two"));
            IReadOnlyList<ProcessReport> first = await one.Until(reports => reports is [{ Members: 8 }, { Members: 8 }]);

            Graph ring = GraphSpec.Parse("ring:8", 1);
            RatedGraph smallest = UniformRates.Smallest(ring);
            ImmutableArray<double> planned = [.. smallest.Rates.Select((rate, e) => rate * (2 + e % 4))];
            await two.Order(OperatorCommand.Rate(RateOrder.Of(new(ring, planned), "plan")));
            IReadOnlyList<ProcessReport> second = await one.Until(reports => HaveNewEpoch(reports, first, ring, planned));
            second.ShouldAllBe(r => r.Rates == "a plan");
            await one.ShouldReachOptimum(Lab.All);

            await one.Order(OperatorCommand.Rate(RateOrder.Uniform));
            (await one.Until(reports => HaveNewEpoch(reports, second, ring, smallest.Rates))).ShouldAllBe(r => r.Rates == "uniform");

            (await Should.ThrowAsync<InputException>(one.Order(new("dance")))).Message.ShouldContain("pause, resume, stop, rates");
            (await Should.ThrowAsync<InputException>(one.Order(new("rates", "unifrom")))).Message.ShouldContain("did you mean 'uniform'");

            // These reports are those of nodes that disagree.
            ProcessReport[] apart =
            [
                .. second.Select(r => r with { Nodes = [.. r.Nodes.Select(n => n with { Rows = [n.Node, 1, -2 * n.Node] })] }),
            ];
            ClusterClient client = (await world.Await(ClusterDiscovery.Find(world.Command("one"), s_patience)))!.Value.Client;
            (await world.Await(client.ShareMean(apart, s_patience))).ShouldBeTrue();
            await two.Order(OperatorCommand.Stop);
            await world.ShouldAllEndWell(both);
            foreach (int node in Lab.All)
                NodeCheckpoint.Find(both[node / 4]["kept"], node, Lab.Dimension, both[0].Digest.Span)!.X.ShouldBe([3.5, 1, -7]);
        });

    [Fact]
    public Task An_exclusion_outlasts_a_restart_and_leaves_the_archive_whole() => World.Each(10, async world =>
        {
            int[] others = [.. Lab.All.Except([5])];
            Process[] both = [world.Node(_lab.Read(), "one", "0-3"), world.Node(_lab.Read(), "two", "4-7")];
            Visitor visit = await world.Visit("one");
            await visit.ShouldReachOptimum(Lab.All, 1e-2);

            await Should.ThrowAsync<InputException>(visit.Order(OperatorCommand.Exclude([0, 1, 2, 3])));
            await visit.Order(OperatorCommand.Exclude([5]));
            await world.Run(world.Random.NextDouble());
            both[1].Kill();
            both[1] = both[1].StartAgain();

            await visit.ShouldReachOptimum(others);
            ClusterStatus exported = await visit.Export("now", mustBeWhole: true);
            exported.StartedNodes.ShouldBe(7);
            exported.Notes.ShouldBe(["excluded: 5"]);
            (await visit.Stop()).ShouldBeEmpty();
            await world.ShouldAllEndWell(both);
        });

    /// <summary>Whether both processes are in one epoch that is not the earlier one, and all their edges have these rates.</summary>
    private static bool HaveNewEpoch(
        IReadOnlyList<ProcessReport> reports,
        IReadOnlyList<ProcessReport> earlier,
        Graph graph,
        ImmutableArray<double> planned
    )
    {
        double[] rates = new double[graph.Edges.Length];
        foreach (NodeReport node in reports.SelectMany(r => r.Nodes))
        foreach (EdgeReport edge in node.Edges)
            rates[graph.IndexOf(node.Node, edge.Peer)] = edge.Rate;
        return reports is [var one, var two] && one.Epoch == two.Epoch && one.Epoch != earlier[0].Epoch && rates.SequenceEqual(planned);
    }
}
