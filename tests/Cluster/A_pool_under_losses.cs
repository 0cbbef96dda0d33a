using System.Globalization;
using Gossip.Cluster.Tests.Simulated;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Statistics;

namespace Gossip.Cluster.Tests;

/// <summary>
/// What slow and lost machines cost the job of <c>gossip new --network pool</c>. Each machine has one processor, which takes 16 s for a
/// pass over all rows. All seconds are simulated. <c>benchmarks/pool.py</c> prints the figures, whose bounds are those of the manual.
/// </summary>
public sealed class A_pool_under_losses(ITestOutputHelper output, A_pool_under_losses.Table table)
    : IClassFixture<A_pool_under_losses.Table>
{
    private const int Machines = 8;

    private const string Again = "pool: all nodes train again";

    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(8, 0, 0, 0.89)]
    [InlineData(7, 0, 0, 1.08)]
    [InlineData(8, 1, 0, 1.12)]
    [InlineData(8, 4, 0, 1.27)]
    [InlineData(8, 0, 1, 1.35)]
    public Task Of_DADAO_takes_little_longer_than_its_machines_must(int machines, int slow, int away, double most) =>
        Compare("dadao", machines, slow, away, most);

    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData(8, 0, 0, 1)]
    [InlineData(7, 0, 0, 1.24)]
    [InlineData(8, 1, 0, 1.23)]
    [InlineData(8, 4, 0, 1.57)]
    [InlineData(8, 0, 1, 1.27)]
    public Task Of_lbfgs_takes_little_longer_than_its_machines_must(int machines, int slow, int away, double most) =>
        Compare("lbfgs", machines, slow, away, most);

    /// <summary>The limit of a job is the time in which its machines would have had the machine-seconds of the quiet job.</summary>
    [Theory(SkipUnless = nameof(Effort.IsLong), SkipType = typeof(Effort), Skip = "only with ./test.sh --long")]
    [InlineData("dadao", 64, 1.2)]
    [InlineData("lbfgs", 384, 1.26)]
    public async Task On_spot_machines_wastes_few_of_their_seconds(string method, double passSeconds, double most)
    {
        List<double> ratios = [];
        foreach (ulong seed in World.Seeds(3))
        {
            Fleet spot = new(method, SpotMarket.Machines) { PassSeconds = passSeconds, Presence = SpotMarket.Draw };
            List<int> present = await Play(seed, spot);
            double needed = (await QuietSeconds(seed, method)) * Machines * passSeconds / new Fleet(method, Machines).PassSeconds;
            double had = 0;
            ratios.Add((double)present.Count / present.TakeWhile(machines => (had += machines * Fleet.Tick) < needed).Count());
        }

        output.WriteLine($"figure: {method} on spot machines, over the limit of their seconds: {ratios.Median():0.00}");
        Math.Round(ratios.Median(), 2).ShouldBeLessThanOrEqualTo(most);
    }

    /// <summary>The run's time stands still for so long, as its log says. A machine's eight nodes take 2 s for a gradient each.</summary>
    [LongFact]
    public async Task Of_DADAO_pays_few_gradients_for_a_change()
    {
        List<double> costs = [];
        await World.Each(5, async world =>
        {
            world.HasOneProcessorEach = true;
            PoolJob job = new(world, nodes: 32, hosts: 4, gradientSeconds: 0.25)
            {
                Changes = ["graph=exponential:32", "stop={ time: 1.0e9 }"],
            };
            job.Start(0, 1, 2, 3);
            foreach (Action change in (Action[])[() => job[3].Kill(), () => job.Start(3)])
            {
                await job.Trains(0, units: 20 + 10 * world.Random.NextDouble());
                string? before = job[0].LastLine(Again);
                change();
                await world.Until(() => job[0].LastLine(Again) != before);
                costs.Add(double.Parse(job[0].LastLine(Again).Split(' ')[^2], CultureInfo.InvariantCulture) / 2);
            }
        });

        output.WriteLine($"figure: gradients of a machine's rows that a change costs DADAO: {costs.Median():0.0}");
        Math.Round(costs.Median(), 1).ShouldBeLessThanOrEqualTo(2);
    }

    [LongFact]
    public Task Ends_while_four_of_32_machines_are_always_away() => World.With(1, async world =>
        {
            world.HasOneProcessorEach = true;
            PoolJob job = new(world, nodes: 32, hosts: 32, gradientSeconds: 2);
            job.Start([.. Enumerable.Range(0, 32)]);

            for (int[] away = []; job.Result is null; await world.Run(20))
            {
                world.Now.ShouldBeLessThan(2000, "the job has no result");
                job.Start(away[..Math.Max(0, away.Length - 3)]);
                away = [.. away.TakeLast(3), world.Random.GetItems([.. Enumerable.Range(0, 32).Except(away)], 1)[0]];
                job[away[^1]].Kill();
            }

            job.ShouldHaveOptimum(job.Result);
        });

    private async Task Compare(string method, int machines, int slow, int away, double most)
    {
        Fleet fleet = new(method, machines) { Slow = slow, Presence = away > 0 ? OneAway : Fleet.AllThere };
        List<double> ratios = [];
        foreach (ulong seed in World.Seeds(5))
            ratios.Add((await Play(seed, fleet)).Count * Fleet.Tick / await QuietSeconds(seed, method));

        output.WriteLine($"figure: {method} on {machines} machines, {slow} slow, {away} away, over the quiet time: {ratios.Median():0.00}");
        Math.Round(ratios.Median(), 2).ShouldBeLessThanOrEqualTo(most);
    }

    /// <summary>A lost machine returns after 30 to 120 s, and the next one is lost at once.</summary>
    private static IEnumerable<(int[] Absent, double Seconds)> OneAway(Random random)
    {
        for (int lost = random.Next(Machines); ; lost = (lost + random.Next(1, Machines)) % Machines)
            yield return ([lost], 30 + 90 * random.NextDouble());
    }

    private async Task<double> QuietSeconds(ulong seed, string method)
    {
        if (!table.QuietSeconds.ContainsKey((seed, method)))
            table.QuietSeconds[(seed, method)] =
                (await Play(seed, new(method, Machines) { Network = $"ring:{Machines}" })).Count * Fleet.Tick;
        return table.QuietSeconds[(seed, method)];
    }

    /// <summary>The number of the machines at each tick, from the first gradient to the result.</summary>
    private async Task<List<int>> Play(ulong seed, Fleet fleet)
    {
        List<int> present = [];
        await World.With(seed, async world =>
        {
            (world.HasOneProcessorEach, world.ChargesPasses) = (true, true);
            world.Slowness = host => Enumerable.Range(0, fleet.Slow).Any(slow => host == $"p{slow}") ? 3 : 1;
            PoolJob job = new(world, table.Path, fleet.Network, fleet.Method, fleet.Machines, fleet.PassSeconds)
            {
                Changes = [$"seed={seed}", "runtime.threads=1"],
            };
            int[] hosts = [.. Enumerable.Range(0, fleet.Machines)];
            job.Start(hosts);
            await world.Until(() => job.GradientTimes.Count > 0);
            foreach ((int[] absent, double seconds) in fleet.Presence(world.RandomFor("losses")).TakeWhile(_ => job.Result is null))
            {
                Array.ForEach(absent, host => job[host].Kill());
                job.Start([.. hosts.Except(absent).Where(host => job[host].Code is not null)]);
                for (double end = world.Now + seconds; world.Now < end && job.Result is null; await world.Run(Fleet.Tick))
                    present.Add(hosts.Length - absent.Length);
                (present.Count * Fleet.Tick).ShouldBeLessThan(100 * fleet.PassSeconds, "the job has no result");
            }
            await world.ShouldAllEndWell(job.Running);
            job.All.ShouldAllBe(process => !process!.Said.Contains("stop.time") && !process.Said.Contains("warning"));
            output.WriteLine(
                $"seed {seed}, {job.Nodes} nodes: {present.Count * Fleet.Tick:0.0} s, {job.GradientTimes.Count / job.Nodes} passes"
            );
        });
        return present;
    }

    /// <summary>The machines of a job, of which the first <see cref="Slow"/> take three times as long.</summary>
    private sealed record Fleet(string Method, int Machines)
    {
        public const double Tick = 0.1;

        public string Network { get; init; } = "pool";

        public double PassSeconds { get; init; } = 16;

        public int Slow { get; init; }

        /// <summary>Draws who is absent for how long, span after span.</summary>
        public Func<Random, IEnumerable<(int[] Absent, double Seconds)>> Presence { get; init; } = AllThere;

        public static IEnumerable<(int[] Absent, double Seconds)> AllThere(Random _) =>
            Enumerable.Repeat<(int[], double)>(([], 100), int.MaxValue);
    }

    /// <summary>
    /// Has the statistics of the first two hours of twelve g4dn machines in us-east-1c, in the traces of Bamboo (Thorpe et al., 2023).
    /// Spans last 116 s in the median and 282 s in the mean. Three of five end with a loss of 3.3 machines in the mean, of which two stay.
    /// </summary>
    private static class SpotMarket
    {
        public const int Machines = 12;

        public static IEnumerable<(int[] Absent, double Seconds)> Draw(Random random)
        {
            for (int[] absent = []; ; )
            {
                yield return (absent, LogNormal.Sample(random, Math.Log(116), Math.Sqrt(2 * Math.Log(282 / 116.0))));
                int[] others = [.. Enumerable.Range(0, Machines).Except(absent)];
                random.Shuffle(others);
                bool loses = absent is [] || (others.Length > 2 && random.Next(3) == 0);
                absent = loses ? [.. absent, .. others.Skip(2).Take(Geometric.Sample(random, 1 / 3.3))] : [];
            }
        }
    }

    /// <summary>Two classes and 24 correlated columns, in so many rows that the pool gets 64 nodes.</summary>
    public sealed class Table : IDisposable
    {
        private const int Columns = 24,
            Rows = 100_000;

        private readonly Lab _lab = new();

        public string Path => field ??= Write(_lab["table.csv"]);

        /// <summary>The time of eight nodes on eight equal machines.</summary>
        public Dictionary<(ulong Seed, string Method), double> QuietSeconds { get; } = [];

        public void Dispose() => _lab.Dispose();

        private static string Write(string path)
        {
            Random random = new(0);
            Normal normal = new(random);
            Matrix<double> turn = Matrix<double>.Build.Random(Columns, Columns, normal).QR().Q;
            Matrix<double> mix = turn * Matrix<double>.Build.DenseDiagonal(Columns, Columns, c => Math.Pow(0.03, c / (Columns - 1.0)));
            Vector<double> truth = Draw();
            IEnumerable<string> lines =
                from _ in Enumerable.Range(0, Rows)
                let z = Draw()
                let label = random.NextDouble() < 1 / (1 + Math.Exp(-z * truth)) ? 1 : 0
                select $"{string.Join(',', (mix * z).Select(cell => Core.Key.Text(Math.Round(cell, 4))))},{label}";
            File.WriteAllLines(path, lines.Prepend(string.Concat(Enumerable.Range(0, Columns).Select(c => $"a{c},")) + "y"));
            return path;

            Vector<double> Draw() => Vector<double>.Build.Random(Columns, normal);
        }
    }
}
