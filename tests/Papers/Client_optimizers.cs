using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Runs.Running;

namespace Gossip.Papers.Tests;

/// <summary>FRUGAL, M-FAC, IGT, HARPG, surrogates and refined schedules, against rows that a program in numpy computed.</summary>
public sealed class Client_optimizers : IDisposable
{
    private static readonly string s_data = Repository.PathOf("examples/data/breast_cancer.csv");
    private static readonly int[] s_drawn = [.. Reference.Rows("papers", "drawn-rows.csv").Select(row => (int)Reference.Number(row["row"]))];
    private static readonly Table s_cancer = Cancer();

    private readonly Bench _bench = new($"problem: {{ loss: logistic, l2: 0.1, standardise: true, data: '{s_data}' }}\nclients: {{ count: 1 }}\nmethod: fedavg\nstop: {{ time: 4 }}\nrecord: {{ state: true }}");

    [Theory]
    [InlineData("frugal.csv")]
    [InlineData("mfac.csv")]
    [InlineData("transport.csv")]
    [InlineData("sso.csv")]
    public void Meet_their_rows(string file)
    {
        Dictionary<string, string>[] rows = [.. Reference.Rows("papers", file).Where(row => row["name"] is "x" or "f")];
        rows.Length.ShouldBeGreaterThan(5);
        foreach (Dictionary<string, string> row in rows)
        {
            Dictionary<string, string> s = Settings(row);
            int steps = (int)Reference.Number(row["step"]), batch = s.GetValueOrDefault("batch", "full") == "full" ? 0 : (int)Reference.Number(s["batch"]);
            string keys = file switch
            {
                "frugal.csv" => $"optimizer: frugal, state: keep, step-size: {s["rate"]}, density: {s["density"]}, gap: {s["gap"]}, free: {s["free"]}",
                "mfac.csv" => $"optimizer: m-fac, state: keep, step-size: {s["rate"]}, window: {s["window"]}, damping: {s["damping"]}, beta: {s["momentum"]}",
                "sso.csv" => $"optimizer: sso, step-size: {s["alpha"]}, inner: {s["inner"]}",
                _ => $"optimizer: {s["kind"]}, state: keep, step-size: {s["rate"]}, normalised: {s["normalised"]}" + (s["eta"] == "falling" ? "" : $", eta: {s["eta"]}"),
            };
            LocalOptions local = ((ServerOptions)_bench.Read($"method.local={{ {keys} }}").Method).Local;
            IObjective f = row["problem"] != "logistic" ? new Bowl(row["problem"] == "rotated8") : batch == 0 ? new Logistic(s_cancer, 0.1) : new Drawn(batch, local.Optimizer.GradientsEach);
            double[] x = Walk(local.Optimizer, f, steps, _ => local.Rate!.Value), expected = Reference.Numbers(row["values"]);
            (row["name"] == "f" ? [f.Value(x)] : x[..f.Dimension]).ShouldBe(expected, 1e-10, $"{keys} at {steps}");
            if (f is Logistic && row["name"] == "x") Model($"method.local={{ {keys} }}", $"stop.time={steps}").ShouldBe(expected, 1e-10, $"{keys} at {steps}, from a file");
        }
    }

