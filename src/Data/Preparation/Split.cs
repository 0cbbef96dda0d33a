using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Objectives;

/// <summary>
/// How the rows of one table are given to nodes: each row to one node, at least one row to every node, and the same
/// rows for the same seed. α &gt; 0 is the skew of <see cref="SplitKind.Dirichlet"/> and <see cref="SplitKind.Quantity"/>:
/// the smaller, the more different the nodes. Each is the number of classes of a node of <see cref="SplitKind.Classes"/>.
/// </summary>
public sealed record Split(SplitKind Kind, double Alpha = 1, int Each = 2)
{
    /// <summary>Targets count as classes if they are at most this many different integers.</summary>
    public const int MaxClasses = 100;

    /// <summary>Other targets are cut into this many classes of equal size.</summary>
    public const int Quantiles = 10;

    /// <summary>The share of the rows of each node of <see cref="SplitKind.Quantity"/>, summing to 1; null draws them.</summary>
    public IReadOnlyList<double>? Sizes { get; init; }

    /// <summary>Shuffled, equal shares.</summary>
    public static Split Iid { get; } = new(SplitKind.Iid);

    /// <summary>Equal shares of consecutive rows, for a method that sees only the total of all nodes.</summary>
    internal static Split Ranges { get; } = Iid with { KeepsOrder = true };

    private bool KeepsOrder { get; init; }

    /// <summary>Rows of every node, in the order in which they are stored there.</summary>
    public IReadOnlyList<Table> Over(Table table, int nodes, ulong seed) => [.. RowsOfNodes(table, nodes, seed).Select(rows => table.Take(rows))];

    /// <summary>The same, without a copy of dense features.</summary>
    internal IReadOnlyList<Table> Parts(Table table, int nodes, ulong seed)
    {
        int[][] rows = RowsOfNodes(table, nodes, seed);
        var parts = new Table[nodes];
        Cores.For(nodes, table.Rows, node => parts[node] = table.Part(rows[node]));
        return parts;
    }

    private int[][] RowsOfNodes(Table table, int nodes, ulong seed)
    {
        if (!(Alpha > 0) || !double.IsFinite(Alpha)) throw InputException.At("split", $"alpha {Alpha}", "a positive number");
        if (table.Rows < nodes) throw InputException.At(table.Source, $"{table.Rows} rows", $"at least one for each of {nodes} nodes");
        return Assign(table.Outputs == 1 ? table.Targets : [.. Enumerable.Range(0, table.Rows).Select(row => table.Target(row)[0])], nodes, seed);
    }

    private int[][] Assign(double[] targets, int nodes, ulong seed)
    {
        int m = targets.Length;
        Draws draws = new CounterStream(seed, RandomStreamId.Split).From();
        int[] order = [.. Enumerable.Range(0, m)];
        if (Kind == SplitKind.Sorted)
            return Cut([.. order.OrderBy(r => targets[r])], Equal(nodes), 0);
        if (!KeepsOrder) draws.Shuffle<int>(order);
        if (Kind == SplitKind.Iid) return Cut(order, Equal(nodes), 0);
        if (Kind == SplitKind.Quantity) return Sizes is null ? Cut(order, Shares(ref draws, nodes), 1) : Given(order, nodes);

        int[] classes = Classes(targets);
        if (Kind == SplitKind.Classes) return ByClass(order, classes, nodes, ref draws);
        List<int>[] given = [.. Enumerable.Range(0, nodes).Select(_ => new List<int>())];
        foreach (int[] members in order.GroupBy(r => classes[r]).OrderBy(group => group.Key).Select(group => group.ToArray()))
        {
            int[][] parts = Cut(members, Shares(ref draws, nodes), 0);
            for (int i = 0; i < nodes; i++) given[i].AddRange(parts[i]);
        }
        FeedTheEmpty(given);
        return [.. given.Select(rows => rows.ToArray())];
    }

