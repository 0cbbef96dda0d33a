using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Objectives;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Models;
using ParquetSharp;

namespace Gossip.Experiments.Tests;

/// <summary>The reference is edition 7, which reads the whole file.</summary>
public sealed class Embeddings_that_stay_in_their_file : IDisposable
{
    private const int Rows = 8200;
    private const int Width = 64;

    private readonly Bench _bench = new(
        """
        problem: { data: train.parquet, target: label, loss: softmax, l2: 0.01, standardise: true, bias: true, whiten: true }
        graph: ring:4
        method: { name: dadao, constants: adaptive }
        stop: { time: 5 }
        record: { optimum: never, every: 5 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(3, "problem.test=test.parquet")]
    [InlineData(3, "problem.test=0.2", "problem.scale=4", "problem.missing=mean", "problem.free-intercept=true")]
    [InlineData(2, "problem.loss=logistic", "problem.split=sorted", "problem.positive=c0", "problem.standardise=false")]
    public void Give_the_model_of_the_whole_file(int classes, params string[] keys)
    {
        Write("train.parquet", Draw(Rows, seed: 1), classes);
        Write("test.parquet", Draw(100, seed: 2), classes);

        Summary whole = _bench.Run([.. keys, "reading=7"]);
        double[] expected = Scores();
        Summary inParts = _bench.Run(keys);

        double.IsFinite(inParts.L).ShouldBeFalse();
        inParts.Loss!.Value.ShouldBe(whole.Loss!.Value, 1e-9);
        (inParts.TestLoss ?? 0).ShouldBe(whole.TestLoss ?? 0, 1e-9);
        Scores().ShouldBe(expected, 1e-7);

        double[] Scores()
        {
            TrainedModel model = ModelFile.Read(_bench["out/model.json"]);
            return [.. model.Predict(ModelRows.Read(_bench["test.parquet"], model).Rows).SelectMany(scores => scores)];
        }
    }

    [Fact]
    public void Are_read_once_for_the_own_nodes_and_again_for_others()
    {
        Write("train.parquet", Draw(Rows, seed: 1));
        PreparedTables tables = TablesOf(held: [1, 2]);
        RowFile file = tables.Nodes[0].InFile!.File;

        tables.Nodes[1].ToMatrix();
        tables.Nodes[2].ToMatrix();
        file.Passes.ShouldBe(1);
        tables.Nodes[1].ToMatrix();
        file.Passes.ShouldBe(2);
        tables.Nodes[0].ToMatrix();
        tables.Nodes[3].ToMatrix();
        file.Passes.ShouldBe(4);
    }

    [Fact]
    public void Are_refused_once_their_file_has_changed()
    {
        Write("train.parquet", Draw(Rows, seed: 1));
        PreparedTables tables = TablesOf(held: [1]);

        Write("train.parquet", Draw(Rows, seed: 2));

        Should.Throw<InputException>(() => tables.Nodes[0].ToMatrix()).Message.ShouldContain("other rows than when the run began");
    }

    [Theory, InlineData("gap", "record 8000"), InlineData("short", "lists of the lengths 64 and 63")]
    public void Are_refused_as_in_a_whole_file_where_a_row_is_irregular(string flaw, string message)
    {
        float[][] rows = Draw(Rows, seed: 1);
        rows[7999] = flaw == "gap" ? [float.NaN, .. rows[0][1..]] : rows[0][1..];
        Write("train.parquet", rows);

        Should.Throw<InputException>(() => _bench.Run()).Message.ShouldContain(message);
    }

    [Theory, InlineData(1, true), InlineData(2, false)]
    public void Are_found_again_among_the_test_rows(int seed, bool warns)
    {
        Write("train.parquet", Draw(Rows, seed: 1));
        Write("test.parquet", Draw(100, seed));

        using Setup setup = Setup.Of(_bench.Read("problem.test=test.parquet"));

        setup.Warnings.Count(note => note.Contains("has seen the rows of test.parquet")).ShouldBe(warns ? 1 : 0);
    }

    /// <summary>The columns have any scale and offset, and the last is constant.</summary>
    private static float[][] Draw(int count, int seed)
    {
        Dice dice = new(seed);
        return [.. Enumerable.Range(0, count).Select(row => Enumerable.Range(1, Width).Select(k => NumberOf(row, k)).ToArray())];

        float NumberOf(int row, int k) => k == Width ? 0.1f : (float)(k * (dice.Normal() + (k % 6 == row % 6 ? 0.3 : 0) + k % 3));
    }

    private PreparedTables TablesOf(int[] held) =>
        (Running.Problems.Options(_bench.Read(), nodes: 4) with { NeedsOnlyOwnRows = true, Held = held }).ReadTables();

    private void Write(string name, float[][] rows, int classes = 3)
    {
        using ParquetFileWriter file = new(_bench[name], [new Column<float[]>("e"), new Column<string>("label")]);
        using RowGroupWriter group = file.AppendRowGroup();
        using (LogicalColumnWriter<float[]> lists = group.NextColumn().LogicalWriter<float[]>())
            lists.WriteBatch(rows);
        using (LogicalColumnWriter<string> labels = group.NextColumn().LogicalWriter<string>())
            labels.WriteBatch([.. Enumerable.Range(0, rows.Length).Select(row => $"c{row % classes}")]);
        file.Close();
    }
}
