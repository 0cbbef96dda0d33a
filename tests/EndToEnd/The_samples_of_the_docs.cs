using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Sdp;
using Gossip.Topology;
using Gossip.Torch;
using TorchSharp;
using Padding = Gossip.Core.Padding;

namespace Gossip.EndToEnd.Tests;

/// <summary>The lines between the marks below are those of the pages, compiled and run; a test holds the texts together.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class The_samples_of_the_docs : IDisposable
{
    private readonly Shell _shell = new();

    public The_samples_of_the_docs()
    {
        Directory.CreateDirectory(_shell["examples"]);
        Directory.CreateSymbolicLink(_shell["examples/data"], Repository.PathOf("examples/data"));
        File.Copy(Repository.PathOf("examples/quickstart.yaml"), _shell["examples/quickstart.yaml"]);
    }

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void The_run_reaches_the_optimum() => Here(Run).ShouldBeInRange(0, 1e-9);

    [Fact]
    public void The_trainer_reaches_the_optimum() => Here(Trained).Summary.Error.ShouldBeLessThanOrEqualTo(1e-8);

    [Fact]
    public void The_experiment_from_an_object_leaves_its_model()
    {
        Here(FromObject).Summary.Accuracy!.Value.ShouldBeGreaterThan(0.95);
        File.Exists(_shell["runs/cancer/model.json"]).ShouldBeTrue();
    }

    [Fact]
    public void The_plan_has_the_known_gain_and_holds()
    {
        Plan plan = Here(Planned);
        plan.Gain.ShouldBe(3.8315, 1e-4);
        Certificate.Check(plan).Holds.ShouldBeTrue();
    }

    [Fact]
    public void The_network_learns() => Here(Network).ShouldBeGreaterThan(0.5);

    [Fact]
    public void The_experiment_leaves_its_folder()
    {
        Here(ExperimentFile).Error.ShouldBeLessThanOrEqualTo(1e-4);
        File.Exists(_shell["runs/quickstart/report.html"]).ShouldBeTrue();
    }

    [Theory]
    [InlineData("docs/how-to/from-csharp.md")]
    [InlineData("docs/how-to/neural-networks.md")]
    [InlineData("src/Experiments/README.md")]
    [InlineData("src/Nodes/README.md")]
    [InlineData("src/Sdp/README.md")]
    public void Are_what_the_pages_show(string page)
    {
        string[] compiled = [.. Parts(File.ReadAllText(Repository.PathOf("tests/EndToEnd/The_samples_of_the_docs.cs")), "// sample begins\n", "// sample ends").Select(Lines)];
        string[] shown = [.. Parts(File.ReadAllText(Repository.PathOf(page)), "```csharp\n", "```").Select(Lines)];
        shown.ShouldNotBeEmpty();
        foreach (string sample in shown) compiled.ShouldContain(sample);
    }

    private T Here<T>(Func<T> sample) => InProcess.Within(_shell.Folder, sample);

    private static IEnumerable<string> Parts(string text, string begin, string end) => text.Split(begin).Skip(1).Select(part => part.Split(end)[0]);

    private static string Lines(string text) => string.Join('\n', text.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0));

    private static double Run()
    {
        // sample begins
        Problem problem = new ProblemOptions { Data = "examples/data/breast_cancer.csv", Loss = "logistic", L2 = 0.1, Nodes = 16, Standardise = true }.Build();
        TimeVaryingGraph schedule = TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse("ring:16", seed: 1)));
        LinearMethod method = Dadao.Create(problem.Mu, problem.L, schedule.Chi1);
        RunDefinition definition = new() { Method = method, Objectives = problem.Objectives, Schedule = schedule, Seed = 1 };
        using SequentialRuntime run = new(definition, NodeStates.Start(method, problem.Objectives, warm: true));
        run.Advance(until: 1000);
        double[] x = new double[Padding.Of(problem.Dimension)];
        run.State.Estimate(node: 0, x);
        double suboptimality = problem.Suboptimality(x);
        Console.WriteLine($"after {run.Gradients} gradients and {run.Exchanges} exchanges node 0 is {suboptimality} above the optimum");
        // sample ends
        return suboptimality;
    }

    private static TrainingResult Trained()
    {
        // sample begins
        Experiment experiment = Experiment.Read("examples/quickstart.yaml");
        TrainingResult result = Trainer.Run(experiment);
        Console.WriteLine($"{result.Summary.Outcome}: {result.Parameters.Count} parameters");
        // sample ends
        return result;
    }

    private static TrainingResult FromObject()
    {
        // sample begins
        Experiment experiment = Experiment.From(new
        {
            problem = new { data = "examples/data/breast_cancer.csv", loss = "logistic", l2 = 0.1, standardise = true, bias = true },
            graph = "ring:8",
        });
        using CancellationTokenSource stop = new(TimeSpan.FromMinutes(5));
        Progress<Progress> progress = new(now => Console.WriteLine($"time {now.Time}: error {now.Value}"));
        TrainingResult result = Trainer.Run(experiment, new() { Folder = "runs/cancer", Progress = progress }, stop.Token);
        Console.WriteLine($"intercept {result.Model!.Terms[0].Intercept}");
        // sample ends
        return result;
    }

    private static Plan Planned()
    {
        // sample begins
        Plan plan = RatePlanner.Solve(new RateProgram(GraphSpec.Parse("barbell:16", seed: 1)));
        TimeVaryingGraph planned = TimeVaryingGraph.Constant(plan.Rated);
        Console.WriteLine($"T = {plan.T} instead of {plan.UniformT}, within {plan.Gap} of the bound; it holds: {Certificate.Check(plan).Holds}");
        // sample ends
        planned.Chi1.ShouldBe(plan.Chi1, 1e-12);
        return plan;
    }

    private static double Network()
    {
        // sample begins
        NetworkOptions options = new() { Module = () => torch.nn.Sequential(torch.nn.Linear(64, 32), torch.nn.Tanh(), torch.nn.Linear(32, 10)) };
        Problem problem = new ProblemOptions
        {
            Data = "examples/data/digits.csv", Loss = "torch", Model = (features, classes) => new Network(options, features, classes),
            Nodes = 16, Scale = 16, Batch = 16, TestShare = 0.2,
        }.Build();
        TimeVaryingGraph schedule = TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse("ring:16", seed: 1)));
        LinearMethod method = A2cid2.Create(rate: 0.1, schedule.Chi1, schedule.Chi2);
        RunDefinition definition = new() { Method = method, Objectives = problem.Objectives, Schedule = schedule, Seed = 1 };
        using SequentialRuntime run = new(definition, NodeStates.Start(method, problem.Objectives, problem.Start));
        run.Advance(until: 50);
        // sample ends
        double[] x = new double[Padding.Of(problem.Dimension)];
        run.State.Estimate(node: 0, x);
        return ((IClassifier)problem.Test!).Accuracy(x);
    }

    private static Summary ExperimentFile()
    {
        // sample begins
        RunResult result = Runner.Run(Experiment.Read("examples/quickstart.yaml", ["stop.error=1e-4"]), new() { Folder = "runs/quickstart" });
        Console.WriteLine($"{result.Summary.Outcome}, digest {result.Summary.Digest}");
        // sample ends
        return result.Summary;
    }
}
