using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;

namespace Gossip.Experiments.Tests;

/// <summary>Plain <c>sea-omd</c> on lines, and the one file of its model.</summary>
public sealed class Live_learners : IDisposable
{
    private const string Listed = ", features: [age, income]";

    private readonly TempFolder _temp = new();
    private readonly (double Age, double Income, string Job, string Label)[] _rows;

    public Live_learners()
    {
        Random random = new(1);
        _rows = [.. Enumerable.Range(0, 3000).Select(_ => Draw())];
        Write("rows.csv", ["age,income,job,y", .. _rows.Select(row => Text($"{row.Age},{row.Income},{row.Job},{row.Label}"))]);

        (double, double, string, string) Draw()
        {
            (double age, double income, bool cooks) = (random.Next(18, 80), random.Next(5000, 90_000), random.Next(3) == 0);
            double odds = (age - 50) / 20 + (income - 40_000) / 20_000 + (cooks ? -2 : 0);
            return (age, income, cooks ? "cook" : "clerk", random.NextDouble() < 1 / (1 + Math.Exp(-odds)) ? "yes" : "no");
        }
    }

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData(Listed)]
    [InlineData("")]
    public void Answer_lines_without_a_label_and_leave_a_model_that_scores_as_they_predict(string features)
    {
        Summary summary = Run(Live(features), [.. Lines(labelled: true), .. Lines(labelled: false)]);
        summary.Rounds.ShouldBe(_rows.Length);
        summary.Loss!.Value.ShouldBeLessThan(0.9 * Math.Log(2));
        string[][] asked = [.. Predictions().Skip(_rows.Length)];
        asked.ShouldAllBe(cells => cells[0] == "3000" && cells[2] == "" && cells[3] == "");
        ModelScore score = Score("out");
        score.Scores.Select(row => row[0]).ToArray().ShouldBe([.. asked.Select(cells => Number(cells[1]))], 1e-9);
        score.Accuracy.ShouldBeGreaterThan(0.7);
    }

    [Theory]
    [InlineData(Listed)]
    [InlineData("")]
    public void Go_on_after_a_break_as_if_there_had_been_none(string features)
    {
        string whole = Run(Live(features), Lines(labelled: true)).Digest;
        Run(Live(features), Lines(labelled: true)[..1000], folder: "broken");
        Run(Live(features), Lines(labelled: true)[1000..], folder: "broken", resume: true).Digest.ShouldBe(whole);
        File.ReadAllText(_temp["broken/model.json"]).ShouldBe(File.ReadAllText(_temp["out/model.json"]));
    }

    [Theory]
    [InlineData(Listed, ", drop: job")]
    [InlineData("", "")]
    public void Start_from_a_fit_in_the_units_of_the_rows(string features, string drop)
    {
        Fit(drop);
        Summary summary = Run(Live(features) + "\nstart: { from: fit/model.json }", [.. Lines(labelled: false), .. Lines(labelled: true)]);
        ModelScore fit = Score("fit");
        Predictions().Take(_rows.Length).Select(cells => Number(cells[1])).ToArray().ShouldBe([.. fit.Scores.Select(row => row[0])], 1e-9);
        summary.Loss!.Value.ShouldBe(fit.Loss, 0.01);
    }

    [Fact]
    public void Start_from_a_fit_on_a_standardised_file()
    {
        Fit("");
        const string Problem = "problem: { stream: { file: rows.csv, loss: logistic }, standardise: true, bias: true }";
        Run(Problem + "\nmethod: sea-omd\nstart: { from: fit/model.json }\nrecord: { predictions: true }", []);
        Number(Predictions().First()[1]).ShouldBe(Score("fit").Scores[0][0], 1e-9);
    }

    [Theory]
    [InlineData("loss: least-squares }, bias: true", "a model of the loss logistic, expected one of least-squares")]
    [InlineData("loss: logistic }", "a model with an intercept, expected problem.bias: true")]
    [InlineData("loss: logistic, features: [age] }, bias: true", "a model with the feature 'income'")]
    [InlineData("loss: logistic, labels: [yes, no] }, bias: true", "a model of the classes no, yes")]
    [InlineData("loss: logistic, features: 2 }, standardise: true", "a model beside problem.standardise")]
    public void Refuse_a_start_that_they_would_misread(string keys, string expected)
    {
        Fit(", drop: job");
        string yaml = $"problem: {{ stream: {{ input: stdin, {keys} }}\nmethod: sea-omd\nstart: {{ from: fit/model.json }}";
        Should.Throw<InputException>(() => Run(yaml, [])).Message.ShouldContain(expected);
    }

    /// <summary>With the single feature 1, each prediction is the played point.</summary>
    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.5, 100)]
    public void Offer_the_mean_of_the_played_points(double from, int skipped)
    {
        Write("ones.csv", ["a,y", .. Enumerable.Range(0, 200).Select(t => Text($"1,{3 + Math.Sin(t)}"))]);
        string record = Text($"record: {{ predictions: true, average-from: {from} }}");
        Summary summary = Run($"problem: {{ stream: {{ file: ones.csv, loss: least-squares }} }}\nmethod: sea-omd\n{record}", []);
        double mean = Predictions().Skip(skipped).Average(cells => Number(cells[1]));
        summary.AveragedModel!.Single().ShouldBe(mean, 1e-12);
        ModelFile.Read(_temp["out/model.json"]).Terms[0].Coefficients[0].ShouldBe(mean, 1e-12);
    }

    private static string Live(string features) =>
        $"problem: {{ stream: {{ input: stdin, loss: logistic{features} }}, bias: true }}\nmethod: sea-omd";

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private string[] Lines(bool labelled) =>
        [
            .. _rows.Select(row =>
                Text($$"""{"x": {"age": {{row.Age}}, "income": {{row.Income}}, "job": "{{row.Job}}"}""")
                + (labelled ? $$""", "y": "{{row.Label}}"}""" : "}")
            ),
        ];

    private void Fit(string keys) =>
        Run(
            $"problem: {{ data: rows.csv, loss: logistic, bias: true, standardise: true, l2: 1e-6{keys} }}\ngraph: ring:3\nmethod: newton",
            [],
            "fit"
        );

    private Summary Run(string yaml, string[] lines, string folder = "out", bool resume = false)
    {
        Write("run.yaml", [Paper.Of(yaml)]);
        using TextLines source = new("lines", new StringReader(string.Join('\n', lines)));
        return Runner
            .Run(
                Experiment.Read(_temp["run.yaml"]),
                new()
                {
                    Folder = _temp[folder],
                    Lines = source,
                    Resume = resume,
                }
            )
            .Summary;
    }

    private IEnumerable<string[]> Predictions() => File.ReadLines(_temp["out/predictions.csv"]).Skip(1).Select(line => line.Split(','));

    private ModelScore Score(string folder)
    {
        IPredictor model = TrainedModels.Read(_temp[folder]);
        return ModelScore.Of(model, ModelRows.Read(_temp["rows.csv"], model));
    }

    private void Write(string file, string[] lines) => File.WriteAllLines(_temp[file], lines);
}
