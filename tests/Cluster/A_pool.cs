using System.Text.Json;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

/// <summary>Whole processes of a pool, which come and go. All seconds are simulated.</summary>
public sealed class A_pool
{
    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    [InlineData("newton")]
    [InlineData("lbfgs")]
    public Task Ends_at_the_optimum_of_all_rows_after_a_machine_is_lost_for_good(string method) => World.Each(10, async world =>
        {
            world.CableOf = (_, _) => new(Delay: method is "newton" or "lbfgs" ? 0.1 : 1e-3);
            PoolJob job = new(world, nodes: 6, method, gradientSeconds: method == "dadao" ? 0.1 : 0.02);
            job.Start(0, 1, 2);
            await job[0].Measures(2);

            job[world.Random.Next(3)].Kill();

            await job.ShouldEndAtOptimum(tolerated: method == "dadao" ? 1e-7 : 1e-4);
        });

    [Fact]
    public Task Begins_with_one_machine_and_gives_a_newcomer_its_part() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 6, gradientSeconds: 0.3);
            job.Start(0);
            await job.Trains(0, units: 10);

            job.Start(1);

            await job[0].Tells("pool: p0 has nodes 0-2; p1 has nodes 3-5");
            await job[1].Tells("pool: all nodes train again; at time .*, p1 came, which cost");
            await job.ShouldEndAtOptimum();
            string report = File.ReadAllText(job[1]["out/report.html"]);
            report.ShouldContain("p1 came, which cost");
            report.ShouldMatch(@">p1 came: [\d.]+ s</text>");
            // All members had new assignments, and yet the seconds of the move count.
            using JsonDocument summary = JsonDocument.Parse(File.ReadAllText(job[1]["out/summary.json"]));
            summary.RootElement.GetProperty("seconds").GetDouble().ShouldBe(job.GradientTimes[^1] - job.GradientTimes[0], tolerance: 2);
        });

    [Theory]
    [InlineData(3, Mishap.Isolate, 20)]
    [InlineData(2, Mishap.Isolate, 20)]
    [InlineData(3, Mishap.Kill, 20)]
    [InlineData(3, Mishap.Term, 3)]
    public Task Trains_with_all_nodes_again_soon_after_a_loss(int machines, Mishap mishap, double seconds) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 6, gradientSeconds: 0.02) { Changes = ["cluster.min-time-scale=0.1", "record.every=1"] };
            job.Start([.. Enumerable.Range(0, machines)]);
            await job.Trains(0, units: 10);
            Process lost = job[world.Random.Next(machines)];
            Process other = job.Running.First(process => process != lost);
            double lostAt = world.Now;

            new Accident(mishap, 0, double.PositiveInfinity).Strike(world, [lost], hang: () => { });

            await other.Tells($"all nodes train again.*{lost.Name} went");
            (world.Now - lostAt).ShouldBeLessThan(seconds);
            if (mishap == Mishap.Term)
                await world.Until(() => lost.Code == 130, seconds: 10 - (world.Now - lostAt));
        });

    [Fact]
    public Task Takes_a_machine_that_wakes_up_as_a_newcomer() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.5) { Changes = ["stop={ time: 200 }"] };
            job.Start(0, 1);
            await job.Trains(0, units: 5);
            (Process sleeper, Process other) = world.Random.Next(2) == 0 ? (job[0], job[1]) : (job[1], job[0]);

            sleeper.Stop(15);

            await other.Tells($"pool: {other.Name} has nodes 0-3");
            await other.Tells($"all nodes train again.*{sleeper.Name} came");
            sleeper.Said.ShouldContain("may have gone on without it");
            sleeper.Said.ShouldNotContain($"pool: {sleeper.Name} has nodes 0-3");
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Goes_on_with_its_last_machine() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 5);
            job.Start(0, 1, 2, 3);
            await job.Trains(3, units: 10);
            double lostAt = world.Now;

            world.Connects = (from, to) => from == to;
            Array.ForEach(job.Running[..3], process => process.Kill());

            await job[3].Tells("pool: p3 has nodes 0-4");
            (world.Now - lostAt).ShouldBeLessThan(20);
            await job.ShouldEndAtOptimum();
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Gives_a_spare_the_result(bool isShared) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 3) { IsShared = isShared };
            job.Start(0, 1, 2, 3);

            await job[0].Tells("is a spare");

            await job.ShouldEndAtOptimum();
            Directory.GetDirectories(job.OutOf(job[0]), "earlier*").ShouldBeEmpty();
        });

    [Fact]
    public Task Waits_and_says_what_it_lacks_while_not_all_nodes_fit() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 6);
            job.Start(own => own with { MostNodes = 2 }, 0, 1);

            await job[0].Tells("the members can hold only 4 of 6 nodes; waiting for a machine with room for 2 more");
            await world.Run(100);

            job.GradientTimes.ShouldBeEmpty();
            job.Start(2);
            await job.ShouldEndAtOptimum();
        });

    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    [InlineData("lbfgs")]
    public Task Goes_on_from_the_shared_checkpoints_when_all_have_vanished(string method) => World.Each(10, async world =>
        {
            world.CableOf = (_, _) => new(Delay: method == "lbfgs" ? 0.5 : 1e-3);
            PoolJob job = new(world, nodes: 4, method, gradientSeconds: method == "dadao" ? 0.5 : 0.1) { IsShared = true };
            job.Start(0, 1);
            await job.Trains(0, units: method == "lbfgs" ? 2 : 10);
            (double time, double left) = (job.Time, job.FractionLeft(job[0]));
            await world.Run(2.5);

            Array.ForEach(job.Running, process => process.Kill());
            job.Start(2, 3, 4);

            await job[2].Measures();
            job[2].Time!.Value.ShouldBeGreaterThanOrEqualTo(time);
            job.FractionLeft(job[2]).ShouldBeLessThan(10 * left + 1e-9);
            await job.ShouldEndAtOptimum(tolerated: method == "dadao" ? 1e-7 : 1e-4);
        });

    [Theory]
    [InlineData("dadao", 3)]
    [InlineData("dadao", 2)]
    [LongData("async-fedavg", 3)]
    public Task Takes_the_better_model_of_a_machine_that_has_trained_alone(string method, int nodes) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes, method, gradientSeconds: method == "dadao" ? 0.5 : 0.2);
            job.Changes = [method == "dadao" ? "stop={ time: 100000 }" : "stop={ rounds: 150, time: 100000 }"];
            world.Connects = (from, to) => (from == "p0") == (to == "p0");
            job.Start(0);
            List<double> curve = [];
            job[0].Measured += () => curve.Add(job.FractionLeft(job[0]));
            await world.Until(() => job[0].Time > 0 && job.FractionLeft(job[0]) < 1e-3);
            job.Start(1, 2);
            await world.Until(() => job[1].Time > 0);
            // The server's momentum lets its loss swing from one measurement to the next.
            double left = curve.TakeLast(method == "dadao" ? 1 : 3).Max();

            world.Connects = (_, _) => true;

            await job[1].Tells("all nodes train again.*p0(, p.)* came");
            await job[0].Measures();
            job.FractionLeft(job[0]).ShouldBeLessThan(3 * left);
        });

    [Fact]
    public Task Hands_its_stored_result_to_a_late_machine() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.02) { IsShared = true };
            job.Start(0, 1);
            await job.ShouldEndAtOptimum();
            string summary = Path.Combine(job.Result!, "summary.json");
            (DateTime written, int gradients) = (File.GetLastWriteTimeUtc(summary), job.GradientTimes.Count);

            job.Start(2);

            await job.ShouldEndAtOptimum();
            (File.GetLastWriteTimeUtc(summary), job.GradientTimes.Count).ShouldBe((written, gradients));
            Directory.GetDirectories(job.Result!, "earlier*", SearchOption.AllDirectories).ShouldBeEmpty();
        });

    [Fact]
    public Task Finds_its_members_by_the_addresses_in_the_shared_folder() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4) { IsShared = true };

            job.Start(own => own with { Seeds = $"{world.AddressOf(own.Name!)}" }, 0, 1);

            await job[0].Tells("pool: p0 has nodes .*; p1 has nodes");
        });

    [Fact]
    public Task Asks_a_program_for_the_objective_of_each_node_when_that_node_comes() => World.With(1, async world =>
        {
            world.WorkSeconds = _ => 0.1;
            Experiment experiment = Experiment.Parse(
                "{ problem: { loss: process, command: given }, graph: ring:4, "
                    + "method: { name: dadao, constants: tuned }, stop: { time: 200 } }",
                "given.yaml"
            );
            List<int> asked = [];
            Process first = Start("p0", node =>
            {
                asked.Add(node);
                return Parabola(node);
            });
            await first.Measures(2);

            Process second = Start("p1", Parabola);
            await second.Tells("all nodes train again");
            second.Kill();

            await world.ShouldAllEndWell(first);
            asked.ShouldBe([0, 1, 2, 3, 2, 3]);
            first.Model[0].ShouldBe((0 * 1 + 1 * 2 + 2 * 3 + 3 * 4) / 10.0, tolerance: 1e-4);

            static IObjective Parabola(int node) => new Quadratic(1 + node, [node]);

            Process Start(string name, Func<int, IObjective> of) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = name,
                        AnyNodes = true,
                        ObjectiveOf = of,
                        Folder = "out",
                    }
                );
        });

    [Fact]
    public Task Compares_the_objectives_of_all_nodes_on_small_machines() => World.With(1, async world =>
        {
            world.WorkSeconds = _ => 0.01;
            Experiment experiment = Experiment.Parse(
                "{ problem: { loss: process, command: given }, graph: ring:4, "
                    + "method: { name: dadao, constants: tuned }, stop: { time: 200 } }",
                "given.yaml"
            );
            await world.ShouldAllEndWell(Start("p0", last: 3), Start("p1", last: 3));

            Process[] second = [Start("p2", last: 7), Start("p3", last: 3)];

            (await world.Codes(second)).ShouldBe([2, 0]);
            second[0].Said.ShouldContain("the code gives other answers, expected those of the pool's run (node 3)");
            second[1].Said.ShouldContain("this is a stored result");

            Process Start(string name, double last) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = name,
                        AnyNodes = true,
                        MostNodes = 2,
                        ObjectiveOf = node => new Quadratic(1, [node == 3 ? last : node]),
                        Folder = Path.Combine(world.Folder, "shared"),
                    }
                );
        });

    [Fact]
    public Task Gives_the_result_in_its_folder_to_a_small_machine_that_is_cut_off() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.05) { IsShared = true };
            world.Connects = (from, to) => (from == "p2") == (to == "p2");
            job.Start(own => own with { MostNodes = 1 }, 2);
            await job[2].Tells("waiting for a machine with room");

            job.Start(0, 1);

            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Refuses_newcomers_with_another_stop_however_many_they_are() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.5);
            job.Start(2);
            await job.Trains(2, units: 2);

            job.Changes = ["stop.time=50"];
            job.Start(0, 1);

            (await job[0].Ends(), await job[1].Ends()).ShouldBe((2, 2));
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Refuses_a_member_with_fixed_nodes() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 1);
            job.Start(0);
            await job[0].Measures();

            job.Start(own => own with { AnyNodes = false, Layout = new(0, 2, 1) }, 1);

            (await job[1].Ends()).ShouldBe(2);
            job[1].Said.ShouldContain("give all of them --nodes any, or none");
            await job.ShouldEndAtOptimum();
        });
}
