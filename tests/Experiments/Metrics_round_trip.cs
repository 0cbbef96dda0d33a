using CsCheck;
using Gossip.Experiments.Measures;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

public sealed class Metrics_round_trip
{
    [Fact]
    public void To_the_bit() =>
        Gen.Select(Gen.Double, Gen.Long[0, 1L << 53], Gen.Double, Gen.Double).List[0, 20].Sample(values =>
        {
            using TempFolder folder = new();
            string path = Path.Combine(folder.Path, "metrics.csv");
            Columns columns = new(["time", "gradients", "relative_squared_distance", "bound"]);
            List<Row> rows = [.. values.Select(v => columns.Row(("time", v.Item1), ("gradients", v.Item2),
                ("relative_squared_distance", v.Item3), ("bound", v.Item2 % 2 == 0 ? double.NaN : v.Item4)))];
            using (RowFile file = new(path, columns, rows.Take(3)))
                foreach (Row row in rows.Skip(3)) file.Add(row);
            columns.Read(path).ShouldBe(rows);
            columns.Read(path, 2).ShouldBe(rows.Take(2));
        }, iter: 50);
}
