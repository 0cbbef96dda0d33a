using Gossip.Core;
using Gossip.Experiments.Running;
using MathNet.Numerics.LinearRegression;

namespace Gossip.Experiments.Tests;

public sealed class The_trainer : IDisposable
{
    private static readonly double[][] s_rows =
    [
        .. Enumerable.Range(1, 80).Select(r => (double[])[10 + Math.Sin(r), Math.Cos(3 * r), 2 * Math.Sin(r) + 0.1 * Math.Sin(7 * r)]),
    ];

    private readonly Bench _bench = new("problem: { data: rows.csv, loss: least-squares, standardise: true, bias: true }\ngraph: ring:4");

    public The_trainer() => _bench.Write("rows.csv", s_rows);

    [Fact]
    public void Returns_the_least_squares_fit_in_the_units_of_the_file_and_writes_nothing()
    {
        var problem = new
        {
            data = _bench["rows.csv"],
            loss = "least-squares",
            standardise = true,
            bias = true,
        };
        Experiment experiment = Experiment.From(
            new
            {
                purpose = "paper",
                problem,
                graph = "ring:4",
                method = new { name = "extra", stepSize = 0.1 },
                stop = new { error = 1e-20 },
            }
        );
        TrainingResult result = Trainer.Run(experiment, stop: TestContext.Current.CancellationToken);
        double[] fit = MultipleRegression.QR([.. s_rows.Select(row => row[..2])], [.. s_rows.Select(row => row[2])], intercept: true);
        var term = result.Model!.Terms.Single();
        ((double[])[term.Intercept, .. term.Coefficients]).ShouldBe(fit, 1e-7);
        Directory.GetFileSystemEntries(_bench[""]).ShouldHaveSingleItem();
    }

    [Theory]
    [InlineData("method=dadao", "problem.regulariser={ l1: 0.5 }")]
    [InlineData("method=fedavg", "stop.time=20")]
    [InlineData("method=sea-omd", "problem={ stream: { file: rows.csv, loss: least-squares } }")]
    public void Gives_the_bits_of_the_command_with_and_without_a_folder(string method, string change)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Summary ofCommand = _bench.Run(method, change);
        TrainingResult inMemory = Trainer.Run(_bench.Read(method, change), stop: stop);
        TrainingResult inFolder = Trainer.Run(_bench.Read(method, change), new() { Folder = _bench["own"] }, stop);
        inMemory.Summary.Digest.ShouldBe(ofCommand.Digest);
        inFolder.Parameters.ShouldBe(inMemory.Parameters);
        File.ReadAllText(_bench["own/model.json"]).ShouldBe(File.ReadAllText(_bench["out/model.json"]));
        Objectives.Models.ModelFile.ToJson(inMemory.Model!).ShouldBe(File.ReadAllText(_bench["out/model.json"]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Tells_its_progress_and_ends_when_cancelled(bool hasFolder)
    {
        using CancellationTokenSource stop = new();
        TrainingOptions options = new() { Folder = hasFolder ? _bench["own"] : null, Progress = new Cancelling(stop) };
        Should.Throw<OperationCanceledException>(() =>
            Trainer.Run(_bench.Read("stop={ time: 1e11 }", "record.every=1e4"), options, stop.Token)
        );
        File.Exists(_bench["own/checkpoint.bin"]).ShouldBe(hasFolder);
    }

    [Fact]
    public void Returns_no_model_of_a_run_that_diverged() =>
        Should
            .Throw<RunFailedException>(() => Trainer.Run(_bench.Read("method={ name: dgd, step-size: 100 }")))
            .Message.ShouldContain("diverged");

    [Fact]
    public void Names_the_command_for_a_cluster() =>
        Should.Throw<InputException>(() => Trainer.Run(_bench.Read("runtime=cluster"))).Message.ShouldContain("gossip cluster");

    public void Dispose() => _bench.Dispose();

    private sealed class Cancelling(CancellationTokenSource stop) : IProgress<Progress>
    {
        public void Report(Progress value) => stop.Cancel();
    }
}
