using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Gossip.Objectives.Tests;

/// <summary>Against the models that SciPy finds (tests/data/models/solve.py), whatever was done to the features for training.</summary>
public sealed class Models_in_the_units_of_their_files : IDisposable
{
    private static readonly JsonNode s_expected = JsonNode.Parse(File.ReadAllText(Repository.Data("models", "models.json")))!;
    private readonly Folder _folder = new();

    public static TheoryData<string> Losses => [.. s_expected["models"]!.AsArray().Select(model => (string)model!["loss"]!)];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Losses))]
    public void Are_those_of_another_program(string loss)
    {
        JsonNode expected = Expected(loss);
        TrainedModel model = Trained(loss, (string)expected["file"]!);
        for (int o = 0; o < model.Terms.Count; o++)
        {
            model.Terms[o].Intercept.ShouldBe((double)expected["intercepts"]![o]!, 2e-3);
            for (int k = 0; k < 3; k++)
            {
                double known = (double)expected["coefficients"]![o]![k]!;
                model.Terms[o].Coefficients[k].ShouldBe(known, 2e-4 * Math.Abs(known) + 1e-6, $"{loss}, output {o}, {model.Features.Columns[k]}");
            }
        }
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Score_rows_as_another_program_does_from_their_file_alone(string loss)
    {
        JsonNode expected = Expected(loss);
        TrainedModel model = ModelFile.Read(_folder.Write("model.json", ModelFile.ToJson(Trained(loss, (string)expected["file"]!))));
        // other columns beside them, in another order
        string[][] cells = [.. File.ReadLines(Repository.Data("models", (string)expected["file"]!)).Select(line => line.Split(','))];
        string shuffled = _folder.Write("shuffled.csv", string.Join('\n', cells.Select((row, k) => string.Join(',', row.Reverse().Append(k == 0 ? "id" : $"{k}")))));
        ModelRows rows = ModelRows.Read(shuffled, model);
        rows.IsLabelled.ShouldBeTrue();
        ModelScore score = ModelScore.Of(model, rows);
        score.Loss.ShouldBe((double)expected["value"]!, 1e-4);
        if (expected["r2"] is { } r2) score.R2.ShouldBe((double)r2, 1e-4);
        if (expected["confusion"] is { } confusion) string.Join(';', score.Confusion!.Select(row => string.Join(',', row))).ShouldBe(string.Join(';', confusion.AsArray().Select(row => string.Join(',', row!.AsArray()))));
    }

    [Theory]
    [InlineData("logistic")]
    [InlineData("softmax")]
    [InlineData("least-squares")]
    public void With_gates_predict_from_their_file_what_was_trained(string loss)
    {
        string file = (string)Expected(loss)["file"]!;
        TrainedModel trained = Trained(loss, file, 5), read = ModelFile.Read(_folder.Write("model.json", ModelFile.ToJson(trained)));
        Table rows = ModelRows.Read(Repository.Data("models", file), read).Rows, prepared = trained.Features.Prepare(rows);
        double[] x = Padding.Copy(read.Parameters(5)), gradient = new double[x.Length];
        read.Loss.Of(prepared, (double)s_expected["l2"]!, read.Terms.Count).Gradient(x, 0, gradient);
        gradient.ShouldAllBe(g => Math.Abs(g) < 1e-10);
        foreach ((int r, double[] said) in read.Predict(rows).Index()) said[0].ShouldBe(prepared[r].ToArray().Zip(x, (a, w) => a * w).Sum(), 1e-10);
        ShouldAgreeWithOnnx(loss, 5);
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Say_the_same_in_ONNX_Runtime(string loss) => ShouldAgreeWithOnnx(loss, null);

    [Fact]
    public void Cut_their_numbers_to_their_ranges_in_ONNX_Runtime_too() =>
        ShouldAgreeWithOnnx("least-squares", null, ranges: new() { ["age"] = (39, 41) });

    private static void ShouldAgreeWithOnnx(string loss, int? gates, Dictionary<string, (double, double)>? ranges = null)
    {
        string file = (string)Expected(loss)["file"]!;
        TrainedModel model = Trained(loss, file, gates);
        model = model with { Features = model.Features with { Ranges = ranges } };
        ModelRows rows = ModelRows.Read(Repository.Data("models", file), model);
        ModelScore score = ModelScore.Of(model, rows);
        using InferenceSession session = new(OnnxFile.ToBytes(model));
        DenseTensor<float> features = new(rows.Rows.Features.Select(number => (float)number).ToArray(), [rows.Rows.Rows, rows.Rows.Width]);
        using IDisposableReadOnlyCollection<DisposableNamedOnnxValue> said = session.Run([NamedOnnxValue.CreateFromTensor("features", features)]);
        DisposableNamedOnnxValue prediction = said.Single(output => output.Name == "prediction");
        if (!((IPredictor)model).IsClassifier)
        {
            float[] numbers = [.. prediction.AsTensor<float>()];
            foreach ((int k, double known) in score.Predictions.SelectMany(row => row).Index()) ((double)numbers[k]).ShouldBe(known, 1e-4 * (1 + Math.Abs(known)));
            return;
        }
        long[] classes = [.. prediction.AsTensor<long>()];
        classes.ShouldBe([.. score.Predictions.Select(row => (long)row[0])]);
        float[] sure = [.. said.Single(output => output.Name != "prediction").AsTensor<float>()];
        int each = model.Features.Classes.Count;
        for (int r = 0; r < score.Rows; r++) ((double)sure[(r + 1) * each - 1]).ShouldBe(score.Scores[r][^1], 1e-4);
    }

    [Fact]
    public void Are_streamed_to_the_same_text_with_less_memory_than_that_text_takes()
    {
        const int Width = 100_000;
        string[] names = [.. Enumerable.Range(0, Width).Select(k => $"größe {k}")];
        FeatureMap features = new(names, ["y"], new double[Width], [.. names.Select(_ => 1.0)], true, []);
        TrainedModel model = new(new Huber(1.5), features, [new("y", 1, [.. names.Select((_, k) => Math.Sin(k))])]);
        byte[] text = System.Text.Encoding.UTF8.GetBytes(ModelFile.ToJson(model));
        using MemoryStream file = new(text.Length);

        long before = GC.GetAllocatedBytesForCurrentThread();
        ModelFile.Write(file, ModelFile.TreeOf(model));

        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(text.Length);
        file.ToArray().SequenceEqual(text).ShouldBeTrue();
    }

    [Fact]
    public void Keep_the_keys_of_their_loss() =>
        ModelFile.Read(_folder.Write("model.json", ModelFile.ToJson(Trained("huber", "numbers.csv")))).Loss.ShouldBe(new Huber(1.5));

    [Fact]
    public void Predict_rows_without_targets_and_name_a_column_that_lacks()
    {
        TrainedModel model = Trained("logistic", "signs.csv");
        ModelRows rows = ModelRows.Read(_folder.Write("new.csv", "income,age,slope\n500,50,-0.02\n"), model);
        rows.IsLabelled.ShouldBeFalse();
        rows.Notes.ShouldHaveSingleItem().ShouldBe("no column 'y': nothing is measured");
        ModelScore.Of(model, rows).Predictions.Count.ShouldBe(1);
        Should.Throw<InputException>(() => ModelRows.Read(_folder.Write("bad.csv", "incom,age,slope\n500,50,-0.02\n"), model)).Message.ShouldContain("no column 'income'");
    }

    [Fact]
    public void Of_columns_without_names_know_which_is_the_target()
    {
        // y = 2 + 3a stands in front
        string path = _folder.Write("t.csv", "5,1\n8,2\n11,3\n20,6\n");
        Problem problem = new ProblemOptions { Data = path, Loss = "least-squares", Target = "1", Nodes = 1, Standardise = true, Bias = true, Scale = 7 }.Build();
        TrainedModel model = TrainedModel.Of(problem.OfRows!, problem.Features!, problem.Optimum.Point.AsSpan(0, 2));
        model.Terms[0].Intercept.ShouldBe(2, 1e-9);
        model.Terms[0].Coefficients[0].ShouldBe(3, 1e-9);
        ModelScore.Of(model, ModelRows.Read(path, model)).R2.ShouldBe(1, 1e-12);
    }

    /// <summary>The same loss as the problem itself has, by a way that shares nothing with it but the file.</summary>
    [Theory]
    [InlineData(MissingValues.Mean)]
    [InlineData(MissingValues.Indicator)]
    public void Take_texts_and_gaps_as_training_did(MissingValues missing)
    {
        string path = Repository.Data("tables", "people.csv");
        Problem problem = new ProblemOptions { Data = path, Loss = "logistic", L2 = 0.1, Nodes = 1, Standardise = true, Bias = true, Table = new() { Missing = missing } }.Build();
        double[] x = problem.Optimum.Point;
        TrainedModel model = ModelFile.Read(_folder.Write("model.json", ModelFile.ToJson(TrainedModel.Of(problem.OfRows!, problem.Features!, x.AsSpan(0, problem.Dimension)))));
        ModelScore score = ModelScore.Of(model, ModelRows.Read(path, model));
        score.Loss.ShouldBe(problem.Value(x) - 0.05 * x.Take(problem.Dimension).Sum(each => each * each), 1e-12);
        // yes stands first in this file, and nobody in training wore pink
        ModelRows others = ModelRows.Read(_folder.Write("others.csv", "bought,income,colour,sex,age\nyes,1.5,pink,F,\nno,2,blue,M,40\n"), model);
        others.Notes.ShouldHaveSingleItem().ShouldStartWith("column colour has texts that training did not: pink");
        others.Rows.Targets.ShouldBe([1, -1]);
        others.Rows[0][..7].ToArray().ShouldBe([problem.Features!.Fills["age"], 1, 0, 0, 0, 0, 1.5]);
        ModelRows unknown = ModelRows.Read(_folder.Write("wrong.csv", "bought,income,colour,sex,age\nmaybe,1,blue,F,2\n"), model);
        unknown.IsLabelled.ShouldBeFalse();
        unknown.Notes.ShouldHaveSingleItem().ShouldContain("none of the classes no, yes: maybe (1)");
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[1, 2]")]
    [InlineData("no json")]
    [InlineData("""{ "loss": "softmax", "classes": ["0", "1"], "outputs": [{ "name": "0", "intercept": 1, "coefficients": { "a": 2 } }] }""")]
    [InlineData("""{ "loss": "nothing", "outputs": [] }""")]
    public void That_are_none_are_refused_in_one_line(string text) =>
        Should.Throw<InputException>(() => ModelFile.Read(_folder.Write("model.json", text))).Message.ShouldNotContain("\n");

    [Fact]
    public void From_later_versions_are_refused_instead_of_misread() =>
        Should.Throw<InputException>(() => ModelFile.Read(_folder.Write("model.json", """{ "format": 8, "loss": "huber" }""")))
            .Message.ShouldContain("found format 8, expected format 7 or earlier");

    private static JsonNode Expected(string loss) => s_expected["models"]!.AsArray().Single(model => (string)model!["loss"]! == loss)!;

    private static TrainedModel Trained(string loss, string file, int? gates = null)
    {
        Problem problem = new ProblemOptions
        {
            Data = Repository.Data("models", file), Loss = loss, OfRows = loss == "huber" ? new Huber(1.5) : null, Nodes = 1, Standardise = true, Bias = true, Scale = 3, Gates = gates,
            L2 = (double)s_expected["l2"]!, Target = loss.StartsWith("multi", StringComparison.Ordinal) ? new("y", "z") : null,
        }.Build();
        return TrainedModel.Of(problem.OfRows!, problem.Features!, problem.Optimum.Point.AsSpan(0, problem.Dimension));
    }
}
