using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests;

/// <summary>Whole processes of <c>gossip node</c> and <c>gossip cluster</c> under accidents. All seconds are simulated.</summary>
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

    [Theory, InlineData("term"), InlineData("freeze"), InlineData("hang")]
    public Task A_job_that_drifts_trains_on_if_only_its_error_ends_it(string accident) => World.Each(5, async world =>
        {
            const string Keys = """
                graph: ring:4
                method: { name: ad-psgd, step-size: 0.01 }
                stop: { error: 1e-3 }
                cluster: { min-time-scale: 0.02 }
                """;
            Fleet fleet = new(world, Keys, processes: 4, κ: 2, isJob: true);
            await fleet.Trains();
            double since = world.Now;

            Strike(world, fleet, victim: 3, accident, seconds: 25);
            await world.Run(24);

            fleet.LongestStall(since).ShouldBeLessThan(5);
            fleet.ErrorFrom(fleet.Optimum, [0, 1, 2]).ShouldBeGreaterThan(1e-2);
            await world.Run(2);
            await ShouldEndAtOptimum(world, fleet, error: 1e-3);
        });

    [Fact]
    public async Task A_job_that_would_drift_and_could_run_out_of_time_stands_still()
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

    [Theory, InlineData("kill"), InlineData("freeze"), InlineData("hang")]
    public Task Launched_processes_train_on_and_have_all_their_time_with_all_nodes(string accident) => World.Each(5, async world =>
        {
            string keys = Paced.Replace("error: 1e-8, time: 1e6", "time: 300.7, gradients: 1e9");
            Fleet fleet = new(world, keys, processes: 4, κ: 10, isLaunched: true);
            await fleet.Trains();
            await world.Run(8 * world.Random.NextDouble());
            (int victim, double since) = (world.Random.Next(4), world.Now);
            // The absence is longer than the whole run.
            Strike(world, fleet, victim, accident, seconds: 25);
            await world.Run(24);
            fleet.LongestStall(since).ShouldBeLessThan(5);
            ResultOf(fleet).ShouldBeNull();
            await world.Until(() => ResultOf(fleet) is not null, seconds: 100);
            MemberResult result = ResultOf(fleet)!;
            result.Last["time"].ShouldBe(300.7);
            result.LackingNodes.ShouldBeEmpty();
            (result.Last["gradients"] - result.Last["gradients_in_absences"]).ShouldBeInRange(1000, 1400);
            fleet.Error.ShouldBeLessThan(1e-12);
        });

    [Theory, InlineData("{ name: dadao, constants: tuned }", true), InlineData("{ name: ad-psgd, step-size: 0.01 }", false)]
    public async Task Launched_processes_train_or_wait_as_a_job_does_until_they_hear_that_a_node_is_lost(string method, bool trainsOn)
    {
        using World world = new();
        string keys = $"graph: ring:4\nmethod: {method}\nstop: {{ time: 1e6, error: 1e-300 }}\ncluster: {{ min-time-scale: 0.02 }}";
        Fleet fleet = new(world, keys, processes: 4, κ: 2, isLaunched: true);
        await fleet.Trains();
        Launcher launcher = await Launcher.Of(world);
        int[] others = [0, 1, 2];

        fleet.All[3].Kill();
        await launcher.Follow(seconds: 30);

        others.ShouldAllBe(node => fleet.IsTraining(node) == trainsOn, world.Story);
        launcher.Lost = [3];
        await launcher.Follow(seconds: 25);
        await world.Until(() => fleet.ErrorFrom(fleet.OptimumOf(others), others) < (trainsOn ? 1e-12 : 1e-3), seconds: 5);
    }

    [Fact]
    public async Task A_launcher_gives_up_on_a_gradient_that_outlasts_its_timeout_and_the_wait_for_its_node()
    {
        const string Keys = Ring + "cluster: { min-time-scale: 0.05, wait-for-return: 10 }";
        using World world = new();
        Fleet fleet = new(world, Keys, processes: 4, isLaunched: true, problem: "timeout: 20");
        Experiment experiment = Experiment.Parse("problem: { loss: process, command: given, timeout: 20 }\n" + Keys, "fleet.yaml");
        await fleet.Trains();
        Launcher launcher = await Launcher.Of(world);

        fleet.Hang(node: 2, seconds: 1e6);

        await launcher.Follow(seconds: 29);
        launcher.NeverReturning(experiment).ShouldBeEmpty();
        await launcher.Follow(seconds: 8);
        launcher.NeverReturning(experiment).ShouldBe([2], world.Story);
    }

    [Theory, InlineData("kill", 1.5), InlineData("freeze", 5)]
    public Task Learners_go_on_within_seconds_and_agree_again_after_the_return(string accident, double stall) =>
        World.Each(5, async world =>
        {
            // The nodes' means lie 0.4 from the mean of all, and that of any three lies 0.13 from it.
            const string Keys = """
                problem: { stream: { kind: iid, sigma: 0.1, heterogeneity: 1 } }
                graph: ring:4
                edge-rates: { kind: uniform, total: 10 }
                method: { name: sea-omd, schedule: asynchronous, mixing: gradient-tracking }
                stop: { rounds: 100000 }
                cluster: { min-time-scale: 0.05 }
                """;
            List<double> rounds = [];
            world.WorkSeconds = _ =>
            {
                rounds.Add(world.Now);
                return 1e-4;
            };
            Experiment experiment = Experiment.Parse(Paper.Of(Keys), "learners.yaml");
            Process[] all = [.. Enumerable.Range(0, 4).Select(p => world.Node(experiment, $"p{p}", $"{p}", checkpoint: "kept"))];
            await world.Until(() => rounds.Count > 200);
            (int victim, int before) = (1 + world.Random.Next(3), rounds.Count);

            if (accident == "kill")
                all[victim].Kill();
            else
                all[victim].Stop(15);
            await world.Run(14);

            double[] times = [.. rounds[(before - 1)..], world.Now];
            times.Zip(times.Skip(1), (one, next) => next - one).Max().ShouldBeLessThan(stall);
            if (accident == "kill")
                all[victim].StartAgain();
            await all[0].Tells($"node {victim} is back");
            await world.Until(() => Fleet.Distance(all[0].Model, [0.5, 0, 0, 0, 0]) < Math.Pow(0.03 / 0.5, 2));
        });

    /// <summary>A process says after 15 s that its seeds do not answer. One that is stopped just before is still saving its nodes then.</summary>
    [Fact]
    public async Task A_process_that_is_ending_does_not_say_that_it_retries()
    {
        using World world = new();
        using Lab lab = new();
        Process lone = world.Node(lab.Read(), "lone", "0", seed: "nobody");
        await world.Until(() => !world.Ports.IsEmpty);
        await world.Run(14.9);

        lone.Interrupt();
        await lone.Ends();

        lone.Said.ShouldNotContain("retrying");
    }

    /// <summary>A job that waited for its processes would need more than twice its quiet time.</summary>
    [LongFact]
    public async Task A_job_that_lacks_a_process_half_of_the_time_needs_at_most_half_as_long_again()
    {
        foreach (double κ in (double[])[300, 7500])
        {
            double ratio = await SecondsOfJob(κ, hasLosses: true) / await SecondsOfJob(κ, hasLosses: false);
            TestContext.Current.TestOutputHelper!.WriteLine($"L/μ = {κ}: {ratio:0.00} times the quiet time");
            ratio.ShouldBeLessThan(1.5);
        }
    }

    [LongFact]
    public async Task A_job_that_lacks_a_process_with_two_nodes_half_of_the_time_needs_at_most_half_as_long_again()
    {
        foreach (bool isUneven in (bool[])[false, true])
        {
            double ratio = await SecondsOfPairs(isUneven, hasLosses: true) / await SecondsOfPairs(isUneven, hasLosses: false);
            TestContext.Current.TestOutputHelper!.WriteLine($"uneven {isUneven}: {ratio:0.00} times the quiet time");
            ratio.ShouldBeLessThan(1.5);
        }
    }

    [Fact]
    public async Task A_job_with_a_machine_that_pauses_for_a_fifth_of_the_time_needs_little_more_than_waiting()
    {
        using World world = new();
        Fleet fleet = new(world, Ring.Replace("error: 1e-8, time: 1e6", "time: 200") + "cluster: { min-time-scale: 1 }", 4, isJob: true);
        await world.Until(() => fleet.GradientTimes.Count > 0);

        double seconds = await SecondsUnder(world, fleet, period: 20, turn => new(Mishap.Freeze, Victim: 3, Seconds: 4));

        TestContext.Current.TestOutputHelper!.WriteLine($"{seconds / 200:0.00} times the quiet time");
        seconds.ShouldBeLessThan(1.3 * 200);
    }

    private static async Task<double> SecondsOfPairs(bool isUneven, bool hasLosses)
    {
        using World world = new();
        string keys = Ring.Replace("ring:4", "exponential:8") + "cluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, each: 2, κ: 1e4, isJob: true, shape: new(isUneven));
        await fleet.Trains();
        return await SecondsToOptimum(world, fleet, hasLosses);
    }

    /// <summary>With losses, a process is killed after every 20 s, and started again 20 s later.</summary>
    private static async Task<double> SecondsToOptimum(World world, Fleet fleet, bool hasLosses)
    {
        double seconds = await SecondsUnder(world, fleet, period: 40, turn => hasLosses ? new(Mishap.Kill, turn % 4, Seconds: 20) : null);
        Fleet.Distance(fleet.Result!, fleet.Optimum).ShouldBeLessThan(1e-8);
        return seconds;
    }

    /// <summary>The seconds until a job's result, with an accident in the middle of each period.</summary>
    private static async Task<double> SecondsUnder(World world, Fleet fleet, int period, Func<int, Accident?> accident)
    {
        int second = 0;
        for (; fleet.Result is null; second++)
        {
            if (second % period == period / 2)
                accident(second / period)?.Strike(world, fleet);
            await world.Run(1);
        }
        return second;
    }

    private static async Task<double> SecondsOfJob(double κ, bool hasLosses)
    {
        using World world = new();
        Fleet fleet = new(world, Ring + "cluster: { min-time-scale: 0.25 }", processes: 4, κ: κ, isJob: true);
        await fleet.Trains();
        return await SecondsToOptimum(world, fleet, hasLosses);
    }

    private static async Task ShouldEndAtOptimum(World world, Fleet fleet, double error = 1e-8)
    {
        await world.ShouldAllEndWell(fleet.All);
        string model = fleet.All.Select(process => File.ReadAllText(process["out/state.csv"])).Distinct().ShouldHaveSingleItem();
        string[] cells = model.TrimEnd().Split('\n')[^1].Split(',')[^fleet.Optimum.Length..];
        Fleet.Distance([.. cells.Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))], fleet.Optimum).ShouldBeLessThan(error);
    }

    private static void Strike(World world, Fleet fleet, int victim, string accident, double seconds) =>
        new Accident(Enum.Parse<Mishap>(accident, ignoreCase: true), victim, seconds).Strike(world, fleet);

    private static MemberResult? ResultOf(Fleet fleet) =>
        fleet
            .All.SelectMany(process => Directory.GetFiles(process["."], MemberRequest.ResultFile, SearchOption.AllDirectories))
            .Select(file => MemberResult.Parse(File.ReadAllBytes(file)))
            .FirstOrDefault();

    /// <summary>Asks four processes, and tells them of the lost nodes, as <c>gossip cluster</c> does.</summary>
    private sealed class Launcher(World world, ClusterClient client)
    {
        private ProcessReport[] _reports = [];

        public int[] Lost
        {
            set => client.Lost = value;
        }

        public static async Task<Launcher> Of(World world) =>
            new(world, (await world.Await(ClusterDiscovery.Find(world.Command("p0"), TimeSpan.FromSeconds(30), default)))!.Value.Client);

        public int[] NeverReturning(Experiment experiment) =>
            AbsenceRules.NeverReturning(experiment, _reports, client.Platform.GetUtcNow());

        public async Task Follow(double seconds)
        {
            for (double until = world.Now + seconds; world.Now < until; await world.Run(0.2))
            {
                IEnumerable<Task<ProcessReport?>> asked = Enumerable
                    .Range(0, 4)
                    .Select(p => client.Ask(world.AddressOf($"p{p}"), false, TimeSpan.FromSeconds(0.1)));
                _reports = [.. (await world.Await(Task.WhenAll(asked))).OfType<ProcessReport>()];
            }
        }
    }
}
