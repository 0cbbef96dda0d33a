using System.Numerics;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// Tells apart two versions of a table whose columns have the same sums, such as the same rows in another order. It takes every target
/// and one feature of each row, as float32, so that the last bits of a filled gap do not count.
/// </summary>
internal static class RowsHash
{
    /// <summary>The hash of dense tables. Rows that stay in their file must have been surveyed.</summary>
    public static uint Of(IEnumerable<Table> tables)
    {
        uint hash = 0;
        foreach (Table table in tables)
        {
            hash = BitOperations.Crc32C(hash, table.InFile?.File.Hash ?? OfFeatures(table));
            foreach (double target in table.Targets)
                hash = Add(hash, (float)target);
        }
        return hash;
    }

    /// <summary>Adds a row, given its number.</summary>
    public static uint Add(uint hash, int row, ReadOnlySpan<float> features) => Add(hash, features[row % features.Length]);

    private static uint Add(uint hash, float number) => BitOperations.Crc32C(hash, BitConverter.SingleToUInt32Bits(number));

    private static uint OfFeatures(Table table)
    {
        uint hash = 0;
        for (int row = 0, rows = table.Rows; row < rows; row++)
            hash = Add(hash, (float)table.At(row, row % table.Width));
        return hash;
    }
}
