using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>The file of <c>gossip new --method dadao</c> under other keys, on a table of skewed counts.</summary>
public sealed class Dadao_with_automatic_constants : IDisposable
{
    private const string Lasso = "problem.regulariser.l1=0.01";
    private const string GivesWay = "stop.excess-loss gives way to stop.time";

    private readonly Bench _bench = new("");
    private readonly string _file;

    public Dadao_with_automatic_constants()
    {
        Random random = new(1);
        IEnumerable<string> rows = Enumerable.Range(0, 400).Select(_ => string.Join(',', Row().Select(number => Key.Text(number))));
        _bench.Write("rows.csv", string.Join('\n', rows.Prepend("a,b,c,d,e,f,y")));
        string[] keys =
        [
            "problem.loss=logistic",
            "problem.test=0.2",
            "problem.l2=0.003125",
            "problem.standardise=true",
            "method.constants=auto",
        ];
        _file = new FirstExperiment("rows.csv", "y", "ring:4", 400) { Method = "dadao", Changes = keys }.Text(_bench["new.yaml"], new());

        double[] Row()
        {
            double[] counts =
            [
                .. Enumerable.Range(0, 6).Select(_ => random.Next(3) > 0 ? 0 : Math.Round(Math.Exp(5 * random.NextDouble()))),
            ];
            return [.. counts, counts[0] - counts[1] + counts[2] / 2 + 40 * random.NextDouble() > 22 ? 1 : 0];
        }
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Are_the_adaptive_ones_where_these_are_allowed()
    {
        TrainingResult auto = Train();

        (auto.Summary.Constants, auto.Summary.StopReason).ShouldBe(("adaptive", StopReason.Goal));
        auto.Summary.Digest.ShouldBe(Train("method.constants=adaptive").Summary.Digest);
        auto.Warnings.ShouldNotContain(note => note.Contains("constants"));
        Read().Settings().ShouldBe(Read("method.constants=adaptive").Settings());
    }

    [Theory]
    [InlineData("problem.batch=16", "paper")]
    [InlineData("problem.batch=16;problem.l2=0;record.optimum=never", "paper")]
    [InlineData($"problem.batch=16;{Lasso}", "paper")]
    [InlineData("privacy={ epsilon: 30, generator: seed }", "tuned")]
    [InlineData(Lasso, "tuned")]
    [InlineData("problem.domain.ball=2", "tuned")]
    [InlineData("method.constants=tuned", "tuned")]
    [InlineData("method.constants=certified", "certified")]
    [InlineData("method=ad-psgd", null)]
    [InlineData("method=extra", null)]
    [InlineData("method=fedavg;clients=null", null)]
    public void Let_the_file_train_with_other_keys_and_methods_until_its_time(string changes, string? constants)
    {
        TrainingResult result = Train(changes.Split(';'));

        (result.Summary.Constants, result.Summary.StopReason).ShouldBe((constants, StopReason.Time));
        result.Warnings.Count(note => note.StartsWith(GivesWay, StringComparison.Ordinal)).ShouldBe(1);
        result.Summary.Outcome.ShouldNotContain("excess");
        result.Summary.TestLoss!.Value.ShouldBeLessThan(0.85 * Math.Log(2));
    }

    [Theory, InlineData("problem.batch=16"), InlineData("privacy={ epsilon: 3, generator: seed }"), InlineData(Lasso)]
    public void Are_the_advice_to_a_file_that_names_adaptive_ones(string change)
    {
        Should.Throw<InputException>(() => Read("method.constants=adaptive", change)).Message.ShouldContain("expected auto,");

        Train(change, "stop.time=2").Warnings.ShouldContain(note => note.StartsWith("constants: auto takes the", StringComparison.Ordinal));
    }

    /// <summary>The noise moves the excess loss up and down, so its mean over the later half counts.</summary>
    [Theory, InlineData(32), InlineData(1)]
    public void Level_off_with_batches_at_most_three_times_as_high_as_ad_psgd(int batch)
    {
        Excess("{ name: dadao, constants: auto }").ShouldBeLessThan(3 * Excess("ad-psgd"));

        double Excess(string method) =>
            Train($"problem.batch={batch}", $"method={method}", "stop.time=2000", "record.every=5")
                .Measurements.Where(row => row.Time > 1000)
                .Average(row => row["suboptimality"]);
    }

    [Theory, InlineData("problem.l2=0"), InlineData("problem.loss=poisson;problem.target=a")]
    public void Send_a_lasso_without_mu_or_L_to_newton(string changes)
    {
        string[] lasso = [Lasso, .. changes.Split(';')];

        Should.Throw<InputException>(() => Train(lasso)).Message.ShouldContain("expected method: newton;");

        Train([.. lasso, "method=newton"]).Summary.Fit!.HasConverged.ShouldBeTrue();
    }

    [Fact]
    public void Are_the_tuned_ones_for_a_program_with_noisy_gradients()
    {
        _bench.Write(
            "model.py",
            """
            import numpy, gossip
            class Model:
                mu = l = 1
                def __init__(self, node):
                    self.gradient = lambda x, draw: x - node + (draw % 2 - 0.5) / 100
                    self.measure = lambda x: (x - node) @ (x - node) / 2
                def start(self):
                    return numpy.zeros(2)
            gossip.serve(Model)
            """
        );
        string problem = $"problem={{ loss: process, command: [{Python.With("numpy")}, model.py] }}";

        TrainingResult result = Train(problem, "clients=null", "stop.time=100");

        result.Summary.Constants.ShouldBe("tuned");
        result.Parameters[0].ShouldBe(1.5, 0.05);
    }

    private Experiment Read(params string[] changes) => Experiment.Parse(_file, _bench["new.yaml"], changes);

    private TrainingResult Train(params string[] changes) => Trainer.Run(Read(changes), stop: TestContext.Current.CancellationToken);
}
