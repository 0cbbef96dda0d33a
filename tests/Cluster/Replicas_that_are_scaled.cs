using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Processes that differ in their number alone, as a StatefulSet's pods, while the number of them changes.</summary>
public sealed class Replicas_that_are_scaled : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public Task One_goes_over_to_half_of_the_nodes_when_another_comes_without_being_started_again() => World.Each(20, async world =>
        {
            Process zero = Start(world, 0, 1);
            Visitor visit = await world.Visit("set-0");
            await world.Run(3 * world.Random.NextDouble());
            Start(world, 1, 2);
            await zero.Tells("there are now 2 processes, not 1: switching to the nodes of process 0 of 2");
            await Shared(visit, "0,1,2,3 | 4,5,6,7");
        });

    [Fact]
    public Task Two_become_three_and_one_of_them_is_left_and_all_are_at_the_optimum_each_time() => World.Each(10, async world =>
        {
            (Process zero, Process one) = (Start(world, 0, 2), Start(world, 1, 2));
            Visitor visit = await world.Visit("set-0");
            await visit.ShouldReachOptimum(Lab.All);

            Process two = Start(world, 2, 3);
            await one.Tells("there are now 3 processes, not 2: switching to the nodes of process 1 of 3");
            await zero.Tells("there are now 3 processes, not 2: switching to the nodes of process 0 of 3");
            await Shared(visit, "0,1,2 | 3,4,5 | 6,7");
            await visit.ShouldReachOptimum(Lab.All);

            // A set is scaled down by ending the last replicas, and starting the others again.
            foreach (Process replica in (Process[])[two, one, zero])
            {
                replica.Interrupt();
                (await replica.Ends()).ShouldBe(0);
            }
            Process alone = Start(world, 0, 1);
            await alone.Tells("node 0 resumes from its checkpoint");
            await visit.ShouldReachOptimum(Lab.All);
            foreach (Process replica in (Process[])[zero, one, two, alone])
            {
                replica.Said.ShouldNotContain("already belongs to");
                replica.Said.ShouldNotMatch("(?m)^error");
            }
        });

    /// <summary>Waits until the processes have these nodes.</summary>
    private static async Task Shared(Visitor visit, string shares) =>
        await visit.Until(reports =>
            string.Join(" | ", reports.Select(report => string.Join(',', report.Nodes.Select(node => node.Node)))) == shares
        );

    private Process Start(World world, int replica, int replicas) =>
        world.Start(
            _lab.Read(),
            new()
            {
                Name = $"set-{replica}",
                Layout = new(replica, replicas, Since: 1 + (uint)world.Now),
                Checkpoint = "kept",
                IsEndless = true,
            }
        );
}
