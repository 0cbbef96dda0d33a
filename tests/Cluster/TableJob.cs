using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;

namespace Gossip.Cluster.Tests;

/// <summary>A job with the file of <c>gossip new</c>, in which each simulated machine has one table of <see cref="DrawnRows"/>.</summary>
internal sealed class TableJob(World world, DrawnRows rows, Process[] all, Experiment experiment)
{
    /// <summary>A hundred times the file's goal. Without the rows of one site, the fraction is above 1e-4.</summary>
    private const double Tolerated = 1e-7;

    private readonly Dictionary<int, double> _hanging = [];

    public static string[] Tuned { get; } = ["method.constants=tuned", "stop={ gradient-norm: 1.0e-6, time: 20000 }"];

    public static string[] Lbfgs { get; } = ["method={ name: lbfgs, tolerance: 1.0e-4 }", "stop=null", "problem.whiten=false"];

    public static string[] Newton { get; } = ["method=newton", "stop=null", "problem.whiten=false"];

    public Process[] All => all;

    public DrawnRows Rows => rows;

    /// <summary>The absences that go on during <see cref="Play"/>; null for none.</summary>
    public Turns? Turns { get; set; }

    /// <summary>A process that has written the result; null until one has.</summary>
    public Process? Done => Array.Find(all, process => File.Exists(process["out/summary.json"]));

    public JsonNode Summary => JsonNode.Parse(File.ReadAllText(Done!["out/summary.json"]))!;

    /// <summary>Starts a process for each site, and waits until they train. Without changes, DADAO has adaptive constants.</summary>
    public static async Task<TableJob> Start(World world, Random random, int sites, double waitForReturn, string[]? changes = null)
    {
        DrawnRows rows = new(random, sites, decades: 2);
        rows.Write(Path.Combine(world.Folder, "rows"));
        string path = Path.Combine(world.Folder, "job.yaml");
        FirstExperiment first = new("rows", "y", $"{random.GetItems(["ring", "complete", "path"], 1)[0]}:{sites}", 20_000)
        {
            Method = "dadao",
            Purpose = "predictions",
            Changes = [$"problem.l2={Key.Text(L2Of(rows))}"],
        };
        string pace = FormattableString.Invariant($"cluster: {{ min-time-scale: 0.08, wait-for-return: {waitForReturn} }}");
        File.WriteAllText(path, $"{first.Text(path, new())}\n{pace}");
        Experiment experiment = Experiment.Read(path, changes ?? []);
        string seeds = string.Join(',', rows.Sites.Select(site => world.AddressOf($"p{site}")));
        Process[] all = [.. rows.Sites.Select(StartAt)];
        TableJob job = new(world, rows, all, experiment);
        double usual = experiment.Profile.IsFit ? 0.5 : 0.01;
        world.ChargesPasses = true;
        world.WorkSeconds = node => job._hanging.Remove(node, out double seconds) ? seconds : usual;
        await world.Until(() => all[0].Time is not null);
        return job;

        Process StartAt(int site) =>
            world.Start(
                experiment,
                new()
                {
                    Name = $"p{site}",
                    Nodes = [site],
                    Seeds = seeds,
                    Folder = "out",
                }
            );
    }

    /// <summary>One over the number of all rows.</summary>
    public static double L2Of(DrawnRows rows) => 1.0 / rows.Sites.Sum(site => rows.Of(site).Length);

    /// <summary>Lets time pass, with the <see cref="Turns"/>, until something holds.</summary>
    public async Task Until(Func<bool> holds)
    {
        for (double began = world.Now; !holds(); await world.Run(0.25))
        {
            (world.Now - began).ShouldBeLessThan(Turns is null ? 600 : 1500, "the job has no result");
            Turns?.Follow();
        }
    }

    /// <summary>Plays accidents, each after so many seconds, and checks the result. Returns the nodes that it lacks.</summary>
    public async Task<int[]> Play(IEnumerable<(double After, Accident Accident)> accidents)
    {
        Queue<(double After, Accident Accident)> coming = new(accidents.OrderBy(each => each.After));
        double began = world.Now;
        await Until(HasEnded);

        string[] names = [.. ((Summary["fit"] ?? Summary)["lacks_data_of"]?.AsArray() ?? []).Select(name => (string)name!)];
        int[] lacking = [.. rows.Sites.Where(site => names.Any(name => name == $"node {site}" || name == $"site-{site}"))];
        double l2 = L2Of(rows);
        double[] penalties = [.. rows.Deviations().Select(deviation => l2 * deviation * deviation)];
        if (!experiment.Profile.IsFit)
            ((string)Summary["outcome"]!).ShouldContain(experiment.IsAdaptive ? "reached stop.excess-loss" : "reached stop.gradient-norm");
        lacking.Length.ShouldBe(names.Length);
        rows.FractionLeft(DrawnRows.ModelIn(Done!["out"]), rows.Sites.Except(lacking), penalties).ShouldBeLessThan(Tolerated);
        return lacking;

        bool HasEnded()
        {
            while (Done is null && coming.TryPeek(out (double After, Accident Accident) next) && world.Now >= began + next.After)
            {
                Accident accident = coming.Dequeue().Accident;
                accident.Strike(world, all, hang: () => _hanging[accident.Victim] = accident.Seconds);
            }
            return Done is not null;
        }
    }
}
