using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Methods.Proximal;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>Two unit parabolas whose mean has its centre at (3, −4, 1): the optimum is the proximal step from there.</summary>
public sealed class Penalties_and_sets : IDisposable
{
    private const string Parabolas = "{ problem: { loss: quadratic, data: q.csv }, graph: 'path:2', method: extra, stop: { error: 1e-24, time: 2000 }, record: { every: 5 } }";
    private const string Line = "problem={ loss: least-squares, data: line.csv, standardise: true, bias: true }";
    private readonly Bench _bench = new(Parabolas);

    public Penalties_and_sets()
    {
        _bench.Write("q.csv", "1,6,-1,0\n1,0,-7,2");
        _bench.Write("twice.csv", "x1,x3,b\n1,1,2\n2,2,4");
        _bench.Write("line.csv", "a,y\n0,10000\n1,10002\n2,10004\n5,10010");
        _bench.Write("sum.csv", "1,1,0,0");
        _bench.Write("almost.csv", "1,1.001,0,0");
        _bench.Write("never.csv", "1,0,1,2\n2,0,2,5");
    }

    public static TheoryData<int> Fits => [.. Enumerable.Range(0, Effort.IsFull ? 9 : 3)];

    [Theory]
    [InlineData("problem.regulariser.l1=2", "1 -2 0")]
    [InlineData("problem.regulariser.l1=5", "0 0 0")]
    [InlineData("problem.regulariser={ elastic-net: 4, l1-ratio: 0.25 }", "0.5 -0.75 0")]
    [InlineData("problem.regulariser={ group: 2.5, groups: { first: [x1, '*2'] } }", "1.5 -2 0")]
    [InlineData("problem.regulariser={ l1: 2, positive: true }", "1 0 0")]
    [InlineData("problem.domain={ kind: bounds, at-least: { x2: -1 }, at-most: { x*: 2 } }", "2 -1 1")]
    [InlineData("problem.domain=nonnegative", "3 0 1")]
    [InlineData("problem.domain.simplex=3", "2.5 0 0.5")]
    [InlineData("problem.domain.equality=twice.csv", "2 -4 0")]
    [InlineData("local.domain={ 0: { box: [-1, 1.5] }, 1: { equality: twice.csv } }", "1.5 -1 0.5")]
    public void Give_the_closed_form(string change, string expected)
    {
        _bench.Run(change).StopReason.ShouldBe(StopReason.Error);
        _bench.Column("coefficients.csv", "coefficient").ShouldBe(Reference.Numbers(expected), 1e-10);
        Replay.Of(_bench["out"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();
    }

    [Theory]
    [MemberData(nameof(Fits))]
    public void Give_the_coefficients_of_scikit_learn_at_every_node_of_a_ring(int number)
    {
        Dictionary<string, string> row = Reference.Rows("composite", "sklearn.csv").ElementAt(number);
        _bench.Run($"problem={{ loss: least-squares, data: '{Repository.PathOf($"examples/data/{row["data"]}.csv")}', standardise: true, bias: true }}", $"problem.{row["change"]}",
            "clients.weights=samples", "graph=ring:8", "stop={ error: 1e-21, time: 1e5 }", "record={ every: 500, state: true }");
        double[] expected = Reference.Numbers(row["coefficients"]);
        TestContext.Current.TestOutputHelper!.WriteLine($"differs by {_bench.Estimates().Max(x => x.Zip(expected, (a, b) => Math.Abs(a - b)).Max())}");
        foreach (double[] x in _bench.Estimates()) x.ShouldBe([.. expected, Reference.Number(row["intercept"])], 1e-8);
    }

    [Theory]
    [InlineData(3, 11)]
    [InlineData(9, 2)]
    public void Shrink_singular_values_as_a_library_does_and_allocate_nothing(int m, int p)
    {
        Matrix<double> a = Matrix<double>.Build.Random(m, p, 1), intercepts = Matrix<double>.Build.Dense(m, 1, 7);
        var svd = a.Svd();
        Coefficients shape = new(new string[p], new string[p], m, "", _ => []);
        WithoutIntercepts term = new(new NuclearNorm(2).On(shape), shape);
        double[] x = Padding.Copy(a.Append(intercepts).ToRowMajorArray());
        term.Value(x).ShouldBe(2 * svd.S.Sum(), 1e-12);
        term.Prox(x, svd.S.Average() / 2);
        x.ShouldBe(Padding.Copy((svd.U * svd.W.Map(σ => Math.Max(0, σ - svd.S.Average())) * svd.VT).Append(intercepts).ToRowMajorArray()), 1e-12);
        long before = GC.GetAllocatedBytesForCurrentThread();
        for (int k = 0; k < 2000; k++) term.Prox(x, 1e-9);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(2000 * 8);
    }

    [Fact]
    public void Keep_or_drop_the_categories_of_a_column_together()
    {
        _bench.Write("texts.csv", "colour,noise,y\n" + string.Concat(Enumerable.Range(0, 30).Select(r => $"{"rgb"[r % 3]},{r % 2 * 2 - 1},{new[] { 9, -9, 1 }[r % 3]}\n")));
        Kept("l1").ShouldBe(["colour=g", "colour=r"], ignoreOrder: true);
        Kept("group").ShouldBe(["colour=b", "colour=g", "colour=r"], ignoreOrder: true);

        IReadOnlyList<string> Kept(string kind) => _bench.Run($"problem={{ loss: least-squares, data: texts.csv, regulariser: {{ {kind}: 2 }} }}").Sparsity!.Nonzero;
    }

    [Fact]
    public void Bound_named_coefficients_in_the_units_of_the_file()
    {
        _bench.Run(Line, "problem.domain={ kind: bounds, at-most: { a: 1.5 } }");
        _bench.Column("coefficients.csv", "coefficient").ShouldBe([1.5], 1e-12);
    }

    [Fact]
    public void That_make_a_loss_overflow_end_as_diverged() =>
        _bench.Run(Line, "problem.loss=poisson", "problem.domain.simplex=300", "method.step-size=0.01").StopReason.ShouldBe(StopReason.Diverged);

    [Fact]
    public void Say_when_time_has_run_out_far_from_the_optimum() => _bench.Run("problem.domain=nonnegative", "stop.time=2").SlowdownCauses!.Single().ShouldStartWith("not converged");

    [Fact]
    public void Along_a_path_are_not_hidden_by_a_large_intercept()
    {
        SweepRunner.Run(Sweep.Parse(Paper.Of($"experiment: {Parabolas}\nsweep: {{ problem.regulariser.l1: [0, 99] }}"), _bench["path.yaml"],
            [Line, "stop.error=1e-6"]), new() { Folder = _bench["out"] });
        _bench.Column("coefficients.csv", "coefficient")[0].ShouldBe(2, 0.02);
    }

    [Fact]
    public void Of_gates_meet_the_reference()
    {
        double[][] all = [.. Bench.NodesOf("linear").SelectMany(rows => rows)];
        double[] deviations = [.. Enumerable.Range(0, 10).Select(k => MathNet.Numerics.Statistics.Statistics.PopulationStandardDeviation(all.Select(row => row[k])))];
        double[][] x = [.. all.Where((_, r) => r % 100 < 70).Select(row => row.Zip(deviations, (a, s) => a / s).ToArray())];
        Table table = new("", new string[10], [.. x.SelectMany(a => a)], [.. x.Select(a => Math.Abs(a[0]) + Math.Max(0, a[1] - a[2]) - 1)]);
        foreach (Dictionary<string, string> row in Reference.Rows("composite", "gated.csv"))
        {
            FeatureMap map = new([.. Enumerable.Repeat("a", 10)], [], new double[10], [.. Enumerable.Repeat(1.0, 10)], false, []) { Gates = [.. Enumerable.Range(1, 10 * int.Parse(row["gates"])).Select(Normal).Chunk(10)] };
            Optimum best = new Problem([new LeastSquares(map.Prepare(table))]).With(new GroupLasso(0.05).On(new([.. map.All.Select(f => f.Name)], [.. map.All.Select(f => f.Source)], 1, "", _ => []))).Optimum;
            best.Value.ShouldBe(Reference.Number(row["objective"]), 1e-11);
            best.Point[0].ShouldBe(Reference.Number(row["u_1"]), 1e-10);
        }

        static double Normal(int k) => Math.Sqrt(-2 * Math.Log(2 * k * 0.6180339887498949 % 1)) * Math.Cos(2 * Math.PI * ((2 * k + 1) * 0.6180339887498949 % 1));
    }

    [Fact]
    public void Along_a_path_start_warm_also_when_resumed()
    {
        double[] cold = Times("warm-start=false"), warm = Times();
        _bench.Column("coefficients.csv", "coefficient").ShouldBe([1, -2, 0, 0, -0.5, 0, 1.00001, -2.00001, 0], 1e-10);
        (warm[1], warm[2] < 0.75 * cold[2]).ShouldBe((cold[1], true));
        File.ReadAllText(_bench["out/path.svg"]).ShouldContain("enter in turn: x2, x1.");
        File.Delete(_bench["out/cells/000002.json"]);
        SweepRunner.Run(Sweep.Read(_bench["out/sweep.yaml"]), new() { Folder = _bench["out"], Resume = true });
        _bench.Column("results.csv", "time").ShouldBe(warm);

        double[] Times(params string[] changes)
        {
            SweepRunner.Run(Sweep.Parse(Paper.Of($"experiment: {Parabolas}\nsweep: {{ problem.regulariser.l1: [2, 3.5, 1.99999] }}"),
                _bench["path.yaml"], ["method=dadao", .. changes]), new() { Folder = _bench["out"], Fresh = true });
            return _bench.Column("results.csv", "time");
        }
    }

    [Theory]
    [InlineData("msda has no proximal step; use one of", "problem.domain=simplex", "method=msda")]
    [InlineData("with method.outer", "problem.domain=simplex", "method={ name: ad-psgd, outer: nesterov }")]
    [InlineData("a node takes one proximal step", "problem.domain=simplex", "problem.regulariser.l1=1")]
    [InlineData("never.csv, line 2: found an equation that leaves no solution", "problem.domain.equality=never.csv")]
    [InlineData("no common point", "local.domain={ 0: ball, 1: { box: [2, 3] } }")]
    [InlineData("very flat angle", "local.domain={ 0: { equality: sum.csv }, 1: { equality: almost.csv } }")]
    [InlineData("only one of group and l1", "problem.regulariser={ l1: 1, group: 2 }")]
    [InlineData("found node 2, expected 0 to 1", "local.domain.2=ball")]
    [InlineData("x1, which is in a too", "problem.regulariser={ group: 1, groups: { a: x1, b: x* } }")]
    [InlineData("'nuclear' for one output", "problem.regulariser.nuclear=1")]
    public void That_do_not_fit_are_refused(string expected, params string[] changes) => Should.Throw<InputException>(() => _bench.Run(changes)).Message.ShouldContain(expected);

    public void Dispose() => _bench.Dispose();
}
