using System.IO.Compression;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;
using ParquetSharp;
using Problems = Gossip.Runs.Building.Problems;

namespace Gossip.Experiments.Tests;

/// <summary>The reference fills gaps with medians, and so reads the whole file.</summary>
public sealed class Embeddings_that_stay_in_their_file : IDisposable
{
    private const int Rows = 8200;
    private const int Width = 64;

    private const string Common = """
        problem: { data: train.parquet, loss: softmax, l2: 0.01, standardise: true, bias: true, whiten: true }
        stop: { time: 5 }

        """;

    private const string Whole = "problem.missing=median";
    private const string OnGraph = "graph: ring:4\nrecord: { optimum: never, every: 5 }\n";
    private const string Adaptive = OnGraph + "method: { name: dadao, constants: adaptive }";
    private const string Tuned = OnGraph + "method: { name: dadao, constants: tuned }";
    private const string Server = "clients: { count: 4 }\nrecord: { optimum: never, every: 5 }\nmethod: async-fedavg";

    private readonly Bench _bench = new(Common + Adaptive);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(3, "problem.test=test.parquet")]
    [InlineData(3, "problem.test=0.2", "problem.scale=4", "problem.missing=mean", "problem.free-intercept=true")]
    [InlineData(2, "problem.loss=logistic", "problem.split=sorted", "problem.positive=c0", "problem.standardise=false")]
    public void Give_the_model_of_the_whole_file(int classes, params string[] keys)
    {
        Write("train.parquet", Draw(Rows, seed: 1), classes);
        Write("test.parquet", Draw(100, seed: 2), classes);

        Summary whole = _bench.Run([.. keys, Whole]);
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

    [Theory]
    [InlineData(false, "stop={ excess-loss: 1.0e-6 }")]
    [InlineData(true, "stop={ excess-loss: 1.0e-6 }", "record.optimum=always")]
    [InlineData(true, "stop={ error: 1.0e-6 }")]
    public void Spare_the_launcher_of_a_cluster_a_costly_optimum(bool isFound, params string[] keys)
    {
        Write("train.parquet", Draw(Rows, seed: 1), classes: 8);
        const string Method = "graph: ring:4\nmethod: { name: dadao, constants: adaptive }\nruntime: cluster";

        using Setup launcher = Setup.Of(Experiment.Parse(Paper.Of(Common + Method), _bench["run.yaml"], keys) with { OnlyMeasures = true });

        launcher.KnowsOptimum.ShouldBe(isFound);
    }

    [Theory]
    [InlineData(false, "stop={ excess-loss: 1.0e-6 }")]
    [InlineData(true, "stop={ gradient-norm: 1.0e-12 }")]
    public void Give_L_where_the_rounding_floor_of_a_goal_needs_it(bool hasL, string stop)
    {
        Write("train.parquet", Draw(Rows, seed: 1));

        using Setup setup = Setup.Of(Experiment.Parse(Paper.Of(Common + Adaptive), _bench["run.yaml"], ["problem.dtype=float32", stop]));

        double.IsFinite(setup.Data!.L).ShouldBe(hasL);
    }

    /// <summary>Sums give μ and L, also those of the whitened columns. So a process keeps only its own rows.</summary>
    [Theory]
    [InlineData(Server, Width, "clients.weights=samples")]
    [InlineData(Server, Width, "problem.scale=4", "problem.standardise=false")]
    [InlineData(Tuned, Width, "problem.loss=least-squares", "problem.free-intercept=true", "clients.weights=samples")]
    [InlineData(Adaptive, Width, "problem.loss=least-squares", "problem.split=sorted", "problem.test=0.2")]
    [InlineData("graph: ring:4\nmethod: lbfgs", 256, "problem.test=0.2")]
    [InlineData("graph: ring:4\nmethod: newton", 256, "problem.loss=least-squares")]
    public void Serve_other_methods_and_losses(string method, int width, params string[] keys)
    {
        using Bench bench = new(Common + method);
        float[][] rows = Draw(Rows * Width / width, seed: 1, width);
        File.WriteAllBytes(bench["X.npy"], Matrix(rows));
        File.WriteAllBytes(bench["y.npy"], Labels(rows.Length));
        keys = [.. keys, "problem.data=X.npy"];

        ShouldBeAlike(bench.Run(keys), bench.Run([.. keys, Whole, "problem.whiten=" + (width == Width ? "true" : "false")]), width);

        List<long> kept = [];
        NodeSetup.Of(bench.Read(keys), "1", "--nodes", new() { AdmitNodes = need => kept.Add(need.Bytes) }).Release();
        long ofTriangles = 4 * (width + 1L) * (width + 1) / 2;
        kept[0].ShouldBeInRange(1, (rows.Length / 4 * (width + 1L) + ofTriangles) * sizeof(double));

        // The fit of the whole file is not whitened, and so meets the other only at the optimum.
        static void ShouldBeAlike(Summary found, Summary whole, int width)
        {
            double tolerance = width == Width ? 1e-9 : 1e-3;
            found.Loss!.Value.ShouldBe(whole.Loss!.Value, tolerance);
            (found.TestLoss ?? 0).ShouldBe(whole.TestLoss ?? 0, 10 * tolerance);
            if (width == Width)
                found.Mu.ShouldBe(whole.Mu, 1e-9);
        }
    }

    [Theory, InlineData("sites", "test.parquet"), InlineData("sites", "0.2"), InlineData("parts", "0.2"), InlineData("all.npz", "0.2")]
    public void May_be_in_several_files_or_in_an_archive(string data, string test)
    {
        float[][] rows = Draw(Rows, seed: 1);
        Directory.CreateDirectory(_bench[data == "parts" ? data : "sites"]);
        foreach ((int k, float[][] some) in rows.Chunk(Rows / 4).Index())
            Write(data == "parts" ? $"parts/part-{k}.parquet" : $"sites/site-{k}.parquet", some);
        Write("test.parquet", Draw(100, seed: 2));
        using (ZipArchive archive = ZipFile.Open(_bench["all.npz"], ZipArchiveMode.Create))
        {
            Add(archive, "embeddings.npy", Matrix(rows));
            Add(archive, "labels.npy", Labels(Rows));
        }
        string[] keys = [$"problem.data={data}", $"problem.test={test}"];

        Summary whole = _bench.Run([.. keys, Whole]);
        Summary inParts = _bench.Run(keys);

        inParts.Loss!.Value.ShouldBe(whole.Loss!.Value, 1e-9);
        inParts.TestLoss!.Value.ShouldBe(whole.TestLoss!.Value, 1e-9);
        TablesOf(held: [1], keys).Nodes.ShouldAllBe(node => node.InFile != null);

        static void Add(ZipArchive archive, string name, byte[] bytes)
        {
            using Stream entry = archive.CreateEntry(name, CompressionLevel.NoCompression).Open();
            entry.Write(bytes);
        }
    }

    [Theory]
    [InlineData(Adaptive, "problem.split=sorted")]
    [InlineData(Server, "clients.weights=uniform")]
    [InlineData(Server, "clients.weights=samples")]
    public void Are_passed_over_once_until_their_process_gives_them_up(string method, string key)
    {
        Write("train.parquet", Draw(4 * Rows, seed: 1));
        using Bench bench = new(Common + method);
        List<string> told = [];
        NodeSetup setup = NodeSetup.Of(
            bench.Read(key, $"problem.data={_bench["train.parquet"]}"),
            "1",
            "--nodes",
            new() { Told = told.Add }
        );
        IObjective own = setup.Model!.Problem!.Objectives[0];
        double[] x = new double[Padding.Of(own.Dimension)];

        double before = own.Value(x);
        told.Count(line => line.StartsWith("reading train.parquet, 2", StringComparison.Ordinal)).ShouldBe(1);
        setup.Release();

        // Only rows that were freed are read again.
        Write("train.parquet", Draw(Rows, seed: 2));
        before.ShouldBe(Math.Log(3), 1e-12);
        Should.Throw<InputException>(() => own.Value(x)).Message.ShouldContain("other rows than when the run began");
    }

    /// <summary>All versions have the same sums of columns. Those of float64 are read whole.</summary>
    [Theory, InlineData("<f4"), InlineData("<f8")]
    public void Give_processes_with_another_order_or_other_labels_another_digest(string type)
    {
        float[][] rows = Draw(Rows, seed: 1);

        string[] digests =
        [
            DigestOf(rows, 0, "0"),
            DigestOf(rows, 0, "1-3"),
            DigestOf([.. rows.Reverse()], 0, "0"),
            DigestOf(rows, 1, "0"),
        ];

        digests[1].ShouldBe(digests[0]);
        digests.Distinct().Count().ShouldBe(3);

        string DigestOf(float[][] version, int shift, string nodes)
        {
            double[] wide = [.. version.SelectMany(row => row).Select(number => (double)number)];
            File.WriteAllBytes(_bench["X.npy"], type == "<f4" ? Matrix(version) : Array(type, $"({Rows}, {Width})", wide));
            File.WriteAllBytes(_bench["y.npy"], Array("<i4", $"({Rows},)", Enumerable.Range(shift, Rows).Select(row => row % 3).ToArray()));
            NodeSetup setup = NodeSetup.Of(_bench.Read("problem.data=X.npy"), nodes, "--nodes");
            setup.Release();
            return Convert.ToHexString(setup.Live!.Digest.Span);
        }
    }

    [Fact]
    public void Are_fitted_beside_a_huge_constant_column()
    {
        Write("train.parquet", [.. Draw(Rows, seed: 1).Select(row => (float[])[1.7e9f, .. row[1..]])]);
        string[] keys = ["problem.loss=softmax", "problem.standardise=false", "stop.time=150", "record.every=150"];
        double beside = _bench.Run(keys).Loss!.Value;
        Write("train.parquet", [.. Draw(Rows, seed: 1).Select(row => (float[])[1e3f, .. row[1..]])]);

        beside.ShouldBe(_bench.Run(keys).Loss!.Value, 1e-3);
    }

    [Fact]
    public void Have_every_number_of_16_bits_widened_exactly()
    {
        Half[] all = [.. Enumerable.Range(0, 1 << 16).Select(bits => BitConverter.UInt16BitsToHalf((ushort)bits))];
        float[] found = new float[all.Length];

        Halves.Widen(all, found);

        found.SequenceEqual(all.Select(number => (float)number)).ShouldBeTrue();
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
    private static float[][] Draw(int count, int seed, int width = Width)
    {
        Dice dice = new(seed);
        return [.. Enumerable.Range(0, count).Select(row => Enumerable.Range(1, width).Select(k => NumberOf(row, k)).ToArray())];

        float NumberOf(int row, int k) => k == width ? 0.1f : (float)(k * (dice.Normal() + (k % 6 == row % 6 ? 0.3 : 0) + k % 3));
    }

    private static byte[] Matrix(float[][] rows) =>
        Array("<f2", $"({rows.Length}, {rows[0].Length})", rows.SelectMany(row => row).Select(number => (Half)number).ToArray());

    private static byte[] Labels(int rows) => Array("<i4", $"({rows},)", Enumerable.Range(0, rows).Select(row => row % 3).ToArray());

    private static byte[] Array<T>(string type, string shape, T[] numbers)
        where T : struct
    {
        byte[] header = System.Text.Encoding.ASCII.GetBytes($"{{'descr': '{type}', 'fortran_order': False, 'shape': {shape}, }}\n");
        return [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header, .. MemoryMarshal.AsBytes(numbers.AsSpan())];
    }

    private PreparedTables TablesOf(int[] held, params string[] keys) =>
        (Problems.Options(_bench.Read(keys), nodes: 4) with { Needs = RowNeeds.None, Held = held }).ReadTables();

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
