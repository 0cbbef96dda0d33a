using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Problems;

/// <summary>The prepared tables of a member of a pool. It reads and prepares only the rows that its <see cref="KeptParts"/> lack.</summary>
internal static class KeptTables
{
    private const string OfAllNodes = "tables of all nodes";
    private const string OfNode = "tables";
    private const string Loaded = "rows from the file";

    /// <summary>Prepares the files of some nodes; null where they cannot be prepared without those of the others.</summary>
    public delegate PreparedTables? Preparer(DataSource files, IReadOnlyList<int> nodes);

    /// <summary>The tables of all nodes, which are prepared once. Of rows that stay in their file, one pass loads the new nodes'.</summary>
    public static PreparedTables OfAll(ProblemOptions options, Func<PreparedTables> prepare, ReadOptions? reading)
    {
        KeptParts kept = options.Kept;
        bool wereKept = kept.Has(OfAllNodes, node: null);
        PreparedTables tables = kept.Of(OfAllNodes, node: null, prepare);
        if (tables.Nodes[0].InFile is null)
            return tables;
        List<Table> added = [];
        foreach (int node in options.Held!.Where(node => !kept.Has(Loaded, node)))
            added.AddRange(kept.Of(Loaded, node, () => TablesOf(node), rows => rows));
        // The first pass has loaded the first nodes.
        if (!wereKept)
            return tables;
        reading?.AdmitRows?.Invoke(OwnRows.BytesOf(options, added, tables.Nodes[0].Width));
        EmbeddingFiles.Load([.. options.Held!.SelectMany(TablesOf)], added, reading);
        return tables;

        Table[] TablesOf(int node) => node == 0 && tables.Test is { } test ? [tables.Nodes[node], test] : [tables.Nodes[node]];
    }

    /// <summary>The tables of nodes that have a file each.</summary>
    public static PreparedTables? OfOwn(KeptParts kept, DataSource files, IReadOnlyList<int> own, Preparer prepare)
    {
        int[] places = [.. Enumerable.Range(0, own.Count).Where(k => !kept.Has(OfNode, own[k]))];
        int[] added = Array.ConvertAll(places, k => own[k]);
        PreparedTables? read = added is [] ? null : prepare(files with { Files = [.. places.Select(k => files.Files[k])] }, added);
        if (read is null && added is not [])
            return null;
        PreparedTables[] each = [.. own.Select(node => kept.Of(OfNode, node, () => PartOf(read!, Array.IndexOf(added, node), node)))];
        return added.Length == own.Count ? read : Joined(each);
    }

    /// <summary>One of some tables, with the rows that were held out at its node.</summary>
    private static PreparedTables PartOf(PreparedTables tables, int place, int node)
    {
        int[] held = [.. (tables.Test?.Keys.Nodes ?? []).Index().Where(row => row.Item == node).Select(row => row.Index)];
        return tables with { Nodes = [tables.Nodes[place]], Test = held is [] ? null : tables.Test!.Take(held) };
    }

    private static PreparedTables Joined(PreparedTables[] each)
    {
        Table[] held = [.. each.Select(node => node.Test).OfType<Table>()];
        Table? test = held is [] ? null : HeldOut.Joined(held);
        test?.Keys = test.Keys with { Nodes = [.. held.SelectMany(rows => rows.Keys.Nodes!)] };
        return each[0] with
        {
            Nodes = [.. each.Select(node => node.Nodes[0])],
            Test = test,
            Notes = [.. each.SelectMany(node => node.Notes).Distinct()],
        };
    }
}
