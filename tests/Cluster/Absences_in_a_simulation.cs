using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

/// <summary>The same drawn trace meets DADAO with adaptive constants in a simulation, and as accidents of whole processes.</summary>
public sealed class Absences_in_a_simulation
{
    private const int Nodes = 4;
    private const double UnitSeconds = 0.1;

    private static readonly string s_keys = $$"""
        problem: { data: '{{Repository.PathOf("examples/data/diabetes.csv")}}', loss: least-squares, l2: 0.01, standardise: true }
        graph: ring:{{Nodes}}
        method: { name: dadao, constants: auto }
        stop: { excess-loss: 1.0e-9, time: 20000 }

        """;

    /// <summary>Some node is away for more than half of the time. Single runs vary by a third, so their seconds are added up.</summary>
    [Fact]
    public async Task Cost_what_real_ones_do()
    {
        List<(double Quiet, double Simulated, double Real)> seconds = [];
        foreach (ulong seed in World.Seeds(40))
        {
            Random random = new((int)seed);
            (double Start, Accident Accident)[] trace =
            [
                .. from k in Enumerable.Range(0, 40)
                let kind = random.Next(2) == 0 ? Mishap.Kill : Mishap.Freeze
                select (60 * k + 5 + 10 * random.NextDouble(), new Accident(kind, random.Next(Nodes), 30 + 15 * random.NextDouble())),
            ];
            seconds.Add((SimulatedSeconds(seed, []), SimulatedSeconds(seed, trace), await RealSeconds(seed, trace)));
        }

        double simulated = seconds.Sum(each => each.Simulated);
        string all = $"quiet, simulated and real seconds: {string.Join(", ", seconds)}";
        TestContext.Current.TestOutputHelper!.WriteLine(all);
        simulated.ShouldBeGreaterThan(2 * seconds.Sum(each => each.Quiet), all);
        (seconds.Sum(each => each.Real) / simulated).ShouldBeInRange(1 / 1.5, 1.5, all);
    }

    private static double SimulatedSeconds(ulong seed, (double Start, Accident Accident)[] trace)
    {
        using Lab lab = new();
        IEnumerable<string> rows =
            from each in trace
            let end = each.Start + each.Accident.Seconds
            select FormattableString.Invariant($"{each.Accident.Victim},{each.Start / UnitSeconds},{end / UnitSeconds}");
        lab.Write("trace.csv", string.Join('\n', ["node,start,end", "0,0,0", .. rows]));
        Experiment experiment = Experiment.Parse(
            Paper.Of(s_keys + "nodes: { downtime: { file: trace.csv } }"),
            lab["run.yaml"],
            [$"seed={seed}"]
        );
        return UnitSeconds * Trainer.Run(experiment, stop: TestContext.Current.CancellationToken).Summary.SimulatedTime!.Value;
    }

    /// <summary>The seconds from the first step of a job to its result.</summary>
    private static async Task<double> RealSeconds(ulong seed, (double Start, Accident Accident)[] trace)
    {
        double seconds = double.NaN;
        await World.With(seed, async world =>
        {
            string pace = FormattableString.Invariant($"cluster: {{ time-scale: {UnitSeconds}, min-time-scale: {UnitSeconds} }}");
            Experiment experiment = Experiment.Parse(Paper.Of(s_keys + pace), Path.Combine(world.Folder, "job.yaml"));
            string seeds = string.Join(',', Enumerable.Range(0, Nodes).Select(node => world.AddressOf($"p{node}")));
            Process[] all = [.. Enumerable.Range(0, Nodes).Select(Start)];
            await world.Until(() => all[0].Time is not null);
            double began = world.Now;
            Queue<(double Start, Accident Accident)> coming = new(trace);

            for (; !Array.Exists(all, process => File.Exists(process["out/summary.json"])); await world.Run(0.25))
            {
                (world.Now - began).ShouldBeLessThan(2000, "the job has no result");
                if (coming.TryPeek(out (double Start, Accident) next) && world.Now >= began + next.Start)
                    coming.Dequeue().Accident.Strike(world, all, hang: () => { });
            }

            Process done = all.First(process => File.Exists(process["out/summary.json"]));
            File.ReadAllText(done["out/summary.json"]).ShouldContain("reached stop.excess-loss");
            seconds = world.Now - began;

            Process Start(int node) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = $"p{node}",
                        Nodes = [node],
                        Seeds = seeds,
                        Folder = "out",
                    }
                );
        });
        return seconds;
    }
}