    [Fact]
    public void M_fac_multiplies_by_the_inverse_Fisher_matrix()
    {
        // the rows have F⁻¹g for the gradient g of all rows; F is symmetric, so gᵀF⁻¹h is known for the newest gradient h
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "mfac.csv").Where(row => row["case"] == "product"))
        {
            Mfac mfac = new((int)Reference.Number(Settings(row)["window"]), Reference.Number(Settings(row)["damping"]));
            double[] at = [.. Enumerable.Repeat(0.01, 30), 0, 0], g = new double[32], h = new double[32], x = new double[32], rows = new double[32 * mfac.Rows];
            new Logistic(s_cancer, 0.1).Gradient(at, 0, g);
            for (int k = 0; k < mfac.Window; k++)
            {
                new Drawn(1, 1).Gradient(at, k, h);
                mfac.Step(k == mfac.Window - 1 ? -1 : 0, k + 1, x, h, rows);
            }
            x.Zip(g, (a, b) => a * b).Sum().ShouldBe(Reference.Numbers(row["values"]).Zip(h, (a, b) => a * b).Sum(), 1e-10);
        }
    }

    [Theory]
    [InlineData("igt")]
    [InlineData("harpg")]
    public void Carried_momentum_is_the_gradient_of_a_quadratic(string name) =>
        Model("problem.loss=least-squares", $"method.local={{ optimizer: {name}, eta: 0.2, normalised: false, step-size: 0.02, steps: 5 }}")
            .ShouldBe(Model("problem.loss=least-squares", "method.local={ step-size: 0.02, steps: 5 }"), 1e-12);

    [Fact]
    public void The_surrogate_of_a_square_is_the_square() =>
        Model("problem.loss=least-squares", "method.local={ optimizer: sso, inner: 6, step-size: 0.01 }")
            .ShouldBe(Model("problem.loss=least-squares", "method.local={ steps: 6, step-size: 0.01 }"), 1e-12);

    [Fact]
    public void A_minibatch_has_the_Hessian_and_the_surrogate_of_its_rows()
    {
        Minibatch batch = new(new Logistic(s_cancer, 0.1), 5, new(7));
        Logistic Of(long draw) => new(s_cancer.Take([.. Enumerable.Range(0, 5).Select(k => batch.Row(draw, k))]), 0.1);
        double[] x = Walk(new Sso(), batch, 1, _ => 0.1), found = new double[32], expected = new double[32];
        x.ShouldBe(Walk(new Sso(), Of(0), 1, _ => 0.1), 1e-13);
        batch.AddHessianProduct(x, -3, x, found);
        Of(-3).AddHessianProduct(x, x, 1, expected);
        found.ShouldBe(expected, 1e-13);
    }

    [Fact]
    public void A_program_serves_the_surrogate_of_its_loss()
    {
        _bench.Run($"problem={{ loss: process, command: [{Python.With("numpy")}, -B, '{Repository.PathOf("examples/papers/simulated_loss.py")}'] }}", "clients.count=2", "stop.time=20", "record.every=20",
            "method.local={ optimizer: sso, inner: 20, target-step: 2, step-size: 2.5 }");
        // by a plain loop in numpy
        _bench.Column("metrics.csv", "loss")[^1].ShouldBe(7.429140271681243e-07, 1e-13);
    }

    [Fact]
    public void A_Hessian_product_counts_as_a_gradient()
    {
        _bench.Run("method.local={ optimizer: harpg, steps: 3 }");
        _bench.Column("metrics.csv", "gradients")[^1].ShouldBe(2 * 3 * 4);
    }

    [Theory]
    [InlineData("frugal, gap: 4, state: keep")]
    [InlineData("m-fac, state: keep")]
    [InlineData("igt")]
    [InlineData("harpg, state: keep")]
    [InlineData("sso")]
    public void Have_the_same_bits_on_actors(string keys)
    {
        string[] changes = ["clients.count=3", "problem.loss=softmax", $"method.local={{ steps: 3, batch: 4, optimizer: {keys} }}"];
        Model([.. changes, "runtime=actors"]).ShouldBe(Model(changes));
        _bench.Column("metrics.csv", "loss")[^1].ShouldBeLessThan(Math.Log(2));
    }

    [Fact]
    public void Refined_schedules_meet_their_rows()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "refined.csv").Where(row => row["case"] == "refined"))
        {
            Dictionary<string, string> s = Settings(row);
            _bench.Write("norms.csv", "gradient_norm\n" + string.Join('\n', Enumerable.Range(0, 40).Select(t => Key.Text(s["norms"] switch
            {
                "constant" => 3, "falling" => 1 / Math.Sqrt(t + 1), "growing" => 1 + t / 10.0, "outlier" => t == 20 ? 100 : 1, _ => 2 + Math.Sin(1.7 * t) + 0.02 * t,
            }))));
            new RefinedSchedule("norms.csv", (int)Reference.Number(s["power"]), Reference.Number(s["smoothing"])).Factors(file => _bench[file]).ToArray().ShouldBe(Reference.Numbers(row["values"]), 1e-12);
        }
    }

    [Fact]
    public void Privacy_says_that_it_does_not_cover_a_shape()
    {
        _bench.Write("norms.csv", "gradient_norm\n3\n2\n1");
        using var setup = Setup.Of(_bench.Read("method.local={ step-size: 0.2, shape: { kind: refined, norms: norms.csv } }", "privacy={ epsilon: 1 }"));
        setup.Warnings.ShouldContain(note => note.Contains("does not cover the shape"));
    }

    [Fact]
    public void Linear_decay_meets_its_rows()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "refined.csv").Where(row => row["case"] != "refined"))
        {
            Dictionary<string, string> s = Settings(row);
            (int steps, double warmUp) = ((int)Reference.Number(s["steps"]), Reference.Number(s.GetValueOrDefault("warm-up", "0")));
            double[] factors = [.. Enumerable.Range(0, steps).Select(t => new Methods.StepSchedule(steps, 1 - warmUp, warmUp).Over(t, 1))], expected = Reference.Numbers(row["values"]);
            if (row["case"] == "factors") factors.ShouldBe(expected, 1e-12);
            if (row["name"] == "x") Walk(new Sgd(), new Drawn((int)Reference.Number(s["batch"]), 1), steps, t => Reference.Number(s["rate"]) * factors[t])[..30].ShouldBe(expected, 1e-10);
        }
    }

    [Fact]
    public void The_constant_norms_of_a_run_give_linear_decay()
    {
        _bench.Run("method.local.step-size=1e-18", "record.measures=[gradient-norm]", "record.every=1", "stop.time=10");
        File.Copy(_bench["out/metrics.csv"], _bench["first.csv"]);
        const string Shape = "shape: { kind: refined, norms: first.csv }";
        // the factors are 1 − t/9
        Model($"method.local={{ step-size: 0.2, {Shape} }}", "stop.time=10").ShouldBe(Model("method.local={ step-size: 0.2, decay: 1 }", "stop.time=9"), 1e-12);
        _bench.Write("q.csv", "1,3\n1,3\n1,3\n");
        using Bench ring = new($"problem: {{ loss: quadratic, data: '{_bench["q.csv"]}' }}\ngraph: ring:3\nrecord: {{ state: true }}\nstop: {{ time: 10 }}\nmethod: {{ name: dgd, step-size: 0.2, shape: {{ kind: refined, norms: '{_bench["first.csv"]}' }} }}");
        ring.Run();
        ring.Estimates()[0][0].ShouldBe(3 - 3 * Enumerable.Range(0, 10).Aggregate(1.0, (left, t) => left * (1 - 0.2 * (1 - t / 9.0))), 1e-12);
    }

    [Theory]
    [InlineData("optimizer: igt, correction: fedprox", "its own direction")]
    [InlineData("optimizer: harpg", "no privacy", "privacy={ noise: 1, generator: seed }")]
    [InlineData("optimizer: frugal, gap: 5", "state: keep")]
    [InlineData("optimizer: m-fac, damping: 0.01", "step-size as well")]
    [InlineData("decay: 1, shape: { kind: refined, norms: x.csv }", "replaces both")]
    public void Refuse_what_cannot_work(string keys, string cure, params string[] more) =>
        Should.Throw<InputException>(() => _bench.Run([$"method.local={{ {keys} }}", .. more])).Message.ShouldContain(cure);

    public void Dispose() => _bench.Dispose();

    private double[] Model(params string[] changes)
    {
        _bench.Run(changes);
        return Reference.Numbers(string.Join(',', File.ReadLines(_bench["out/state.csv"]).ElementAt(1).Split(',')[^30..]));
    }

    private static Dictionary<string, string> Settings(Dictionary<string, string> row) => row["settings"].Split(' ').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    private static double[] Walk(LocalOptimizer optimizer, IObjective f, int steps, Func<int, double> rate)
    {
        double[] x = new double[Padding.Of(f.Dimension)], g = new double[x.Length], rows = new double[optimizer.Rows * x.Length];
        for (int t = 0; t < steps; t++)
        {
            LocalStep at = new(f, t, t + 1, rate(t));
            optimizer.Direction(at, x, g, rows);
            optimizer.Step(at, x, g, rows);
        }
        return x;
    }

    private static Table Cancer()
    {
        double[][] rows = Bench.Numbers(s_data);
        double[] mean = [.. Enumerable.Range(0, 30).Select(k => rows.Average(row => row[k]))], spread = [.. mean.Select((m, k) => Math.Sqrt(rows.Average(row => (row[k] - m) * (row[k] - m))))];
        return new("cancer", [.. mean.Select((_, k) => $"x{k}")], [.. rows.SelectMany(row => mean.Select((m, k) => (row[k] - m) / spread[k]))], [.. rows.Select(row => 2 * row[30] - 1)]);
    }

    /// <summary>The logistic loss with the batches of the reference, in the order in which they are asked for.</summary>
    private sealed class Drawn(int batch, int each) : ISampledHessian
    {
        public int Dimension => 30;
        public double Mu => 0;
        public double L => 1;
        public bool HasHessian => true;
        public double Value(ReadOnlySpan<double> x) => new Logistic(s_cancer, 0.1).Value(x);
        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Of(Math.Max(0, each * (draw - 1) + 1)).Gradient(x, 0, gradient);
        public void AddHessianProduct(ReadOnlySpan<double> x, long draw, ReadOnlySpan<double> v, Span<double> result) => Of(2 * ~draw).AddHessianProduct(x, v, 1, result);
        private Logistic Of(long number) => new(s_cancer.Take(s_drawn.AsSpan((int)number * batch, batch)), 0.1);
    }

    /// <summary>½(x − c)ᵀH(x − c) in eight dimensions, perhaps reflected at (1, …, 8).</summary>
    private sealed class Bowl(bool isRotated) : IObjective
    {
        private static readonly double[] s_h = [0.01, 0.02, 0.05, 0.1, 0.2, 0.4, 0.7, 1];

        public int Dimension => 8;
        public double Mu => 0.01;
        public double L => 1;
        public double Value(ReadOnlySpan<double> x) => Turned(Off(x)).Zip(s_h, (y, h) => h * y * y / 2).Sum();
        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Turned([.. Turned(Off(x)).Zip(s_h, (y, h) => h * y)]).CopyTo(gradient);
        private static double[] Off(ReadOnlySpan<double> x) => [.. x.ToArray().Select((each, k) => each - (k + 1) * (k % 2 == 0 ? 0.25 : -0.25))];
        private double[] Turned(double[] y) => isRotated ? [.. y.Select((each, k) => each - 2 * (k + 1) * y.Select((other, j) => other * (j + 1)).Sum() / 204)] : y;
    }
}
