using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Results;

namespace Gossip.Cluster.Tests;

/// <summary>What a pool publishes for its pages, and what their orders do to it. All seconds are simulated.</summary>
public sealed class A_pool_that_is_watched
{
    [Theory]
    [InlineData("dadao", true)]
    [InlineData("dadao", false)]
    [InlineData("async-fedavg", true)]
    public Task Goes_on_after_each_stop_until_it_has_finished(string method, bool isShared) => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4, method, gradientSeconds: method == "dadao" ? 0.5 : 0.2) { IsShared = isShared };
            job.Changes = [method == "dadao" ? "stop={ time: 60 }" : "stop={ rounds: 100, time: 100000 }"];
            double stoppedAt = 0;
            for (int stop = 0; stop < 2; stop++)
            {
                job.Start(0, 1);
                await job[0].Measures();
                job[0].Time!.Value.ShouldBeGreaterThanOrEqualTo(stoppedAt);
                await job.Trains(0, units: 5);
                await (await world.Visit("p0")).Order(OperatorCommand.Stop);
                await world.ShouldAllEndWell(job[0], job[1]);
                ((string)SummaryOf(job)["stop_reason"]!).ShouldBe("stopped_by_operator");
                stoppedAt = (double)SummaryOf(job)["time"]!;
            }

            job.Start(0, 1);

            await world.ShouldAllEndWell(job[0], job[1]);
            $"{job[0].Said} {job[1].Said}".ShouldContain("this run was stopped at time");
            ((string)SummaryOf(job)["stop_reason"]!).ShouldBe(method == "dadao" ? "time" : "goal");
            Directory.GetDirectories(job.Result!, "earlier*").Length.ShouldBe(2);
            job.Start(0);
            await job[0].Tells("this is a stored result");
        });

    [Theory]
    [InlineData("newton", 0)]
    [InlineData("lbfgs", 0)]
    [InlineData("lbfgs", 1)]
    public Task Publishes_the_passes_of_a_fit_whose_totals_outlast_a_member(string method, int lost) => World.Each(10, async world =>
        {
            world.ChargesPasses = true;
            PoolJob job = new(world, nodes: 4, method, gradientSeconds: 2) { IsShared = true };
            job.Start(0, 1);
            await job[1].Measures(2);
            ProcessReport report = (await (await world.Visit("p1")).Ask()).First(each => each.Name == "p1");
            report.Measured!["passes"].ShouldBe(report.Measured["time"] + 1);
            report.Fit!.Nodes.ShouldBe([2, 3]);
            await world.Until(() => TableOf(job) is not null);
            Column(Path.Combine(job.OutOf(job[0]), TableOf(job)!.Name), "loss")[0].ShouldBePositive();
            job.Result.ShouldBeNull();

            job[lost].Kill();

            await job.ShouldEndAtOptimum(tolerated: 1e-4);
            double[] exchanges = Column(Path.Combine(job.Result!, "metrics.csv"), "exchanges");
            exchanges.ShouldBeInOrder();
            exchanges[^1].ShouldBePositive();
            ((double)SummaryOf(job)["seconds"]!).ShouldBe(job.GradientTimes[^1] - job.GradientTimes[0], tolerance: 3);
            File.ReadAllText(Path.Combine(job.Result!, "report.html")).ShouldContain("<dt>nodes</dt><dd>4</dd>");
        });

    [Fact]
    public Task Tells_its_folder_of_a_pause_and_charges_that_to_no_member() => World.Each(10, async world =>
        {
            PoolJob job = new(world, nodes: 4, gradientSeconds: 0.5) { IsShared = true, Changes = ["stop={ time: 100000 }"] };
            job.Start(0, 1);
            await job.Trains(0, units: 5);
            Visitor visitor = await world.Visit("p0");

            await visitor.Order(OperatorCommand.Pause);
            await world.Until(() => TableOf(job) is { IsPaused: true }, seconds: 12);
            job[1].Interrupt();
            await world.Run(60);
            string earlier = TableOf(job)!.Name;
            await world.Until(() => TableOf(job)!.Name != earlier, seconds: 12);
            await visitor.Order(OperatorCommand.Resume);

            await job[0].Tells("p1 went, which cost");
            (await visitor.Ask()).Single().Pool!.Changes[^1].Seconds.ShouldBeLessThan(10);
            await world.Until(() => TableOf(job) is { IsPaused: false }, seconds: 12);
        });

    private static JsonNode SummaryOf(PoolJob job) => JsonNode.Parse(File.ReadAllText(Path.Combine(job.Result!, "summary.json")))!;

    private static PoolMetrics? TableOf(PoolJob job) => PoolMetrics.LatestIn(new(job.OutOf(job[0])));

    private static double[] Column(string file, string name)
    {
        string[][] lines = [.. File.ReadLines(file).Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(cells => double.Parse(cells[Array.IndexOf(lines[0], name)], CultureInfo.InvariantCulture))];
    }
}
