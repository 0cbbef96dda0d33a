using System.Security.Cryptography;
using System.Text;
using Gossip.Core;

namespace Gossip.Objectives.Shares;

/// <summary>
/// The set-up of a study behind masks. Sites say openly how many rows, and which columns, categories and classes they have. Counts, means
/// and squares then travel in two masked sums, so that only their totals become known.
/// </summary>
internal static class MaskedRows
{
    /// <summary>What a site says openly. A count only tells whether a column has values, and a hash binds the totals to the table.</summary>
    public static SiteRows OpenPart(SiteRows rows, string file)
    {
        using FileStream table = DiskFile.OpenRead(file);
        byte[] sums = Encoding.UTF8.GetBytes(
            string.Join('\n', rows.Columns.Select(column => (column.Key, column.Value.Count, column.Value.Mean)))
        );
        return rows with
        {
            Columns = rows.Columns.ToDictionary(column => column.Key, column => Blank(column.Value)),
            Described = rows.Described?.ToDictionary(each => each.Key, each => Blank(each.Value) with { Count = 0 }),
            Digest = Convert.ToHexStringLower(SHA256.HashData([.. SHA256.HashData(table), .. sums])),
        };

        static ColumnSums Blank(ColumnSums sums) => new(Math.Sign(sums.Count), 0, 0, sums.Texts?.ToDictionary(text => text.Key, _ => 0L));
    }

    /// <summary>The sums of all rows.</summary>
    /// <param name="own">The rows of this process's nodes.</param>
    /// <param name="open">What all nodes have said openly.</param>
    /// <param name="sum">Adds numbers over all processes.</param>
    public static async Task<SiteRows> Total(SiteRows[] own, SiteRows[] open, Func<double[], Task<double[]>> sum)
    {
        SiteRows total = new(
            open.Sum(rows => rows.Rows),
            await Add(own.Select(rows => rows.Columns), open.Select(rows => rows.Columns), sum),
            [],
            []
        );
        if (Array.Exists(open, rows => rows.Described is null))
            return total;
        FirstTable[] offered = [.. open.Select(rows => new FirstTable(rows.Described!))];
        FirstTable told = FirstTable.Together(offered).AsFarAsAllTell(offered);
        return total with { Described = await Add(own.Select(rows => rows.Described!), [told.Sums], sum) };
    }

    /// <summary>The totals of the columns that are named openly. Squares are taken around the common mean, so no digits cancel.</summary>
    private static async Task<Dictionary<string, ColumnSums>> Add(
        IEnumerable<IReadOnlyDictionary<string, ColumnSums>> own,
        IEnumerable<IReadOnlyDictionary<string, ColumnSums>> open,
        Func<double[], Task<double[]>> sum
    )
    {
        (string Name, string[]? Texts)[] columns =
        [
            .. open.SelectMany(node => node).GroupBy(column => column.Key, column => column.Value, (name, all) => (name, TextsOf(all))),
        ];
        ILookup<string, ColumnSums> mine = own.SelectMany(node => node).ToLookup(column => column.Key, column => column.Value);

        Queue<double> first = new(await sum([.. columns.SelectMany(column => CountsAndSum(mine[column.Name], column.Texts))]));
        ColumnSums[] totals = [.. columns.Select(column => Take(first, column.Texts))];
        double[] squares = await sum([.. columns.Select((column, k) => SquaresAround(totals[k].Mean, mine[column.Name]))]);

        if (Array.FindIndex(squares, double.IsNaN) is >= 0 and var large)
            throw InputException.At(
                "exchange.secure",
                $"numbers beyond 1e25 in column {columns[large].Name}",
                "a smaller unit at all sites"
            );
        return columns
            .Index()
            .ToDictionary(column => column.Item.Name, column => totals[column.Index] with { Squares = squares[column.Index] });
    }

    /// <summary>The nodes' shares, with the totals as the columns of the first node. Shares without a total stay as they are.</summary>
    public static IReadOnlyList<NodeShare<SiteRows>> WithTotal(IReadOnlyList<NodeShare<SiteRows>> shares)
    {
        if (shares[0] is not { Node: < 0, Value: var total })
            return shares;
        Dictionary<string, ColumnSums> none = [];
        return
        [
            .. shares
                .Skip(1)
                .Select(
                    (share, k) =>
                        share with
                        {
                            Value = share.Value with
                            {
                                Columns = k == 0 ? total.Columns : none,
                                Described = k == 0 ? total.Described : null,
                            },
                        }
                ),
        ];
    }

    private static string[]? TextsOf(IEnumerable<ColumnSums> nodes) =>
        nodes.Any(sums => sums.Texts is not null) ? [.. nodes.SelectMany(sums => sums.Texts?.Keys ?? []).Distinct()] : null;

    private static double[] CountsAndSum(IEnumerable<ColumnSums> nodes, string[]? texts) =>
        [
            nodes.Sum(sums => sums.Count),
            nodes.Sum(sums => sums.Count * sums.Mean),
            .. (texts ?? []).Select(text => (double)nodes.Sum(sums => sums.Texts?.GetValueOrDefault(text) ?? 0)),
        ];

    /// <summary>Reads one column from a total of <see cref="CountsAndSum"/>.</summary>
    private static ColumnSums Take(Queue<double> total, string[]? texts)
    {
        long count = (long)total.Dequeue();
        double mean = total.Dequeue() / Math.Max(1, count);
        return new(count, mean, 0, texts?.ToDictionary(text => text, _ => (long)total.Dequeue()));
    }

    private static double SquaresAround(double mean, IEnumerable<ColumnSums> nodes) =>
        nodes.Sum(sums => sums.Squares + sums.Count * Math.Pow(sums.Mean - mean, 2));
}
