using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Objectives;
using Gossip.Runs.Building;
using Gossip.Runs.Running;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Tests;

public sealed class Tasks_one_after_another : IDisposable
{
    private const string Task = """
        problem: { loss: torch, model: mlp, hidden: [24], dtype: float64, data: 0.csv, test: 0.25 }
        clients: { count: 2 }
        method: { name: fedavg, local: { steps: 2, step-size: 0.3, batch: 16 } }
        stop: { time: 30 }
        record: { every: 30, one-process: false }
        """;

    private static readonly string[] s_second = ["problem.data=1.csv", "problem.after=first.yaml", "record.measures=[earlier-accuracy]"];
    private readonly Bench _bench = new(Task);

    /// <summary>Each task has rows in a plane of its own. The planes lie near each other, and the labels contradict.</summary>
    public Tasks_one_after_another()
    {
        _bench.Write("first.yaml", Task);
        for (int t = 0; t < 3; t++)
            _bench.Write($"{t}.csv", Enumerable.Range(0, 80).Select(r => (a: Math.Cos(r) + Math.Sign(Math.Cos(r)), b: Math.Sin(3 * r)))
                .Select(z => (double[])[z.a, z.b, t == 1 ? z.a / 2 : 0, t == 2 ? z.a / 2 : 0, z.a > 0 == (t == 0) ? 1 : 0]));
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Changed_rows_of_an_earlier_task_are_noticed()
    {
        _bench.Run();
        Directory.Move(_bench["out"], _bench["first, done"]);
        string[] second = ["problem.data=1.csv", "problem.after='first, done'"];
        Sweep sweep = Sweep.Parse(Paper.Of($"experiment:\n  {Task.Replace("\n", "\n  ", StringComparison.Ordinal)}\nseeds: 1"),
            _bench["sweep.yaml"], [.. second.Select(change => $"experiment.{change}"), "experiment.stop.time=1"]);
        File.WriteAllText(_bench["first, done/experiment.yaml"], Task.Replace("0.csv", "../0.csv", StringComparison.Ordinal));
        SweepRunner.Run(sweep, new() { Folder = _bench["sweep"] }).Done.ShouldBe(1);
        Fingerprint before = Now();
        Experiment endless = _bench.Read([.. second, "stop={ time: 1e6 }"]);
        using CancellationTokenSource stop = new();
        Runner.Run(endless, new() { Folder = _bench["cut"], Stop = stop.Token, Progress = _ => stop.Cancel() });

        File.Copy(_bench["2.csv"], _bench["0.csv"], overwrite: true);
        Now().DifferingKey(before).ShouldBe("problem.data");
        Should.Throw<InputException>(() => SweepRunner.Run(sweep, new() { Folder = _bench["sweep"] })).Message.ShouldContain("problem.after");
        Should.Throw<InputException>(() => Runner.Run(endless, new() { Folder = _bench["cut"], Resume = true })).Message.ShouldContain("problem.after");

        Fingerprint Now()
        {
            using Setup setup = Setup.Of(_bench.Read(second));
            return setup.Fingerprint;
        }
    }

    [Fact]
    public void Have_the_projector_and_the_updates_of_the_reference_rows()
    {
        double[][] basis = new Orthogonal(0.98).Extend([], [(Rows("input-0"), Rows("sketch-0")), (Rows("input-1"), Rows("sketch-1"))]);
        Matrix<double> u = Matrix<double>.Build.DenseOfColumnArrays(basis);
        (u * u.Transpose() - Rows("projector")).FrobeniusNorm().ShouldBeLessThan(1e-12);
        (Layer layer, double[] update) = (new(3, 2, 6), new double[16]);
        layer.Write(Rows("update"), update);
        Orthogonal.Project(layer, basis, update);
        (layer.Read(update) - Rows("projected")).FrobeniusNorm().ShouldBeLessThan(1e-12);
        new Orthogonal(0.9).Extend(basis, [(Rows("input-0"), Rows("sketch-0"))]).ShouldBe(basis);

        static Matrix<double> Rows(string what) => Matrix<double>.Build.DenseOfRowArrays(Reference.Rows("papers", "orthogonal.csv").Where(row => row["what"] == what)
            .Select(row => Reference.Numbers(string.Join(' ', Enumerable.Range(1, 6).Select(k => row[$"v{k}"])))));
    }

    [Fact]
    public void Are_forgotten_by_a_plain_server_and_kept_by_an_orthogonal_one()
    {
        _bench.Run(s_second).MeasureOf("earlier_accuracy")!.Value.ShouldBeLessThan(0.6);
        _bench.Column("metrics.csv", "earlier_accuracy")[0].ShouldBe(1);
        Summary kept = _bench.Run([.. s_second, "method.server={ kind: orthogonal, energy: 0.999 }"]);
        (kept.MeasureOf("earlier_accuracy"), kept.TestAccuracy).ShouldBe((1, 1));
        _bench.Run([.. s_second, "method.server={ kind: orthogonal, energy: 0.999 }", "runtime=actors"]).Digest.ShouldBe(kept.Digest);
    }

    /// <summary>The inputs of one layer have few directions, so all are protected. A folder stands for the file that made it.</summary>
    [Fact]
    public void Keep_the_scores_of_all_earlier_rows()
    {
        string[] linear = ["problem.model=softmax", "problem.hidden=null"], server = [.. linear, "method.server={ kind: orthogonal, energy: 0.999999 }"];
        string[][] tasks = [linear, [.. server, "problem.data=1.csv", "problem.after=run0"], [.. server, "problem.data=2.csv", "problem.after=run1"]];
        foreach ((int t, string[] changes) in tasks.Index()) Runner.Run(_bench.Read(changes), new() { Folder = _bench[$"run{t}"] });
        Scores(2, 0).ShouldBe(Scores(0, 0), 1e-10);
        Scores(2, 1).ShouldBe(Scores(1, 1), 1e-10);
        Math.Abs(Scores(2, 2)[0] - Scores(1, 2)[0]).ShouldBeGreaterThan(1);
        _bench.Run([.. tasks[2], "problem.after=run1/experiment.yaml"]).Digest.ShouldBe(Summary.FromJson(File.ReadAllText(_bench["run2/summary.json"])).Digest);

        double[] Scores(int run, int task) => TrainedModels.Read(_bench[$"run{run}"]) is var model
            ? [.. model.Predict(Objectives.Models.ModelRows.Read(_bench[$"{task}.csv"], model).Rows).SelectMany(scores => scores)] : [];
    }

    [Theory]
    [InlineData("an earlier task in problem.after", "method.server=orthogonal")]
    [InlineData("problem.after, and a problem.test", "record.measures=[earlier-accuracy]")]
    [InlineData("the folder of a finished run", "problem.after=nowhere")]
    [InlineData("comes after itself", "problem.after=loop.yaml")]
    [InlineData("the same network", "problem.after=first.yaml", "problem.hidden=[3]")]
    [InlineData("without noise", "problem.after=first.yaml", "privacy.noise=1")]
    [InlineData("in one process", "problem.after=first.yaml", "runtime=cluster")]
    public void Are_refused_where_they_cannot_work(string cure, params string[] changes)
    {
        _bench.Write("loop.yaml", Task.Replace("test: 0.25", "after: loop.yaml", StringComparison.Ordinal));
        Should.Throw<InputException>(() => _bench.Run(changes)).Message.ShouldContain(cure);
    }
}
