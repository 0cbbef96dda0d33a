using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;
using Poisson = MathNet.Numerics.Distributions.Poisson;

namespace Gossip.Cluster.Tests;

/// <summary><c>stop.excess-loss</c> of DADAO and of <c>lbfgs</c> on coordinates with scales from 1e-9 to 1e9, with offsets.</summary>
public sealed class A_goal_that_is_reported : IDisposable
{
    private const int Sites = 4;
    private const double Goal = 1e-9;

    /// <summary>The goal is an estimate, which may miss by some factor.</summary>
    private const double Tolerated = 10 * Goal;

    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-goal-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Has_been_reached_on_a_table()
    {
        List<(Summary Run, bool IsWhitened, string What)> missed = [];
        foreach (ulong seed in World.Seeds(300))
        {
            Random random = new((int)CounterStream.Mix(seed));
            DrawnRows rows = new(random, Sites, decades: random.Next(3) == 0 ? 1 : 9);
            double l2 = random.Next(2) * Math.Pow(10, -8 * random.NextDouble());
            bool isWhitened = random.Next(2) == 0;
            rows.Write(Path.Combine(_folder, "rows"));

            Summary run = Run(
                $"data: rows, loss: {(rows.IsLogistic ? "logistic" : "least-squares")}, l2: {Key.Text(l2)}, bias: true, "
                    + $"free-intercept: true, whiten: {(isWhitened ? "true" : "false")}"
            );

            double left = rows.FractionLeft(DrawnRows.ModelIn(Path.Combine(_folder, "out")), rows.Sites, [l2, l2, l2]);
            string what = $"GOSSIP_SEED={seed}: {rows}, l2 {l2}, whitened {isWhitened}";
            if (run.StopReason == StopReason.Goal)
                left.ShouldBeLessThan(Tolerated, what);
            else
                missed.Add((run, isWhitened, what));
        }

        missed.ShouldNotBeEmpty();
        foreach ((Summary run, bool isWhitened, string what) in missed)
        {
            isWhitened.ShouldBeFalse(what);
            run.Advice.ShouldNotBeNull(what).ShouldContain("holds the run back", customMessage: what);
        }
    }

    [Fact]
    public void Has_been_reached_on_own_objectives()
    {
        List<bool> claims = [];
        foreach (ulong seed in World.Seeds(300))
        {
            Random random = new((int)CounterStream.Mix(seed));
            DrawnRows rows = new(random, Sites, decades: random.Next(3) == 0 ? 0.3 : 9);
            TimeVaryingGraph ring = TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse($"ring:{Sites}", seed)));
            RunDefinition definition = new()
            {
                Method = new Dadao { Constants = DadaoConstantSet.Adaptive }.Build(new Constants_that_are_measured.Unknown(ring)),
                Objectives = [.. rows.Sites.Select(site => new OwnLoss(rows, site))],
                Schedule = ring,
                Seed = seed,
            };
            using NodeStates state = NodeStates.Start(definition.Method, definition.Objectives);
            using SequentialRuntime run = new(definition, state);

            do run.Advance(run.Time + 1);
            while (run.Stage!.Excess > Goal && run.Time < 600);

