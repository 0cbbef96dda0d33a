using System.Diagnostics;
using System.Numerics;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Figures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Papers.Tests;

/// <summary>The examples whose figure is known, against its closed form.</summary>
public sealed partial class Known_figures : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void A_network_follows_its_tangent_kernel_ever_better_with_the_width()
    {
        SweepOf("tangent-kernel", _ => true, "seeds=2", "stop.time=150");
        double[] off = [.. ((string[])["width 16", "width 256", "width 4096", "kernel"]).Select(model => Reference.Rows(_temp["out"], "curves.csv").Where(row => row["model"] == model)
            .Max(row => Math.Abs(Math.Log(Reference.Number(row["center"]) / Loss(Reference.Number(row["time"]))))))];
        off.ShouldBeInOrder(SortDirection.Descending);
        off[0].ShouldBeGreaterThan(3 * off[2]);
        off[2].ShouldBeLessThan(0.05);
        off[3].ShouldBeLessThan(0.006);

        // on the circle, waves are the kernel's eigenvectors, and the target has three of them
        static double Loss(double t) => ((int[])[1, 2, 4]).Sum(k => Math.Pow(1 - 0.5 * Eigenvalue(k), 2 * t)) / 64;

        static double Eigenvalue(int k) => Enumerable.Range(-15, 32).Select(j => Math.Abs(j) * Math.PI / 16).Average(θ => Math.Cos(k * θ) * (Math.Sin(θ) + 2 * (Math.PI - θ) * Math.Cos(θ)) / Math.Tau);
    }

    [FullFact]
    public void The_risk_of_least_squares_peaks_at_as_many_features_as_rows()
    {
        const int N = 20;
        SweepOf("double-descent", line => !LeftOut().IsMatch(line));
        Dictionary<int, double> risk = Reference.Rows(_temp["out"], "results.csv").ToDictionary(row => (int)Reference.Number(row["features"]), row => Reference.Number(row["test_loss"]));
        foreach (int p in (int[])[1, 4, 12, 28, 60])
        {
            double seen = Harmonic(p) / Harmonic(60), unseen = 1 - seen + 0.04;
            double expected = p < N ? unseen * (1 + p / (N - p - 1.0)) : seen * (1 - (double)N / p) + unseen * (1 + N / (p - N - 1.0));
            risk[p].ShouldBe(expected, 0.06 * expected, $"{p} features");
            risk[N].ShouldBeGreaterThan(2 * risk[p]);
        }
        risk[4].ShouldBeLessThan(Math.Min(risk[1], risk[12]));

        FigureSettings settings = new() { X = "features", Y = ["test-loss", "closed_form"], IsTogether = true };
        Figure.Of([_temp["out"]], settings).Svg.ShouldMatch(@"against features: Test loss from 0\.8\d* to 0\.7\d* at 60; Closed form from 0\.872 to 0\.727 at 60");
        Should.Throw<InputException>(() => Figure.Of([_temp["out"]], settings with { X = "rows" })).Message.ShouldEndWith("features for a sweep");
        Should.Throw<InputException>(() => Figure.Of([_temp["out"]], settings with { Y = ["risk"] })).Message.ShouldContain("test_loss or closed_form");
        Should.Throw<InputException>(() => Figure.Of([_temp["out"]], settings with { Y = [] })).Message.ShouldStartWith("--together");

        static double Harmonic(int p) => Enumerable.Range(1, p).Sum(j => 1.0 / j);
    }

    [FullFact]
    public void Sums_are_known_by_heart_long_before_the_neurons_become_waves_that_know_them_all()
    {
        Run("grokking");
        (double[] time, double[] known, double[] others) = (Column("time"), Column("accuracy"), Column("test_accuracy"));
        int byHeart = Array.FindIndex(known, share => share > 0.99);
        others[byHeart].ShouldBeLessThan(0.1);
        time[Array.FindIndex(others, share => share > 0.95)].ShouldBeGreaterThan(4 * time[byHeart]);
        others[^1].ShouldBe(1, 1e-9);

        // Gromov's solution: a neuron has one frequency in U, V and W, and the phases of U and V add up to that of W
        double[][] neurons = Bench.Numbers(_temp["out/weights.csv"]);
        Complex[][] waves = [.. neurons.Select(neuron => Enumerable.Range(1, 8).Select(k => neuron.Chunk(17).Select(part => Wave(part, k)).ToArray()).MaxBy(Energy)!)];
        (waves.Sum(Energy) / neurons.Sum(neuron => neuron.Sum(w => w * w))).ShouldBeGreaterThan(0.65);
        Complex[] products = [.. waves.Select(wave => wave[0] * wave[1] * Complex.Conjugate(wave[2]))];
        (products.Sum(product => product.Real) / products.Sum(product => product.Magnitude)).ShouldBeGreaterThan(0.98);

        static Complex Wave(double[] part, int k) => part.Select((w, a) => Complex.FromPolarCoordinates(w, -Math.Tau * k * a / 17)).Aggregate(Complex.Add);

        static double Energy(Complex[] wave) => wave.Sum(c => 2 * c.Magnitude * c.Magnitude / 17);
    }

    [Fact]
    public void The_weights_of_attention_turn_towards_the_largest_margin()
    {
        Run("attention");
        double[] w = [.. Bench.Numbers(_temp["out/weights.csv"]).SelectMany(row => row)], svm = [.. Bench.Numbers(Repository.Data("papers", "attention-svm.csv")).SelectMany(row => row)];
        double degrees = double.RadiansToDegrees(Math.Acos(Dot(w, svm) / Math.Sqrt(Dot(w, w) * Dot(svm, svm))));
        degrees.ShouldBeLessThan(2);
        Column("degrees_from_svm")[^1].ShouldBe(degrees, 0.001);
        Column("degrees_from_svm")[1].ShouldBeGreaterThan(45);

        static double Dot(double[] a, double[] b) => a.Zip(b, (x, y) => x * y).Sum();
    }

    [LongFact]
    public void Learned_directions_find_the_solution_of_Cholesky_on_a_larger_grid_in_fewer_iterations()
    {
        string python = Python.With("numpy", "scipy");
        Run("conjugate-directions");
        Column("loss")[^1].ShouldBeLessThan(0.85 * Column("loss")[0]);
        Column("iterations")[^1].ShouldBeLessThan(Column("iterations")[0]);

        ProcessStartInfo start = new(python, [Example("conjugate-directions.py"), _temp["out"], "63"]) { RedirectStandardOutput = true, Environment = { ["PYTHONPATH"] = Repository.PathOf("python"), ["OMP_NUM_THREADS"] = "1" } };
        using Process process = Process.Start(start)!;
        File.WriteAllText(_temp["out/solvers.csv"], process.StandardOutput.ReadToEnd());
        Dictionary<string, Dictionary<string, string>> solvers = Reference.Rows(_temp["out"], "solvers.csv").ToDictionary(row => row["solver"]);
        solvers.Values.ShouldAllBe(row => Reference.Number(row["error"]) < 1e-5);
        Reference.Number(solvers["learned directions"]["iterations"]).ShouldBeLessThan(Reference.Number(solvers["conjugate gradients"]["iterations"]) / 8);
    }

    private static string Example(string file) => Repository.PathOf($"examples/papers/{file}");

    private static string Text(string name) => File.ReadAllText(Example($"{name}.yaml")).Replace("python3", Python.With("numpy"), StringComparison.Ordinal);

    private void Run(string name) => Runner.Run(Experiment.Parse(Paper.Of(Text(name)), Example($"{name}.yaml"), Array.Empty<string>()),
        new() { Folder = _temp["out"], Predicts = false });

    private void SweepOf(string name, Func<string, bool> isKept, params string[] changes) =>
        SweepRunner.Run(Sweep.Parse(Paper.Of(string.Join('\n', Text(name).Split('\n').Where(isKept))), Example($"{name}.yaml"), changes),
            new() { Folder = _temp["out"] }).Failed.ShouldBeEmpty();

    private double[] Column(string name) => [.. Reference.Rows(_temp["out"], "metrics.csv").Select(row => row[name] is "" ? double.NaN : Reference.Number(row[name]))];

    [GeneratedRegex("^ +(8|16|24|34|44):")]
    private static partial Regex LeftOut();
}
