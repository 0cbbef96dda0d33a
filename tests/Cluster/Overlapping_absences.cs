using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Jobs with the file of <c>gossip new</c>, whose machines are away at the same time, some for longer than the others wait.
/// Each result must be the optimum of exactly the nodes that it claims. All seconds are simulated.
/// </summary>
public sealed class Overlapping_absences
{
    /// <summary>A hundred times the file's goal. Without the rows of one site, the fraction is above 1e-4.</summary>
    private const double Tolerated = 1e-7;

    [Fact]
    public Task Lose_no_node_that_is_away_while_another_is_given_up() => World.With(1, async world =>
        {
            Job job = await Job.Start(world, new(1), sites: 5, waitForReturn: 20);

            int[] lacking = await job.Play([(1, new(Mishap.Kill, 1, double.PositiveInfinity)), (19, new(Mishap.Kill, 3, 18))]);

            lacking.ShouldBe([1]);
        });

    /// <summary>The nodes have met, but the members have not: they must not wait for a first arrival once the register gives up.</summary>
    [Fact]
    public Task Give_up_a_node_that_is_lost_before_the_first_roll_call() => World.Each(20, async world =>
        {
            world.CableOf = (_, _) => new(Delay: 0.05);
            Fleet fleet = new(world, "graph: ring:4\nmethod: dadao\nstop: { time: 20 }\ncluster: { wait-for-return: 8 }", 4, isJob: true);
            await fleet.All[0].Tells("membership: 4 of 4");

            fleet.All[3].Kill();

            await fleet.Ends(seconds: 60);
        });

    [Fact]
    public async Task Leave_the_optimum_of_the_nodes_that_the_result_claims()
    {
        foreach (ulong seed in World.Seeds(Drawn_accidents.Count))
            await World.With(seed, async world =>
            {
                Random random = world.RandomFor("schedule");
                int sites = random.Next(4, 6);
                double wait = 8 + 8 * random.NextDouble();
                Job job = await Job.Start(world, random, sites, wait);
                int[] victims = [.. Enumerable.Range(0, sites).OrderBy(_ => random.Next())];
                double first = 3 * random.NextDouble();
                Accident longest =
                    random.Next(3) > 0 ? new(Mishap.Kill, victims[0], double.PositiveInfinity) : Drawn(victims[0], wait + 30);
                // The second accident comes at about the time at which the first victim is given up, and a third one at any time.
                (double, Accident) second = (first + wait - 6 * random.NextDouble(), Drawn(victims[1], wait + 8));
                (double, Accident) third = ((first + wait + 10) * random.NextDouble(), Drawn(victims[2], wait + 8));

                await job.Play(random.Next(2) == 0 ? [(first, longest), second] : [(first, longest), second, third]);

                Accident Drawn(int victim, double most) =>
                    new(random.GetItems(Enum.GetValues<Mishap>(), 1)[0], victim, 2 + most * random.NextDouble());
            });
    }

    private sealed class Job(World world, DrawnRows rows, Process[] all, double l2)
    {
        private const double GradientSeconds = 0.01;

        private readonly Dictionary<int, double> _hanging = [];

        private Process? Done => Array.Find(all, process => File.Exists(process["out/summary.json"]));

        /// <summary>Starts a process for each site, and lets time pass until they train.</summary>
        public static async Task<Job> Start(World world, Random random, int sites, double waitForReturn)
        {
            DrawnRows rows = new(random, sites, decades: 2);
            rows.Write(Path.Combine(world.Folder, "rows"));
            string path = Path.Combine(world.Folder, "job.yaml");
            FirstExperiment first = new("rows", "y", $"{random.GetItems(["ring", "complete", "path"], 1)[0]}:{sites}", 20_000)
            {
                Method = "dadao",
                Changes = ["problem.test=null"],
            };
            string pace = FormattableString.Invariant($"cluster: {{ min-time-scale: 0.08, wait-for-return: {waitForReturn} }}");
            Experiment experiment = Experiment.Parse($"{first.Text(path, new())}\n{pace}", path);
            string seeds = string.Join(',', rows.Sites.Select(site => world.AddressOf($"p{site}")));
            Process[] all = [.. rows.Sites.Select(StartAt)];
            Job job = new(world, rows, all, l2: 1.0 / rows.Sites.Sum(site => rows.Of(site).Length));
            world.WorkSeconds = node => job._hanging.Remove(node, out double seconds) ? seconds : GradientSeconds;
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

        /// <summary>Plays accidents, each after so many seconds, and checks the result. Returns the nodes that it lacks.</summary>
        public async Task<int[]> Play(IEnumerable<(double After, Accident Accident)> accidents)
        {
            Queue<(double After, Accident Accident)> coming = new(accidents.OrderBy(each => each.After));
            for (double began = world.Now; Done is null; await world.Run(0.25))
            {
                (world.Now - began).ShouldBeLessThan(600, "the job has no result");
                while (coming.TryPeek(out (double After, Accident Accident) next) && world.Now >= began + next.After)
                {
                    Accident accident = coming.Dequeue().Accident;
                    accident.Strike(world, all, hang: () => _hanging[accident.Victim] = accident.Seconds);
                }
            }

            JsonNode summary = JsonNode.Parse(File.ReadAllText(Done["out/summary.json"]))!;
            string[] names = [.. summary["lacks_data_of"]!.AsArray().Select(name => (string)name!)];
            int[] lacking = [.. rows.Sites.Where(site => names.Contains($"node {site}"))];
            double[] penalties = [.. rows.Deviations().Select(deviation => l2 * deviation * deviation)];
            ((string)summary["outcome"]!).ShouldContain("reached stop.excess-loss");
            lacking.Length.ShouldBe(names.Length);
            rows.FractionLeft(DrawnRows.ModelIn(Done["out"]), rows.Sites.Except(lacking), penalties).ShouldBeLessThan(Tolerated);
            return lacking;
        }
    }
}
