using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>Rows with a Unix time, an amount and two of twelve words. Newton's method on scaled columns gives the optimum.</summary>
public sealed class Whitening_of_sparse_and_wide_tables : IDisposable
{
    private const int Rows = 240;
    private const int Words = 12;
    private const double L2 = 0.01;

    private readonly Bench _bench = new("");

    public void Dispose() => _bench.Dispose();

    /// <summary>The times span a year, or a day.</summary>
    [Theory]
    [InlineData(400, 3e7, "logistic"), InlineData(400, 9e4, "least-squares"), InlineData(5000, 9e4, "logistic")]
    public void Leads_the_file_of_gossip_new_to_the_optimum_beside_a_Unix_time(int width, double span, string loss)
    {
        double[][] rows = Write(width, span);

        Summary run = Train(Read(Text("dadao", loss))).Summary;

        run.StopReason.ShouldBe(StopReason.Goal);
        run.Loss!.Value.ShouldBe(LeastLoss(rows, loss == "logistic"), 1e-8);
    }

    [Fact]
    public void Serves_a_server_too()
    {
        double[][] rows = Write(400, 3e7);

        Summary run = Train(Read(Text("async-fedavg", "least-squares"), "method.local.steps=1", "stop.time=1000")).Summary;

        run.Loss!.Value.ShouldBe(LeastLoss(rows, isLogistic: false), 1e-6);
    }

    [Fact]
    public void Takes_the_whole_matrix_of_a_narrow_table_unless_a_key_only_scales_it()
    {
        double[][] rows = Write(400, 3e7);
        const string File = """
            problem: { data: rows.svm, loss: logistic, bias: true, free-intercept: true, whiten: true }
            graph: ring:4
            method: { name: dadao, constants: adaptive }
            stop: { excess-loss: 1.0e-9, time: 20000 }
            """;
        Summary Run(params string[] changes) => Train(Read(File, changes)).Summary;

        Summary whole = Run();
        Summary scaled = Run("problem.decorrelate=false");

        whole.Loss!.Value.ShouldBe(LeastLoss(rows, isLogistic: true), 1e-8);
        whole.Time.ShouldBeLessThan(scaled.Time);
    }

    /// <summary>Each row has 20 of 320 words, so only a tall table has far more entries than its matrix.</summary>
    [Theory, InlineData(2000, false), InlineData(40_000, true)]
    public void Is_whole_in_the_file_of_gossip_new_only_where_the_matrix_is_cheap(int count, bool? decorrelates)
    {
        Random random = new(1);
        string Words() => string.Join(' ', Enumerable.Range(0, 20).Select(group => $"{16 * group + random.Next(1, 17)}:1"));
        _bench.Write("rows.svm", string.Join('\n', Enumerable.Range(0, count).Select(r => $"{r % 2} {Words()}")));

        Experiment first = Read(Text("dadao", "logistic"));

        (first.Problem.Whiten, first.Problem.Decorrelate).ShouldBe((true, decorrelates));
    }

    private static TrainingResult Train(Experiment experiment) => Trainer.Run(experiment, stop: TestContext.Current.CancellationToken);

    /// <summary>A row is its features and then its target.</summary>
    private static double LeastLoss(double[][] rows, bool isLogistic)
    {
        Matrix<double> a = Matrix<double>.Build.DenseOfRowArrays(rows);
        int last = a.ColumnCount - 1;
        Vector<double> y = a.Column(last);
        Vector<double> penalty = Vector<double>.Build.Dense(a.ColumnCount);
        for (int j = 0; j < last; j++)
        {
            Vector<double> centred = a.Column(j) - a.Column(j).Average();
            a.SetColumn(j, centred / centred.L2Norm());
            penalty[j] = L2 / (centred * centred);
        }
        a.SetColumn(last, Vector<double>.Build.Dense(Rows, 1));

        Vector<double> x = Vector<double>.Build.Dense(a.ColumnCount);
        for (int step = 0; step < 30; step++)
        {
            Vector<double> p = isLogistic ? (a * x).Map(t => 1 / (1 + Math.Exp(-t))) : a * x;
            Vector<double> gradient = (isLogistic ? 1 : 2) * (p - y) * a / Rows + penalty.PointwiseMultiply(x);
            Matrix<double> curvatures = Matrix<double>.Build.DiagonalOfDiagonalVector(p.Map(each => isLogistic ? each * (1 - each) : 2));
            x -= (a.Transpose() * curvatures * a / Rows + Matrix<double>.Build.DiagonalOfDiagonalVector(penalty)).Solve(gradient);
        }
        double mean = (a * x)
            .Zip(y, (t, target) => isLogistic ? Math.Log(1 + Math.Exp(t)) - target * t : Math.Pow(t - target, 2))
            .Average();
        return mean + penalty * x.PointwisePower(2) / 2;
    }

    /// <summary>Writes a LIBSVM file whose words are its last columns, and returns its rows without the empty columns.</summary>
    private double[][] Write(int width, double span)
    {
        Random random = new(width);
        double[][] rows = [.. Enumerable.Range(0, Rows).Select(_ => Row())];
        _bench.Write("rows.svm", string.Join('\n', rows.Select(Line)));
        return rows;

        double[] Row()
        {
            double age = random.NextDouble();
            double[] words = new double[Words];
            words[random.Next(Words)] = 1;
            words[random.Next(Words)] += 1;
            double score = 4 * (age - 0.5) + words[0] - words[1] + 4 * (random.NextDouble() - 0.5);
            return [Math.Round(1.7e9 + span * age), random.Next(2) * random.Next(50_000), .. words, score > 0 ? 1 : 0];
        }

        string Line(double[] row)
        {
            IEnumerable<string> entries =
                from entry in row[..^1].Index()
                where entry.Item != 0
                select $"{(entry.Index < 2 ? entry.Index + 1 : width - Words + entry.Index - 1)}:{(long)entry.Item}";
            return $"{(long)row[^1]} {string.Join(' ', entries)}";
        }
    }

    private string Text(string method, string loss)
    {
        FirstExperiment first = new("rows.svm", null, method == "dadao" ? "ring:4" : "server:4", 20_000)
        {
            Method = method,
            Changes = [$"problem.loss={loss}"],
        };
        return first.Text(_bench["new.yaml"], new());
    }

    private Experiment Read(string file, params string[] changes) =>
        Experiment.Parse(file, _bench["new.yaml"], ["problem.l2=0.01", "problem.test=null", "record.optimum=never", .. changes]);
}