    /// <summary>Node i has the classes i·K to i·K + K − 1 of a circle of all, and an equal share of each among those that have it.</summary>
    private int[][] ByClass(int[] rows, int[] classes, int nodes, ref Draws draws)
    {
        int count = classes.Max() + 1;
        if (Each > count || (long)Each * nodes < count) throw InputException.At("split", $"{Each} classes for each of {nodes} nodes", $"{(count + nodes - 1) / nodes} to {count}, so that each of the {count} classes has a node");
        int[] circle = [.. Enumerable.Range(0, count)];
        draws.Shuffle<int>(circle);
        ILookup<int, int> members = rows.ToLookup(row => classes[row]);
        List<int>[] given = [.. Enumerable.Range(0, nodes).Select(_ => new List<int>())];
        for (int place = 0; place < count; place++)
        {
            int[] owners = [.. Enumerable.Range(0, nodes).Where(node => ((place - (long)node * Each) % count + count) % count < Each)];
            int[][] parts = Cut([.. members[circle[place]]], Equal(owners.Length), 0);
            for (int k = 0; k < owners.Length; k++) given[owners[k]].AddRange(parts[k]);
        }
        FeedTheEmpty(given);
        return [.. given.Select(all => all.ToArray())];
    }

    private int[][] Given(int[] rows, int nodes)
    {
        if (Sizes!.Count != nodes) throw InputException.At("split", $"{Sizes.Count} shares", $"{nodes}, one for each node");
        int[][] parts = Cut(rows, [.. Sizes], 0);
        int empty = Array.FindIndex(parts, part => part.Length == 0);
        return empty < 0 ? parts : throw InputException.At("split", $"no rows for node {empty} in a share of {Sizes[empty]}", "at least one row for each node");
    }

    /// <summary>Cuts a list into consecutive parts by shares, each of at least the given size.</summary>
    private static int[][] Cut(int[] rows, double[] shares, int least)
    {
        int spare = rows.Length - least * shares.Length, at = 0;
        double upTo = 0;
        var parts = new int[shares.Length][];
        for (int i = 0; i < shares.Length; i++)
        {
            upTo += shares[i];
            int end = i == shares.Length - 1 ? rows.Length : least * (i + 1) + (int)Math.Round(Math.Min(upTo, 1) * spare);
            parts[i] = rows[at..end];
            at = end;
        }
        return parts;
    }

    private static double[] Equal(int nodes)
    {
        var shares = new double[nodes];
        Array.Fill(shares, 1.0 / nodes);
        return shares;
    }

    /// <summary>A point of the simplex; for α so small that all of its numbers underflow, one of the corners.</summary>
    private double[] Shares(ref Draws draws, int nodes)
    {
        double[] shares = draws.Dirichlet(nodes, Alpha);
        if (Array.TrueForAll(shares, double.IsFinite)) return shares;
        Array.Clear(shares);
        shares[draws.Below(nodes)] = 1;
        return shares;
    }

    /// <summary>A node without rows takes the last row of the node that has most (the first such).</summary>
    private static void FeedTheEmpty(List<int>[] given)
    {
        foreach (List<int> rows in given.Where(rows => rows.Count == 0))
        {
            List<int> richest = given.MaxBy(other => other.Count)!;
            rows.Add(richest[^1]);
            richest.RemoveAt(richest.Count - 1);
        }
    }

    private static int[] Classes(double[] targets)
    {
        double[] distinct = [.. targets.Distinct().Order()];
        if (distinct.Length <= MaxClasses && Array.TrueForAll(distinct, double.IsInteger))
            return [.. targets.Select(b => Array.BinarySearch(distinct, b))];
        var classes = new int[targets.Length];
        int[] order = [.. Enumerable.Range(0, targets.Length).OrderBy(r => targets[r])];
        for (int k = 0; k < order.Length; k++) classes[order[k]] = (int)((long)k * Quantiles / order.Length);
        return classes;
    }
}
