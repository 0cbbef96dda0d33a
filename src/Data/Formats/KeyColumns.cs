using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Reads the columns that group or select rows without being features: clusters, strata, and those that a formula removes.</summary>
internal static class KeyColumns
{
    public static RowKeys Of(RawData data, ColumnRoles roles, MissingValues missing)
    {
        int[] grouping = roles.Cluster < 0 ? roles.Strata : [roles.Cluster, .. roles.Strata];
        int[] needed = missing == MissingValues.Drop ? [.. grouping, .. roles.Removed] : grouping;
        return new()
        {
            Clusters = roles.Cluster < 0 ? null : KeysOf(data, roles.Cluster),
            Strata = roles.Strata.Length == 0 ? null : StrataOf(data, roles.Strata),
            Lacking = data.HasGaps && needed.Length > 0 ? Lacking(data, needed, missing, roles.Cluster) : null,
            OutcomeCodes = data.OutcomeCodes,
        };
    }

    /// <summary>The cells of a column as keys. Adding 0 turns −0 into 0.</summary>
    private static long[] KeysOf(RawData data, int column)
    {
        double[] cells = [.. data.CellsOf(column)];
        string name = data.NameOf(column);
        if (Array.Exists(cells, id => Math.Abs(id) >= 1L << 53))
            throw InputException
                .At(data.Source, $"ids of 16 digits or more in column {name}", "such ids as text: as numbers, they may have merged")
                .In(name);
        return Array.ConvertAll(cells, cell => BitConverter.DoubleToInt64Bits(double.IsNaN(cell) ? cell : cell + 0));
    }

    /// <summary>Numbers the combinations of the columns' values.</summary>
    private static int[] StrataOf(RawData data, int[] columns)
    {
        int[] strata = new int[data.Rows];
        foreach (long[] keys in columns.Select(column => KeysOf(data, column)))
        {
            Dictionary<(int, long), int> numbers = [];
            for (int row = 0; row < strata.Length; row++)
            {
                numbers.TryAdd((strata[row], keys[row]), numbers.Count);
                strata[row] = numbers[(strata[row], keys[row])];
            }
        }
        return strata;
    }

    private static string?[] Lacking(RawData data, int[] columns, MissingValues missing, int cluster)
    {
        string?[] lacking = new string?[data.Rows];
        foreach (int column in columns)
        foreach ((int row, double cell) in data.CellsOf(column).Index())
        {
            if (!double.IsNaN(cell) || Cells.TextOf(cell) is not null)
                continue;
            lacking[row] = data.NameOf(column);
            string expected = $"{(column == cluster ? "a cluster" : "a stratum")}; problem.missing: drop leaves such rows out";
            if (missing != MissingValues.Drop)
                throw InputException
                    .At(data.Place(row), $"{GapWords.Describe(data, cell)} in column {lacking[row]}", expected)
                    .In(lacking[row]);
        }
        return lacking;
    }
}
