using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests;

/// <summary>Processes that run until they are stopped, as a visitor sees them.</summary>
public sealed class A_cluster_without_an_end : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public Task Goes_on_without_a_member_that_dies_and_takes_it_back() => World.Each(10, async world =>
        {
            Experiment ring = _lab.Read("graph=ring:8", "cluster.min-time-scale=0.1", "cluster.wait-for-return=0");
            Process[] all = [.. Enumerable.Range(0, 4).Select(p => world.Node(ring, $"p{p}", $"{2 * p},{2 * p + 1}"))];
            Visitor visit = await world.Visit("p0");
            await visit.ShouldReachOptimum(Lab.All, 1e-2);
            all[2].Kill();
            await visit.ShouldReachOptimum([0, 1, 2, 3, 6, 7]);
            all[2].StartAgain();
            await visit.ShouldReachOptimum(Lab.All);
        });

    [Fact]
    public Task Goes_on_from_its_checkpoints_with_the_error_that_it_had_and_tells_what_earlier_lives_did() => World.Each(10, async world =>
        {
            Process one = world.Node(_lab.Read("cluster.min-time-scale=0.05"), "one", "0-7", checkpoint: "kept");
            Visitor visit = await world.Visit("one");
            await visit.ShouldReachOptimum(Lab.All, 1e-5);
            one.Interrupt();
            await one.Ends();

            one.StartAgain();

            ProcessReport report = (await visit.Until(reports => reports is [{ Epoch: > 0 }]))[0];
            report.Nodes.Length.ShouldBe(Lab.Nodes);
            report.Nodes.ShouldAllBe(node => node.EarlierGradients > 0 && node.Gradients >= node.EarlierGradients);
            // Dual rows that began at zero would have their largest error after about 20 units.
            for (double end = report.Time + 40; report.Time < end; await world.Run(0.25))
            {
                report = (await visit.Ask()).Single();
                Lab.Distance(report.Nodes.Select(node => node.Rows), Lab.All).ShouldBeLessThan(1e-4);
            }
        });

    [Fact]
    public Task Tells_a_second_owner_of_a_node_and_disturbs_nobody_else() => World.Each(10, async world =>
        {
            world.Node(_lab.Read(), "one", "0-6");
            world.Node(_lab.Read(), "two", "7");
            Visitor visit = await world.Visit("one");
            await visit.ShouldReachOptimum(Lab.All, 1e-3);

            Process again = world.Node(_lab.Read(), "again", "7");

            (await again.Ends()).ShouldBe(2);
            again.Said.ShouldContain("already belongs to");
            await visit.ShouldReachOptimum(Lab.All);
        });

    [Fact]
    public Task Names_a_link_that_slows_and_goes_on_to_the_optimum_when_it_heals() => World.Each(10, async world =>
        {
            Process one = world.Node(_lab.Read(), "one", "0-3");
            await world.Node(_lab.Read(), "two", "4-7").Tells("8 of 8 nodes");
            Func<string, string, Cable> usual = world.CableOf;

            world.CableOf = (_, _) => new(Delay: 0.15);

            await one.Tells("^the link between node [0-3] and node [4-7] slows all");
            world.CableOf = usual;
            await (await world.Visit("one")).ShouldReachOptimum(Lab.All);
        });
}
