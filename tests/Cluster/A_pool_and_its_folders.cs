using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>The members of a pool need their folders only for a cold start and for the result. All seconds are simulated.</summary>
public sealed class A_pool_and_its_folders
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Trains_on_without_them_and_ends_when_the_result_is_stored(bool isGone) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.2) { IsShared = true };
            job.Start(0, 1);
            await job.Trains(0, units: 3);

            (world.Storage.GoneUntil, world.Storage.FullUntil) = (isGone ? world.Now + 100 : 0, world.Now + 100);
            job[1].Kill();
            job.Start(2);

            await job[0].Tells("p2 has nodes");
            await job[0].Tells("writing the results");
            await world.Until(() => world.Now > world.Storage.FullUntil - 1);
            job.Running.Length.ShouldBe(2);
            world.TimesOf(" p0: warning: the folder").Count().ShouldBe(2, "one warning for each folder");
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Has_no_code_0_for_a_member_that_is_stopped_before_the_result_is_stored() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.05);
            job.Start(0);
            await job[0].Measures();
            world.Storage.FullUntil = double.PositiveInfinity;
            await job[0].Tells("writing the results");

            job[0].Interrupt();

            (await job[0].Ends()).ShouldBe(130);
        });

    [Theory]
    [InlineData("dadao", Mishap.Term)]
    [InlineData("dadao", Mishap.Kill)]
    [InlineData("async-fedavg", Mishap.Term)]
    public Task Passes_the_run_to_a_successor_that_still_loads_and_has_its_own_folder(string method, Mishap mishap) =>
        World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4, method, gradientSeconds: 0.5) { Changes = ["stop={ time: 1000000 }", "record.every=1"] };
            job.Start(0);
            await job.Trains(0, units: 5);
            world.LoadSeconds["p1"] = 30;
            job.Start(1);
            await world.Run(10);
            (double time, double left) = (job.Time, job.FractionLeft(job[0]));
            await world.Run(mishap == Mishap.Kill ? 5 : 0);

            new Accident(mishap, 0, double.PositiveInfinity).Strike(world, [job[0]], hang: () => { });

            await job[1].Measures();
            job[1].Time!.Value.ShouldBeGreaterThanOrEqualTo(time);
            job.FractionLeft(job[1]).ShouldBeLessThan(10 * left);
        });

    [Fact]
    public Task Keeps_a_server_whose_three_copies_are_lost_at_once() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 5, "async-fedavg", gradientSeconds: 1)
            {
                Changes = ["stop={ time: 1000000 }", "record.every=1"],
            };
            job.Start(0, 1, 2);
            await job[0].Measures();
            job.Start(3, 4);
            await job[3].Measures();
            await world.Run(30);
            double left = job.FractionLeft(job[3]);
            await world.Run(25);

            Array.ForEach([0, 1, 2], host => job[host].Kill());

            await job[3].Tells("train again.* went");
            await job[3].Measures();
            job.FractionLeft(job[3]).ShouldBeLessThanOrEqualTo(left + 1e-12);
        });

    [Fact]
    public Task Keeps_its_time_and_its_counts_through_changes_between_two_measurements() => World.Each(10, async world =>
        {
            const int Nodes = 4,
                Time = 300;
            PoolJob job = new(world, Nodes, gradientSeconds: 0.01)
            {
                Changes =
                [
                    "method={ name: ad-psgd, step-size: 0.01, decay: 1 }",
                    $"stop={{ time: {Time} }}",
                    $"record.every={Time}",
                    "cluster.min-time-scale=0.2",
                ],
            };
            job.Start(0);

            for (int host = 1; host < 4; host++)
            {
                await world.Until(() => job.GradientTimes.Count > host * Nodes * Time / 5);
                job.Start(host);
                await job[host].Tells($"p{host} has node");
                job[host - 1].Interrupt();
            }

            await world.ShouldAllEndWell(job[3]);
            double told = (double)JsonNode.Parse(File.ReadAllText(job[3]["out/summary.json"]))!["gradients"]!;
            ((double)job.GradientTimes.Count).ShouldBe(Nodes * Time, tolerance: 0.15 * Nodes * Time);
            told.ShouldBe(job.GradientTimes.Count, tolerance: 0.1 * told);
        });

    [Fact]
    public Task Writes_each_file_once_and_keeps_few() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 2) { IsShared = true, Changes = ["stop={ time: 150 }"] };
            job.Start(0, 1, 2);
            await job.Trains(0, units: 2);
            job[2].Kill();
            string kept = Path.Combine(job.OutOf(job[0]), "checkpoints");

            for (; job.Result is null; await world.Run(5))
                Directory.GetFiles(kept, "*.gossip-snapshot").Length.ShouldBeLessThan(3 * 14);

            await world.ShouldAllEndWell(job[0], job[1]);
            world.Storage.Rewritten.ShouldBeEmpty();
            // Each member saves when it has the result, and again if the last checkpoints of its nodes come later.
            int results = Directory.GetFiles(kept, "*-result.gossip-snapshot").Length;
            results.ShouldBeInRange(1, 2 * 2);
            (Directory.GetFiles(kept, "*.gossip-snapshot").Length - results).ShouldBeLessThanOrEqualTo(2);
            Directory.GetFiles(job.Result!, ".*.gossip-metrics").ShouldBeEmpty();
        });

    [Theory]
    [InlineData(0.0)]
    [InlineData(0.5)]
    [InlineData(-1.0)]
    public Task Starts_cold_from_the_furthest_whole_snapshot(double keptShare) => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.5) { IsShared = true, Changes = ["record.every=1"] };
            job.Start(0);
            await job.Trains(0, units: 10);
            double time = job.Time;
            await world.Run(6);
            job[0].Kill();
            string furthest = Directory
                .GetFiles(Path.Combine(job.OutOf(job[0]), "checkpoints"), "*.gossip-snapshot")
                .MaxBy(file => int.Parse(file.Split('-', '.')[^3]))!;
            byte[] bytes = File.ReadAllBytes(furthest);
            bytes[^1] ^= 1;
            File.WriteAllBytes(furthest, keptShare < 0 ? bytes : bytes[..(int)(keptShare * bytes.Length)]);

            job.Start(1);

            await job[1].Measures();
            job[1].Time!.Value.ShouldBeGreaterThanOrEqualTo(time);
            job[1].Said.ShouldContain($"warning: {furthest} is damaged");
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Keeps_an_emptied_folder_from_a_stale_machine() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 1) { IsShared = true };
            job.Start(1);
            await job.Trains(1, units: 2);

            Directory.Delete(job.OutOf(job[1]), recursive: true);
            world.ClockErrors["p0"] = TimeSpan.FromHours(-1);
            job.StartStale(Stale.Rows, host: 0, own => own with { Seeds = $"{world.AddressOf("p0")}" });

            (await job[0].Ends()).ShouldBe(2);
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Keeps_its_result_from_another_stop_that_has_begun_before_it_was_listed() => World.With(1, async world =>
        {
            world.Storage.Lateness = 4;
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.02) { IsShared = true };
            job.Start(1);
            await job.ShouldEndAtOptimum();

            job.StartStale(Stale.Stop, host: 0);

            (await job[0].Ends()).ShouldBe(2);
            job.ShouldHaveOptimum(job.OutOf(job[1]));
        });

    [Fact]
    public Task Stores_its_result_while_the_folder_of_checkpoints_hangs() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.5) { IsShared = true };
            job.Start(0);
            await job.Trains(0, units: 2);

            world.Storage.Silent = ("checkpoints", 1e6);
            job.Start(1);

            await job[0].Tells("p1 has nodes");
            await job.ShouldEndAtOptimum();
            job[0].Said.ShouldContain("checkpoints has taken over 30 s");
        });

    [Fact]
    public Task Starts_cold_beside_files_that_cannot_be_read() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.5) { IsShared = true, Changes = ["record.every=1"] };
            job.Start(0, 1);
            await job.Trains(0, units: 10);
            double time = job.Time;
            await world.Run(3);
            Array.ForEach(job.Running, process => process.Kill());
            string[] files = Directory.GetFiles(Path.Combine(job.OutOf(job[0]), "checkpoints"));
            string writer = Path.GetFileName(files.First(file => file.EndsWith(".gossip-address"))).Split('-')[0];

            world.Storage.Unreadable.UnionWith(files.Where(file => file.Contains(writer)));
            job.Start(2);

            await job[2].Measures();
            job[2].Time!.Value.ShouldBeGreaterThanOrEqualTo(time);
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Waits_for_rows_that_are_gone_when_nodes_move() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.3);
            job.Start(0, 1);
            await job.Trains(0, units: 3);
            (string rows, string away) = (Path.Combine(world.Folder, "rows"), Path.Combine(world.Folder, "away"));

            Directory.Move(rows, away);
            job[1].Kill();

            await job[0].Tells("warning: the inputs cannot be read");
            await world.Run(30);
            Directory.Move(away, rows);
            await job.ShouldEndAtOptimum();
        });

    [Fact]
    public Task Moves_a_file_of_the_user_aside_that_has_come_since_the_start() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 3, gradientSeconds: 0.1) { IsShared = true };
            job.Start(0);
            await job.Trains(0, units: 2);

            File.WriteAllText(Path.Combine(job.OutOf(job[0]), "model.json"), "mine");

            await job.ShouldEndAtOptimum();
            File.ReadAllText(Path.Combine(job.Result!, "earlier", "model.json")).ShouldBe("mine");
        });
}
