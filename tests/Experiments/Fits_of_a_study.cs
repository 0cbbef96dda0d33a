using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Reports;

namespace Gossip.Experiments.Tests;

/// <summary>What a paper reports of three clinics, beside the fits that tests/data/fits/clinics.R has stored.</summary>
public sealed class Fits_of_a_study : IDisposable
{
    private const string Cox = "problem.loss=cox;problem.bias=false;problem.time=months;problem.columns=[age, sex, months]";
    private const string CoxWeights =
        Cox + ";problem.columns=[age, sex, months, w, log_years];problem.row-weights=w;problem.offset=log_years";
    private const string Pressure = "problem.loss=least-squares;problem.target=pressure";
    private const string Shares = "problem.target=share;problem.columns=[age, sex, trials];problem.row-weights=trials";
    private const string Visits =
        "problem.loss=poisson;problem.target=visits;problem.columns=[age, sex, log_years];problem.offset=log_years";
    private const string Sandwich = ";method.standard-errors=sandwich";
    private const string Clustered = "method.cluster=patient";
    private const string Split = ";problem.client-column=null";

    private static readonly string s_table = Repository.Data("fits", "clinics.csv");

    private static readonly ILookup<(string Model, string Kind), (string Name, double Value)> s_r = File.ReadLines(
            Repository.Data("fits", "clinics-fits.csv")
        )
        .Skip(1)
        .Select(line => line.Split(','))
        .ToLookup(cells => (cells[0], cells[1]), cells => (cells[2], Reference.Number(cells[3])));

