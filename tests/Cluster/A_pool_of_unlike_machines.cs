using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Hosting.Monitoring;
using Gossip.Runs.Config;
using MathNet.Numerics.Distributions;

namespace Gossip.Cluster.Tests;

/// <summary>Machines with one processor each, whose speeds differ and change. All seconds are simulated.</summary>
public sealed class A_pool_of_unlike_machines
{
    private const string Endless = "stop={ time: 1.0e9 }";

    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    [InlineData("lbfgs")]
    [InlineData("newton")]
    public Task Gives_a_slow_machine_its_share_of_the_speed(string method) => World.Each(10, async world =>
        {
            world.Slowness = host => host == "p2" ? 3 : 1;
            PoolJob job = Job(world, nodes: 14, method, gradientSeconds: 0.4);

            job.Start(0, 1, 2);

            await job[0].Tells("speeds in gradients a second");
            Counts(job).ShouldBe([6, 6, 2]);
            double[] speeds = [.. Regex.Matches(job[0].Said.Split("a second:")[1].Split('\n')[0], @"p\d ([\d.]+)").Select(Number)];
            (speeds[0] / speeds[2]).ShouldBe(3, tolerance: 0.05);
            await job.ShouldEndAtOptimum(tolerated: method == "dadao" ? 1e-7 : 1e-3);
        });

    [Fact]
    public Task Follows_a_machine_that_becomes_slow_and_then_fast_again() => World.Each(10, async world =>
        {
            PoolJob job = await Endlessly(world, nodes: 12);

            world.Slowness = host => host == "p1" ? 2.5 : 1;
            await Deals(world, job, counts => counts is [5, 2, 5], seconds: 60);

            world.Slowness = _ => 1;
            await Deals(world, job, counts => counts is [4, 4, 4], seconds: 120);
        });

    [Theory]
    [InlineData(0)]
    [LongData(1)]
    [LongData(2)]
    public Task Does_without_a_machine_that_is_too_slow_for_one_node_and_tries_it_again(int slow) => World.With(1, async world =>
        {
            world.Slowness = host => host == $"p{slow}" ? 10 : 1;
            PoolJob job = await Endlessly(world, nodes: 6);
            await Deals(world, job, counts => counts[slow] == 0, seconds: 30);
            int deals = world.TimesOf(" p0: pool: p").Count();
            await world.Run(60);
            world.TimesOf(" p0: pool: p").Count().ShouldBe(deals);

            world.Slowness = _ => 1;

            await Deals(world, job, counts => counts is [2, 2, 2], seconds: 700);
        });

    [Fact]
    public Task Gives_a_newcomer_its_share_although_that_gains_nothing() => World.With(1, async world =>
        {
            PoolJob job = await Endlessly(world, nodes: 5);

            job.Start(3);

            await Deals(world, job, counts => counts is [_, _, _, 1], seconds: 30);
        });

    /// <summary>Gradients vary by half of their mean, and every two minutes one machine is four times slower for 20 s.</summary>
    [Fact]
    public Task Moves_no_node_for_noise_or_a_passing_load() => World.Each(3, async world =>
        {
            Random random = world.RandomFor("noise");
            world.Slowness = host =>
                Gamma.Sample(random, 4, 4) * (host == $"p{(int)(world.Now / 120) % 3}" && world.Now % 120 > 100 ? 4 : 1);
            PoolJob job = await Endlessly(world, nodes: 24);

            await world.Run(Effort.Of(300, 3600));

            world.TimesOf(" p0: pool: p").ShouldHaveSingleItem();
            job.GradientTimes[^1].ShouldBeGreaterThan(world.Now - 5);
        });

    [Fact]
    public Task Shows_each_speed_to_a_visitor() => World.With(1, async world =>
        {
            world.Slowness = host => host == "p1" ? 2 : 1;
            await Endlessly(world, nodes: 6);
            double speed = Environment.ProcessorCount / 0.1;

            Visitor visit = await world.Visit("p0");

            string line = (await visit.Status()).Notes.Single(note =>
                note.StartsWith("speeds in gradients a second", StringComparison.Ordinal)
            );
            Regex.Matches(line, @"p\d ([\d.]+)").Select(Number).ShouldBe([speed, speed / 2, speed], tolerance: 0.5);
        });

    [Fact]
    public Task Looks_healthy_to_a_visitor_while_it_takes_the_passes_of_a_fit() => World.With(1, async world =>
        {
            PoolJob job = Job(world, nodes: 6, "lbfgs", gradientSeconds: 3);
            job.Start(0, 1, 2);
            await job[0].Tells("pass 1:");

            ClusterStatus status = await (await world.Visit("p0")).Status();

            status.Problems.ShouldBeEmpty();
            status.Members.ShouldBe(6);
        });

    [Fact]
    public Task Spends_few_rounds_of_a_server_while_a_local_round_hangs() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 5, "async-fedavg", gradientSeconds: 0.3) { Changes = ["stop={ rounds: 1000, time: 100000 }"] };
            job.Start(0, 1, 2);
            await job.Trains(0, units: 5);

            double began = world.Now;
            world.HangsUntil["p2"] = began + 60;

            await job[0].Tells("takes far longer than usual");
            job.GradientTimes.ShouldNotContain(at => at > began + 6 && at < world.Now);
            await job.Trains(0, units: 5);
        });

    private static double Number(Match match) => double.Parse(match.Groups[1].Value, System.Globalization.CultureInfo.InvariantCulture);

    private static PoolJob Job(World world, int nodes, string method, double gradientSeconds)
    {
        (world.HasOneProcessorEach, world.ChargesPasses) = (true, true);
        return new(world, nodes, method, gradientSeconds: gradientSeconds);
    }

    /// <summary>Three machines that have measured their speeds.</summary>
    private static async Task<PoolJob> Endlessly(World world, int nodes)
    {
        PoolJob job = Job(world, nodes, "dadao", gradientSeconds: 0.1);
        job.Changes = [Endless];
        job.Start(0, 1, 2);
        await job[0].Tells("speeds in gradients a second");
        return job;
    }

    private static async Task Deals(World world, PoolJob job, Func<int[], bool> holds, double seconds)
    {
        for (double end = world.Now + seconds; !holds(Counts(job)); await world.Run(1))
            world.Now.ShouldBeLessThan(end, "the nodes are not dealt as they should be");
    }

    /// <summary>The number of each machine's nodes in the latest deal.</summary>
    private static int[] Counts(PoolJob job) =>
        [
            .. from holding in job[0].LastLine("pool: p0 ").Split(';')
            select holding.EndsWith("is a spare", StringComparison.Ordinal)
                ? 0
                : NodeList.Parse(holding.Split(' ')[^1], job.Nodes, "the log").Count,
        ];
}
