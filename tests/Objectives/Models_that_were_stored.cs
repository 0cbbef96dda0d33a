using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Tests;

/// <summary>Models of awkward tables in the formats before 7, against the program that wrote them (tests/data/stored-models).</summary>
public sealed class Models_that_were_stored : IDisposable
{
    private readonly Folder _folder = new();

    public static TheoryData<string> Cases =>
        [.. Directory.GetDirectories(Repository.Data("stored-models")).Select(folder => Path.GetFileName(folder))];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Cases))]
    public void Predict_as_they_did(string name) => ShouldPredictAsStored(ModelOf(name), name);

    [Theory]
    [MemberData(nameof(Cases))]
    public void Predict_as_they_did_when_they_are_saved_again(string name)
    {
        string text = ModelFile.ToJson(ModelOf(name));
        TrainedModel again = ModelFile.Read(_folder.Write("model.json", text));

        ((int)JsonNode.Parse(text)!["format"]!).ShouldBe(7);
        text.ShouldNotContain("reading");
        ModelFile.ToJson(again).ShouldBe(text);
        ShouldPredictAsStored(again, name);
    }

    [Fact]
    public void Take_no_labels_beside_embeddings_that_hold_their_target()
    {
        const string Text = """
            { "format": 1, "loss": "least-squares", "targets": ["2"], "preparation": { "reading": 2 },
              "outputs": [{ "name": "2", "intercept": 1, "coefficients": { "x1": 10 } }] }
            """;
        TrainedModel model = ModelFile.Read(_folder.Write("model.json", Text));
        string path = _folder.Write("embeddings.npy", NumpyTests.Npy("<f8", 8, "(2, 2)", [1, 2, 3, 4]));
        _folder.Write("labels.npy", NumpyTests.Npy("<i8", 8, "(2,)", [7, 8]));

        ModelRows rows = ModelRows.Read(path, model);

        rows.Rows.Targets.ShouldBe([2, 4]);
        ModelScore.Of(model, rows).Predictions.Select(row => row[0]).ShouldBe([11, 31]);
    }

    private static TrainedModel ModelOf(string name) => ModelFile.Read(Repository.Data("stored-models", name, "model.json"));

    private static void ShouldPredictAsStored(TrainedModel model, string name)
    {
        string folder = Repository.Data("stored-models", name);
        JsonNode expected = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "expected.json")))!;
        string rows = Directory.GetFiles(folder, "rows.*").Single();
        double[] ofFile = NumbersOf(expected["of_file"]!);

        ModelScore score = ModelScore.Of(model, ModelRows.Read(rows, model));
        ShouldBeClose([.. score.Predictions.Select(row => row[0])], Array.FindAll(ofFile, double.IsFinite));
        ShouldBeClose(
            Predicted(model, ofFile.Length, ModelRows.Read(rows, model, model.Features.Reading with { IgnoresTargets = true })),
            ofFile
        );
        double[] ofFrame = NumbersOf(expected["of_frame"]!);
        ShouldBeClose(Predicted(model, ofFrame.Length, FrameOf(model, expected["head"]!, NumbersOf(expected["cells"]!))), ofFrame);
    }

    /// <summary>The last bits depend on the processor's vectors. NaN is a row without a prediction.</summary>
    private static void ShouldBeClose(double[] found, double[] expected)
    {
        found.Select(double.IsNaN).ShouldBe(expected.Select(double.IsNaN));
        found.Where(double.IsFinite).ShouldBe(expected.Where(double.IsFinite), 1e-9);
    }

    private static double[] NumbersOf(JsonNode list) => [.. list.Deserialize<double?[]>()!.Select(number => number ?? double.NaN)];

    /// <summary>The answer of Python's <c>predict</c>, which has so many numbers.</summary>
    private static double[] Predicted(TrainedModel model, int count, ModelRows rows)
    {
        double[] found = new double[count];
        new HeldModel(model).Predict(numbers: null, () => rows, Asked.Predictions, found);
        return found;
    }

    private static ModelRows FrameOf(TrainedModel model, JsonNode head, double[] cells)
    {
        double[] pinned = GC.AllocateArray<double>(cells.Length, pinned: true);
        cells.CopyTo(pinned, 0);
        (int rows, int width) = ((int)head["rows"]!, (int)head["width"]!);
        LentMatrix matrix = new(Marshal.UnsafeAddrOfPinnedArrayElement(pinned, 0), rows, width, 8 * width, 8, isSingle: false);
        NewCells frame = new(matrix, head["names"]?.Deserialize<string[]>())
        {
            Texts = [.. head["texts"]!.AsArray().Select(each => ((int)each![0]!, each[1].Deserialize<string[]>()!))],
        };
        ModelRows read = frame.For(model);
        GC.KeepAlive(pinned);
        return read;
    }
}
