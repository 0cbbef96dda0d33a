using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Pacing;

namespace Gossip.Cluster.Tests;

/// <summary>The commands status and export look at a running cluster several times, and it may change in between.</summary>
public sealed class A_visitor : IDisposable
{
    private const string Slow = "cluster.min-time-scale=0.5";

    /// <summary>As a job, this method needs a majority.</summary>
    private static readonly string[] s_drifting = ["method=ad-psgd", "stop={ time: 1e6 }", Slow];

    private static readonly string[] s_federated = ["graph=null", "method={ name: fedavg, local: { step-size: 0.05 } }", Slow];

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public Task Names_a_process_that_dies_after_the_status_and_makes_no_archive_without_it() => World.Each(10, async world =>
        {
            (Process first, Process second, Visitor visit) = await StartTwo(world, _lab.Read(Slow));
            ClusterStatus status = await visit.Status();
            status.Silent.ShouldBeEmpty();
            string lane = $"{world.AddressOf("second")}";

            second.Kill();

            ClusterStatus exported = await visit.Export("now", status);
            exported.Silent.ShouldBe([lane]);
            exported.StartedNodes.ShouldBe(6);
            JsonNode summary = JsonNode.Parse(File.ReadAllText(Exported(world, "summary.json")))!;
            summary["problems"]![0]!.GetValue<string>().ShouldBe($"the process at {lane} does not answer");
            (await Refusal(visit.Export("now", status, mustBeWhole: true))).ShouldStartWith($"the process at {lane} does not answer");

            string state = File.ReadAllText(Exported(world, "state.csv"));
            first.Kill();
            (await Refusal(visit.Export("now", exported))).ShouldStartWith("no process answers any more");
            File.ReadAllText(Exported(world, "state.csv")).ShouldBe(state);
        });

    [Fact]
    public async Task That_goes_without_a_word_is_no_news()
    {
        using World world = new();
        (_, _, Visitor visit) = await StartTwo(world, _lab.Read(Slow));
        await visit.Status();

        world.Connects = (a, b) => !$"{a} {b}".Contains("visitor", StringComparison.Ordinal);
        await world.Run(60);

        world.Story.ShouldNotContain("lost the connection");
    }

    /// <summary>The visitor reaches the restarted process and the first process does not, so it can never rejoin.</summary>
    [Theory]
    [InlineData("first"), InlineData("second")]
    public Task Does_not_count_the_nodes_of_a_process_that_restarts_after_the_status_and_has_yet_to_rejoin(string lowest) =>
        World.Each(50, async world =>
        {
            world.AddressOf(lowest);
            (_, Process second, Visitor visit) = await StartTwo(world, _lab.Read(Slow));
            ClusterStatus status = await visit.Status();
            status.StartedNodes.ShouldBe(8);
            status.Describes(await visit.Ask()).ShouldBeTrue();

            second.Kill();
            world.Connects = (one, other) => (one, other) is not (("first", "second") or ("second", "first"));
            await world.Run(15 * world.Random.NextDouble());
            second.StartAgain();
            status.Describes(await visit.Until(reports => reports.Count == 2)).ShouldBeFalse();
            await world.Run(15 * world.Random.NextDouble());

            ClusterStatus exported = await visit.Export("now", status);
            exported.Silent.ShouldBeEmpty();
            exported.StartedNodes.ShouldBe(6);
            exported.Healthy.ShouldBeFalse();
            File.ReadLines(Exported(world, "state.csv")).Skip(1).Select(line => line.Split(',')[0]).Distinct().Count().ShouldBe(6);
        });

    /// <summary>Of two processes, the one with the higher address leaves the cluster when the other dies, and begins a new one.</summary>
    [Theory]
    [InlineData(false), InlineData(true)]
    public Task Waits_for_a_survivor_that_rejoins(bool hasServer) => World.Each(10, async world =>
        {
            world.AddressOf("second");
            (Process first, Process second, Visitor visit) = await StartTwo(
                world,
                _lab.Read(hasServer ? s_federated : s_drifting),
                isJob: !hasServer
            );
            await world.Run(5);
            List<string> waits = [];
            visit.Inspector.Waits += waits.Add;
            second.Kill();
            await first.Tells("rejoining");
            await world.Run(2);
            string why = hasServer ? "this process has lost touch with the others; rejoining" : "paused: waiting for node 6, node 7";
            (await visit.Status()).Problems.ShouldContain(problem => problem.StartsWith($"first: {why}"));

            ClusterStatus exported = await visit.Export("now");

            exported.StartedNodes.ShouldBe(6);
            waits.ShouldContain("waiting up to 30 s for the processes to rejoin the cluster");
            File.Exists(Exported(world, "model.json")).ShouldBeTrue();
        });

