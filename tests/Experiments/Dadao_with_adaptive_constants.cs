using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>Six unlike sites. Errors and excess losses refer to the optimum that Newton's method finds.</summary>
public sealed class Dadao_with_adaptive_constants : IDisposable
{
    private const string Whiten = "problem.whiten=true";
    private const string ByExcess = "stop={ excess-loss: 1.0e-9, time: 20000 }";
    private const string Radius = "problem.loss=least-squares;problem.target=worst_radius;problem.l2=0.002;problem.free-intercept=true";

    private static readonly string s_data = Repository.PathOf("examples/data/breast_cancer.csv");
    private readonly Bench _bench = new(
        $$"""
        problem: { loss: logistic, l2: 0.01, data: '{{s_data}}', split: sorted, standardise: true, bias: true }
        graph: ring:6
        method: { name: dadao, constants: adaptive }
        stop: { error: 1.0e-8, time: 20000 }
        record: { every: 5 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("seed=1")]
    [InlineData(Whiten)]
    [InlineData("exchange.bits=2")]
    [InlineData("problem.dtype=float32")]
    [InlineData("clients.weights=[0.5, 0.1, 0.1, 0.1, 0.1, 0.1]")]
    [InlineData("graph={ schedule: [ring:6, star:6, path:6], every: 5 }")]
    [InlineData("nodes={ timed-gradients: true, speed: { 3: 0.2 } }")]
    [InlineData("nodes.downtime={ fraction: 0.2, mean-duration: 3 }")]
    public void Need_fewer_gradients_than_the_tuned_ones(string change)
    {
        Summary tuned = _bench.Run("method.constants=tuned", change);
        Summary adaptive = _bench.Run(change);

        adaptive.StopReason.ShouldBe(StopReason.Error);
        adaptive.Gradients.ShouldBeLessThan((long)(0.9 * tuned.Gradients));
        adaptive.ProvenRate.ShouldBeNull();
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData(Radius)]
    [InlineData($"{Radius};{Whiten};problem.standardise=false")]
    public void End_when_their_estimate_meets_the_goal_and_so_does_the_true_excess_loss(string changes)
    {
        Summary run = _bench.Run([ByExcess, .. changes.Split(';')]);

        run.StopReason.ShouldBe(StopReason.Goal);
        double[] excess = _bench.Column("metrics.csv", "suboptimality");
        (excess[^1] / excess[0]).ShouldBeLessThan(1e-9);
    }

    /// <summary>The income hides the other columns until its own coefficient has converged.</summary>
    [Theory]
    [InlineData("seed=1")]
    [InlineData("problem.l2=0;record.optimum=never")]
    [InlineData("messages=float32")]
    public void Are_not_misled_by_columns_of_unlike_scales(string changes)
    {
        Random random = new(3);
        IEnumerable<(double Income, double Share)> people = Enumerable
            .Range(0, 120)
            .Select(_ => (1e4 * random.NextDouble(), random.NextDouble()));
        _bench.Write("incomes.csv", [.. people.Select(each => (double[])[each.Income, each.Share, each.Income / 100 + 9 * each.Share])]);

        Summary run = _bench.Run([
            "problem={ data: incomes.csv, loss: least-squares }",
            "stop={ excess-loss: 1.0e-9, time: 300 }",
            .. changes.Split(';'),
        ]);

        run.StopReason.ShouldBe(StopReason.Time);
        run.Advice!.ShouldContain("far from the optimum");
    }

    /// <summary>The third column is the sum of the others, or has digits of its own.</summary>
    [Theory]
    [InlineData(1, 0)]
    [InlineData(1e5, 1e-7)]
    public void Find_the_shortest_optimum_on_whitened_columns_of_any_scale(double scale, double own)
    {
        Random random = new(4);
        double[][] rows = [.. Enumerable.Range(0, 120).Select(_ => Row(random.NextDouble(), random.NextDouble()))];
        _bench.Write("rows.csv", rows);
        Matrix<double> table = Matrix<double>.Build.DenseOfRowArrays(rows);
        Matrix<double> columns = table.RemoveColumn(3);
        Vector<double> best = own == 0 ? columns.PseudoInverse() * table.Column(3) : columns.QR().Solve(table.Column(3));

        Summary run = _bench.Run(
            "problem={ data: rows.csv, loss: least-squares, whiten: true }",
            "stop={ error: 1e-10, time: 400 }",
            "record.state=true"
        );

        run.StopReason.ShouldBe(StopReason.Error);
        foreach (double[] x in _bench.Estimates())
            best.Select((number, c) => Math.Abs(x[c] / number - 1)).Max().ShouldBeLessThan(1e-3);

        double[] Row(double a, double b) => [scale * a, b, (own == 0 ? a + b : own * random.NextDouble()), a - b + random.NextDouble()];
    }

    [Theory]
    [InlineData("x - node + draw % 2", typeof(InputException), "gradients that differ between draws")]
    [InlineData("x - node if draw < 30 else {}['lost']", typeof(RunFailedException), "KeyError")]
    public void Hide_no_fault_of_a_program(string gradient, Type failure, string words)
    {
        _bench.Write(
            "model.py",
            $"""
            import numpy, gossip
            class Model:
                def __init__(self, node):
                    self.gradient = lambda x, draw: {gradient}
                    self.measure = lambda x: (x - node) @ (x - node) / 2
                def start(self):
                    return numpy.ones(2)
            gossip.serve(Model)
            """
        );
        string problem = $"problem={{ loss: process, command: [{Python.With("numpy")}, model.py] }}";

        Should.Throw(() => _bench.Run(problem, "stop={ time: 200 }"), failure).Message.ShouldContain(words);
    }

    [Fact]
    public void End_at_once_where_they_start_at_the_optimum()
    {
        _bench.Run("method=newton", "stop=null");
        File.Copy(_bench["out/model.json"], _bench["fit.json"]);

        Summary run = _bench.Run(ByExcess, Whiten, "start.from=fit.json");

        run.StopReason.ShouldBe(StopReason.Goal);
        run.Time.ShouldBeLessThan(1000);
    }

    [Theory]
    [InlineData("always", "whose loss is lower by")]
    [InlineData("never", "of its first excess loss")]
    public void Say_that_a_run_has_ended_short_of_its_goal(string optimum, string advice)
    {
        Summary run = _bench.Run("stop={ excess-loss: 1.0e-9, time: 12.5 }", $"record.optimum={optimum}");

        run.Outcome.ShouldContain("instead of 1.00e-09");
        run.Advice!.ShouldContain(advice);
    }

    [Theory]
    [InlineData("problem.loss=poisson;problem.target=counts")]
    [InlineData("problem.loss=huber;problem.target=counts;problem.l2=0")]
    [InlineData("problem.loss=logistic;problem.target=sick;problem.l2=0;method={ name: dadao, constants: tuned, falling-mu: true }")]
    public void Are_taken_unasked_where_an_objective_lacks_a_constant(string changes)
    {
        Random random = new(1);
        IEnumerable<double> doses = Enumerable.Range(0, 120).Select(_ => random.NextDouble());
        IEnumerable<string> rows = doses.Select(dose => $"{Key.Text(dose)},{random.Next((int)(40 * dose) + 2)},{random.Next(2)}");
        _bench.Write("doses.csv", string.Join('\n', rows.Prepend("dose,counts,sick")));
        string[] all = ["method=dadao", "problem.data=doses.csv", "problem.split=iid", .. changes.Split(';')];
        List<string> notes = [];

        Summary run = Runner.Run(_bench.Read(all), new() { Folder = _bench["out"], Notice = notes.Add }).Summary;

        run.StopReason.ShouldBe(StopReason.Error);
        notes.ShouldContain(note => note.Contains("so the run measures them", StringComparison.Ordinal));
        Should
            .Throw<InputException>(() => _bench.Run([.. all, "method={ name: dadao, constants: certified }"]))
            .Message.ShouldContain("expected adaptive, or problem.");
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData(Whiten)]
    [InlineData("exchange.bits=4")]
    [InlineData("nodes.timed-gradients=true")]
    public void Give_the_same_bits_on_actors_and_after_a_cut_at_any_time(string change)
    {
        string[] changes = [change, "stop={ time: 40 }"];
        using GossipSetup sequential = GossipSetup.Of(_bench.Read(changes));
        using GossipSetup actors = GossipSetup.Of(
            _bench.Read([.. changes, "runtime={ kind: actors, threads: 2 }", "actors.nodes-per-actor=1"])
        );
        using Runnable whole = sequential.Begin();
        whole.Advance(40);

        foreach (double cut in (double[])[0, 3, 7.3, 21])
        {
            using Runnable before = actors.Begin();
            using Runnable after = sequential.Begin();
            using MemoryStream saved = new();
            before.Advance(cut);
            before.Save(new(saved));
            saved.Position = 0;
            after.Load(new(saved));
            after.Advance(40);

            (after.Digest, after.Events).ShouldBe((whole.Digest, whole.Events), $"cut at {cut}");
        }
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData(
        "graph=null;clients={ count: 6, round-times: F50 };method={ name: async-fedavg, combine: latest-models, local: { steps: 1 } }"
    )]
    public void On_whitened_columns_a_method_reaches_the_same_optimum_far_sooner(string method)
    {
        string[] changes = [.. Radius.Split(';'), "problem.split=iid", .. method.Split(';'), "stop.error=1e-6"];

        Summary plain = _bench.Run(changes);
        Summary whitened = _bench.Run([.. changes, Whiten]);

        whitened.StopReason.ShouldBe(StopReason.Error);
        whitened.Time.ShouldBeLessThan(plain.Time / 5);
    }

    [Fact]
    public void A_narrow_file_of_sparse_rows_is_whitened_like_its_dense_twin()
    {
        Random random = new(2);
        double[][] rows = [.. Enumerable.Range(0, 90).Select(_ => Row(random.Next(2) * random.NextDouble(), random.NextDouble()))];
        _bench.Write("dense.csv", rows);
        IEnumerable<string> lines = rows.Select(row => FormattableString.Invariant($"{row[2]} 1:{row[0]} 2:{row[1]}"));
        _bench.Write("sparse.svm", string.Join('\n', lines));

        Summary dense = RunOn("dense.csv", "stop={ time: 20 }");
        Summary sparse = RunOn("sparse.svm", "stop={ time: 20 }");

        sparse.Loss!.Value.ShouldBe(dense.Loss!.Value, 1e-8);

        static double[] Row(double a, double b) => [a, 100 * a + b, a + b * b];

        Summary RunOn(string file, string stop) =>
            _bench.Run($"problem={{ loss: least-squares, data: {file}, l2: 0.01, whiten: true }}", stop);
    }

    [Theory]
    [InlineData("seed=2", true)]
    [InlineData("problem.batch=8", false)]
    [InlineData("problem.regulariser.l1=0.01", false)]
    [InlineData("method.constants=certified", false)]
    public void Are_written_into_a_first_experiment_wherever_they_apply(string change, bool apply)
    {
        FirstExperiment first = new(s_data, "benign", "ring:4") { Method = "dadao", Changes = [change, "problem.l2=0.01"] };

        Experiment experiment = Experiment.Parse(first.Text(_bench["new.yaml"], new()), _bench["new.yaml"]);

        (experiment.IsAdaptive, experiment.Problem.Whiten == true, experiment.Stop.Asks("excess_loss")).ShouldBe((apply, apply, apply));
    }
}
