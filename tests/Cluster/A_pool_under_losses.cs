using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>
/// What losses cost a pool of DADAO. Each machine has one processor, a gradient takes 2 s, and a loss lasts 30 to 120 s.
/// All seconds are simulated. <c>benchmarks/pool.py</c> prints the figures.
/// </summary>
public sealed class A_pool_under_losses(ITestOutputHelper output)
{
    private const double GradientSeconds = 2;

    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(8, 1, 1.3, 2)]
    [InlineData(16, 2, 1.6, 2)]
    public async Task Takes_little_longer_while_some_machines_are_always_away(int machines, int away, double median, double worst)
    {
        List<double> ratios = [];
        foreach (ulong seed in (ulong[])[1, 2, 3, 4, 5])
            ratios.Add(await Seconds(seed, machines, away) / await Seconds(seed, machines, away: 0));

        ratios.Sort();
        output.WriteLine($"figure: {away} of {machines} away: median {ratios[2]:0.00}, worst {ratios[^1]:0.00}");
        ratios[2].ShouldBeLessThanOrEqualTo(median);
        ratios[^1].ShouldBeLessThanOrEqualTo(worst);
    }

    [Fact]
    public async Task Takes_nearly_twice_the_gradients_when_four_machines_have_joined_four()
    {
        List<double> ratios = [];
        await World.Each(5, async world =>
        {
            PoolJob job = Job(world, machines: 8);
            job.Start(0, 1, 2, 3);
            await job.Trains(0, units: 10);
            double before = await Pace(world, job);

            job.Start(4, 5, 6, 7);

            await job[0].Tells("all nodes train again");
            ratios.Add(await Pace(world, job) / before);
        });

        ratios.Sort();
        output.WriteLine($"figure: four join four: median {ratios[ratios.Count / 2]:0.00}, worst {ratios[0]:0.00}");
        ratios[ratios.Count / 2].ShouldBeGreaterThanOrEqualTo(1.8);
    }

    private static PoolJob Job(World world, int machines)
    {
        world.HasOneProcessorEach = true;
        return new(world, machines, hosts: machines, gradientSeconds: GradientSeconds);
    }

    private static async Task<double> Pace(World world, PoolJob job)
    {
        int before = job.GradientTimes.Count;
        await world.Run(60);
        job.Result.ShouldBeNull();
        return (job.GradientTimes.Count - before) / 60.0;
    }

    /// <summary>The seconds from the first gradient to the result.</summary>
    private async Task<double> Seconds(ulong seed, int machines, int away)
    {
        double seconds = 0;
        await World.With(seed, async world =>
        {
            PoolJob job = Job(world, machines);
            job.Start([.. Enumerable.Range(0, machines)]);
            await world.Until(() => job.GradientTimes.Count > 0);
            Random random = world.RandomFor("losses");
            Dictionary<int, double> backAt = [];
            for (double began = world.Now; job.Result is null; await world.Run(1))
            {
                (seconds = world.Now - began).ShouldBeLessThan(3000, "the job has no result");
                int[] here = [.. Enumerable.Range(0, machines).Except(backAt.Keys)];
                foreach (int back in backAt.Keys.Where(host => backAt[host] < world.Now).Order().ToArray())
                {
                    backAt.Remove(back);
                    job.Start(back);
                }
                if (backAt.Count >= away)
                    continue;
                int lost = here[random.Next(here.Length)];
                job[lost].Kill();
                backAt[lost] = world.Now + 30 + 90 * random.NextDouble();
            }
            job.ShouldHaveOptimum(job.Result!);
            output.WriteLine($"seed {seed}, {away} of {machines} away: {seconds:0} s and {job.Time:0} units");
            if (Environment.GetEnvironmentVariable("STORY") is not null) File.WriteAllText($"/tmp/story-{machines}-{away}-{seed}.txt", world.Story);
        });
        return seconds;
    }
}