    /// <summary>Two of eight nodes are too few for a job that needs a majority.</summary>
    [Fact]
    public Task Hears_that_a_survivor_cannot_rejoin_alone() => World.Each(10, async world =>
        {
            (Process first, Process second, Visitor visit) = await StartTwo(world, _lab.Read(s_drifting), isJob: true);
            await world.Run(5);
            first.Kill();
            await second.Tells("rejoining");

            (await Refusal(visit.Export("now"))).ShouldStartWith("the run has started, but its processes have yet to rejoin");
            File.Exists(Exported(world, "state.csv")).ShouldBeFalse();
        });

    [Fact]
    public Task Exports_the_nodes_of_a_survivor_that_needs_no_majority() => World.Each(10, async world =>
        {
            (Process first, Process second, Visitor visit) = await StartTwo(world, _lab.Read(Slow));
            first.Kill();
            await second.Tells("rejoining");
            await world.Run(5);

            ClusterStatus exported = await visit.Export("now");

            (exported.StartedNodes, exported.Healthy).ShouldBe((2, false));
            exported.Problems.ShouldNotContain(problem => problem.StartsWith("no progress"));
        });

    [Fact]
    public Task Exports_nothing_before_the_start_even_with_the_experiment() => World.Each(10, async world =>
        {
            world.Node(_lab.Read(), "first", "0-5");
            Visitor visit = await world.Visit("first");
            OutsideMeter meter = OutsideMeter.Where(_lab.Read(), visit.Inspector.Digest, new()).ShouldNotBeNull();

            (await Refusal(visit.Export("now", meter: meter))).ShouldContain("the run has not started");
            File.Exists(Exported(world, "state.csv")).ShouldBeFalse();
        });

    /// <summary>One of two processes is no majority, so the one that is left never takes the server.</summary>
    [Fact]
    public Task Exports_nothing_while_nobody_holds_the_server() => World.Each(10, async world =>
        {
            (Process first, _, Visitor visit) = await StartTwo(world, _lab.Read(s_federated));
            await first.Tells("hosts the server");
            await visit.Export("before");

            first.Kill();

            visit = await world.Visit("second");
            (await Refusal(visit.Export("now"))).ShouldContain("no process that answers holds the server");
            File.Exists(Exported(world, "state.csv")).ShouldBeFalse();
        });

    [Fact]
    public Task Finds_a_converged_cluster_healthy_between_two_of_its_rare_ticks() => World.Each(10, async world =>
        {
            world.Node(_lab.Read("cluster.min-time-scale=0.002"), "node", "0-7");
            Visitor visit = await world.Visit("node");
            await visit.Until(reports => reports is [{ Unit: GraphPacer.AtRest }]);

            for (int look = 0; look < 3; look++)
                (await visit.Status(seconds: 0)).Problems.ShouldBeEmpty();
        });

    private static async Task<(Process First, Process Second, Visitor Visit)> StartTwo(
        World world,
        Experiment experiment,
        bool isJob = false
    )
    {
        (Process first, Process second) = (Start("first", "0-5"), Start("second", "6-7"));
        Visitor visit = await world.Visit("first");
        await visit.Until(reports => reports is [{ Epoch: > 0 }, { Epoch: > 0 }]);
        return (first, second, visit);

        Process Start(string name, string nodes) =>
            world.Start(
                experiment,
                new()
                {
                    Name = name,
                    NodeText = nodes,
                    Seeds = $"{world.AddressOf("first")}",
                    Folder = isJob ? "out" : null,
                    IsEndless = !isJob,
                }
            );
    }

    private static string Exported(World world, string file) => Path.Combine(world.Folder, "now", file);

    private static async Task<string> Refusal(Task export) => (await Should.ThrowAsync<RunFailedException>(export)).Message;
}
