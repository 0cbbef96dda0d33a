using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Torch.Tests;

/// <summary>The sums of a job's measurement, against the measures and the gradient that one process takes on the CPU.</summary>
public sealed class A_job_measures_on_its_device : OnTheStandIn
{
    private const string Yaml = """
        problem: { data: rows.csv, l2: 0.5, test: 0.25, bias: true }
        graph: complete:2
        clients: { weights: [0.3, 0.7] }
        stop: { time: 1 }
        """;

    public static MatrixTheoryData<string, string> LossesAndDevices => new(["softmax", "least-squares", "poisson"], ["cpu", "cuda:0"]);

    [Theory]
    [MemberData(nameof(LossesAndDevices))]
    public void What_the_CPU_measures(string loss, string device)
    {
        (MemberScore score, Problem problem) = Build($"problem.loss={loss}", $"problem.device={device}");
        using Releasing cards = new(problem);
        double[] x = Made.Point(problem.Dimension, 0.2);
        (double[] gradient, double[] expected) = (new double[x.Length], new double[x.Length]);
        double[] targets = score.TargetSums(isLast: true);
        NamedSums sums = new();

        score.Add(sums, x, [], [.. targets.Skip(1).Select(sum => sum / targets[0])], isLast: true, gradient);

        Dictionary<string, double> found = score.Measures(sums, x).ToDictionary();
        ModelEvaluator host = new(problem);
        ModelMetrics metrics = host.Of(x, onTraining: true, TestContext.Current.CancellationToken);
        found["loss"].ShouldBe(metrics.Loss, 1e-12);
        found["test_loss"].ShouldBe(metrics.TestLoss, 1e-12);
        if (loss == "softmax")
        {
            found["accuracy"].ShouldBe(metrics.Accuracy, 1e-12);
            found["test_accuracy"].ShouldBe(metrics.TestAccuracy, 1e-12);
            MemberScore.Confusion(sums).ShouldBe(host.Confusion(x, TestContext.Current.CancellationToken));
        }
        else
        {
            found["r2"].ShouldBe(host.R2(x), 1e-10);
        }
        problem.Gradient(x, expected);
        Difference([.. gradient.Select(sum => sum / problem.Nodes)], expected).ShouldBeLessThan(1e-13);
    }

    [Theory]
    [InlineData("float32", 4)]
    [InlineData("float64", 8)]
    public void And_downloads_a_vector_only_for_a_gradient(string type, int bytes)
    {
        (MemberScore score, Problem problem) = Build("problem.loss=softmax", "problem.device=cuda:0", $"problem.dtype={type}");
        using Releasing cards = new(problem);
        double[] x = Made.Point(problem.Dimension, 0.2);
        Measure([]);

        // Two nodes and the test rows each take the model, and give a loss and a count.
        Counters counted = StandIn.Count(1, () => Measure([]));
        (counted.Uploaded, counted.Downloaded).ShouldBe((3L * bytes * problem.Dimension, 3L * bytes * 2));
        counted = StandIn.Count(1, () => Measure(new double[x.Length]));
        (counted.Uploaded, counted.Downloaded).ShouldBe((3L * bytes * problem.Dimension, bytes * (6L + 2 * problem.Dimension)));

        void Measure(double[] gradient) => score.Add(new(), x, [], [], isLast: false, gradient);
    }

    private (MemberScore Score, Problem Problem) Build(params string[] changes)
    {
        Experiment experiment = Experiment.Parse(Paper.Of(Yaml), Lab["experiment.yaml"], changes);
        GraphParts parts = GraphParts.Of(experiment, new(), _ => [0, 1]);
        return (new(MemberModel.Of(experiment, parts), parts.Problem), parts.Problem);
    }

    /// <summary>Nodes keep their places on the process's cards until their rows are freed, and other tests count these places.</summary>
    private sealed class Releasing(Problem problem) : IDisposable
    {
        public void Dispose() => problem.FreeRows(Objectives.Contracts.KeptParts.None);
    }
}
