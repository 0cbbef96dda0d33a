using System.Text;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Tests;

/// <summary>Two tables differ in their last row. Somebody knows both, and the experiment, and sees the model of one of them.</summary>
public sealed class Two_neighbouring_tables : IDisposable
{
    private const string Wards = "privacy.levels={ ward: [east, west] };";
    private const string Server = "graph=null;clients=2;method=fedavg;";
    private const string Learner = "problem={ stream: { file: rows.csv, loss: logistic } };stop=null;graph=null;method=ogd;";
    private const string Softmax = "problem.loss=softmax;problem.drop=ward;";

    private readonly Bench _bench = new(
        """
        problem: { data: rows.csv, target: y, loss: logistic, l2: 0.05 }
        graph: complete:2
        method: { name: dgd, step-size: 0.1 }
        privacy: { epsilon: 1 }
        stop: { time: 2 }
        """
    );

    public void Dispose() => _bench.Dispose();

    /// <summary>
    /// The reader runs both tables with the noise of the seed, and guesses the one whose model is nearer. With ε = 1, no reader is right
    /// more often than e/(1 + e) of the time. Gaussian noise allows even only 55.4 %, so this test fails by chance less than once in 10⁹.
    /// </summary>
    [Fact]
    public void Are_told_apart_no_more_often_than_their_epsilon_allows()
    {
        // Only the first of these rows has a gradient, and it is as long as the clip allows.
        string[] rows = ["1000,0,Ada,1", "0,0,Ada,1"];
        double[] known = [.. rows.Select(row => Coefficient(row, "privacy.generator=seed"))];

        RightGuesses(20, "privacy.generator=seed").ShouldBe(1);
        RightGuesses(300).ShouldBeLessThan(Math.E / (1 + Math.E));

        double RightGuesses(int trials, string change = "")
        {
            IEnumerable<int> truths = Enumerable.Range(0, trials).Select(trial => trial % 2);
            return truths.Count(truth => Guess(Coefficient(rows[truth], change)) == truth) / (double)trials;
        }

        int Guess(double seen) => Math.Abs(seen - known[0]) < Math.Abs(seen - known[1]) ? 0 : 1;

        double Coefficient(string row, string change) => (double)Model(row, Wards + change)["outputs"]![0]!["coefficients"]!["rare"]!;
    }

    [Theory]
    [InlineData("0,3,Ada,1", Wards)]
    [InlineData("0,3,7,1", Wards)]
    [InlineData("0,3,2024-12-31,1", Wards + "problem.dates=days")]
    [InlineData("0,3,None,1", Wards)]
    [InlineData("0,3,Ada,1", Wards + Server)]
    [InlineData("0,3,Ada,1", Wards + Server + "privacy.protects=clients")]
    [InlineData("0,3,Ada,1", Wards + Learner)]
    [InlineData("0,3,east,1.0", Wards)]
    [InlineData("0,3.5,east,1", "privacy.levels={ ward: [east, north], dose: [0, 3, 9] }")]
    [InlineData("0,3,east,2", Softmax + "problem.classes=3")]
    [InlineData("0,3,east,777", Softmax + "privacy.levels={ y: [0, 1, 777] }")]
    [InlineData("0,1e9,east,1", "problem.drop=ward;problem.formula=y ~ rare + log(dose + 1)")]
    public void Give_models_that_differ_only_in_their_noisy_numbers(string row, string changes) =>
        WithoutNumbers(Model(row, changes)).ShouldBe(WithoutNumbers(Model("0,3,east,1", changes)));

    [Theory]
    [InlineData("0,3,Ada,1", "", "texts in column ward, expected their list, as privacy.levels")]
    [InlineData("0,3,Ada,1", "problem.categories=none", "texts in column ward")]
    [InlineData("0,3,Ada,1", Learner, "texts in column ward")]
    [InlineData("0,Ada,east,1", Wards + "problem.categories=20", "texts in column dose")]
    [InlineData("0,3,east,1", Wards + "problem.codes=dose", "texts in column dose")]
    [InlineData("0,3,east,1", Wards + "problem.formula=y ~ dose + ward", "no formula")]
    [InlineData("0,3,east,1", "problem.drop=ward;problem.formula=y ~ factor(dose)", "no formula")]
    [InlineData("0,3,east,1", "problem.target=ward", "texts in column ward")]
    [InlineData("0,3,Ada,1", Wards + "problem.target=ward", "line 42: found 'Ada' in column ward, expected one of its privacy.levels")]
    [InlineData("0,3,east,2", Wards, "line 42: found label 2, expected a number from 0 to 1")]
    [InlineData("0,3,east,01", Wards, "texts in column y")]
    [InlineData("0,3,east,-1", Wards, "found label -1")]
    [InlineData("0,3,east,2", Softmax, "problem.classes: found nothing")]
    [InlineData("0,3,east,777", Softmax + "problem.classes=3", "found label 777")]
    [InlineData("0,3,east,1", "privacy.levels={ ward: [] }", "at least one text")]
    public void Give_no_model_where_a_row_would_choose_its_levels_or_labels(string row, string changes, string reason)
    {
        Should.Throw<InputException>(() => Model(row, changes)).Message.ShouldContain(reason);
        File.Exists(_bench["out/model.json"]).ShouldBeFalse();
    }

