using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Tests;

/// <summary>Compressed rows against scikit-learn (tests/data/sparse), and against the dense objectives of the same rows.</summary>
public sealed class Sparse_rows : IDisposable
{
    private static readonly string s_rows = TestData.Of("sparse/rows.svm");

    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("rows.svm")]
    [InlineData("X.npz")]
    [InlineData("csc.npz")]
    [InlineData("coo.npz")]
    public void Give_the_fit_of_scikit_learn(string file)
    {
        Problem problem = Standardised(TestData.Of($"sparse/{file}")).Build();
        problem.Objectives.ShouldAllBe(f => ((LinearObjective)f).Products is SparseProducts);
        LinearOutput fit = TrainedModel.Of(problem.OfRows!, problem.Features!, problem.Optimum.Point).Terms[0];
        double[] expected =
        [
            .. File.ReadLines(TestData.Of("sparse/fit.txt")).Select(line => double.Parse(line, CultureInfo.InvariantCulture)),
        ];
        fit.Coefficients.Append(fit.Intercept).ShouldBe(expected, 1e-8);
        problem.Notes.Count(note => note.Contains("the same in all rows", StringComparison.Ordinal)).ShouldBe(1);
        problem.Notes.ShouldContain(note => note.Contains("without centring", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("logistic")]
    [InlineData("least-squares")]
    [InlineData("softmax")]
    [InlineData("multi-output-least-squares")]
    [InlineData("huber")]
    [InlineData("poisson")]
    [InlineData("squared-hinge")]
    public void Are_the_same_objective_as_dense_rows(string name)
    {
        RowsLoss loss = RowsLoss.Named(name);
        var sparse = (IRowHessians)loss.Of(Labelled(loss.Labels), 0.1, 3);
        Table dense = Labelled(loss.Labels);
        dense.MakeDense();
        var plain = (IRowHessians)loss.Of(dense, 0.1, 3);
        ((LinearObjective)sparse).Products.ShouldBeOfType<SparseProducts>();

        (double[] x, double[] v) = (Point(plain.Dimension, 1), Point(plain.Dimension, 2));
        sparse.Value(x).ShouldBe(plain.Value(x), 1e-12);
        sparse.Divergence(x, v).ShouldBe(plain.Divergence(x, v), 1e-12);
        Agree((f, to) => f.Gradient(x, 0, to));
        Agree((f, to) => f.AddRowGradients(x, [5, 0, 5, 119], 0.3, to));
        Agree((f, to) => f.AddHessianProduct(x, v, 0.7, to));
        Agree((f, to) => new Minibatch(f, 9, new CounterStream(1, RandomStreamId.Minibatch)).AddHessianProduct(x, 3, v, to));
        Agree(
            (f, to) =>
            {
                Matrix<double> h = Matrix<double>.Build.Dense(f.Dimension, f.Dimension);
                f.AddHessian(x, 2, h);
                (h * Vector<double>.Build.Dense(v[..f.Dimension])).ToArray().CopyTo(to, 0);
            }
        );
        if (plain is IClippedRows)
            Agree((f, to) => ((IClippedRows)f).AddClipped(x, [1, 2, 3, 50], 0.5, to));
        if (plain is IClassifier classifier)
            ((IClassifier)sparse).Classify(x).ShouldBe(classifier.Classify(x));
        if (plain is IRegression regression)
            ((IRegression)sparse).Predict(7, regression.Outputs - 1, x).ShouldBe(regression.Predict(7, regression.Outputs - 1, x), 1e-12);
        sparse.L.ShouldBeInRange(plain.L, 1.011 * plain.L);

        void Agree(Action<IRowHessians, double[]> compute)
        {
            (double[] found, double[] expected) = (new double[x.Length], new double[x.Length]);
            compute(sparse, found);
            compute(plain, expected);
            expected.ShouldContain(each => each != 0);
            found.ShouldBe(expected, 1e-11);
        }
    }

    [Fact]
    public void Take_memory_by_their_entries()
    {
        // With their zeros, these rows would be 3.2 GB.
        string file = _folder.Write(
            "wide.svm",
            string.Concat(Enumerable.Range(0, 4000).Select(r => $"{r % 2} {r + 1}:1 100000:{r % 7}\n"))
        );
        long before = GC.GetAllocatedBytesForCurrentThread();
        Problem problem = (Standardised(file) with { TestShare = 0.2 }).Build();
        problem.Value(new double[Padding.Of(problem.Dimension)]).ShouldBe(Math.Log(2), 1e-12);
        FileFacts.Of(DataSource.Find(file), new()).Columns[^1].Values.ShouldBe("0 to 6");
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(300_000_000);
    }

    [Fact]
    public void Stay_dense_where_they_are_narrow() => DataFile.Read(_folder.Write("narrow.svm", "1 300:1\n0 2:1\n")).Sparse.ShouldBeNull();

    [Fact]
    public void Are_scored_as_they_were_trained_also_with_further_columns()
    {
        Problem problem = (
            Standardised(s_rows) with
            {
                L2 = 0.5,
                Table = new() { Drop = new("3") },
            }
        ).Build();
        double[] x = problem.Optimum.Point;
        TrainedModel model = TrainedModel.Of(problem.OfRows!, problem.Features!, x);
        string wider = _folder.Write("new.svm", string.Concat(File.ReadLines(s_rows).Select(line => $"{line} 900:5\n")));
        ModelRows rows = ModelRows.Read(wider, model);
        ModelScore.Of(model, rows).Loss.ShouldBe(problem.Value(x) - 0.25 * x.Sum(each => each * each), 1e-12);
        rows.Rows.Sparse.ShouldNotBeNull();
        rows.Notes.ShouldHaveSingleItem().ShouldContain("columns beyond the 400");
    }

    [Theory]
    [InlineData(MissingValues.Indicator)]
    [InlineData(MissingValues.Drop)]
    public void Hold_the_indicators_of_a_wide_column(MissingValues missing)
    {
        IEnumerable<string> lines = Enumerable
            .Range(0, 1200)
            .Select(r => $"{(r % 50 == 0 ? "" : 2000 + r % 9)},{(r == 7 ? "" : $"p{r % 401}")},{r % 3 == 0},{r % 5}");
        string file = _folder.Write("t.csv", $"year,place,member,y\n{string.Join('\n', lines)}\n");
        ProblemOptions options = new()
        {
            Data = file,
            Loss = "least-squares",
            Nodes = 1,
            Standardise = true,
            Table = new() { Categories = "500", Missing = missing },
        };
        PreparedTables sparse = options.ReadTables();
        // A network fills its rows before they are standardised.
        PreparedTables dense = PreparedTables.Of(options, options.Find(), loss: null, own: null, reading: null)!;
        dense.Nodes[0].Sparse.ShouldBeNull();
        sparse.Nodes[0].Sparse!.Values.Length.ShouldBeLessThan(4 * 1200);
        sparse.Features.Columns.ShouldBe(dense.Features.Columns);
        sparse.Features.Factors.ShouldBe(dense.Features.Factors, 1e-9);
        sparse.Features.Shifts[0].ShouldBe(dense.Features.Shifts[0], 1e-9);
        for (int r = 0; r < dense.Nodes[0].Rows; r += 7)
            InUnits(sparse, r).ShouldBe(InUnits(dense, r), 1e-9);

        static IEnumerable<double> InUnits(PreparedTables data, int row) =>
            data.Nodes[0].CopyOf(row).Select((value, k) => value / data.Features.Factors[k] + data.Features.Shifts[k]);
    }

    [Fact]
    public void Are_refused_where_an_archive_contradicts_itself()
    {
        string file = _folder.Write("broken.npz", File.ReadAllBytes(TestData.Of("sparse/X.npz")));
        using (var archive = System.IO.Compression.ZipFile.Open(file, System.IO.Compression.ZipArchiveMode.Update))
        {
            archive.GetEntry("indptr.npy")!.Delete();
            using Stream other = archive.CreateEntry("indptr.npy").Open();
            other.Write(File.ReadAllBytes(TestData.Of("sparse/y.npy")));
        }
        Should
            .Throw<InputException>(() => DataFile.Read(file))
            .Message.ShouldContain("indptr: found other numbers, expected 121 that rise");
    }

    [Fact]
    public void May_have_no_entry_in_an_archive() => Archived(starts: [0, 0, 0], columns: [], values: []).ShouldBe(new double[6]);

    [Fact]
    public void Are_sorted_and_added_up_where_an_archive_repeats_a_column() =>
        Archived(starts: [0, 3, 5], columns: [2, 0, 2, 1, 0], values: [1, 2, 4, 8, 16]).ShouldBe([2, 0, 5, 16, 8, 0]);

    [Fact]
    public void Have_the_same_numbers_however_a_libsvm_file_spells_them()
    {
        string[] numbers = ["0.1", "-7", "1e-3", "+2.5", ".5", "5.", "0.30000000000000004", "123456789012345678901234567890"];
        double[] expected = [.. numbers.Select(number => double.Parse(number, CultureInfo.InvariantCulture))];
        foreach (string blank in (string[])[" ", "\t", "  "])
        {
            string entries = string.Join(blank, numbers.Select((number, k) => $"{k + 1}:{number}"));
            string file = _folder.Write("spelt.svm", $"1 qid:3 {entries} # a:b\n0{blank}{entries}{blank}\n");
            DataFile.ReadRaw(file, new()).Values.ShouldBe([.. expected, .. expected]);
        }
    }

    /// <summary>The cells that are read of a CSR matrix with two rows and three columns.</summary>
    private double[] Archived(double[] starts, double[] columns, double[] values)
    {
        string file = _folder.Write("small.npz", File.ReadAllBytes(TestData.Of("sparse/X.npz")));
        Dictionary<string, double[]> arrays = new()
        {
            ["shape"] = [2, 3],
            ["indptr"] = starts,
            ["indices"] = columns,
            ["data"] = values,
        };
        using (var archive = System.IO.Compression.ZipFile.Open(file, System.IO.Compression.ZipArchiveMode.Update))
        {
            foreach ((string name, double[] numbers) in arrays)
            {
                archive.GetEntry($"{name}.npy")!.Delete();
                using BinaryWriter array = new(archive.CreateEntry($"{name}.npy").Open());
                string header = $"{{'descr': '<f8', 'fortran_order': False, 'shape': ({numbers.Length},), }}\n";
                array.Write([0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. System.Text.Encoding.ASCII.GetBytes(header)]);
                array.WriteNumbers(numbers);
            }
        }
        return DataFile.ReadRaw(file, new()).Values;
    }

    private static ProblemOptions Standardised(string file) =>
        new()
        {
            Data = file,
            Loss = "logistic",
            L2 = 0.1,
            Nodes = 4,
            Standardise = true,
            Bias = true,
        };

    /// <summary>The rows of the file, with targets that suit a loss.</summary>
    private static Table Labelled(Labels labels)
    {
        Table read = DataFile.Read(s_rows);
        int outputs = labels == Labels.Vectors ? 3 : 1;
        double[] targets =
        [
            .. Enumerable.Range(0, read.Rows * outputs).Select(k => labels == Labels.Signs ? k % 2 * 2 - 1.0 : k * k % 3 + k % 2),
        ];
        return new(read.Source, read.Columns, read.Sparse!, targets, null, outputs);
    }

    private static double[] Point(int dimension, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Solver).From();
        double[] x = new double[Padding.Of(dimension)];
        for (int k = 0; k < dimension; k++)
            x[k] = 0.3 * draws.Normal();
        return x;
    }
}