    private readonly Bench _bench = new(
        $$"""
        problem:
          data: '{{s_table}}'
          client-column: clinic
          target: died
          columns: [age, sex]
          loss: logistic
          reference: first
          bias: true
        graph: path:3
        method: { name: newton }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("logistic", "seed=1")]
    [InlineData("logistic-clustered", Clustered)]
    [InlineData("logistic-clustered", Clustered + Split)]
    [InlineData("intercept", "problem.columns=[]")]
    [InlineData("no-intercept", "problem.columns=[age, log_years];problem.bias=false")]
    [InlineData("years", "problem.columns=[year, year2]")]
    [InlineData("clock", Pressure + ";problem.columns=[age, clock]")]
    [InlineData("gaussian", Pressure)]
    [InlineData("gaussian-clustered", Pressure + ";" + Clustered)]
    [InlineData("proportions", Shares)]
    [InlineData("proportions-sandwich", Shares + Sandwich)]
    [InlineData("poisson", Visits)]
    [InlineData("cox", Cox)]
    [InlineData("cox", Cox + ";problem.columns=[age, sex, beds, months]")]
    [InlineData("cox-uncensored", Cox + ";problem.target=all")]
    [InlineData("cox-clock", Cox + ";problem.columns=[age, clock, months]")]
    [InlineData("cox-clustered", Cox + ";" + Clustered)]
    [InlineData("cox-weights", CoxWeights + ";method.standard-errors=classical")]
    [InlineData("cox-weights-sandwich", CoxWeights)]
    [InlineData("cox-frequencies", Cox + ";problem.columns=[age, sex, months, trials];problem.row-weights=trials")]
    [InlineData("cox-one-stratum", Cox + Split)]
    [InlineData("cox-one-stratum-clustered", Cox + Split + ";" + Clustered)]
    [InlineData("cox-weights-sandwich", CoxWeights + Sandwich)]
    public void Have_the_estimates_and_covariances_of_R_with_and_without_standardise(string model, string changes)
    {
        foreach (string standardise in (string[])["true", "false"])
        {
            FitFacts fit = Run($"{changes};problem.standardise={standardise}").Fit!;

            Dictionary<string, double> expected = s_r[(model, "covariance")].ToDictionary();
            Dictionary<string, double> found = Covariances();
            found.Keys.ShouldBe(expected.Keys, ignoreOrder: true);
            foreach ((string pair, double value) in expected)
                found[pair].ShouldBe(value, 1e-4 * ErrorOf(pair.Split('|')[0]) * ErrorOf(pair.Split('|')[1]), pair);
            foreach ((string name, double value) in s_r[(model, "estimate")])
            {
                FitCoefficient estimate = fit.Coefficients.Single(each => each.Name == name);
                estimate.Estimate.ShouldBe(value, 1e-4 * ErrorOf(name), name);
                estimate.StandardError!.Value.ShouldBe(ErrorOf(name), 1e-4 * ErrorOf(name), name);
            }
            foreach ((string name, double value) in s_r[(model, "fact")])
                FactOf(fit, name)!.Value.ShouldBe(value, name == "auc" ? 1e-3 : 1e-5 * value, name);

            double ErrorOf(string name) => Math.Sqrt(expected[$"{name}|{name}"]);
        }
    }

    [Theory]
    [InlineData(1, 1.7e9, 1, 0)]
    [InlineData(1e-10, 0, 1e9, 1e15)]
    [InlineData(1e12, 0, 1e-12, 0)]
    public void Do_not_depend_on_units_or_origins(double unitOfTarget, double originOfTarget, double unitOfAge, double originOfAge)
    {
        Summary plain = Run(Pressure);
        IEnumerable<string> rows = Reference
            .Rows(Repository.Data("fits"), "clinics.csv")
            .Select(row => (row, Age: Reference.Number(row["age"]), Pressure: Reference.Number(row["pressure"])))
            .Select(each =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{each.row["clinic"]},{originOfAge + unitOfAge * each.Age},{each.row["sex"]},{originOfTarget + unitOfTarget * each.Pressure}"
                )
            );
        _bench.Write("moved.csv", $"clinic,age,sex,pressure\n{string.Join('\n', rows)}\n");

        Summary moved = Run($"{Pressure};problem.data=moved.csv");

        moved.R2!.Value.ShouldBe(plain.R2!.Value, 1e-6);
        foreach ((FitCoefficient one, FitCoefficient other) in moved.Fit!.Coefficients.Zip(plain.Fit!.Coefficients).Skip(1))
            (one.Estimate / one.StandardError ?? 0).ShouldBe(other.Estimate / other.StandardError ?? 0, 1e-4, one.Name);
        Run($"{Pressure};problem.data=moved.csv;method={{ name: lbfgs, tolerance: 0.01 }}").R2!.Value.ShouldBe(plain.R2.Value, 1e-5);
    }

    [Fact]
    public void Keep_a_line_of_covariances_for_each_coefficient()
    {
        Run("problem.columns=[age, all, year]");

        Dictionary<string, string>[] lines = [.. Reference.Rows(_bench["out"], "covariance.csv")];
        lines.Select(line => line["feature"]).ShouldBe(Reference.Rows(_bench["out"], "coefficients.csv").Select(line => line["feature"]));
        foreach ((string pair, double value) in s_r[("aliased", "covariance")])
        {
            string cell = lines.Single(line => line["feature"] == pair.Split('|')[0])[pair.Split('|')[1]];
            if (double.IsNaN(value))
                cell.ShouldBeEmpty();
            else
                Reference.Number(cell).ShouldBe(value, 1e-3 * Math.Abs(value), pair);
        }
    }

    [Fact]
    public void Take_successes_over_trials_as_the_outcome()
    {
        IEnumerable<string> rows =
            from row in Reference.Rows(Repository.Data("fits"), "clinics.csv")
            let successes = Math.Round(Reference.Number(row["share"]) * Reference.Number(row["trials"]))
            select $"{row["clinic"]},{row["age"]},{row["sex"]},{successes},{row["trials"]}";
        _bench.Write("counts.csv", $"clinic,age,sex,k,n\n{string.Join('\n', rows)}\n");
        const string Formula = "problem.data=counts.csv;problem.columns=null;problem.target=null;problem.formula=I(k/n) ~ .";

        FitFacts fit = Run($"{Formula};problem.row-weights=n").Fit!;

        fit.Coefficients.Select(each => each.Estimate).ShouldBe(s_r[("proportions", "estimate")].Select(each => each.Value), 1e-5);
        IPredictor model = TrainedModels.Read(_bench["out"]);
        _bench.Write("new.csv", "age,sex,k\n50,M,1\n");
        ModelRows.Read(_bench["new.csv"], model).IsLabelled.ShouldBeFalse();
        Should.Throw<InputException>(() => Run(Formula)).Message.ShouldContain("write a proportion as cbind(k, n - k)");
    }

    [Fact]
    public void Of_hazards_leave_a_model_that_ranks_new_rows()
    {
        Run($"{Cox};problem.standardise=true;problem.l2=1e-12;method={{ name: lbfgs, tolerance: 1e-5 }}");

        IPredictor model = TrainedModels.Read(_bench["out"]);
        ModelScore.Of(model, ModelRows.Read(s_table, model)).Concordance.ShouldBe(s_r[("cox", "score")].Single().Value, 1e-9);
        _bench.Write("new.csv", "age,sex\n50,M\n");
        Dictionary<string, double> β = s_r[("cox", "estimate")].ToDictionary();
        ModelScore.Of(model, ModelRows.Read(_bench["new.csv"], model)).Predictions[0].ShouldBe([50 * β["age"] + β["sex=M"]], 1e-4);
    }

    [Theory]
    [InlineData(Visits, "overdispersion")]
    [InlineData(Shares, "overdispersion")]
    [InlineData(Visits + Sandwich, null)]
    [InlineData(Cox + Split, "one file has one baseline hazard")]
    [InlineData(CoxWeights, "some weights are no whole numbers")]
    [InlineData(Cox + ";problem.columns=[age, beds, months]", "aliased, so left at 0: beds")]
    public void Note_what_a_reader_must_know(string changes, string? note)
    {
        IReadOnlyList<string> cautions = Run(changes).Fit!.Cautions;

        cautions.Select(caution => caution.Contains(note ?? "", StringComparison.Ordinal)).ShouldBe(note is null ? [] : [true]);
    }

    [Fact]
    public void Have_no_AUC_where_a_penalty_shrinks_all_predictions_into_a_few_bins()
    {
        FitFacts shrunk = Run("problem.standardise=true;problem.l2=100").Fit!;

        shrunk.Auc.ShouldBeNull();
        shrunk.Cautions.ShouldContain(caution => caution.Contains("too close together"));
        Run("problem.standardise=true;problem.l2=0.001").Fit!.Auc!.Value.ShouldBe(Run("seed=1").Fit!.Auc!.Value, 2e-3);
    }

    [Fact]
    public void Report_the_outcome_and_its_counts_and_under_a_penalty_no_tests()
    {
        FitFacts plain = Run($"{Cox};problem.standardise=true").Fit!;
        string report = File.ReadAllText(_bench["out/report.html"]);
        FitFacts ridge = Run($"{Cox};problem.l2=0.1").Fit!;

        foreach (string part in (string[])["months until died = 1", ">rows<", ">events<", ">sites<", "hazard ratio", ">p<", "Forest plot"])
            report.ShouldContain(part);
        report.ShouldNotContain(", per ");
        CoefficientText.Lines(plain).First().ShouldContain("Pr(>|z|)");
        CoefficientText.Lines(ridge).First().ShouldEndWith("Std. Error");
        File.ReadAllText(_bench["out/report.html"]).ShouldNotContain(">p<");
        Reference.Rows(_bench["out"], "coefficients.csv").First()["p"].ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData(Cox + ";problem.time=sex", "problem.time: found 'sex', expected a column of numbers")]
    [InlineData(Cox + ";problem.target=share", "expected two classes")]
    [InlineData("problem.target=share", "expected two classes, or proportions with their numbers of trials in problem.row-weights")]
    [InlineData("method.cluster=patent", "no column 'patent'")]
    [InlineData("method.cluster=sex" + Split, "2 clusters, expected at least 3")]
    public void Refuse_columns_that_cannot_play_their_role(string changes, string message) =>
        Should.Throw<InputException>(() => Run(changes)).Message.ShouldContain(message);

    private static double? FactOf(FitFacts fit, string name) =>
        name switch
        {
            "aic" => fit.Aic,
            "auc" => fit.Auc,
            "events" => fit.Events,
            "deviance" => fit.Deviance,
            "null_deviance" => fit.NullDeviance,
            _ => fit.PearsonDispersion,
        };

    private Dictionary<string, double> Covariances() =>
        (
            from row in Reference.Rows(_bench["out"], "covariance.csv")
            from cell in row
            where cell.Key != "feature" && cell.Value is not ("" or "0")
            select ($"{row["feature"]}|{cell.Key}", Reference.Number(cell.Value))
        ).ToDictionary();

    private Summary Run(string changes) => _bench.Run(changes.Split(';'));
}
