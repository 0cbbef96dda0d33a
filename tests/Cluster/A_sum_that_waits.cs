using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Cluster.Tests;

/// <summary>Jobs of five machines, of which one is always away. All seconds are simulated.</summary>
public sealed class A_sum_that_waits
{
    private const int Sites = 5;

    [Theory]
    [InlineData("dadao", Mishap.Freeze)]
    [LongData("dadao", Mishap.Kill)]
    [InlineData("lbfgs", Mishap.Freeze)]
    [InlineData("newton", Mishap.Kill)]
    public Task Ends_a_job_with_all_rows_and_absent_machines_get_the_result_later(string method, Mishap mishap) =>
        World.With(1, async world =>
        {
            TableJob job = await Start(world, KeysOf(method), mishap);

            (await job.Play([])).ShouldBeEmpty();

            job.Turns!.Absences.ShouldContain(each => each.Until > world.Now);
            await job.Until(() => Array.TrueForAll(job.All, process => File.Exists(process["out/summary.json"])));
            job.All.Select(process => string.Join(' ', DrawnRows.ModelIn(process["out"]))).Distinct().Count().ShouldBe(1);
            world.TimesOf("times slower").ShouldBeEmpty();
            // The next member to return must not wait for others that have left.
            await job.Until(() => Array.Exists(job.All, process => process.Code == 0));
            await world.Until(() => Array.TrueForAll(job.All, process => process.Code == 0), seconds: 60);
        });

    [Theory]
    [InlineData(0)]
    [LongData(2)]
    public Task Keeps_the_point_of_a_goal_if_a_machine_dies_before_the_result_is_agreed(int victim) => World.With(1, async world =>
        {
            world.CableOf = (_, _) => new(Delay: 0.1);
            TableJob job = await Start(world, TableJob.Tuned, Mishap.Freeze, spared: [0, 2]);
            await job.Until(() => job.All[victim].Said.Contains("the members agree on the result"));
            string[][] rows = [.. File.ReadLines(job.All[victim]["out/metrics.csv"]).Select(line => line.Split(','))];
            job.Done.ShouldBeNull();

            await job.Play([(0, new(Mishap.Kill, victim, 3))]);

            job.Summary["gradients"]!.ToString().ShouldBe(rows[^1][Array.IndexOf(rows[0], "gradients")]);
            foreach (var process in job.All)
                File.ReadAllLines(process["out/metrics.csv"]).ShouldBeUnique();
        });

    /// <summary>The first machine is the root of the sums, and alone takes the method's steps.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task Lets_a_fit_keep_its_memory_through_the_loss_of_any_machine(int victim)
    {
        (await Passes([(1.2, new(Mishap.Kill, victim, 3)), (9, new(Mishap.Kill, victim, 3))])).ShouldBe(await Passes([]));

        static async Task<double> Passes((double, Accident)[] accidents)
        {
            double passes = 0;
            await World.With(1, async world =>
            {
                TableJob job = await TableJob.Start(world, new(2), Sites, 600, [.. TableJob.Lbfgs, "method.tolerance=1.0e-9"]);
                world.WorkSeconds = _ => 1;
                await job.Play(accidents);
                world.TimesOf("(Kill").Count().ShouldBe(accidents.Length);
                passes = (double)job.Summary["time"]!;
            });
            return passes;
        }
    }

    [Theory]
    [InlineData("gradient-norm: 1.0e-9", "stop.gradient-norm")]
    [InlineData("test-loss: 1.0e-9", "stop.test-loss")]
    [InlineData("loss: 1.0e-9", null)]
    public Task Of_a_fit_names_a_goal_that_it_does_not_measure(string goal, string? named) => World.With(1, async world =>
        {
            TableJob job = await TableJob.Start(world, new(2), Sites, 600, [.. TableJob.Newton, $"stop={{ {goal} }}"]);

            await job.Play([]);

            string[] cautions = [.. job.Summary["fit"]!["cautions"]?.AsArray().Select(caution => (string)caution!) ?? []];
            cautions
                .Where(caution => caution.Contains("does not measure"))
                .ShouldBe(named is null ? [] : [$"this fit does not measure {named}, so its model may fall short of that"]);
        });

