using System.Globalization;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests;

/// <summary>Three members of a job have lost the fourth. Members that are told μ and L need no common set-up.</summary>
public sealed class A_member_that_was_given_up
{
    private const string Keys = """
        graph: ring:4
        method: { name: dadao, constants: tuned }
        stop: { error: 1e-8, time: 1e6 }
        cluster: { min-time-scale: 0.05, wait-for-return: 5 }
        """;

    private const string Constants = "mu: 0.1, l: 1";

    /// <summary>Little of this time is left after the loss, so only the state from before is near the optimum.</summary>
    private const string ByTime = "\nstop: { time: 300 }\ncluster: { min-time-scale: 0.5, wait-for-return: 20 }";

    private const string OnGraph = "graph: ring:4\nmethod: { name: dadao, constants: tuned }" + ByTime;
    private const string Clients = "clients: { count: 4, round-times: F50 }\n";
    private const string InRounds = Clients + "method: fedavg" + ByTime;
    private const string OfLatestModels = Clients + "method: { name: async-fedavg, combine: latest-models }" + ByTime;
    private const string Fit = "graph: ring:4\nmethod: lbfgs\ncluster: { wait-for-return: 5 }";

    [Theory]
    [InlineData(Keys, Constants), InlineData(Keys, ""), InlineData(Fit, "")]
    [LongData(OnGraph, Constants), LongData(InRounds, Constants), InlineData(OfLatestModels, Constants)]
    public Task Is_in_the_model_once_all_have_started_again(string keys, string problem) => World.Each(10, async world =>
        {
            (Fleet fleet, int late, int[] others) = await LoseOne(world, keys, problem);
            await world.ShouldAllEndWithout($"node {late}", [.. others.Select(process => fleet.All[process])]);
            fleet.All[others[0]].Said.ShouldContain("to go on with all rows, start all members again with the same command");
            string partial = ResultOf(fleet.All[others[0]]);
            DistanceOf(partial, fleet.Optimum).ShouldBeGreaterThan(1e-3);

            StartAll(fleet);
            await world.ShouldAllEndWell(fleet.All);

            string whole = fleet.All.Select(ResultOf).Distinct().ShouldHaveSingleItem();
            ShouldBeNear(whole, fleet.Optimum);
            File.ReadAllText(fleet.All[others[0]]["out/earlier/state.csv"]).ShouldBe(partial);
            world.Story.ShouldNotContain("anew");

            int gradients = fleet.GradientTimes.Count;
            StartAll(fleet);
            await world.ShouldAllEndWell(fleet.All);

            fleet.All.Select(ResultOf).ShouldAllBe(each => each == whole);
            fleet.GradientTimes.Count.ShouldBe(gradients);
        });

    [Theory, InlineData(Keys), InlineData(Fit), LongData(OfLatestModels)]
    public Task Fails_each_start_of_the_others_until_they_exclude_it(string keys) => World.Each(10, async world =>
        {
            (Fleet fleet, int late, int[] others) = await LoseOne(world, keys, Constants);
            await world.ShouldAllEndWithout($"node {late}", Others());
            Array.ForEach(others, fleet.StartAgain);
            await world.ShouldAllEndWithout($"node {late}", Others());
            Others()[0].Said.ShouldEndWith($"start the other members again with --set cluster.exclude={late}");
            (string partial, int gradients, double began) = (ResultOf(Others()[0]), fleet.GradientTimes.Count, world.Now);

            foreach (int process in others)
                fleet.StartWith(process, Excluding(keys, late));
            await world.ShouldAllEndWell(Others());

            Others().Select(ResultOf).ShouldAllBe(each => each == partial);
            fleet.GradientTimes.Count.ShouldBe(gradients);
            world.Now.ShouldBeLessThan(began + 15);

            Process[] Others() => [.. others.Select(process => fleet.All[process])];
        });

    [Theory, InlineData(Keys), InlineData(Fit), LongData(OfLatestModels)]
    public Task Is_not_awaited_if_it_is_excluded_from_the_start(string keys) => World.Each(10, async world =>
        {
            Fleet fleet = new(world, Excluding(keys, 3), processes: 4, κ: 10, isJob: true);

            fleet.All[3].Kill();

            await world.ShouldAllEndWell(fleet.All[..3]);
            ShouldBeNear(ResultOf(fleet.All[0]), fleet.OptimumOf([0, 1, 2]));
        });

    [Fact]
    public Task Stays_excluded_in_a_stored_result_if_an_order_has_excluded_it() => World.Each(10, async world =>
        {
            Fleet fleet = new(world, Keys.Replace("return: 5", "return: 600"), processes: 4, κ: 10, isJob: true);
            await fleet.Trains();
            fleet.All[3].Kill();
            await (await world.Visit("p0")).Order(OperatorCommand.Exclude([3]));
            await world.ShouldAllEndWell(fleet.All[..3]);

            Array.ForEach([0, 1, 2], fleet.StartAgain);

            await world.ShouldAllEndWell(fleet.All[..3]);
            fleet.All[0].Said.ShouldContain("this is a stored result");
        });

