using System.Globalization;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Three members of a job have finished without the fourth. Members that are told μ and L need no common set-up.</summary>
public sealed class A_member_that_was_given_up
{
    private const string Keys = """
        graph: ring:4
        method: { name: dadao, constants: tuned }
        stop: { error: 1e-8, time: 1e6 }
        cluster: { min-time-scale: 0.05, wait-for-return: 5 }
        """;

    private const string Constants = "mu: 0.1, l: 1";

    [Theory, InlineData(Constants), InlineData("")]
    public Task Gets_the_result_from_a_finished_one_and_nobody_trains_again(string problem) => World.Each(10, async world =>
        {
            (Fleet fleet, int late, int[] others) = await FinishWithoutOne(world, problem);
            (string result, int gradients) = (ResultOf(fleet.All[others[0]]), fleet.GradientTimes.Count);
            int finished = others[world.Random.Next(3)];

            fleet.StartAgain(late);
            await fleet.All[late].Tells("may have finished without this one");
            fleet.StartAgain(finished);
            await world.ShouldAllEndWell(fleet.All);

            fleet.All[finished].Said.ShouldContain($"the result has not reached p{late}");
            fleet.All[late].Said.ShouldContain($"the model lacks the data of node {late}");

            // Now only two members know that all have the result.
            StartAll(fleet);
            await world.ShouldAllEndWell(fleet.All);

            fleet.All.Select(ResultOf).ShouldAllBe(each => each == result);
            fleet.GradientTimes.Count.ShouldBe(gradients);
            world.Story.ShouldNotContain("anew");
        });

    [Theory, InlineData(Constants), InlineData("")]
    public Task Gets_the_result_when_all_start_again_at_once(string problem) => World.Each(10, async world =>
        {
            (Fleet fleet, _, int[] others) = await FinishWithoutOne(world, problem);
            (string result, int gradients) = (ResultOf(fleet.All[others[0]]), fleet.GradientTimes.Count);

            StartAll(fleet);
            await world.ShouldAllEndWell(fleet.All);

            fleet.All.Select(ResultOf).ShouldAllBe(each => each == result);
            fleet.GradientTimes.Count.ShouldBe(gradients);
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
        Fleet fleet = new(world, Keys, processes: 4, κ: 10, isJob: true, problem: problem);
        int late = world.Random.Next(4);
        int[] others = [.. Enumerable.Range(0, 4).Except([late])];
        await fleet.Trains();

        fleet.All[late].Kill();
        await world.ShouldAllEndWell([.. others.Select(process => fleet.All[process])]);

        ShouldBeNear(ResultOf(fleet.All[others[0]]), fleet.OptimumOf(others));
        return (fleet, late, others);
    }

    private static void StartAll(Fleet fleet) => Array.ForEach([0, 1, 2, 3], fleet.StartAgain);

    private static string ResultOf(Process process) => File.ReadAllText(process["out/state.csv"]);

    private static void ShouldBeNear(string result, double[] optimum)
    {
        string[] cells = result.TrimEnd().Split('\n')[^1].Split(',')[^optimum.Length..];
        Fleet.Distance([.. cells.Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))], optimum).ShouldBeLessThan(1e-7);
    }
}