    /// <summary>A part of the old objective would stay in the total, and spoil the search along the line.</summary>
    [Fact]
    public Task Is_discarded_when_a_machine_returns_with_other_code() => World.With(1, async world =>
        {
            world.ChargesPasses = true;
            Fleet fleet = new(world, "graph: ring:5\nmethod: lbfgs\nstop: { gradient-norm: 1.0e-9 }", Sites, isJob: true)
            {
                GradientSeconds = _ => 1,
            };
            await world.Until(() => fleet.All[0].Time >= 5);
            new Accident(Mishap.Kill, 1, 30).Strike(world, fleet);
            await world.Run(10);

            new Accident(Mishap.Kill, 2, 5).Strike(world, fleet);
            Directory.Delete(fleet.All[2]["out"], recursive: true);
            fleet.MoveCentre(2);

            await fleet.Ends();
            Fleet.Distance(fleet.Result!, fleet.OptimumOf(Enumerable.Range(0, Sites))).ShouldBeLessThan(1e-8);
        });

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public Task Leaves_a_job_its_end_beside_a_member_without_a_folder(int victim) => World.With(1, async world =>
        {
            string keys = "graph: ring:5\nmethod: { name: dadao, constants: tuned }\nstop: { error: 1.0e-10 }";
            Fleet fleet = new(world, keys, Sites, isJob: true, folderless: 3) { GradientSeconds = _ => 0.05 };
            await world.Until(() => fleet.All[0].Time >= 5);

            new Accident(Mishap.Freeze, victim, 20).Strike(world, fleet);

            await world.Until(() => fleet.All[0].Code is not null);
            fleet.All[0].Code.ShouldBe(0);
            Fleet.Distance(fleet.Result!, fleet.Optimum).ShouldBeLessThan(1e-4);
        });

    [Theory]
    [LongData("", 2, 0)]
    [InlineData("", 6, 1)]
    [InlineData("stable-after: 10", 6, 0)]
    [InlineData("stable-after: 10", 20, 1)]
    public Task Lets_an_expelled_machine_rejoin_as_it_wakes(string key, double seconds, int rejoins) => World.With(1, async world =>
        {
            string keys = $"graph: ring:5\nmethod: {{ name: dadao, constants: tuned }}\nstop: {{ error: 1.0e-10 }}\ncluster: {{ {key} }}";
            Fleet fleet = new(world, keys, Sites, isJob: true) { GradientSeconds = _ => 0.2 };
            await world.Until(() => fleet.All[0].Time >= 5);

            new Accident(Mishap.Freeze, 3, seconds).Strike(world, fleet);

            await world.Run(seconds + 1);
            world.TimesOf("rejoining").Count().ShouldBe(rejoins);
            await fleet.Ends();
            world.TimesOf("rejoining").Count().ShouldBe(rejoins);
            Fleet.Distance(fleet.Result!, fleet.Optimum).ShouldBeLessThan(1e-4);
        });

    [Fact]
    public Task Goes_on_when_a_machine_returns_with_other_keys() => World.With(1, async world =>
        {
            string keys = "graph: ring:5\nmethod: { name: dadao, constants: tuned }\nstop: { error: 1.0e-10 }";
            Fleet fleet = new(world, keys, Sites, isJob: true) { GradientSeconds = _ => 0.2 };
            await world.Until(() => fleet.All[0].Time >= 5);
            fleet.All[3].Kill();
            await world.Run(30);

            Directory.Delete(fleet.All[3]["out"], recursive: true);
            Process stranger = fleet.StartWith(3, keys.Replace("ring", "path"));
            await world.Run(30);

            stranger.Code.ShouldBe(2);
            fleet.All.Where((_, p) => p != 3).ShouldAllBe(process => process.Code == null);
        });

    [Fact]
    public Task Ends_a_job_that_diverges() => World.With(1, async world =>
        {
            string[] keys = [.. TableJob.Tuned, "problem.whiten=false", "method={ name: ad-psgd, memory: true, step-size: 1.0e9 }"];
            TableJob job = await Start(world, keys, Mishap.Freeze, spared: [0]);

            await job.Until(() => job.All[0].Code is not null || job.All[0].Said.Contains("diverged"));

            job.All[0].Said.ShouldContain("diverged");
        });

    [Fact]
    public Task Takes_the_proximal_step_of_a_penalty_on_all_rows() => World.With(1, async world =>
        {
            string[] keys =
            [
                .. TableJob.Tuned,
                "problem.regulariser.l1=0.05",
                "problem.whiten=false",
                "method={ name: ad-psgd, memory: true }",
            ];
            double[] quiet = [];
            await World.With(2, async other =>
            {
                TableJob calm = await TableJob.Start(other, new(1), Sites, 600, keys);
                await calm.Until(() => calm.Done is not null);
                quiet = DrawnRows.ModelIn(calm.Done!["out"]);
            });
            TableJob job = await Start(world, keys, Mishap.Freeze);

            await job.Until(() => job.Done is not null);

            DrawnRows.ModelIn(job.Done!["out"]).Zip(quiet).ShouldAllBe(x => Math.Abs(x.First - x.Second) <= 1e-3 * Math.Abs(x.Second));
        });

    [Fact]
    public Task Ends_a_job_that_is_ordered_to_stop() => World.With(1, async world =>
        {
            TableJob job = await Start(world, ["method.constants=tuned", "stop={ time: 20000 }"], Mishap.Freeze, spared: [0]);
            await job.Until(() => world.Now > 40);

            await (await world.Visit("p0")).Order(OperatorCommand.Stop);

            await job.Until(() => job.Done is not null);
            ((string)job.Summary["outcome"]!).ShouldContain("stopped");
            job.Summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
        });

