using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Problems;

/// <summary>The prepared tables of a member of a pool. It reads and prepares only the rows that its <see cref="KeptParts"/> lack.</summary>
internal static class KeptTables
{
    private const string OfAllNodes = "tables of all nodes";
    private const string OfNode = "tables";
    private const string Loaded = "rows from the file";

    /// <summary>Fewer numbers take little memory beside the runtime's, so their table stays whole.</summary>
    private const long LeastShared = 1 << 22;

    private const double MostShare = 0.5;

    /// <summary>Prepares the files of some nodes; null where they cannot be prepared without those of the others.</summary>
    public delegate PreparedTables? Preparer(DataSource files, IReadOnlyList<int> nodes);

    /// <summary>The tables of all nodes, which are prepared once. A large one keeps only the rows of the own nodes in memory.</summary>
    public static PreparedTables OfAll(ProblemOptions options, Func<ReadOptions?, PreparedTables> prepare, ReadOptions? reading)
    {
        KeptParts kept = options.Kept;
        bool wereKept = kept.Has(OfAllNodes, node: null);
        Func<IReadOnlyList<Table>> readAgain = () => PartsOf(prepare(reading is null ? null : reading with { Cache = null }));
        (PreparedTables tables, SharedFile? file) = kept.Of(OfAllNodes, node: null, () => Shared(prepare(reading), options, readAgain));
        if (file is not null)
        {
            reading?.Cache?.Clear();
            file.Read = readAgain;
            // With most nodes, copies of their rows would take more memory than they save.
            if (options.Held is null || options.Held.Count > MostShare * tables.Nodes.Count)
            {
                file.Load();
                return tables;
            }
            kept.Lend(file);
        }
        else if (tables.Nodes[0].InFile is null)
            return tables;
        List<Table> added = [];
        foreach (int node in options.Held!.Where(node => !kept.Has(Loaded, node)))
            added.AddRange(kept.Of(Loaded, node, () => TablesOf(node), rows => rows));
        added.ForEach(table => table.Shared?.Hold());
        // The first pass over embeddings has loaded the first nodes.
        if (file is not null || !wereKept)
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

    /// <summary>The tables as parts of a shared file, if they are large and can be read again. Networks copy all rows.</summary>
    private static (PreparedTables, SharedFile?) Shared(PreparedTables tables, ProblemOptions options, Func<IReadOnlyList<Table>> read)
    {
        Table[] parts = PartsOf(tables);
        bool isLarge = parts.Sum(table => (long)table.Rows * table.Width) >= LeastShared;
        bool areViews = Array.TrueForAll(parts, table => table.IsView) && options.LossOfRow is not (null or NonlinearLoss);
        if (!isLarge || !areViews || options.Table.Given is not null || !options.Find().Files.All(file => TableSize.LengthOf(file) > 0))
            return (tables, null);
        SharedFile file = new(parts, read);
        return (tables with { Nodes = [.. file.Parts.Take(tables.Nodes.Count)], Test = tables.Test is null ? null : file.Parts[^1] }, file);
    }

    private static Table[] PartsOf(PreparedTables tables) => [.. tables.Nodes, .. tables.Test is { } test ? [test] : (Table[])[]];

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
