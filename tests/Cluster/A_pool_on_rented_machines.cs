using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

/// <summary>Machines that are stale, sick or slow to load, beside healthy ones. All seconds are simulated.</summary>
public sealed class A_pool_on_rented_machines
{
    [Theory]
    [InlineData(Stale.Rows, true, "site-0.csv")]
    [InlineData(Stale.Rows, false, "other rows")]
    [InlineData(Stale.Penalty, true, "problem.l2: found '1'")]
    [InlineData(Stale.Penalty, false, "other settings")]
    [InlineData(Stale.Stop, true, "another 'stop'")]
    [InlineData(Stale.Stop, false, "another 'stop'")]
    public Task Refuses_a_machine_with_other_inputs_alone_however_often_it_comes(Stale how, bool isShared, string difference) =>
        World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.5) { IsShared = isShared };
            job.Start(1);
            await job.Trains(1, units: 2);
            await world.Run(2);

            for (int knock = 0; knock < 3; knock++)
            {
                job.StartStale(how, host: 0);
                (await job[0].Ends()).ShouldBe(2);
                job[0].Said.ShouldContain(difference);
            }

            await job.ShouldEndAtOptimum();
        });

    [Theory]
    [InlineData(Stale.Rows, true)]
    [InlineData(Stale.Penalty, true)]
    [InlineData(Stale.Stop, true)]
    [InlineData(Stale.Rows, false)]
    [InlineData(Stale.Stop, false)]
    public Task Keeps_its_result_from_other_inputs_after_the_end(Stale how, bool sharesCheckpoints) => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.02) { IsShared = true };
            job.Start(0);
            await job.ShouldEndAtOptimum();
            string[] before = Contents(job.Result!);

            job.StartStale(how, host: 1, own => sharesCheckpoints ? own : own with { Checkpoint = "kept" });

            (await job[1].Ends()).ShouldBe(2);
            job[1].Said.ShouldContain("another folder");
            Contents(job.Result!).ShouldBe(before);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Lets_no_stale_machine_into_its_set_up(bool isShared) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4) { IsShared = isShared };
            job.Start(1, 2);
            await world.Run(1.1);

            job.StartStale(Stale.Rows, host: 0);

            (await job[0].Ends()).ShouldBe(2);
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Leaves_its_folders_to_the_mended_file_after_a_mistake() => World.With(1, async world =>
        {
            // With another purpose, reading the file would show the mistake, before a folder is touched.
            string[] mistaken = ["problem.target=missing", "purpose=paper", "problem.loss=least-squares", "method.constants=auto"];
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.02) { IsShared = true, Changes = mistaken };
            job.Start(0);
            (await job[0].Ends()).ShouldBe(2);

            job.Changes = [];
            job.Start(0);

            await job.ShouldEndAtOptimum();
        });

    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    public Task Goes_on_to_a_later_stop_and_then_refuses_the_earlier_one(string method) => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, method, gradientSeconds: 0.02) { IsShared = true, Changes = ["stop={ time: 20 }"] };
            job.Start(0, 1);
            await world.ShouldAllEndWell(job.Running);

            job.Changes = ["stop={ time: 40 }"];
            job.Start(2, 3);

            await job[2].Measures();
            job[2].Time!.Value.ShouldBeGreaterThanOrEqualTo(20);
            await world.ShouldAllEndWell(job.Running);
            TimeIn(job.Result!).ShouldBe(40, tolerance: 1);
            TimeIn(Path.Combine(job.Result!, "earlier")).ShouldBe(20, tolerance: 1);
            job.Changes = ["stop={ time: 20 }"];
            job.Start(4);
            (await job[4].Ends()).ShouldBe(2);
        });

    [Fact]
    public Task Trains_anew_on_new_inputs_in_a_new_job_alone() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.02) { IsShared = true };
            job.Start(own => own with { Job = "first" }, 0);
            await job.ShouldEndAtOptimum();

            job.Changes = ["problem.l2=1"];
            job.Start(own => own with { Job = "first" }, 1);
            (await job[1].Ends()).ShouldBe(2);
            job.Start(own => own with { Job = "second" }, 2, 3);

            await job.ShouldEndAtOptimum();
            File.Exists(Path.Combine(job.Result!, "earlier", "model.json")).ShouldBeTrue();
            job.Changes = [];
            job.Start(own => own with { Job = "first" }, 4);
            (await job[4].Ends()).ShouldBe(2);
        });

    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    public Task Trains_on_while_a_newcomer_loads(string method) => World.Each(10, async world =>
        {
            PoolJob job = Endless(world, method);
            job.Start(0);
            await job.Trains(0, units: 1);
            (double came, double time) = (world.Now, job.Time);

            world.LoadSeconds["p1"] = 24;
            job.Start(1);

            await world.Run(22);
            job[0].Said.ShouldContain("p1 is a spare");
            job[0].Said.ShouldNotContain("p1 has");
            job.Time.ShouldBeGreaterThan(time);
            await job[0].Tells("p1 has nodes");
            (world.Now - came).ShouldBeLessThan(30);
        });

    [Fact]
    public Task Moves_nodes_to_each_newcomer_only_when_that_one_has_loaded_them() => World.Each(10, async world =>
        {
            PoolJob job = Endless(world, "dadao", nodes: 6);
            job.Start(0);
            await job.Trains(0, units: 1);

            (world.LoadSeconds["p1"], world.LoadSeconds["p2"]) = (5, 40);
            job.Start(1, 2);

            await job[0].Tells(@"pool: p0 has nodes [^;]*; p1 has nodes \d[-,]\d; p2 is a spare");
            await job[0].Tells(@"pool: p0 has nodes 0-1; p1 has nodes \d[-,]\d; p2 has nodes");
            await world.Run(10);
            job[0].Said.Split('\n').Count(line => line.Contains("train again")).ShouldBe(2);
            job.LongestPause().ShouldBeLessThan(3);
        });

    [Fact]
    public Task Gives_the_result_to_a_spare_that_loads_until_minutes_after_the_end() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.3);
            job.Start(0);
            await job.Trains(0, units: 2);

            world.LoadSeconds["p1"] = 240;
            job.Start(1);

            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Begins_without_a_first_machine_whose_loading_never_ends() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4);
            world.LoadSeconds["p1"] = 1e6;
            job.Start(0, 1);

            await world.ShouldAllEndWell(job[0]);

            job.ShouldHaveOptimum(job.OutOf(job[0]));
            (await job[1].Ends()).ShouldBe(1);
        });

    [Theory]
    [InlineData("dadao", 0)]
    [LongData("dadao", 1)]
    [LongData("async-fedavg", 0)]
    [InlineData("async-fedavg", 1)]
    public Task Takes_the_nodes_of_a_machine_that_hangs_and_gives_them_back_afterwards(string method, int sick) =>
        World.Each(10, async world =>
        {
            PoolJob job = Endless(world, method);
            job.Start(0, 1);
            await job.Trains(0, units: 3);
            (Process other, double since) = (job[1 - sick], world.Now);

            world.HangsUntil[$"p{sick}"] = since + 50;

            await other.Tells($"{other.Name} has nodes 0-3");
            (world.Now - since).ShouldBeLessThan(20);
            await other.Tells($"all nodes train again.*p{sick} went");
            await other.Tells($"all nodes train again.*p{sick} came");
            (world.Now - since).ShouldBeInRange(50, 90);
        });

    [Fact]
    public Task Takes_no_long_gradient_for_a_hang() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 60) { Changes = ["stop={ time: 3 }"] };
            job.Start(0, 1);

            await world.Codes(job.Running);

            world.TimesOf("longer than usual").ShouldBeEmpty();
        });

    [Fact]
    public Task Gives_a_spare_the_nodes_of_its_only_member_if_that_hangs() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.3);
            job.Start(0);
            await job.Trains(0, units: 10);
            double time = job.Time;

            world.HangsUntil["p0"] = 1e6;
            world.LoadSeconds["p1"] = 30;
            job.Start(1);

            await job[1].Measures();
            job[1].Time!.Value.ShouldBeGreaterThanOrEqualTo(time);
            await world.ShouldAllEndWell(job[1]);
            job.ShouldHaveOptimum(job.OutOf(job[1]));
            (await job[0].Ends()).ShouldBe(1);
        });

    /// <summary><c>benchmarks/pool.py</c> reads the figure.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Trains_on_when_a_newcomer_has_first_begun_a_pool_of_its_own(bool isShared) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 6, gradientSeconds: 1) { IsShared = isShared };
            world.LoadSeconds["p0"] = 30;
            job.Start(1);
            await job.Trains(1, units: 2);
            job.GradientTimes.Clear();

            job.Start(0);
            new Accident(Mishap.Isolate, 0, 9).Strike(world, [job[0]], hang: () => { });

            await world.Run(25);
            job.LongestPause().ShouldBeLessThan(3);
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Keeps_all_clients_at_work_when_their_server_is_built_anew_late_in_the_run() => World.Each(4, async world =>
        {
            PoolJob job = new(world, nodes: 3, "async-fedavg", gradientSeconds: 0.3) { Changes = ["stop={ rounds: 400, time: 100000 }"] };
            job.Start(0);
            await job.Trains(0, units: 2);
            job.Start(1);
            await world.Run(60);
            job.GradientTimes.Clear();

            job.Start(2);

            await world.Run(20);
            job.LongestPause().ShouldBeLessThan(4);
            await job.ShouldEndAtOptimum(tolerated: 1e-4);
        });

    [Fact]
    public async Task Loses_no_time_to_a_machine_that_crashes_whenever_it_loads()
    {
        foreach (ulong seed in World.Seeds(5))
        {
            double ratio = await Seconds(seed, withBadMachine: true) / await Seconds(seed, withBadMachine: false);

            TestContext.Current.TestOutputHelper!.WriteLine(
                $"figure: time beside a machine that crashes while it loads, over that without it: {ratio:0.000}"
            );
            ratio.ShouldBeLessThanOrEqualTo(1.1);
        }

        static async Task<double> Seconds(ulong seed, bool withBadMachine)
        {
            double seconds = 0;
            await World.With(seed, async world =>
            {
                PoolJob job = new(world, nodes: 6, gradientSeconds: 1) { Changes = ["stop={ time: 60 }"] };
                (world.LoadSeconds["p0"], world.LoadSeconds["p1"], world.LoadSeconds["p2"]) = (40, 40, 40);
                job.Start(0, 1);
                for (double start = 0; job.Result is null; await world.Run(0.5))
                {
                    (seconds = world.Now).ShouldBeLessThan(1500);
                    if (!withBadMachine || seconds < start)
                        continue;
                    job.Start(2);
                    start += 35;
                }
            });
            return seconds;
        }
    }

    [Fact]
    public Task Lets_a_machine_wait_ever_longer_that_crashes_whenever_it_trains() => World.With(1, async world =>
        {
            PoolJob job = Endless(world, "dadao", gradientSeconds: 2);
            job.Start(0);
            await job[0].Measures();

            int crashes = 0;
            for (double end = world.Now + 300; world.Now < end; crashes++)
            {
                job.Start(1);
                await job[1].Tells("p1 has nodes");
                await world.Run(1);
            }

            // The waits are 0, 0, 30, 60, 120 and 240 seconds.
            crashes.ShouldBe(6);
            job[0].Said.ShouldContain("pool: p1 keeps failing, so it stays a spare for 240 s");
        });

    [Fact]
    public Task Says_three_lines_of_a_kill() => World.Each(10, async world =>
        {
            PoolJob job = Endless(world, "dadao");
            job.Start(0, 1);
            await job.Trains(0, units: 3);
            double killed = world.Now;

            job[1].Kill();

            await job[0].Tells("all nodes train again");
            await world.Run(20);
            world.TimesOf(" p0: ").Count(at => at >= killed).ShouldBeInRange(2, 3);
        });

    [Fact]
    public Task Unites_machines_with_one_host_name_and_port() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4) { IsShared = true };

            job.Start(own => own with { Seeds = $"{world.AddressOf(own.Name!)}" }, hasName: false, 0, 1);

            await job[0].Tells("pool: .*101-4053 has nodes .*102-4053 has nodes");
            await job.ShouldEndAtOptimum();
        });

    /// <summary>
    /// With momentum 1 − 1e-9, the velocity is the sum of all gradients so far. So each round's step shows what was kept.
    /// </summary>
    [Fact]
    public Task Keeps_the_optimizer_of_a_client_that_stays() => World.With(1, async world =>
        {
            world.WorkSeconds = _ => 0.5;
            List<double> points = [];
            Experiment experiment = Experiment.Parse(
                "{ problem: { loss: process, command: given }, clients: 2, stop: { rounds: 60, time: 100000 }, record: { every: 100000 }, "
                    + "method: { name: fedavg, local: { steps: 2, step-size: 1, state: keep, "
                    + "optimizer: momentum, beta: 0.999999999 } } }",
                "given.yaml"
            );
            Process first = Start("p0");
            await world.Until(() => points.Count > 20);

            Process second = Start("p1");

            await first.Tells("p0 has node 0; p1 has node 1");
            await world.ShouldAllEndWell(first, second);
            double[] steps = [.. points.Chunk(2).Select(round => round[0] - round[1])];
            steps.Zip(steps.Skip(1), (before, after) => after - before).ShouldAllBe(growth => Math.Abs(growth - 2) < 1e-3);

            Process Start(string name) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = name,
                        AnyNodes = true,
                        Folder = "out",
                        ObjectiveOf = node => new Slope(node == 0 ? points : []),
                    }
                );
        });

    private static PoolJob Endless(World world, string method, int nodes = 4, double gradientSeconds = 0.3) =>
        new(world, nodes, method, gradientSeconds: gradientSeconds) { Changes = ["stop={ time: 1000000 }", "record.every=1"] };

    private static double TimeIn(string folder) => (double)JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "summary.json")))!["time"]!;

    private static string[] Contents(string folder) =>
        [
            .. Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Order()
                .Select(file => $"{file} {File.GetLastWriteTimeUtc(file):O}"),
        ];

    /// <summary>f(x) = x. It notes the points of the local rounds, whose draws the probes of a start do not have.</summary>
    private sealed class Slope(List<double> points) : IObjective
    {
        public int Dimension => 1;

        public double Mu => 0;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => x[0];

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            gradient[0] = 1;
            if (draw >= 4)
                points.Add(x[0]);
        }
    }
}
