using System.Globalization;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// <c>gossip new</c>, <c>run</c> and <c>score</c> on drawn rows with a few wild cells, against the model that drew them. Amounts and
/// counts come in a unit. Classes and events have none, so their features get it.
/// </summary>
[Collection(nameof(InsideThisProcess))]
public sealed class First_files_in_any_unit : IDisposable
{
    private const int Rows = 1500,
        NewRows = 300;

    private static readonly string[] s_numeric = ["least-squares", "multi-output-least-squares", "huber", "poisson"];
    private static readonly string[] s_classes = ["logistic", "squared-hinge", "softmax"];
    private static readonly string[] s_methods = ["newton", "lbfgs", "dadao", "server", "sea-omd"];

    private readonly Shell _shell = new();

    /// <summary>Only fits have Cox's model, and a server has no default step for counts.</summary>
    public static TheoryData<string, string> Pairs =>
        [
            .. (
                from loss in s_numeric.Concat(s_classes)
                from method in s_methods
                where (loss, method) != ("poisson", "server")
                select (loss, method)
            ).Few(),
            ("cox", "newton"),
            ("cox", "lbfgs"),
        ];

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [MemberData(nameof(Pairs))]
    public void Predict_new_rows_alike_and_nearly_as_the_true_model(string loss, string method)
    {
        foreach (int seed in Enumerable.Range(1, Effort.Of(1, 3)))
        {
            double[] truth = [.. Draw(loss, seed, unit: 1).Skip(Rows).Select(row => row.Truth)];
            double[] plain = Predict(loss, method, seed, unit: 1);
            double spread = Distance(truth, [.. truth.Select(_ => truth.Average())]);
            // The hinge has no probabilities, so its scores only point the same way.
            double error =
                loss == "squared-hinge" ? Math.Sqrt(1 - Math.Pow(Correlation(plain, truth), 2)) : Distance(plain, truth) / spread;
            error.ShouldBeLessThan(0.2, $"seed {seed}");
            foreach (double unit in (double[])[1e-6, 1e6])
                (Distance(Predict(loss, method, seed, unit), plain) / spread).ShouldBeLessThan(0.03, $"seed {seed}, unit {unit}");
        }
    }

    [FullFact]
    public void Let_learners_on_a_graph_predict_counts_alike()
    {
        double[] plain = Predict("poisson", "sea-omd", seed: 1, unit: 1, "--network=ring:4");
        double[] truth = [.. Draw("poisson", seed: 1, unit: 1).Skip(Rows).Select(row => row.Truth)];
        Correlation(plain, truth).ShouldBeGreaterThan(0.98);
        foreach (double unit in (double[])[1e-6, 1e6])
            Distance(Predict("poisson", "sea-omd", seed: 1, unit, "--network=ring:4"), plain).ShouldBeLessThan(1e-6);
    }

    [Fact]
    public void Let_a_server_of_counts_find_its_step_size()
    {
        double[] truth = [.. Draw("poisson", seed: 1, unit: 1).Skip(Rows).Select(row => row.Truth)];

        Correlation(Predict("poisson", "async-fedavg", seed: 1, unit: 1, "--network=server:8"), truth).ShouldBeGreaterThan(0.98);
    }

    [Fact]
    public void Give_no_learner_in_a_ball_counts_that_are_too_small_for_its_steps()
    {
        File.WriteAllLines(_shell["rows.csv"], Draw("poisson", seed: 1, unit: 1e-6).Select(row => row.Line).Prepend("a,b,c,y"));
        _shell.ShouldRefuse(
            "the target in whole counts",
            _shell.Inside,
            "new",
            "rows.csv",
            "--method=adagrad",
            "--set=problem.loss=poisson"
        );
    }

    private static double Distance(double[] one, double[] other) => Math.Sqrt(one.Zip(other, (a, b) => (a - b) * (a - b)).Average());

    private static double Correlation(double[] one, double[] other) => MathNet.Numerics.Statistics.Correlation.Pearson(one, other);

