using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

/// <summary>A member of a pool reads only the rows of nodes that are new to it, and needs room for only those of its own nodes.</summary>
public sealed class Nodes_that_stay_in_a_pool
{
    private const string OneFile = "problem.data=rows/site-0.csv";

    [Theory]
    [InlineData("dadao", false)]
    [InlineData("lbfgs", true)]
    [InlineData("dadao", true)]
    [InlineData("newton", false)]
    [InlineData("async-fedavg", false)]
    [InlineData("newton", false, false)]
    [InlineData("newton", true, false)]
    public Task Are_not_read_again_and_give_the_result_of_a_quiet_run(string method, bool isOneFile, bool isScaled = true) =>
        World.With(1, async world =>
        {
            world.CableOf = (_, _) => new(Delay: method is "newton" or "lbfgs" ? 0.1 : 1e-3);
            PoolJob job = new(world, nodes: 4, method);
            job.Changes = [.. job.Changes, "problem.test=0.2", .. isOneFile ? [OneFile] : (string[])[]];
            job.Changes = [.. job.Changes, .. isScaled ? [] : (string[])["problem.standardise=false"]];
            job.Start(own => own with { Seeds = $"{world.AddressOf("p5")}" }, 5);
            await world.ShouldAllEndWell(job[5]);
            await Share(job);

            Blank(world, site: 0);
            Blank(world, site: 1);
            job[1].Interrupt();

            await world.ShouldAllEndWell(job[0]);
            job[0].Said.ShouldContain("pool: p0 has nodes 0-3");
            foreach (string measure in (string[])["loss", "test_loss"])
                Measure(job[0], measure).ShouldBe(Measure(job[5], measure), tolerance: 1e-3, measure);
        });

    [Fact]
    public Task Are_refused_at_the_next_move_if_their_file_has_changed() => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4);
            await Share(job);

            File.AppendAllLines(FileOf(world, site: 0), ["1,1,1,1"]);
            job[1].Interrupt();

            (await job[0].Ends()).ShouldBe(2);
            job[0].Said.ShouldContain("site-0.csv");
        });

    [Theory]
    [InlineData("dadao")]
    [InlineData("async-fedavg")]
    [InlineData("lbfgs")]
    public Task Need_not_all_fit_into_a_late_machine_that_takes_the_result_of_a_lone_member(string method) => World.With(1, async world =>
        {
            PoolJob job = new(world, nodes: 4, method, gradientSeconds: 0.02) { IsShared = true };
            job.Start(0);
            await world.ShouldAllEndWell(job[0]);
            int gradients = job.GradientTimes.Count;

            job.Start(own => own with { MostNodes = 1 }, 1);

            await world.ShouldAllEndWell(job[1]);
            job[1].Said.ShouldContain("this is a stored result");
            job.GradientTimes.Count.ShouldBe(gradients);
        });

    [Fact]
    public Task Are_compared_a_few_at_a_time_with_those_of_a_lone_member() => World.With(1, async world =>
        {
            world.WorkSeconds = _ => 0.02;
            DrawnRows rows = new(world.RandomFor("rows"), sites: 4, decades: 1);
            Experiment experiment = Experiment.Parse(
                Paper.Of(
                    "{ problem: { data: given, loss: least-squares, l2: 0.1, standardise: true, bias: true, whiten: true }, graph: ring:4, "
                        + "method: { name: dadao, constants: adaptive }, stop: { time: 50 } }"
                ),
                "given.yaml"
            );
            List<int> asked = [];
            await world.ShouldAllEndWell(Start("p0", most: 4));
            asked.Clear();

            Process late = Start("p1", most: 1);

            await world.ShouldAllEndWell(late);
            late.Said.ShouldContain("this is a stored result: the run has finished before, with the same inputs");
            asked.ShouldBe([1, 2, 3, 0]);

            GivenRows RowsOf(int node)
            {
                asked.Add(node);
                return new([.. rows.Of(node).Select(row => row[..^1])], [.. rows.Of(node).Select(row => row[^1])]);
            }

            Process Start(string name, int most) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = name,
                        AnyNodes = true,
                        MostNodes = most,
                        RowsOf = RowsOf,
                        Folder = Path.Combine(world.Folder, "shared"),
                    }
                );
        });

    [Fact]
    public Task Of_a_lone_learner_leave_their_result_to_a_late_machine() => World.With(1, async world =>
        {
            new DrawnRows(world.RandomFor("rows"), sites: 3, decades: 1).Write(Path.Combine(world.Folder, "rows"));
            Experiment experiment = Experiment.Parse(
                Paper.Of(
                    "{ problem: { stream: { file: rows, loss: least-squares, order: random }, target: y, standardise: true, bias: true }, "
                        + "graph: ring:3, method: { name: sea-omd, schedule: asynchronous }, stop: { rounds: 20 } }"
                ),
                Path.Combine(world.Folder, "learn.yaml")
            );
            GossipNodeOptions options = new() { AnyNodes = true, Folder = Path.Combine(world.Folder, "shared") };
            await world.ShouldAllEndWell(world.Start(experiment, options with { Name = "p0" }));

            Process late = world.Start(experiment, options with { Name = "p1", MostNodes = 1 });

            await world.ShouldAllEndWell(late);
            late.Said.ShouldContain("this is a stored result");
        });

    private static string FileOf(World world, int site) => Path.Combine(world.Folder, "rows", $"site-{site}.csv");

    private static double Measure(Process process, string name) =>
        (double)JsonNode.Parse(File.ReadAllText(process["out/summary.json"]))![name]!;

    /// <summary>Starts two machines, of which the second takes the nodes 2 and 3.</summary>
    private static async Task Share(PoolJob job)
    {
        job.Start(0, 1);
        await job[0].Tells("pool: p0 has nodes 0-1; p1 has nodes 2-3");
        await job[0].Measures();
    }

    /// <summary>Makes a file unreadable. Its length and its date stay, so a process that does not open it again notices nothing.</summary>
    private static void Blank(World world, int site)
    {
        FileInfo file = new(FileOf(world, site));
        DateTime written = file.LastWriteTimeUtc;
        File.WriteAllText(file.FullName, new string(' ', (int)file.Length));
        file.LastWriteTimeUtc = written;
    }
}
