using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Nodes;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Streams;
using Gossip.Sdp;
using Gossip.Topology;
using Gossip.Torch;
using TorchSharp;
using Padding = Gossip.Core.Padding;

namespace Gossip.EndToEnd.Tests;

/// <summary>The samples of the first release's pages, and other names that it had. Never update the names in this file.</summary>
public sealed class Programs_of_the_first_release
{
    private static readonly string Cancer = Repository.PathOf("examples/data/breast_cancer.csv");

    [Fact]
    public void A_swarm_reaches_the_optimum_with_the_same_bits_on_both_runtimes()
    {
        Problem problem = new ProblemOptions
        {
            Data = Cancer,
            Loss = "logistic",
            L2 = 0.1,
            Nodes = 16,
            Standardise = true,
        }.Build();
        Schedule schedule = Schedule.Constant(UniformRates.Smallest(GraphSpec.Parse("ring:16", seed: 1)));
        RateGuard.Require(schedule);
        LinearMethod method = Dadao.Create(problem.Mu, problem.L, schedule.Chi1);
        Swarm swarm = new()
        {
            Method = method,
            Objectives = problem.Objectives,
            Schedule = schedule,
            Seed = 1,
        };
        using SequentialRuntime run = new(swarm, SwarmState.Start(method, problem.Objectives, warm: true));
        using IRuntime actors = new ActorRuntime(swarm, SwarmState.Start(method, problem.Objectives, warm: true));
        run.Advance(until: 20);
        actors.Advance(until: 20);
        (SwarmState state, NodeRows rows) = (run.State, actors.State);
        rows.Digest().ShouldBe(state.Digest());

        run.Advance(until: 1000);
        double[] x = new double[Padding.Of(problem.Dimension)];
        run.State.Estimate(node: 0, x);
        problem.Suboptimality(x).ShouldBeInRange(0, 1e-9);
    }

    [Fact]
    public void A_plan_becomes_a_schedule_and_low_rates_are_refused()
    {
        Plan plan = RatePlanner.Solve(new RateProgram(GraphSpec.Parse("barbell:16", seed: 1)));
        Schedule planned = Schedule.Constant(plan.Rated);
        planned.Chi1.ShouldBe(plan.Chi1, 1e-12);
        Should.Throw<InputException>(() => RateGuard.Require(Schedule.Constant(plan.Rated.Scale(0.5))));
    }

    [Fact]
    public void A_network_learns()
    {
        NetworkOptions options = new()
        {
            Module = () => torch.nn.Sequential(torch.nn.Linear(64, 32), torch.nn.Tanh(), torch.nn.Linear(32, 10)),
        };
        Problem problem = new ProblemOptions
        {
            Data = Repository.PathOf("examples/data/digits.csv"),
            Loss = "torch",
            Model = (features, classes) => new Network(options, features, classes),
            Nodes = 16,
            Scale = 16,
            Batch = 16,
            TestShare = 0.2,
        }.Build();
        Schedule schedule = Schedule.Constant(UniformRates.Smallest(GraphSpec.Parse("ring:16", seed: 1)));
        LinearMethod method = A2cid2.Create(rate: 0.1, schedule.Chi1, schedule.Chi2);
        Swarm swarm = new()
        {
            Method = method,
            Objectives = problem.Objectives,
            Schedule = schedule,
            Seed = 1,
        };
        using SequentialRuntime run = new(swarm, SwarmState.Start(method, problem.Objectives, problem.Start));
        run.Advance(until: 50);
        ((IClassifier)problem.Test!).Accuracy(Padding.Copy(run.State.Mean())).ShouldBeGreaterThan(0.5);
    }

    [Fact]
    public void The_points_of_a_result_agree_with_its_summary()
    {
        using Shell shell = new();
        Experiment experiment = Experiment.Read(Repository.PathOf("examples/quickstart.yaml"), ["stop.time=20"]);
        RunResult result = Runner.Run(experiment, new() { Folder = shell["out"], Predicts = false });
        MetricPoint last = result.Points[^1];
        (last.Error, last.Communications, result.Points[^1].Gradients).ShouldBe(
            (result.Summary.Error, result.Summary.Communications, result.Summary.Gradients)
        );
        last.Suboptimality.ShouldBe(result.Summary.Suboptimality);
        result.Summary.PredictedRate.ShouldBe(result.Summary.ProvenRate);
        using Setup setup = Setup.Of(experiment);
        (setup.Swarm.Nodes, setup.Schedule.Nodes, setup.Problem.Dimension).ShouldBe((16, 16, result.Summary.Dimension));
    }

    [Fact]
    public void Client_times_take_a_law_of_the_users_own()
    {
        ClientTimes times = ClientTimes.Spread(clients: 2, percent: 50) with { Law = new Doubled() };
        ClientDurations present = times;
        present.Draw(seed: 1, client: 1, k: 0).ShouldBe((1.0, false));
        times.Law.ShouldBeOfType<Doubled>();
        new ClientTimes([1, 0.5], new FixedTime()).Mean(1).ShouldBe(0.5);
    }

    [Fact]
    public void A_learner_plays_the_models_of_a_server()
    {
        LearnerMethod learner = new()
        {
            Name = "ogd",
            Domain = new AllSpace(),
            Steps = new ConstantStep(0.5),
            Optimism = Optimism.None,
            Anchor = Anchor.Hidden,
        };
        ServerRule server = learner;
        double[] model = Padding.Copy([1.0]);
        using IServerStep step = server.Start(rate: 1, model, dimension: 1);
        step.Take(Padding.Copy([4.0]), model);
        model[0].ShouldBe(3);
    }

    [Fact]
    public void Renamed_values_mean_what_they_meant()
    {
        Purpose purpose = Purpose.Split;
        new CounterStream(7, purpose).ShouldBe(new CounterStream(7, RandomStreamId.Split));
        new SyntheticOptions { Regime = Regime.Shift(3) }.Drift.ShouldBe(DriftModel.Shift(3));
        RowLoss.Of("logistic", () => 2).Value(Padding.Copy([0.0]), Padding.Copy([1.0]), 1).ShouldBe(Math.Log(2), 1e-15);
        GraphFile.Parse(["0 1", "1 2"], "path").Graph.Nodes.ShouldBe(3);
    }

    private sealed record Doubled : TimeLaw
    {
        public override bool IsRandom => true;

        public override double Draw(int client, double time, ref Draws draws) => 2 * time;

        public override double? Ticks(int client, double time, double interval, int rounds) => null;
    }
}
