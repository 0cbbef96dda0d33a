using Gossip.Data.Tables;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Tests;

public sealed class One_way_of_preparing_rows : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, InlineData(MissingValues.Mean), InlineData(MissingValues.Median), InlineData(MissingValues.Indicator)]
    public void Standardises_filled_columns_and_their_indicators(MissingValues missing)
    {
        ProblemOptions options = new()
        {
            Data = _folder.Write("rows.csv", "a,b,y\n,5,1\n1,,2\n2,7,3\n9,1,4\n,2,5\n"),
            Loss = "least-squares",
            Nodes = 1,
            Standardise = true,
            Table = new() { Missing = missing },
        };

        Table rows = options.ReadTables().Nodes[0];

        rows.Width.ShouldBe(missing == MissingValues.Indicator ? 4 : 2);
        for (int k = 0; k < rows.Width; k++)
        {
            double[] column = [.. Enumerable.Range(0, rows.Rows).Select(row => rows[row][k])];
            column.Average().ShouldBe(0, 1e-14);
            column.Average(x => x * x).ShouldBe(1, 1e-14);
        }
    }

    [Fact]
    public void Loses_no_digits_to_a_large_mean_or_a_first_gap()
    {
        Table rows = new("rows", ["time"], [double.NaN, 1e15 + 1, 1e15 + 3, 1e15 + 8], [0, 0, 0, 0]);

        FeatureSums.Of(rows)[0].ShouldBe(new(3, 1e15 + 4, 9 + 1 + 16, null));
    }

    [Fact]
    public void Gives_a_stream_the_features_of_a_fit()
    {
        string path = _folder.Write("rows.csv", "age,smokes,y\n30,TRUE,1\n40,,2\n,FALSE,4\n60,TRUE,3\n");
        ColumnOptions columns = new()
        {
            Target = "y",
            Missing = MissingValues.Mean,
            Formula = new("y ~ age + smokes", "problem.formula"),
        };
        ProblemOptions options = new()
        {
            Data = path,
            Loss = "least-squares",
            Nodes = 1,
            Bias = true,
            Table = columns,
        };

        TableReader stream = TableReader.Read(path, new SquareLoss(), columns, standardise: false, bias: true);
        PreparedTables fit = options.ReadTables();

        stream.Features.Columns.ShouldBe(["age", "smokes=TRUE", "smokes=?"]);
        stream.Features.Columns.ShouldBe(fit.Features.Columns);
        stream.Table.CopyOf(1).ShouldBe([40, 0, 1, 1]);
    }
}
