using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Whole processes of <c>gossip node</c> under accidents. All seconds are simulated.</summary>
public sealed class No_machine_stops_the_run
{
    private const string Ring = """
        graph: ring:4
        method: { name: dadao, constants: tuned }
        stop: { error: 1e-8, time: 1e6 }

        """;

    private const string Paced = Ring + "cluster: { min-time-scale: 0.05 }";

    [Theory]
    [InlineData("kill", 1.5, "is away")]
    [InlineData("term", 1.5, "is away")]
    [InlineData("freeze", 5, "is away: its process is silent")]
    [InlineData("hang", 5, "is away: its gradient hangs")]
    public Task The_others_go_on_within_seconds_and_all_reach_the_pooled_optimum(string accident, double stall, string news) =>
        World.Each(10, async world =>
        {
            Fleet fleet = new(world, Paced, processes: 4, κ: 100);
            await fleet.Trains();
            (int victim, double since) = (world.Random.Next(4), world.Now);

            Strike(world, fleet, victim, accident, seconds: 15);
            await world.Run(14);

            fleet.LongestStall(since).ShouldBeLessThan(stall);
            fleet.IsTraining(victim).ShouldBeFalse();
            world.Story.ShouldContain($"node {victim} {news}");
            await world.Until(() => fleet.Error < 1e-8, seconds: 100);
            world.Story.ShouldContain($"node {victim} is back");
        });

    [Theory, InlineData(0, 1), InlineData(2, 3)]
    public async Task Any_two_of_four_go_on_alone(int one, int other)
    {
        using World world = new();
        Fleet fleet = new(world, Paced, processes: 4);
        await fleet.Trains();
        double since = world.Now;

        fleet.All[one].Kill();
        fleet.All[other].Kill();
        await world.Run(40);

        Enumerable.Range(0, 4).Where(fleet.IsTraining).ShouldBe(Enumerable.Range(0, 4).Except([one, other]), world.Story);
        fleet.LongestStall(since).ShouldBeLessThan(5, world.Story);
    }

    [Fact]
    public async Task The_status_says_who_is_away_until_the_node_is_given_up_and_the_others_find_their_own_optimum()
    {
        using World world = new();
        Fleet fleet = new(world, Ring + "cluster: { min-time-scale: 0.02, wait-for-return: 10 }", processes: 4, κ: 30);
        await fleet.Trains();
        await world.Until(() => fleet.Error < 1e-12);
        int[] others = [0, 1, 2];

        fleet.All[3].Kill();
        await world.Run(5);

        Visitor visitor = await world.Visit("p0");
        (await visitor.Status()).Problems.ShouldContain(line => line.StartsWith("p0: node 3 has been away since 00:00:"));
        fleet.ErrorFrom(fleet.Optimum, others).ShouldBeLessThan(1e-9);
        await fleet.All[0].Tells("node 3 is given up");
        await world.Until(() => fleet.ErrorFrom(fleet.OptimumOf(others), others) < 1e-12);
    }

    [Fact]
    public async Task A_node_that_flaps_is_let_back_less_and_less_often()
    {
        using World world = new();
        Fleet fleet = new(world, Paced, processes: 4, κ: 1e5);
        await fleet.Trains();
        List<double> absences = [];

        while (absences.Count < 4)
        {
            double since = world.Now;
            fleet.All[3].Stop(4.2);
            await world.Until(() => Regex.Count(fleet.All[0].Said, "node 3 is back") > absences.Count);
            absences.Add(world.Now - since);
            await world.Run(2);
        }

        absences.ShouldBeInOrder(SortDirection.Ascending, world.Story);
        absences[^1].ShouldBeGreaterThan(absences[0] + 7);
    }

    [Fact]
    public Task A_job_trains_while_a_process_is_replaced_and_ends_with_the_pooled_optimum() => World.Each(10, async world =>
        {
            Fleet fleet = new(world, Paced, processes: 4, κ: 100, isJob: true);
            await fleet.Trains();
            (int victim, double since) = (world.Random.Next(4), world.Now);

            Strike(world, fleet, victim, "term", seconds: 20);
            await world.Run(21);

            fleet.LongestStall(since).ShouldBeLessThan(1.5);
            await ShouldEndAtOptimum(world, fleet);
        });

    [Theory, InlineData("term"), InlineData("freeze"), InlineData("hang")]
    public Task A_job_takes_the_gradients_of_its_goal_with_all_nodes_and_counts_none_twice(string accident) => World.Each(5, async world =>
        {
            Fleet fleet = new(world, Paced.Replace("error: 1e-8, time: 1e6", "gradients: 1500"), processes: 4, κ: 1e4, isJob: true);
            await fleet.Trains();
            double since = world.Now;

            Strike(world, fleet, victim: 3, accident, seconds: 30);
            await world.ShouldAllEndWell(fleet.All[..3]);

            fleet.GradientTimes.Count(time => time > since + 5 && time < since + 30).ShouldBeGreaterThan(1000);
            fleet.GradientTimes.Count(time => time < since + 5 || time > since + 30).ShouldBeGreaterThan(1450);
        });