    [Theory]
    [InlineData("rows.svm", "1 1:1\n0 2:1\n1 9:1\n0 1:2", "one private row could set the width")]
    [InlineData("rows.csv", "0,1,2\n1,0,0\n2,1,1\n3,1,0\n4,2,1", "problem.header")]
    [InlineData("rows.csv", ",a,y\n1,0,0\n2,1,1\n3,1,0\n3,2,1", "no name for column 1")]
    [InlineData("rows.csv", "a,name,y\n1,Zoé,0\n2,Ada,1\n3,Bo,0\n4,Cy,1", "problem.encoding")]
    [InlineData("rows.csv", "day,y\n01/02/2024,0\n02/03/2024,1\n03/04/2024,0\n13/04/2024,1", "dates such as 2024-12-31")]
    public void Give_no_model_where_a_row_would_decide_how_their_file_is_read(string file, string text, string reason)
    {
        File.WriteAllText(_bench[file], text, Encoding.Latin1);
        string problem = $"problem={{ data: {file}, loss: logistic, dates: days }}";
        Should.Throw<InputException>(() => _bench.Run(problem)).Message.ShouldContain(reason);
    }

    [Fact]
    public void Give_models_that_predict_by_the_declared_texts()
    {
        IEnumerable<string> rows = Enumerable.Range(0, 400).Select(r => r % 2 == 0 ? "1.0,TRUE,ill" : "2.0,false,well");
        _bench.Write("rows.csv", $"ward,smokes,y\n{string.Join('\n', rows)}\n2.5,true,ill\n");
        _bench.Write("new.csv", "ward,smokes\n1,true\n2,false\n");

        _bench.Run("privacy={ epsilon: 20, levels: { ward: [1, 2, 3], y: [well, ill] } }", "problem.positive=ill", "stop.time=20");

        TrainedModel model = ModelFile.Read(_bench["out/model.json"]);
        model.Features.Columns.ShouldBe(["ward=1", "ward=2", "ward=3", "smokes"]);
        model.Features.Classes.ShouldBe(["well", "ill"]);
        model.Terms[0].Coefficients[0].ShouldBeGreaterThan(0.1);
        model.Terms[0].Coefficients[1].ShouldBeLessThan(-0.1);
        ModelRows.Read(_bench["new.csv"], model).Rows[0].ToArray().ShouldBe([1, 0, 0, 1]);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("1 of 401 rows have a text in column ward that privacy.levels lacks");
    }

    /// <summary>The model of forty usual rows and one more.</summary>
    private JsonNode Model(string row, string changes)
    {
        IEnumerable<string> usual = Enumerable.Range(1, 40).Select(r => $"0,{r % 7},{(r % 3 == 0 ? "east" : "west")},{r % 2}");
        _bench.Write("rows.csv", $"rare,dose,ward,y\n{string.Join('\n', usual)}\n{row}\n");
        Experiment experiment = _bench.Read(changes.Split(';', StringSplitOptions.RemoveEmptyEntries));
        if (Directory.Exists(_bench["out"]))
            Directory.Delete(_bench["out"], recursive: true);
        Runner.Run(experiment, new() { Folder = _bench["out"], Predicts = false });
        return JsonNode.Parse(File.ReadAllText(_bench["out/model.json"]))!;
    }

    /// <summary>Every field of a model that claims an ε, but for the values of its coefficients and intercepts.</summary>
    private static string WithoutNumbers(JsonNode model)
    {
        model["privacy"]!["epsilon"].ShouldNotBeNull();
        foreach (JsonNode? output in model["outputs"]!.AsArray())
        {
            output!["intercept"] = null;
            output["coefficients"] = string.Join(", ", output["coefficients"]!.AsObject().Select(each => each.Key));
        }
        return model.ToJsonString();
    }
}