    [Theory]
    [InlineData("time: 60")]
    [LongData("gradients: 300")]
    public Task Does_not_end_a_job_by_its_time_or_a_count(string limit) => World.With(1, async world =>
        {
            TableJob job = await Start(world, ["method.constants=tuned", $"stop={{ {limit} }}"], Mishap.Freeze);

            await job.Until(() => world.Now > 90);

            job.Done.ShouldBeNull();
            job.Turns = null;
            await job.Until(() => job.Done is not null);
            job.Summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
        });

    [Fact]
    public Task Fails_a_job_when_the_wait_for_one_machine_is_over() => World.With(1, async world =>
        {
            TableJob job = await TableJob.Start(world, new(1), Sites, 40, TableJob.Lbfgs);
            job.Turns = TurnsOf(world, job, Mishap.Freeze, spared: [0, 4]);

            job.All[4].Kill();

            await job.Until(() => job.All[0].Said.Contains("going on without"));
            world.Now.ShouldBeLessThan(70);
            (await job.Play([])).ShouldBe([4]);
            await job.Until(() => job.All[0].Code is not null);
            job.All[0].Code.ShouldBe(1);
        });

    [Fact]
    public Task Fails_no_returning_machine_for_an_excluded_one() => World.With(1, async world =>
        {
            TableJob job = await TableJob.Start(world, new(1), Sites, 60, TableJob.Tuned);
            job.All[4].Kill();
            await (await world.Visit("p0")).Order(OperatorCommand.Exclude([4]));

            int[] lacking = await job.Play([(0.5, new(Mishap.Kill, 1, 10)), (1, new(Mishap.Kill, 2, 20))]);

            lacking.ShouldBe([4]);
            job.All.ShouldAllBe(process => process.Code != 1);
        });

    /// <summary>Each other machine is away every 40 s, so none of them lives through the whole wait.</summary>
    [Theory]
    [LongData("dadao", Mishap.Freeze)]
    [InlineData("lbfgs", Mishap.Kill)]
    public Task Gives_up_a_lost_machine_although_all_others_come_and_go(string method, Mishap mishap) => World.With(1, async world =>
        {
            TableJob job = await TableJob.Start(world, new(1), Sites, waitForReturn: 60, KeysOf(method));
            (double, Accident)[] turns = [.. Enumerable.Range(0, 60).Select(turn => (1.0 + 10 * turn, new Accident(mishap, turn % 4, 6)))];

            int[] lacking = await job.Play([(0.5, new(Mishap.Kill, 4, double.PositiveInfinity)), .. turns]);

            lacking.ShouldBe([4]);
            world.Now.ShouldBeInRange(60, 300);
        });

    [Fact]
    public Task Makes_a_job_of_adaptive_constants_name_the_methods_that_suit() => World.With(1, async world =>
        {
            TableJob job = await Start(world, [], Mishap.Freeze, spared: [0]);

            await job.Until(() => world.Now > 200);

            job.All[0].Said.Split('\n').Where(line => line.Contains("constants: tuned") && line.Contains("lbfgs")).ShouldHaveSingleItem();
        });

    /// <summary>Partial totals would reveal the numbers of a latecomer.</summary>
    [Theory]
    [InlineData("method: lbfgs", "Job", true)]
    [InlineData("method: lbfgs", "Invited", false)]
    [InlineData("method: dadao", "Invited", false)]
    [InlineData("method: lbfgs\nexchange: { secure: true }", "Job", false)]
    [InlineData(
        "method: { name: ad-psgd, step-size: 0.1 }\nprivacy: { epsilon: 1, delta: 1e-5, clip: 1 }\nstop: { time: 9 }",
        "Job",
        false
    )]
    public void Is_only_for_members_that_trust_each_other(string keys, string kind, bool waits)
    {
        string text = $"problem: {{ loss: logistic, data: tables, l2: 0.1 }}\ngraph: ring:4\nruntime: cluster\n{keys}";

        AbsenceRules.PolicyOf(Experiment.Parse(Paper.Of(text), "job.yaml"), Enum.Parse<ClusterKind>(kind)).SumsWait.ShouldBe(waits);
    }

    private static string[] KeysOf(string method) =>
        method switch
        {
            "dadao" => TableJob.Tuned,
            "lbfgs" => TableJob.Lbfgs,
            _ => TableJob.Newton,
        };

    private static async Task<TableJob> Start(World world, string[] keys, Mishap mishap, int[]? spared = null)
    {
        TableJob job = await TableJob.Start(world, new(1), Sites, waitForReturn: 600, keys);
        await world.Run(0.5);
        job.Turns = TurnsOf(world, job, mishap, spared ?? []);
        return job;
    }

    private static Turns TurnsOf(World world, TableJob job, Mishap mishap, int[] spared) =>
        new(world, job.All)
        {
            Away = 1,
            Mishaps = [mishap],
            Seconds = 12,
            Spared = spared,
        };
}
