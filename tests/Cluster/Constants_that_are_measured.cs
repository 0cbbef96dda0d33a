using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Simulated;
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
        foreach (ulong seed in World.Seeds(400))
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
                run.Time.ShouldBeLessThan(2000 + 300 * Math.Sqrt(drawn.Condition), $"{what}, {drawn.ShareLeft(state.Mean())}, {run.Stage}");
                if (run.Stage.Start == run.Time)
                    drawn.ShareLeft(state.Mean()).ShouldBeLessThan(1 + 1e-6, $"{what}, {run.Stage}");
            }

            drawn.ShareLeft(state.Mean()).ShouldBeLessThan(Tolerated, what);
        }
    }

    [Fact]
    public Task Reach_it_in_a_job_whose_machines_have_accidents() => World.Each(40, async world =>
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

    [FullFact]
    public void Give_the_bits_of_one_thread_on_processes_in_virtual_time()
    {
        using Lab lab = new();
        string data = Repository.PathOf("examples/data/diabetes.csv");
        lab.Write(
            "run.yaml",
            $$"""
            problem: { data: '{{data}}', loss: least-squares, l2: 0.01, standardise: true, bias: true, whiten: true }
            graph: ring:4
            method: { name: dadao, constants: adaptive }
            stop: { time: 30.5 }
            """
        );

        lab.Start("run", "run.yaml", "--out", "one").Code().ShouldBe(0);
        Running divided = lab.Start("cluster", "run.yaml", "--time", "virtual", "--processes", "2", "--out", "two");

        divided.Code().ShouldBe(0, divided.Said);
        ((string?)lab.Summary("two")["digest"]).ShouldBe((string?)lab.Summary("one")["digest"]);
    }

    [FullFact]
    public void Fit_a_programs_Poisson_regression_on_four_processes_although_one_is_killed()
    {
        using Lab lab = new();
        string python = Python.With("numpy", "scipy");
        lab.Write(
            "poisson.py",
            """
            import sys, numpy as np
            class Poisson:
                def __init__(self, node):
                    random = np.random.default_rng(node)
                    self.a = np.c_[random.normal(node / 3, [1, 0.1, 0.5], (80, 3)), np.ones(80)]
                    self.y = random.poisson(np.exp(self.a @ [0.5, -2, 0.3, 3]))
                def start(self):
                    return np.zeros(4)
                def gradient(self, x, draw=0):
                    return (np.exp(self.a @ x) - self.y) @ self.a / 80
                def measure(self, x):
                    return np.mean(np.exp(self.a @ x) - self.y * (self.a @ x))
            if len(sys.argv) == 1:
                import gossip
                gossip.serve(Poisson)
            from scipy.optimize import root
            best = root(lambda x: sum(Poisson(node).gradient(x) for node in range(4)), [0.5, -2, 0.3, 3]).x
            found = np.array([line.split(",")[3:] for line in open(sys.argv[1]) if line.split(",")[2] == "x"], float)
            sys.exit(0 if len(found) == 4 and abs(found - best).max() < 1e-3 else f"{found} is not {best}")
            """
        );
        lab.Write(
            "run.yaml",
            $$"""
            problem: { loss: process, command: [{{python}}, poisson.py] }
            graph: ring:4
            method: { name: dadao, constants: adaptive }
            stop: { excess-loss: 1.0e-12, time: 20000 }
            record: { every: 5, state: true }
            cluster: { min-time-scale: 0.01 }
            """
        );

        Running run = lab.Start("cluster", "run.yaml", "--processes", "4", "--restart", "--out", "out");
        lab.WaitForTime("out", 30, run);
        Running.Signal(run.Child("p1"), Running.Kill);

        run.Code().ShouldBe(0, run.Said);
        run.Prints("reached relative excess loss");
        ((int)lab.Summary("out")["cluster"]!["restarts"]!).ShouldBe(1);
        using var scipy = System.Diagnostics.Process.Start(python, [lab["poisson.py"], lab["out/state.csv"]]);
        scipy.WaitForExit();
        scipy.ExitCode.ShouldBe(0);
    }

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

    internal sealed class Unknown(TimeVaryingGraph schedule) : Methods.IGossipFacts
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
