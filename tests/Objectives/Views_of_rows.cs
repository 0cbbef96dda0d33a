using System.Globalization;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Tests;

/// <summary>Prepared tables are views of a file's cells, and never change them.</summary>
public sealed class Views_of_rows : IDisposable
{
    private const int Rows = 60;

    private static readonly string[] s_towns = ["Bern", "Graz", "Oslo"];
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(11)]
    public void Have_the_features_that_are_worked_out_by_hand(int numbers)
    {
        (string file, double[][] columns, int[] towns) = Write(numbers);
        // The indicators of the towns stand where their column does, and those of gaps come last.
        IEnumerable<double[]> filled = columns.Select(column => Array.ConvertAll(column, x => double.IsNaN(x) ? Mean(column) : x));
        IEnumerable<double[]> ofTowns = s_towns.Select((_, town) => Array.ConvertAll(towns, own => own == town ? 1.0 : 0));
        IEnumerable<double[]> ofGaps = columns.Select(column => Array.ConvertAll(column, x => double.IsNaN(x) ? 1.0 : 0));
        double[][] expected = [.. ofTowns.Concat(filled).Concat(ofGaps).Select(Standardised), [.. Enumerable.Repeat(1.0, Rows)]];

        IReadOnlyList<Table> nodes = OptionsFor(file).ReadTables().Nodes;

        nodes.Sum(node => node.Rows).ShouldBe(Rows);
        foreach (Table node in nodes)
        {
            for (int r = 0; r < node.Rows; r++)
            {
                double[] row = node.CopyOf(r);
                row.ShouldBe([.. expected.Select(feature => feature[node.Lines![r] - 2])], tolerance: 1e-12);
                row.ShouldBe([.. row.Select((_, k) => node.At(r, k))]);
            }
        }
    }

    [Fact]
    public void Leave_the_cells_of_a_cache_as_they_were()
    {
        ProblemOptions options = OptionsFor(Write(numbers: 5).File);
        ReadOptions cached = new() { Cache = new() };
        PreparedTables first = options.ReadTables(cached);
        double[] before = [.. first.Nodes[0].Features];
        Array.Fill(first.Nodes[0].Features, 7);

        File.WriteAllText(options.Data, "no table");

        options.ReadTables(cached).Nodes[0].Features.ShouldBe(before);
    }

    [Fact]
    public void Take_far_less_memory_than_their_cells()
    {
        const int Long = 4000,
            Wide = 200;
        IEnumerable<string> lines = Enumerable.Range(0, Long).Select(row => string.Join(',', Enumerable.Range(row % 7, Wide)));
        ProblemOptions options = OptionsFor(_folder.Write("wide.csv", string.Join('\n', lines))) with { Table = new() { Target = "1" } };
        ReadOptions cached = new() { Cache = new(), Advises = false };
        options.ReadTables(cached);
        long before = GC.GetAllocatedBytesForCurrentThread();

        options.ReadTables(cached);

        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(Long * Wide * sizeof(double) / 4);
    }

    [Fact]
    public void Count_labels_as_a_dictionary_does()
    {
        Random random = new(4);
        double[] labels = random.GetItems([-2, -1, 0, 0.5, 1, 254, 255, 256, 4e9, -4e9, double.NaN], 1000);

        ValueCounts.Of(labels).ShouldBe(labels.CountBy(label => label).ToDictionary(each => each.Key, each => (long)each.Value), true);
    }

    private static ProblemOptions OptionsFor(string file) =>
        new()
        {
            Data = file,
            Loss = "least-squares",
            Nodes = 3,
            Scale = 4,
            Standardise = true,
            Bias = true,
            Table = new() { Target = "y", Missing = MissingValues.Indicator },
        };

    private static double Mean(double[] column) => column.Where(double.IsFinite).Average();

    private static double[] Standardised(double[] column)
    {
        double mean = column.Average();
        double deviation = Math.Sqrt(column.Average(x => (x - mean) * (x - mean)));
        return Array.ConvertAll(column, x => (x - mean) / deviation);
    }

    /// <summary>A table with the target first, a column of texts, and columns of numbers with gaps.</summary>
    private (string File, double[][] Columns, int[] Towns) Write(int numbers)
    {
        Random random = new(numbers);
        IEnumerable<int> rows = Enumerable.Range(0, Rows);
        int[] towns = [.. rows.Select(_ => random.Next(s_towns.Length))];
        double[][] columns =
        [
            .. Enumerable.Range(0, numbers).Select(k => rows.Select(r => r % 13 == k ? double.NaN : random.NextDouble() + k).ToArray()),
        ];
        string header = $"y,town,{string.Join(',', columns.Select((_, k) => $"c{k}"))}";
        IEnumerable<string> lines = rows.Select(r => $"{r},{s_towns[towns[r]]},{string.Join(',', columns.Select(all => Text(all[r])))}");
        return (_folder.Write("rows.csv", string.Join('\n', lines.Prepend(header))), columns, towns);

        static string Text(double cell) => double.IsNaN(cell) ? "" : cell.ToString(CultureInfo.InvariantCulture);
    }
}
