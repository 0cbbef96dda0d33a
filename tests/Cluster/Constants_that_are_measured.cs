using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Simulated;
using Gossip.Nodes.Virtual;
using Gossip.Topology;

namespace Gossip.Cluster.Tests;

/// <summary>DADAO's adaptive constants on objectives whose optimum is known by construction. All seconds are simulated.</summary>
public sealed class Constants_that_are_measured
{
    private const double Goal = 1e-9;

    /// <summary>The goal is an estimate, which may miss a flat direction by some factor.</summary>
    private const double Tolerated = 100 * Goal;

    private static readonly string[] s_graphs = ["ring:4", "ring:7", "star:5", "barbell:6"];

    [Fact]
    public void Reach_their_goal_in_a_simulation_and_never_end_worse_than_they_began()
    {
        foreach (ulong seed in World.Seeds(1000))
        {
            Random random = new((int)Core.CounterStream.Mix(seed));
            TimeVaryingGraph schedule = TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse(s_graphs[random.Next(4)], seed)));
            DrawnObjectives drawn = new(random, schedule.Nodes, largestCondition: 1e6);
            RunDefinition definition = new()
            {
                Method = new Dadao { Constants = DadaoConstantSet.Adaptive }.Build(new Unknown(schedule)),
                Objectives = drawn.Objectives,
                Schedule = schedule,
                Seed = seed,
                Machines = MachinesOf(random, schedule, seed),
            };
            using NodeStates state = NodeStates.Start(definition.Method, definition.Objectives);
            using SequentialRuntime run = new(definition, state);
            string what = $"GOSSIP_SEED={seed}: {drawn}, {definition.Machines}";

            run.Advance(20 * random.NextDouble());
            run.Conclude();
            drawn.ShareLeft(state.Mean()).ShouldBeLessThan(1 + 1e-6, what);
            while (!(run.Stage!.Excess <= Goal))
            {
                run.Advance(Math.Floor(run.Time) + 1);
                run.Time.ShouldBeLessThan(2000 + 100 * Math.Sqrt(drawn.Condition), $"{what}, {drawn.ShareLeft(state.Mean())}, {run.Stage}");
                if (run.Stage.Start == run.Time)
                    drawn.ShareLeft(state.Mean()).ShouldBeLessThan(1 + 1e-6, $"{what}, {run.Stage}");
            }

            drawn.ShareLeft(state.Mean()).ShouldBeLessThan(Tolerated, what);
        }
    }

    [Fact]
    public Task Reach_it_in_a_job_whose_machines_have_accidents() => World.Each(100, async world =>
        {
            Random random = world.RandomFor("job");
            string graph = s_graphs[random.Next(4)];
            int nodes = GraphSpec.Parse(graph, 1).Nodes;
            DrawnObjectives drawn = new(random, nodes, largestCondition: 1e4);
            double[] seconds = [.. Enumerable.Range(0, nodes).Select(_ => random.Next(3) == 0 ? 0.05 : 0.01)];
            world.WorkSeconds = node => seconds[node];
            string further = ((string[])["", "", "exchange: { bits: 4 }"])[random.Next(3)];
            Experiment experiment = Experiment.Parse(
                $$"""
                problem: { loss: process, command: given }
                graph: {{graph}}
                method: { name: dadao, constants: adaptive }
                stop: { excess-loss: {{Goal}}, time: 1e5 }
                cluster: { min-time-scale: 0.02 }
                {{further}}
                """,
                "job.yaml"
            );
            string seeds = string.Join(',', Enumerable.Range(0, 4).Select(p => world.AddressOf($"p{p}")));
            Process[] all = [.. Enumerable.Range(0, nodes).Select(Start)];
            world.Note("test", $"{drawn}, {graph}, {further}");

            for (int accident = 0; accident < 3; accident++)
            {
                await world.Run(1 + 8 * random.NextDouble());
                int victim = random.Next(nodes);
                if (Array.Exists(all, process => File.Exists(process["out/summary.json"])))
                    break;
                all[victim].Kill();
                await world.Run(10 * random.NextDouble());
                all[victim] = all[victim].StartAgain();
            }
            await world.Until(() => Array.Exists(all, process => File.Exists(process["out/summary.json"])), seconds: 1500);

            Process done = all.First(process => File.Exists(process["out/summary.json"]));
            File.ReadAllText(done["out/summary.json"]).ShouldContain("reached stop.excess-loss");
            double[] model = Reference.Numbers(File.ReadAllLines(done["out/state.csv"])[^1].Split(',', 4)[3]);
            drawn.ShareLeft(model).ShouldBeLessThan(Tolerated);

            Process Start(int p) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = $"p{p}",
                        Nodes = [p],
                        Objectives = [drawn.Objectives[p]],
                        Seeds = seeds,
                        Folder = "out",
                    }
                );
        });

    /// <summary>Gradients that take time beside a straggler, or nodes that are away at times, or neither.</summary>
    private static Machines? MachinesOf(Random random, TimeVaryingGraph schedule, ulong seed)
    {
        Machines alike = new()
        {
            Speeds = [.. Enumerable.Repeat(1.0, schedule.Nodes)],
            Latency = [.. new double[schedule.Union.Edges.Length]],
            Bears = UnevenTolerance.Tuned,
            Seed = seed,
        };
        return random.Next(3) switch
        {
            0 => alike with { TimesGradients = true, Speeds = [0.2, .. alike.Speeds.Skip(1)] },
            1 => alike with { AwayShare = 0.3 * random.NextDouble(), AwayFor = 2 },
            _ => null,
        };
    }

    private sealed class Unknown(TimeVaryingGraph schedule) : Methods.IGossipFacts
    {
        public double Mu => throw new NotSupportedException();

        public double L => throw new NotSupportedException();

        public double Chi1 => schedule.Chi1;

        public double Chi2 => schedule.Chi2;

        public LaplacianRange Range => throw new NotSupportedException();

        public double Step(double share) => throw new NotSupportedException();

        public double Accelerated(double tolerance) => throw new NotSupportedException();
    }
}
