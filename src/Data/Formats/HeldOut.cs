using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Rows that no node learns from: of a file of their own, or a share of the nodes' rows.</summary>
internal static class HeldOut
{
    /// <summary>
    /// Holds out a share of every table's rows, at least one where that leaves one. Which rows is a function of the seed; the
    /// others keep their order. <paramref name="numbers"/> are the tables' among all; null where these are all.
    /// </summary>
    public static (IReadOnlyList<Table> Kept, Table Test) Of(IReadOnlyList<Table> tables, double share, ulong seed, IReadOnlyList<int>? numbers = null)
    {
        var kept = new Table[tables.Count];
        var held = new List<Table>();
        List<int> nodes = [];
        for (int k = 0; k < tables.Count; k++)
        {
            Table table = tables[k];
            int count = Math.Min(table.Rows - 1, Math.Max(1, (int)Math.Round(share * table.Rows)));
            int[] order = [.. Enumerable.Range(0, table.Rows)];
            Draws draws = new CounterStream(seed, RandomStreamId.Test, numbers?[k] ?? k).From();
            draws.Shuffle<int>(order);
            int[] rows = order[..count], others = order[count..];
            Array.Sort(rows);
            Array.Sort(others);
            kept[k] = table.Part(others);
            if (count > 0) held.Add(table.Part(rows));
            nodes.AddRange(rows.Select(_ => numbers?[k] ?? k));
        }
        if (held.Count == 0) throw InputException.At("test", $"{share}", "a file: every node has only one row");
        Table test = Joined(held);
        test.Keys = test.Keys with { Nodes = [.. nodes] };
        return (kept, test);
    }

    /// <summary>Rows of files with the same columns as <paramref name="like"/>, as one table.</summary>
    public static Table Joined(IReadOnlyList<Table> parts, Table like)
    {
        foreach (Table part in parts) CheckNames(part, like);
        return Joined(parts);
    }

    /// <summary>Where both files name their columns, these must come in the same order.</summary>
    private static void CheckNames(Table part, Table like)
    {
        if (part.Columns is NumberedNames || like.Columns is NumberedNames) return;
        for (int c = 0; c < like.Width; c++)
            if (part.Columns[c] != like.Columns[c])
                throw InputException.At(part.Source, $"feature {c + 1} called '{part.Columns[c]}'", $"'{like.Columns[c]}' as in {Path.GetFileName(like.Source)}");
    }

    /// <summary>All rows of some tables.</summary>
    internal static Table Joined(IReadOnlyList<Table> parts) => parts.Count == 1 ? parts[0] : new(
        parts[0].Source,
        parts[0].Columns,
        parts.All(part => part.Sparse is not null) ? SparseRows.Joined([.. parts.Select(part => part.Sparse!)])
        : parts[0].InFile is not null ? RowsInFile.Joined([.. parts.Select(part => part.InFile!)])
        : DenseRows(parts),
        [.. parts.SelectMany(part => part.Targets)],
        parts.All(part => part.Lines is not null) ? [.. parts.SelectMany(part => part.Lines!)] : null,
        parts[0].Outputs)
    { TargetNames = parts[0].TargetNames, Texts = parts[0].Texts, HasGaps = parts.Any(part => part.HasGaps), Keys = RowKeys.Joined([.. parts.Select(part => (part.Keys, part.Rows))]) };

    private static Numbers<double> DenseRows(IReadOnlyList<Table> parts)
    {
        double[] all = new double[parts.Sum(part => part.Rows * part.Width)];
        int at = 0;
        foreach (Table part in parts)
        {
            part.CopyTo(all.AsSpan(at));
            at += part.Rows * part.Width;
        }
        return new(all);
    }
}