    [Fact]
    public async Task A_job_that_would_drift_without_a_node_stands_still()
    {
        using World world = new();
        Fleet fleet = new(world, Paced.Replace("{ name: dadao, constants: tuned }", "ad-psgd"), processes: 4, isJob: true);
        await fleet.Trains();

        fleet.All[3].Kill();
        await world.Run(40);

        fleet.LongestStall(since: world.Now - 20).ShouldBe(20, 1e-6);
    }

    [Theory, InlineData(4, 1), InlineData(2, 2)]
    public Task A_job_ends_with_one_result_whatever_accidents_come_at_once(int processes, int each) => World.Each(30, async world =>
        {
            Fleet fleet = new(world, Paced, processes, each, κ: 1000, isJob: true);
            await fleet.Trains();
            string[] accidents = ["kill", "term", "freeze", "hang", "cut", "isolate"];
            double[] freeAt = new double[processes];

            for (int count = 0; count < 5; count++)
            {
                (int victim, double seconds) = (world.Random.Next(processes), 2 + 14 * world.Random.NextDouble());
                if (world.Now >= freeAt[victim])
                {
                    Strike(world, fleet, victim, accidents[world.Random.Next(accidents.Length)], seconds);
                    freeAt[victim] = world.Now + seconds + 1;
                }
                await world.Run((world.Random.Next(2) == 0 ? 1 : 8) * world.Random.NextDouble());
            }
            await world.Run(17);

            await ShouldEndAtOptimum(world, fleet);
        });

    /// <summary>A job that waited for its processes would need more than twice its quiet time.</summary>
    [LongFact]
    public async Task A_job_that_lacks_a_process_half_of_the_time_needs_about_half_as_long_again()
    {
        foreach (double κ in (double[])[300, 7500])
        {
            double ratio = await SecondsOfJob(κ, hasLosses: true) / await SecondsOfJob(κ, hasLosses: false);
            TestContext.Current.TestOutputHelper!.WriteLine($"L/μ = {κ}: {ratio:0.00} times the quiet time");
            ratio.ShouldBeLessThan(1.7);
        }
    }

    /// <summary>With losses, a process is killed after every 20 s, and started again 20 s later.</summary>
    private static async Task<double> SecondsOfJob(double κ, bool hasLosses)
    {
        using World world = new();
        Fleet fleet = new(world, Ring + "cluster: { min-time-scale: 0.25 }", processes: 4, κ: κ, isJob: true);
        await fleet.Trains();
        int second = 0;
        for (; !fleet.All.Any(process => File.Exists(process["out/summary.json"])); second++)
        {
            if (hasLosses && second % 40 == 20)
                Strike(world, fleet, victim: second / 40 % 4, "kill", seconds: 20);
            await world.Run(1);
        }
        return second;
    }

    private static async Task ShouldEndAtOptimum(World world, Fleet fleet)
    {
        await world.ShouldAllEndWell(fleet.All);
        string model = fleet.All.Select(process => File.ReadAllText(process["out/state.csv"])).Distinct().ShouldHaveSingleItem();
        string[] cells = model.TrimEnd().Split('\n')[^1].Split(',')[^fleet.Optimum.Length..];
        Fleet.Distance([.. cells.Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))], fleet.Optimum).ShouldBeLessThan(1e-8);
    }

    /// <summary>Lets an accident happen to a process, and undoes it after so many seconds.</summary>
    private static void Strike(World world, Fleet fleet, int victim, string accident, double seconds)
    {
        Process process = fleet.All[victim];
        string next = fleet.All[(victim + 1) % fleet.All.Length].Name;
        world.Note(process.Name, $"({accident})");
        switch (accident)
        {
            case "kill" or "term":
                (accident == "kill" ? (Action)process.Kill : process.Interrupt)();
                world.Agenda.After(seconds, () =>
                {
                    process.Kill();
                    fleet.StartAgain(victim);
                });
                break;
            case "freeze":
                process.Stop(seconds);
                break;
            case "hang":
                fleet.Hang(fleet.NodesOf(victim).First(), seconds);
                break;
            default:
                (Func<string, string, bool> before, double end) = (world.Connects, world.Now + seconds);
                world.Connects = (a, b) => before(a, b) && (world.Now > end || !(IsCut(a, b) || IsCut(b, a)));
                break;
        }

        bool IsCut(string a, string b) => a == process.Name && (accident == "isolate" || b == next);
    }
}
