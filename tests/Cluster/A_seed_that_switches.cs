using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests;

/// <summary>A process closes its port while it switches to other nodes. The one here is away for up to nine seconds.</summary>
public sealed class A_seed_that_switches : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public Task Is_found_when_it_listens_again() => World.Each(20, async world =>
        {
            _ = StartLater(world, "0-7");
            var found = await world.Await(ClusterDiscovery.Find(world.Command("seed"), TimeSpan.FromDays(1)));
            found.ShouldNotBeNull().Lanes.ShouldBe([world.AddressOf("seed")]);
        });

    [Fact]
    public Task Is_asked_and_told_again_by_a_command_that_has_already_found_it() => World.Each(20, async world =>
        {
            Task<Process> life = StartLater(world, "0-3");
            Visitor visit = await world.Visit("seed");
            (await visit.Ask()).ShouldHaveSingleItem().Nodes.Length.ShouldBe(4);

            (await life).Kill();
            life = StartLater(world, "0-2");
            (await visit.Ask()).ShouldHaveSingleItem().Nodes.Length.ShouldBe(3);

            (await life).Kill();
            life = StartLater(world, "0-1");
            await visit.Order(OperatorCommand.Stop);
            await (await life).Tells("stopping on request");
        });

    [Theory]
    [InlineData(3600, 10)]
    [InlineData(4, 4)]
    public Task Is_sought_until_ten_seconds_or_the_patience_have_passed(double patience, double seconds) => World.Each(1, async world =>
        {
            Task search = world.Await(ClusterDiscovery.Find(world.Command("seed"), TimeSpan.FromSeconds(patience)));
            RunFailedException failure = await Should.ThrowAsync<RunFailedException>(search);
            failure.Message.ShouldBe($"no process answers at {world.AddressOf("seed")}: connection refused");
            world.Now.ShouldBeInRange(seconds, seconds + 1);
        });

    [Fact]
    public Task Is_given_up_after_ten_seconds_for_all_requests_together() => World.Each(1, async world =>
        {
            // A lane starts tasks at once. The world would not wait for those that began before it.
            await world.Run(0);
            HostOptions command = world.Command("seed");
            ClusterInspector visit = ClusterInspector.Through(new(command.Visitor("command")), world.AddressOf("seed"), command);
            (await world.Await(visit.Ask(allRows: false))).ShouldBeEmpty();
            (await world.Await(visit.Tell(OperatorCommand.Stop))).ShouldBeFalse();
            world.Now.ShouldBeInRange(10, 12);
        });

    private Task<Process> StartLater(World world, string nodes)
    {
        TaskCompletionSource<Process> started = new();
        world.Agenda.After(8 * world.Random.NextDouble(), () => started.SetResult(world.Node(_lab.Read(), "seed", nodes)));
        return started.Task;
    }
}
