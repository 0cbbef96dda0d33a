using Gossip.Cluster.Tests.Simulated;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Cluster.Tests;

/// <summary>
/// What losses cost a pool of DADAO. Each machine has one processor, a gradient takes 2 s, and a loss lasts 30 to 120 s.
/// All seconds are simulated. <c>benchmarks/pool.py</c> holds the figures against their goals.
/// </summary>
public sealed class A_pool_under_losses(ITestOutputHelper output)
{
    private const double GradientSeconds = 2;

    /// <summary>The ratio to the quiet run also depends on how many units each run happens to need.</summary>
    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(8, 1, 1)]
    [InlineData(8, 1, 2)]
    [InlineData(16, 2, 1)]
    public async Task Takes_at_most_twice_as_long_while_some_machines_are_always_away(int machines, int away, int nodesEach)
    {
        int nodes = machines * nodesEach;
        foreach (ulong seed in World.Seeds(5))
        {
            double ratio = await Seconds(seed, nodes, machines, away) / await Seconds(seed, nodes, machines, away: 0);

            output.WriteLine($"figure: time over the quiet time, with {away} of {machines} away and {nodes} nodes: {ratio:0.000}");
            ratio.ShouldBeLessThanOrEqualTo(2);
        }
    }

    /// <summary>No deal can do better than this: the machine that runs two nodes takes half as many gradients for each.</summary>
    [LongFact]
    public async Task Takes_longer_with_a_machine_fewer_even_if_nothing_changes()
    {
        foreach (ulong seed in World.Seeds(5))
        {
            double ratio = await Seconds(seed, nodes: 8, machines: 7, away: 0) / await Seconds(seed, nodes: 8, machines: 8, away: 0);

            output.WriteLine($"figure: time of seven machines that all stay, over that of eight: {ratio:0.000}");
            ratio.ShouldBeInRange(1, 2);
        }
    }

    [LongFact]
    public async Task Ends_while_four_of_32_machines_are_always_away()
    {
        double ratio = await Seconds(1, nodes: 32, machines: 32, away: 4) / await Seconds(1, nodes: 32, machines: 32, away: 0);

        output.WriteLine($"figure: time over the quiet time, with 4 of 32 away and 32 nodes: {ratio:0.000}");
        ratio.ShouldBeLessThan(4);
    }

    [LongFact]
    public Task Takes_far_more_gradients_when_four_machines_have_joined_four() => World.Each(5, async world =>
        {
            PoolJob job = Job(world, nodes: 8, machines: 8);
            job.Start(0, 1, 2, 3);
            await job.Trains(0, units: 10);
            double before = await Pace(world, job);

            job.Start(4, 5, 6, 7);

            await job[0].Tells("all nodes train again");
            double ratio = await Pace(world, job) / before;
            output.WriteLine($"figure: gradients a second after four have joined four, over those before: {ratio:0.000}");
            ratio.ShouldBeGreaterThan(1.5);
        });

    private static PoolJob Job(World world, int nodes, int machines)
    {
        world.HasOneProcessorEach = true;
        return new(world, nodes, hosts: machines, gradientSeconds: GradientSeconds, write: folder => WriteSites(folder, nodes));
    }

    /// <summary>Two classes and 24 correlated columns. The sites differ in their means, scales and coefficients.</summary>
    private static void WriteSites(string folder, int sites)
    {
        const int Columns = 24;
        Random random = new(0);
        Normal normal = new(random);
        Matrix<double> turn = Matrix<double>.Build.Random(Columns, Columns, normal).QR().Q;
        Matrix<double> mix = turn * Matrix<double>.Build.DenseDiagonal(Columns, Columns, c => Math.Pow(0.03, c / (Columns - 1.0)));
        Vector<double> common = Draw();
        Directory.CreateDirectory(folder);
        for (int site = 0; site < sites; site++)
        {
            (Vector<double> scales, Vector<double> means, Vector<double> own) = (
                (Draw() / 2).PointwiseExp(),
                Draw() / 2,
                common + Draw() / 5
            );
            IEnumerable<string> lines =
                from _ in Enumerable.Range(0, 500)
                let z = Draw().PointwiseMultiply(scales) + means
                let label = random.NextDouble() < 1 / (1 + Math.Exp(-z * own)) ? 1 : 0
                select $"{string.Join(',', (mix * z).Select(cell => Core.Key.Text(cell)))},{label}";
            string head = string.Concat(Enumerable.Range(0, Columns).Select(c => $"a{c},")) + "y";
            File.WriteAllLines(Path.Combine(folder, $"site-{site:00}.csv"), lines.Prepend(head));
        }

        Vector<double> Draw() => Vector<double>.Build.Random(Columns, normal);
    }

    private static async Task<double> Pace(World world, PoolJob job)
    {
        int before = job.GradientTimes.Count;
        await world.Run(120);
        job.Result.ShouldBeNull();
        return (job.GradientTimes.Count - before) / 120.0;
    }

    /// <summary>The seconds from the first gradient to the result.</summary>
    private async Task<double> Seconds(ulong seed, int nodes, int machines, int away)
    {
        double seconds = 0;
        await World.With(seed, async world =>
        {
            PoolJob job = Job(world, nodes, machines);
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
            File.ReadAllText(Path.Combine(job.Result!, "summary.json")).ShouldContain("reached stop.excess-loss");
            output.WriteLine($"seed {seed}, {away} of {machines} away: {seconds:0} s and {job.Time:0} units");
        });
        return seconds;
    }
}
