using Gossip.Core;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class A_run_on_embeddings : IDisposable
{
    private const int Rows = 12;

    private readonly Bench _bench = new("problem: { data: embeddings.npy, loss: softmax, l2: 0.1 }\ngraph: ring:3\nmethod: newton");

    public A_run_on_embeddings()
    {
        WriteArray("embeddings.npy", $"({Rows}, 3)", Enumerable.Range(0, 3 * Rows).Select(k => k % 3 == k / 3 % 3 ? 1 + k / 100.0 : 0));
        WriteLabels(row => row % 3);
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Takes_the_labels_beside_them_also_to_score()
    {
        _bench.Run();

        ModelRows scored = ModelRows.Read(_bench["embeddings.npy"], TrainedModels.Read(_bench["out"]));

        scored.IsLabelled.ShouldBeTrue();
        scored.Rows.Targets.ShouldBe(Enumerable.Range(0, Rows).Select(row => (double)(row % 3)));
    }

    [Fact]
    public void Scores_longer_ones_only_where_that_is_asked_for()
    {
        string file = Repository.PathOf("tests/data/embeddings/half.parquet");
        File.Copy(file, _bench["half.parquet"]);
        _bench.Run("problem.data=half.parquet", "problem.columns=[e1, e2]");
        IPredictor model = TrainedModels.Read(_bench["out"]);

        Should.Throw<InputException>(() => ModelRows.Read(file, model)).Message.ShouldContain("found lists of 3 numbers in e");
        Should.Throw<InputException>(() => ModelRows.Read(file, model, new() { Drop = "note" })).Message.ShouldContain("lists of 3");
        ModelRows.Read(file, model, new() { Drop = "e3" }).Rows.Columns.ShouldBe(["e1", "e2"]);
        ModelRows.Read(file, model, new() { Columns = "e" }).Rows.Columns.ShouldBe(["e1", "e2"]);
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(101, false)]
    public void Has_a_confusion_matrix_in_its_report_only_for_few_classes(int classes, bool isShown)
    {
        WriteArray("embeddings.npy", $"({classes}, 1)", Enumerable.Range(0, classes).Select(row => row / 100.0));
        WriteArray("labels.npy", $"({classes},)", Enumerable.Range(0, classes).Select(row => (double)row));

        _bench.Run().ConfusionMatrix!.Count.ShouldBe(classes);

        File.ReadAllText(_bench["out/report.html"]).Contains("Confusion matrix").ShouldBe(isShown);
    }

    [Fact]
    public void Is_another_run_with_other_labels()
    {
        RunIdentity Identity() => new([.. IdentityParts.OfInputs(_bench.Read(), new())]);
        RunIdentity before = Identity();

        WriteLabels(row => row % 2);

        Identity().DifferenceFrom(before).ShouldNotBeNull();
    }

    private void WriteLabels(Func<int, double> label) => WriteArray("labels.npy", $"({Rows},)", Enumerable.Range(0, Rows).Select(label));

    private void WriteArray(string name, string shape, IEnumerable<double> numbers)
    {
        byte[] header = System.Text.Encoding.ASCII.GetBytes($"{{'descr': '<f8', 'fortran_order': False, 'shape': {shape}, }}\n");
        File.WriteAllBytes(
            _bench[name],
            [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header, .. numbers.SelectMany(BitConverter.GetBytes)]
        );
    }
}