            claims.Add(run.Stage.Excess <= Goal);
            if (claims[^1])
                rows.FractionLeft(state.Mean(), rows.Sites, [0, 0, 0]).ShouldBeLessThan(Tolerated, $"GOSSIP_SEED={seed}: {rows}");
        }
        claims.Distinct().Count().ShouldBe(2);
    }

    [Fact]
    public void Has_been_reached_by_lbfgs_on_own_objectives()
    {
        Experiment experiment = Experiment.Parse(
            $"{{ problem: {{ loss: process, command: given }}, graph: ring:{Sites}, method: lbfgs, stop: {{ time: 600 }} }}",
            "given.yaml"
        );
        List<bool> claims = [];
        foreach (ulong seed in World.Seeds(3000))
        {
            Random random = new((int)CounterStream.Mix(seed));
            double decades = random.GetItems([0.3, 3, 9], 1)[0];
            DrawnRows rows = new(random, Sites, decades);
            string what = $"GOSSIP_SEED={seed}: {rows}";
            IObjective[] objectives = [.. rows.Sites.Select(site => new OwnLoss(rows, site))];

            TrainingResult run = Trainer.Run(experiment, new() { Objectives = objectives }, TestContext.Current.CancellationToken);

            claims.Add(run.Summary.StopReason == StopReason.Goal);
            if (claims[^1])
            {
                rows.FractionLeft([.. run.Parameters], rows.Sites, [0, 0, 0]).ShouldBeLessThan(Goal, what);
                continue;
            }
            decades.ShouldBeGreaterThan(1, what);
            run.Warnings.ShouldContain(warning => warning.Contains("holds the run back"), what);
        }
        claims.Distinct().Count().ShouldBe(2);
    }

    /// <summary>The first loss of counts is up to e⁸⁰ times the least, so no fraction of it tells a minimum.</summary>
    [Theory]
    [InlineData(false, 1e-7)]
    [InlineData(true, 1e-3)]
    public void Is_a_minimum_of_lbfgs_after_a_steep_start(bool isSingle, double tolerated)
    {
        foreach (ulong seed in World.Seeds(600))
        {
            Random random = new((int)CounterStream.Mix(seed));
            SteepCounts counts = new(random, top: 5 + 70 * random.NextDouble(), isSingle);
            double[] start = [1, 1, 1];
            ObjectiveSums sums = new(counts, mu: 0, start);
            ObjectiveFit fit = new(sums.Shape, start, best: null, isSingle ? 1e-6 : Goal, isSingle);

            for (int pass = 0; pass < 1000 && fit.Request is { } request; pass++)
                fit.Take(sums.Answer(request));

            double excess = counts.ExcessAt(fit.X);
            string what = $"GOSSIP_SEED={seed}: {excess} above the least, {fit.Excess} by the fit";
            excess.ShouldBeLessThan(tolerated, what);
            // Rounding to float32 may hide that the fit has arrived.
            (fit.HasConverged || isSingle).ShouldBeTrue(what);
            fit.WrongRatio.ShouldBeNull(what);
        }
    }

    /// <summary>With one column of levels, the best model predicts each level's shares or its mean count.</summary>
    [Theory]
    [InlineData("logistic", "", "0011 0 1 01111", "ward=b, ward=c")]
    [InlineData("logistic", ", standardise: true", "0011 0 001 01111", "ward=b")]
    [InlineData("softmax", ", standardise: true", "012 01122 12 2", "ward=c, ward=d")]
    [InlineData("poisson", ", standardise: true", "0123 0 25 114", "ward=b")]
    public void Is_reached_beside_a_separating_level_which_is_named(string loss, string keys, string targets, string names)
    {
        string[] wards = [.. targets.Split(' ').Select(ward => string.Concat(Enumerable.Repeat(ward, 12)))];
        IEnumerable<string> lines = wards.SelectMany((ward, k) => ward.Select(y => $"{(char)('a' + k)},{y}"));
        File.WriteAllLines(Path.Combine(_folder, "rows.csv"), lines.Prepend("ward,y"));
        string problem = $"data: rows.csv, loss: {loss}, bias: true, whiten: true{keys}";

        Summary run = Run(problem, "start: { far-levels: true }", time: 1000);
        string report = File.ReadAllText(Path.Combine(_folder, "out", "report.html"));
        Summary plain = Run(problem, time: 100);

        run.StopReason.ShouldBe(StopReason.Goal, run.Outcome);
        report.ShouldContain($"no finite estimate exists for {names}:");
        run.Advice.ShouldBeNull();
        run.Loss!.Value.ShouldBe(wards.Sum(LeastLoss) / wards.Sum(ward => ward.Length), tolerance: Goal);
        plain.StopReason.ShouldBe(StopReason.Time);
        if (keys != "")
            plain.Advice!.ShouldNotContain("problem.standardise");

        double LeastLoss(string ward) =>
            loss != "poisson" ? ward.CountBy(y => y).Sum(each => each.Value * Math.Log((double)ward.Length / each.Value))
            : ward.Average(y => y - '0') is > 0 and var mean ? ward.Length * mean * (1 - Math.Log(mean))
            : 0;
    }

    [Fact]
    public void Is_not_reported_beside_a_time_stamp_without_whitening()
    {
        Random random = new(1);
        IEnumerable<string> lines = Enumerable
            .Range(0, 120)
            .Select(_ => (Time: 1.7e9 + random.Next(30_000_000), Dose: random.Next(10)))
            .Select(row => FormattableString.Invariant($"{row.Time},{row.Dose},{row.Dose + random.Next(2)}"));
        File.WriteAllLines(Path.Combine(_folder, "rows.csv"), lines.Prepend("time,dose,y"));
        const string Problem = "data: rows.csv, loss: least-squares, l2: 0.01";

        Summary now = Run(Problem);

        now.StopReason.ShouldBe(StopReason.Time);
        now.Advice!.ShouldMatch("the column 'dose' holds the run back.*the column 'time' has .* times its scale: set problem.whiten: true");
        Run($"{Problem}, whiten: true").StopReason.ShouldBe(StopReason.Goal);
    }

    /// <summary>The penalty does not bound the curvature of the direction that a column shares with the intercept.</summary>
    [Fact]
    public void Does_not_trust_the_penalty_beside_a_free_intercept()
    {
        Random random = new(1);
        IEnumerable<double> doses = Enumerable.Range(0, 120).Select(_ => random.NextDouble());
        IEnumerable<string> lines = doses.Select(dose => $"{Key.Text(1e5 + dose)},{(dose > 0.6 * random.NextDouble() ? 1 : 0)}");
        File.WriteAllLines(Path.Combine(_folder, "rows.csv"), lines.Prepend("dose,y"));
        const string Problem = "data: rows.csv, loss: logistic, l2: 0.01, bias: true, free-intercept: true";

        Run(Problem).StopReason.ShouldBe(StopReason.Time);
    }

    [Theory]
    [InlineData(0, "reached")]
    [InlineData(1, "the column 'copy' is almost a combination of the columns before it")]
    public void Whitening_bears_an_empty_column_beside_a_time_stamp_and_names_a_repeated_one(int copies, string words)
    {
        Random random = new(1);
        IEnumerable<string> lines = Enumerable
            .Range(0, 120)
            .Select(_ => (Time: 1.7e9 + random.Next(30_000_000), Dose: random.Next(10)))
            .Select(row => FormattableString.Invariant($"{row.Time},{copies * row.Time},{row.Dose},{row.Dose + random.Next(2)}"));
        File.WriteAllLines(Path.Combine(_folder, "rows.csv"), lines.Prepend("time,copy,dose,y"));

        Summary run = Run("data: rows.csv, loss: least-squares, bias: true, whiten: true");

        $"{run.Outcome} {run.Advice}".ShouldContain(words);
    }

    [Theory]
    [InlineData("logistic", "float64", 1e-9)]
    [InlineData("least-squares", "float64", 1e-9)]
    [InlineData("least-squares", "float32", 1e-6)]
    public void Is_reached_by_a_perfect_fit(string loss, string type, double goal)
    {
        Random random = new(2);
        IEnumerable<(int A, int B)> points = Enumerable.Range(0, 120).Select(_ => (random.Next(5), random.Next(5)));
        IEnumerable<string> lines = points.Select(p => $"{p.A},{p.B},{(loss == "logistic" ? (p.A > p.B ? 1 : 0) : 300 * p.A - 70 * p.B)}");
        File.WriteAllLines(Path.Combine(_folder, "rows.csv"), lines.Prepend("a,b,y"));

        Summary run = Run(
            $"data: rows.csv, loss: {loss}, bias: true, standardise: true, whiten: true, dtype: {type}",
            goal: goal,
            time: 3000
        );

        // The least loss is 0, and the first is ln 2 or the variance of the target.
        run.StopReason.ShouldBe(StopReason.Goal, run.Outcome);
        run.Loss!.Value.ShouldBeLessThan(goal * (loss == "logistic" ? Math.Log(2) : 1e5));
    }

    private Summary Run(string problem, string further = "", double goal = Goal, double time = 600)
    {
        string text = FormattableString.Invariant(
            $$"""
            problem: { {{problem}} }
            graph: ring:{{Sites}}
            method: { name: dadao, constants: adaptive }
            stop: { excess-loss: {{goal}}, time: {{time}} }
            record: { optimum: never, every: 10 }
            {{further}}
            """
        );
        Experiment experiment = Experiment.Parse(Paper.Of(text), Path.Combine(_folder, "run.yaml"));
        string folder = Path.Combine(_folder, "out");
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        return Runner.Run(experiment, new() { Folder = folder }).Summary;
    }

    /// <summary>The Poisson loss of rows with an intercept, a column from 0 to <c>top</c>, and a centred one.</summary>
    private sealed class SteepCounts : IUserObjective
    {
        private readonly Matrix<double> _a;
        private readonly Vector<double> _y;
        private readonly bool _isSingle;

        public SteepCounts(Random random, double top, bool isSingle)
        {
            double[][] rows =
            [
                .. Enumerable.Range(0, 60).Select(_ => (double[])[1, top * random.NextDouble(), 2 * random.NextDouble() - 1]),
            ];
            _a = Matrix<double>.Build.DenseOfRowArrays(rows);
            _y = Vector<double>.Build.Dense(rows.Length, r => Poisson.Sample(random, Math.Exp(1 + rows[r][1] / top + rows[r][2] / 2)));
            _isSingle = isSingle;
        }

        public int Dimension => 3;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public string Place => "counts";

        public double Value(ReadOnlySpan<double> x) => Rounded(LossOf(ScoresAt(x).Map(Rounded)));

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            Vector<double> means = ScoresAt(x).Map(Rounded).PointwiseExp().Map(Rounded);
            (_a.TransposeThisAndMultiply(means - _y) / _y.Count).Map(Rounded).ToArray().CopyTo(gradient);
        }

        public double ProbeValue(ReadOnlySpan<double> x) => Value(x);

        public void ProbeGradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Gradient(x, draw, gradient);

        /// <summary>The loss above the least, which Newton's method finds from the mean count.</summary>
        public double ExcessAt(double[] x)
        {
            Vector<double> best = Vector<double>.Build.Dense([Math.Log(_y.Average()), 0, 0]);
            for (int step = 0; step < 10; step++)
            {
                Vector<double> means = (_a * best).PointwiseExp();
                Matrix<double> hessian = _a.TransposeThisAndMultiply(_a.MapIndexed((r, _, entry) => entry * means[r]));
                best -= hessian.Solve(_a.TransposeThisAndMultiply(means - _y));
            }
            return LossOf(ScoresAt(x)) - LossOf(_a * best);
        }

        private Vector<double> ScoresAt(ReadOnlySpan<double> x) => _a * Vector<double>.Build.Dense(x[..Dimension].ToArray());

        private double LossOf(Vector<double> scores) => (scores.PointwiseExp().Sum() - _y * scores) / _y.Count;

        private double Rounded(double number) => _isSingle ? (float)number : number;
    }

    /// <summary>The loss of a site's rows, from code that states neither μ nor L.</summary>
    private sealed class OwnLoss(DrawnRows all, int site) : IObjective
    {
        private readonly double[][] _rows = all.Of(site);

        public int Dimension => DrawnRows.Columns + 1;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            foreach (double[] row in _rows)
                sum += all.Loss(ScoreOf(row, x), row[^1]).Value;
            return sum / _rows.Length;
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            gradient.Clear();
            foreach (double[] row in _rows)
            {
                double slope = all.Loss(ScoreOf(row, x), row[^1]).Slope / _rows.Length;
                for (int c = 0; c < Dimension; c++)
                    gradient[c] += slope * (c < DrawnRows.Columns ? row[c] : 1);
            }
        }

        private static double ScoreOf(double[] row, ReadOnlySpan<double> x)
        {
            double t = x[DrawnRows.Columns];
            for (int c = 0; c < DrawnRows.Columns; c++)
                t += row[c] * x[c];
            return t;
        }
    }
}