    [Theory, InlineData(Constants), InlineData("")]
    public Task Before_its_first_start_is_in_the_model_of_the_next(string problem) => World.Each(10, async world =>
        {
            Fleet fleet = new(world, Keys.Replace("wait-for", "wait-to-start: 20, wait-for"), 4, κ: 10, isJob: true, problem: problem);
            fleet.All[3].Kill();
            await world.ShouldAllEndWithout("node 3", fleet.All[..3]);

            StartAll(fleet);

            await world.ShouldAllEndWell(fleet.All);
            ShouldBeNear(ResultOf(fleet.All[3]), fleet.Optimum);
        });

    [Theory, InlineData(OnGraph), LongData(OfLatestModels)]
    public Task And_returns_near_the_end_gets_the_time_that_was_trained_without_it(string keys) => World.Each(10, async world =>
        {
            Fleet fleet = new(world, keys, processes: 4, κ: 10, isJob: true, problem: Constants);
            await world.Until(() => fleet.All[0].Time > 30);
            fleet.All[3].Kill();
            await world.Until(() => fleet.All[0].Time > 250);

            fleet.StartAgain(3);

            await world.ShouldAllEndWell(fleet.All);
            ShouldBeNear(ResultOf(fleet.All[0]), fleet.Optimum);
        });

    [Theory, InlineData(Constants), InlineData("")]
    public Task Does_not_make_a_member_with_other_inputs_take_the_old_result(string problem) => World.Each(10, async world =>
        {
            (Fleet fleet, _, int[] others) = await FinishWithoutOne(world, problem);
            int changed = others[world.Random.Next(3)];
            string old = ResultOf(fleet.All[changed]);
            fleet.MoveCentre(changed);

            StartAll(fleet);
            while (!fleet.All.All(process => process.Code == 0))
            {
                await world.Until(() => fleet.All.All(process => process.Code == 0) || fleet.All.Any(process => process.Code > 0));
                // Otherwise a finished member may hear first of one that has begun anew after it.
                await world.Run(10);
                foreach (int process in Enumerable.Range(0, 4).Where(process => fleet.All[process].Code > 0))
                {
                    fleet.All[process].Said.ShouldContain($"start the same command again, to train anew with p{changed}");
                    fleet.StartAgain(process);
                }
            }

            ShouldBeNear(fleet.All.Select(ResultOf).Distinct().ShouldHaveSingleItem(), fleet.OptimumOf([0, 1, 2, 3]));
            others.Select(process => File.ReadAllText(fleet.All[process]["out/earlier/state.csv"])).ShouldAllBe(kept => kept == old);
        });

    [Theory, InlineData(Constants), InlineData("")]
    public Task Does_not_hide_other_inputs_behind_a_later_stop(string problem) => World.Each(10, async world =>
        {
            (Fleet fleet, _, int[] others) = await FinishWithoutOne(world, problem);
            StartAll(fleet);
            await world.ShouldAllEndWell(fleet.All);
            fleet.MoveCentre(others[world.Random.Next(3)]);

            fleet.StartAllWith(Keys.Replace("1e-8", "1e-10"));
            await world.ShouldAllEndWell(fleet.All);

            fleet.All.ShouldAllBe(process => process.Said.Contains("anew"), world.Story);
            ShouldBeNear(fleet.All.Select(ResultOf).Distinct().ShouldHaveSingleItem(), fleet.OptimumOf([0, 1, 2, 3]));
        });

    private static async Task<(Fleet Fleet, int Late, int[] Others)> FinishWithoutOne(World world, string problem)
    {
        (Fleet fleet, int late, int[] others) = await LoseOne(world, Keys, problem);
        await world.ShouldAllEndWithout($"node {late}", [.. others.Select(process => fleet.All[process])]);

        ShouldBeNear(ResultOf(fleet.All[others[0]]), fleet.OptimumOf(others));
        return (fleet, late, others);
    }

    private static async Task<(Fleet Fleet, int Late, int[] Others)> LoseOne(World world, string keys, string problem)
    {
        Fleet fleet = new(world, keys, processes: 4, κ: 10, isJob: true, problem: problem);
        int late = world.Random.Next(4);
        world.CableOf = (_, _) => new(Delay: keys == Fit ? 0.05 : 0.001);
        await (keys == Keys ? fleet.Trains() : world.Until(() => fleet.All[late].Time > (keys == Fit ? 1 : 250)));

        fleet.All[late].Kill();
        return (fleet, late, [.. Enumerable.Range(0, 4).Except([late])]);
    }

    private static string Excluding(string keys, int node) => keys.Replace("cluster: {", $"cluster: {{ exclude: {node},");

    private static void StartAll(Fleet fleet) => Array.ForEach([0, 1, 2, 3], fleet.StartAgain);

    private static string ResultOf(Process process) => File.ReadAllText(process["out/state.csv"]);

    private static void ShouldBeNear(string result, double[] optimum) => DistanceOf(result, optimum).ShouldBeLessThan(1e-7);

    private static double DistanceOf(string result, double[] optimum)
    {
        string[] cells = result.TrimEnd().Split('\n')[^1].Split(',')[^optimum.Length..];
        return Fleet.Distance([.. cells.Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))], optimum);
    }
}
