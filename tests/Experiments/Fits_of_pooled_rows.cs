using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary><c>newton</c> and <c>lbfgs</c> on four unlike nodes, beside the fits that tests/data/fits/make.py has stored.</summary>
public sealed class Fits_of_pooled_rows : IDisposable
{
    private const string Sick = "problem.target=sick;problem.loss=logistic";
    private const string Visits = "problem.target=visits;problem.loss=poisson";
    private const string Pressure = "problem.target=pressure;problem.loss=least-squares";
    private const string Stage = "problem.target=stage;problem.loss=softmax";
    private const string Weights = ";problem.columns=[age, dose, ward, smoker, weight];problem.row-weights=weight";
    private const string Offset = ";problem.columns=[age, dose, ward, smoker, log_years];problem.offset=log_years";
    private const string Both = Weights + Offset + ";problem.columns=[age, dose, ward, smoker, log_years, weight]";
    private const string Sandwich = ";method.standard-errors=sandwich";

    private static readonly string s_table = Repository.Data("fits", "patients.csv");
    private static readonly JsonNode s_reference = JsonNode.Parse(File.ReadAllText(Repository.Data("fits", "reference.json")))!;

    private readonly Bench _bench = new(
        $$"""
        problem:
          data: '{{s_table}}'
          columns: [age, dose, ward, smoker]
          reference: first
          standardise: true
          bias: true
          free-intercept: true
          split: sorted
        graph: ring:4
        method: { name: newton }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("logistic", Sick)]
    [InlineData("logistic", Sick + ";problem.standardise=false")]
    [InlineData("logistic-weights-sandwich", Sick + Weights + Sandwich)]
    [InlineData("poisson-offset", Visits + Offset)]
    [InlineData("poisson-offset-weights", Visits + Both)]
    [InlineData("poisson-sandwich", Visits + Sandwich)]
    [InlineData("gaussian", Pressure)]
    [InlineData("gaussian-weights", Pressure + Weights)]
    [InlineData("gaussian-sandwich", Pressure + Sandwich)]
    [InlineData("multinomial", Stage)]
    public void Have_the_statistics_of_statsmodels(string name, string changes)
    {
        FitFacts fit = Run(changes).Fit!;

        JsonNode expected = s_reference[name]!;
        ShouldMatch(expected["coefficients"], fit, each => each.Estimate);
        ShouldMatch(expected["errors"], fit, each => each.StandardError);
        foreach ((string label, JsonNode? high) in expected["high"]?.AsObject() ?? [])
        {
            FitCoefficient found = fit.Coefficients.Single(each => each.Label == label);
            double[] interval = [(double)expected["low"]![label]!, (double)high!];
            ((double[])[found.Low!.Value, found.High!.Value]).ShouldBe(interval, 1e-4 * found.StandardError!.Value, label);
        }
        ShouldMatch(expected["p"], fit, each => each.P, 1e-3);
        fit.Deviance!.Value.ShouldBe((double)expected["deviance"]!, 1e-5);
        fit.NullDeviance!.Value.ShouldBe((double)expected["null"]!, 1e-4);
        // R counts the variance of least squares as a parameter, and statsmodels does not.
        fit.Aic!.Value.ShouldBe((double)expected["aic"]! + (fit.Dispersion is null ? 0 : 2), 1e-5);
        fit.Passes.ShouldBeLessThanOrEqualTo(8);
        fit.Cautions.ShouldBeEmpty();
    }

    /// <summary>scikit-learn's C is 1/(N l2) or 1/(N l1), and its alpha is half the weight of a penalty on least squares.</summary>
    [Theory]
    [InlineData("logistic", Sick)]
    [InlineData("poisson-offset-weights", Visits + Both)]
    [InlineData("huber", Pressure + ";problem.loss=huber;problem.delta=3")]
    [InlineData("ridge-logistic", Sick + ";problem.l2=0.05")]
    [InlineData("squared-hinge", Sick + ";problem.loss=squared-hinge;problem.l2=0.05;problem.free-intercept=false")]
    [InlineData("lasso-logistic", Sick + ";problem.regulariser={ l1: 0.05 }")]
    [InlineData("lasso", Pressure + ";problem.regulariser={ l1: 2 }")]
    [InlineData("elastic-net", Pressure + ";problem.regulariser={ elastic-net: 2, l1-ratio: 0.7 }")]
    [InlineData("nonnegative", Pressure + ";problem.domain=nonnegative")]
    public void Reach_the_optimum_of_other_solvers_with_its_exact_zeros(string name, string changes)
    {
        foreach (string method in (string[])["newton", "lbfgs"])
        {
            Run($"{changes};method={{ name: {method}, tolerance: 1e-5 }}").StopReason.ShouldBe(StopReason.Error, method);

            JsonNode output = Model()["outputs"]![0]!;
            foreach ((string feature, JsonNode? expected) in s_reference[name]!["coefficients"]!.AsObject())
            {
                double found = (double)(feature == "(Intercept)" ? output["intercept"] : output["coefficients"]![feature])!;
                found.ShouldBe((double)expected!, 1e-4 * Math.Abs((double)expected!), $"{method}: {feature}");
            }
        }
    }

    [Theory]
    [InlineData(Stage + ";problem.l2=0.01")]
    [InlineData(Stage + ";problem.regulariser={ l1: 0.02 }")]
    [InlineData("problem.target=[pressure, visits];problem.loss=multi-output-least-squares;problem.l2=0.1")]
    public void Of_several_outputs_have_the_loss_that_the_reference_solver_finds(string changes)
    {
        string plain = $"{changes};problem.reference=null;problem.free-intercept=null;problem.split=iid";
        using Setup other = Setup.Of(_bench.Read($"{plain};method=extra".Split(';')));

        foreach (string method in (string[])["newton", "{ name: lbfgs, tolerance: 1e-4 }"])
            Run($"{plain};method={method}").Loss!.Value.ShouldBe(other.Data!.Optimum.Value, 1e-8, method);
    }

    [Theory]
    [InlineData("logistic"), InlineData("softmax")]
    public void Of_sparse_rows_have_the_loss_that_the_reference_solver_finds(string loss)
    {
        string plain = $"problem={{ data: '{Repository.Data("sparse", "rows.svm")}', loss: {loss}, l2: 0.01, bias: true }}";
        using Setup other = Setup.Of(_bench.Read(plain, "method=extra"));

        foreach (string method in (string[])["newton", "{ name: lbfgs, tolerance: 1e-4 }"])
            Run($"{plain};method={method}").Loss!.Value.ShouldBe(other.Data!.Optimum.Value, 1e-8, method);
    }

    [Fact]
    public void Certify_their_true_distance_to_the_optimum()
    {
        Summary best = Run(Sick);
        Summary early = Run($"{Sick};stop.time=1");

        // Near the optimum, twice the excess log-likelihood is the squared distance in standard errors.
        double distance = Math.Sqrt(early.Fit!.Deviance!.Value - best.Fit!.Deviance!.Value);
        early.Fit.Distance!.Value.ShouldBe(distance, 0.05 * distance);
        early.Fit.Cautions.ShouldHaveSingleItem().ShouldContain("not the optimum yet: raise stop.time");
        Model().ToJsonString().ShouldNotContain("standard_errors");
        Summary estimated = Run($"{Sick};method=lbfgs");
        Math.Sqrt(estimated.Fit!.Deviance!.Value - best.Fit.Deviance.Value).ShouldBeLessThan(estimated.Fit.Distance!.Value);
    }

    [Theory]
    [InlineData(Sick + ";problem.l2=0.01", false)]
    [InlineData(Sick + ";problem.l2=0.01;problem.free-intercept=false", false)]
    [InlineData(Sick + ";problem.l2=0.01;problem.standardise=false", false)]
    [InlineData(Sick + ";problem.regulariser={ elastic-net: 0.05, l1-ratio: 0.5 }", false)]
    [InlineData(Visits + Both + ";problem.l2=0.003", false)]
    [InlineData(Stage + ";problem.l2=0.003", false)]
    [InlineData(Sick + ";problem.l2=1e-14", true)]
    [InlineData(Sick + ";problem.regulariser={ l1: 0.02 }", true)]
    public void Bound_that_distance_without_a_Hessian_where_a_penalty_allows(string changes, bool isEstimate)
    {
        Summary best = Run($"{changes};method={{ name: newton, tolerance: 1e-6 }}");
        double weight = changes.Contains(Weights, StringComparison.Ordinal) ? TotalWeight() : 400;

        foreach (double tolerance in (double[])[1, 0.1, 0.01])
        {
            Summary run = Run(FormattableString.Invariant($"{changes};method={{ name: lbfgs, tolerance: {tolerance} }}"));
            double distance = Math.Sqrt(2 * weight * Math.Max(0, run.Loss!.Value - best.Loss!.Value));
            (run.StopReason, run.Fit!.IsEstimate).ShouldBe((StopReason.Error, isEstimate));
            run.Fit.Distance!.Value.ShouldBeInRange(distance, tolerance);
        }

        static double TotalWeight()
        {
            string[][] rows = [.. File.ReadLines(s_table).Select(line => line.Split(','))];
            int column = Array.IndexOf(rows[0], "weight");
            return rows.Skip(1).Sum(row => double.Parse(row[column], System.Globalization.CultureInfo.InvariantCulture));
        }
    }

    [Fact]
    public void Leave_a_model_that_has_its_errors_adds_the_offset_and_needs_no_weights()
    {
        Run(Visits + Both + ";problem.reference=[ward=west]");

        JsonNode output = Model()["outputs"]![0]!;
        ((double)output["coefficients"]!["ward=west"]!).ShouldBe(0);
        JsonNode expected = s_reference["poisson-offset-weights"]!;
        ((double)output["standard_errors"]!["ward=east"]!).ShouldBe((double)expected["errors"]!["ward=west"]!, 1e-6);
        _bench.Write("new.csv", "age,dose,ward,smoker,log_years\n50,0,east,0,2\n");
        IPredictor model = TrainedModels.Read(_bench["out"]);
        double linear = (double)expected["coefficients"]!["(Intercept)"]! + 50 * (double)expected["coefficients"]!["age"]! + 2;
        model.Predict(ModelRows.Read(_bench["new.csv"], model).Rows)[0][0].ShouldBe(linear, 1e-5);
        string report = File.ReadAllText(_bench["out/report.html"]);
        foreach (string part in (string[])["rate ratio", "Forest plot of 5 coefficients", "Residual deviance", "What each site disclosed"])
            report.ShouldContain(part);
    }

    [Fact]
    public void Name_aliased_columns_and_separated_classes()
    {
        // Only healthy patients are in the fourth ward, and months repeat the age.
        IEnumerable<string> rows = File.ReadLines(s_table)
            .Skip(1)
            .Select(line => line.Split(','))
            .Select(
                (cells, k) => $"{cells[0]},{12 * Reference.Number(cells[0])},{(k < 9 && cells[6] == "0" ? "zoo" : cells[2])},{cells[6]}"
            );
        _bench.Write("odd.csv", $"age,months,ward,sick\n{string.Join('\n', rows)}\n");

        Summary summary = Run($"{Sick};problem.data=odd.csv;problem.columns=null");

        summary
            .Fit!.Coefficients.Where(each => each.State is not null)
            .Select(each => $"{each.Name} {each.State}")
            .ShouldBe(["months aliased", "ward=east reference", "ward=zoo separating"]);
        summary.Fit.Cautions.Count.ShouldBe(2);
        summary.Outcome.ShouldContain("no finite optimum");
    }

    [Fact]
    public void Of_a_perfect_line_end_with_it()
    {
        _bench.Write("line.csv", Enumerable.Range(0, 12).Select(k => (double[])[k, 3 - 0.1 * k]));

        Summary summary = Run("problem={ data: line.csv, loss: least-squares, bias: true }");

        summary.StopReason.ShouldBe(StopReason.Error);
        summary.Fit!.Coefficients.Select(each => each.Estimate).ShouldBe([3, -0.1], 1e-10);
    }

    [Fact]
    public void Count_the_payload_of_a_spanning_tree()
    {
        Summary summary = Run(Pressure);

        // Six coefficients: three requests, each answer with nine scalars; two gradients, one Hessian, and five closing sums.
        summary.BytesSent.ShouldBe(3 * (3 * (1 + 8 * 6) + 8 * (3 * 9 + 2 * 6 + 21 + 5)));
        summary
            .Fit!.Sites.Select(site => (site.Rows, site.SendsTo))
            .ShouldBe([(100, null), (100, "node 0"), (100, "node 1"), (100, "node 0")]);
    }

    [Fact]
    public void Have_the_same_bits_on_threads_after_an_interruption_and_in_a_replay()
    {
        string changes = $"{Stage};method=lbfgs;problem.l2=0.01";
        string digest = Run(changes).Digest;
        Replay.Of(_bench["out"], stop: TestContext.Current.CancellationToken).Digest.ShouldBe(digest);
        Run($"{changes};runtime={{ kind: actors, threads: 3 }}").Digest.ShouldBe(digest);

        using CancellationTokenSource stop = new();
        RunOptions options = new() { Folder = _bench["out"] };
        Experiment noted = _bench.Read($"{changes};problem.mu=1".Split(';'));
        Runner
            .Run(noted, options with { Notice = _ => stop.Cancel(), Stop = stop.Token })
            .Summary.StopReason.ShouldBe(StopReason.Interrupted);
        Runner.Run(noted, options with { Resume = true }).Summary.Digest.ShouldBe(digest);
    }

    [Theory]
    [InlineData(Sick + ";problem.offset=years", "problem.offset: found 'years', expected a column that problem.columns")]
    [InlineData(Sick + ";problem.offset=ward", "expected a column of numbers")]
    [InlineData(Sick + ";problem.reference=[ward=nort]", "ward=north")]
    [InlineData(Sick + ";problem.reference=[ward=north, ward=west]", "one level of each column")]
    [InlineData(
        Sick + Offset + ";problem.offset=null;problem.row-weights=log_years",
        "in column log_years, expected a weight of 0 or more"
    )]
    [InlineData(Sick + ";problem.domain={ kind: bounds, at-least: { ward=east: 1 } }", "a bound on ward=east")]
    public void Refuse_columns_that_cannot_play_their_role(string changes, string message) =>
        Should.Throw<InputException>(() => Run(changes)).Message.ShouldContain(message);

    [Theory]
    [InlineData("method=dadao;stop.time=3", "the model is far from the optimum, whose loss is lower by")]
    [InlineData("method={ name: dadao, falling-mu: true };stop.time=3", "the model is far from the optimum")]
    [InlineData("method=dgd;record.optimum=never;method.step-size=1e-4;clients.weights=samples", "whose loss is lower by at least")]
    [InlineData("method=dadao;stop.gradients=12", "the model is far from the optimum, whose loss is lower by")]
    [InlineData("method=async-fedavg;method.local.step-size=1e-4;clients.count=3;stop.rounds=4;graph=null", "raise stop.rounds")]
    [InlineData("method=dgd;method.step-size=1e-4;clients=null", "this method has a bias")]
    public void Are_named_by_a_run_that_ends_far_from_its_optimum(string method, string advice)
    {
        string plain = $"{Sick};problem.reference=null;problem.free-intercept=null;problem.l2=1e-6;stop.time=100";

        Summary far = Run($"{plain};{method}");

        far.Advice!.ShouldContain(advice);
        far.Advice!.Contains("method: newton reaches the optimum", StringComparison.Ordinal)
            .ShouldBe(!method.EndsWith("=null", StringComparison.Ordinal), far.Advice);
        Run(plain).StopReason.ShouldBe(StopReason.Error);
        Run($"{plain};method=dadao;problem.l2=0.1;stop.time=400").Advice.ShouldBeNull();
    }

    [Theory, InlineData(1e-4, 100, true), InlineData(0.05, 400, false)]
    public void Are_foreseen_to_be_far_only_where_the_run_ends_so(double step, int time, bool isFar)
    {
        string plain = $"{Pressure};problem.reference=null;problem.free-intercept=null;problem.l2=0.001";
        plain += $";problem.columns=[age, dose];problem.split=iid;stop.time={time}";
        Experiment experiment = _bench.Read($"{plain};method={{ name: extra, step-size: {Key.Text(step)} }}".Split(';'));
        List<string> notes = [];

        Summary summary = Runner.Run(experiment, new() { Folder = _bench["out"], Notice = notes.Add }).Summary;

        notes.Exists(note => note.Contains("will probably end far", StringComparison.Ordinal)).ShouldBe(isFar);
        (summary.Advice is not null).ShouldBe(isFar);
    }

    /// <summary>Each column repeats most of the one before it.</summary>
    [Theory, InlineData("least-squares", 4), InlineData("logistic", 30), InlineData("softmax", 40), InlineData("poisson", 30)]
    public void Take_few_passes_of_lbfgs_on_whitened_columns(string loss, int most)
    {
        Random random = new(1);
        File.WriteAllLines(_bench["near.csv"], Enumerable.Range(0, 600).Select(_ => Row()));
        string keys = $"problem={{ data: near.csv, loss: {loss}, l2: 1.0e-5, bias: true, free-intercept: true }}";
        double best = Run($"{keys};method=newton").Loss!.Value;

        Summary whitened = Run($"{keys};method=lbfgs;problem.whiten=true");

        whitened.Loss!.Value.ShouldBe(best, 1e-4);
        whitened.Fit!.Passes.ShouldBeLessThanOrEqualTo(most);
        // Several outputs have a Gram matrix in any case.
        if (loss != "softmax")
            Run($"{keys};method=lbfgs").Fit!.Passes.ShouldBeGreaterThan(2 * most);

        string Row()
        {
            double[] own = [.. Enumerable.Range(0, 40).Select(_ => random.NextDouble() - 0.5)];
            IEnumerable<double> cells = own.Select((_, k) => own[..(k + 1)].Select((each, j) => each / (1 + j * j / 8.0)).Sum());
            int y = (int)Math.Clamp(1 + own[0] + own[20] + 2 * (random.NextDouble() - 0.5), 0, loss == "logistic" ? 1 : 2);
            return string.Join(',', cells.Append(y).Select(cell => Key.Text(cell)));
        }
    }

    [Theory, InlineData("logistic", 0), InlineData("least-squares", 0), InlineData("logistic", 0.001)]
    public void Reach_the_optimum_by_whitened_lbfgs_beside_the_copy_of_a_large_column(string loss, double l2)
    {
        Random random = new(1);
        _bench.Write(
            "copy.csv",
            from time in Enumerable.Range(0, 300).Select(_ => 1.7e12 + 1e10 * random.NextDouble())
            let small = random.NextDouble()
            select (double[])[time, time, small, Math.Floor(small + random.NextDouble())]
        );
        string keys = $"problem={{ data: copy.csv, loss: {loss}, l2: {Key.Text(l2)}, bias: true, free-intercept: true }};method=lbfgs";

        Run($"{keys};problem.whiten=true").Loss!.Value.ShouldBe(Run($"{keys};problem.drop=2").Loss!.Value, 1e-4);
    }

    /// <summary>The label follows the hour of one day, and the fit of the same times without their offset is the reference.</summary>
    [Theory, InlineData("logistic"), InlineData("softmax")]
    public void Reach_the_optimum_by_lbfgs_beside_sparse_Unix_times(string loss)
    {
        double best = Fit(offset: -43_200).Loss!.Value;

        Fit(offset: 1.7e9).Loss!.Value.ShouldBe(best, 1e-4);

        static string Keys(string loss) =>
            $"problem={{ data: times.svm, loss: {loss}, l2: 0.01, bias: true, free-intercept: true }};method=lbfgs";

        Summary Fit(double offset)
        {
            Random random = new(1);
            IEnumerable<string> lines =
                from second in Enumerable.Range(0, 500).Select(_ => random.Next(86_400))
                let label = second / 86_400.0 + random.NextDouble() > 1 ? 1 : 0
                select $"{label} 1:{Key.Text(offset + second)} {random.Next(2, 400)}:1 400:{random.Next(1, 3)}";
            File.WriteAllLines(_bench["times.svm"], lines);
            return Run(Keys(loss));
        }
    }

    private static void ShouldMatch(JsonNode? expected, FitFacts fit, Func<FitCoefficient, double?> found, double tolerance = 1e-4)
    {
        foreach ((string label, JsonNode? value) in expected?.AsObject() ?? [])
            found(fit.Coefficients.Single(each => each.Label == label))!
                .Value.ShouldBe((double)value!, tolerance * Math.Abs((double)value!), label);
    }

    private Summary Run(string changes) => _bench.Run(changes.Split(';'));

    private JsonNode Model() => JsonNode.Parse(File.ReadAllText(_bench["out/model.json"]))!;
}