    /// <summary>The lines of a table, each with the true prediction for the unit 1: a mean, a probability or a log hazard.</summary>
    private static IEnumerable<(string Line, double Truth)> Draw(string loss, int seed, double unit)
    {
        Random random = new(seed);
        for (int row = 0; row < Rows + NewRows; row++)
        {
            double[] x = [Normal(), Normal(), Normal()];
            x[1] += x[0];
            double z = 0.9 * x[0] - 0.6 * x[1];
            double odds = Math.Exp(3 * z);
            // The last feature has no effect, and a faulty sensor. Huber's loss also gets wrong prices.
            x[2] = row is 100 or 700 or 1200 ? 300 : x[2];
            double wrong = loss == "huber" && row < Rows && row % 100 == 7 ? 100 : 1;
            (double truth, string targets) = loss switch
            {
                "poisson" => (Math.Exp(1 + z), $"{unit * Count(Math.Exp(1 + z))}"),
                "cox" => (z, $"{(row % 5 == 0 ? 0 : 1)},{Wait() / Math.Exp(z)}"),
                "logistic" or "squared-hinge" => (loss == "logistic" ? odds / (1 + odds) : z, $"{(Chance(odds / (1 + odds)) ? 1 : 0)}"),
                "softmax" => (odds / (2 + odds), $"{(Chance(odds / (2 + odds)) ? "p" : Chance(0.5) ? "q" : "r")}"),
                "multi-output-least-squares" => (5 + z, $"{unit * (5 + z + 0.3 * Normal())},{x[1] + Normal()}"),
                _ => (5 + z, $"{wrong * unit * (5 + z + 0.3 * Normal())}"),
            };
            double scale = s_numeric.Contains(loss) ? 1 : unit;
            yield return ($"{scale * x[0]},{x[1]},{scale * x[2]},{targets}", truth);
        }

        double Normal() => MathNet.Numerics.Distributions.Normal.Sample(random, 0, 1);

        int Count(double mean) => MathNet.Numerics.Distributions.Poisson.Sample(random, mean);

        double Wait() => -Math.Log(1 - random.NextDouble());

        bool Chance(double probability) => random.NextDouble() < probability;
    }

    /// <summary>What the saved model of a first file says of the new rows, brought back to the unit 1.</summary>
    private double[] Predict(string loss, string method, int seed, double unit, params string[] options)
    {
        string header = loss is "cox" or "multi-output-least-squares" ? "a,b,c,y,t" : "a,b,c,y";
        string[] lines = [.. Draw(loss, seed, unit).Select(row => row.Line)];
        File.WriteAllLines(_shell["rows.csv"], [header, .. lines[..Rows]]);
        File.WriteAllLines(_shell["new.csv"], [header, .. lines[Rows..]]);
        File.Delete(_shell["rows.yaml"]);
        string target = loss == "multi-output-least-squares" ? "[y, t]" : "y";
        string[] keys = [$"--set=problem.loss={loss}", $"--set=problem.target={target}"];
        string[] time = loss == "cox" ? ["--set=problem.time=t"] : [];

        Succeed([
            "new",
            "rows.csv",
            "--purpose=predictions",
            method == "server" ? "--network=server:8" : $"--method={method}",
            .. keys,
            .. time,
            .. options,
        ]);
        Succeed("run", "rows.yaml", "--out", "out");
        if (method == "dadao")
            File.ReadAllText(_shell["out/summary.json"]).ShouldContain("\"stop_reason\": \"goal\"", customMessage: $"unit {unit}");
        Succeed("score", "out", "new.csv", "--out", "out/scores.csv");

        string[][] scores = [.. File.ReadLines(_shell["out/scores.csv"]).Select(line => line.Split(','))];
        int column = Math.Max(0, Array.FindIndex(scores[0], name => name.StartsWith("score", StringComparison.Ordinal)));
        double[] values = [.. scores.Skip(1).Select(cells => double.Parse(cells[column], CultureInfo.InvariantCulture))];
        File.Delete(_shell["out/scores.csv"]);
        return s_numeric.Contains(loss) ? [.. values.Select(value => value / unit)] : values;
    }

    private void Succeed(params string[] words)
    {
        Finished finished = _shell.Inside(words);
        finished.Code.ShouldBe(0, finished.Error);
    }
}
