using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The set-up of a study behind masks. Sites say openly how many rows, and which columns, categories and classes they have. Counts, means
/// and squares then travel in two masked sums, so that only their totals become known.
/// </summary>
internal static class MaskedRows
{
    /// <summary>What a site says openly. A count only tells whether a column has values, and a weight whether it is weighted.</summary>
    public static SiteRows OpenPart(SiteRows rows)
    {
        return rows with
        {
            Columns = rows.Columns.ToDictionary(column => column.Key, column => Blank(column.Value)),
            Targets = rows.Targets?.ToDictionary(each => each.Key, each => Blank(each.Value)),
            Described = rows.Described?.ToDictionary(each => each.Key, each => Blank(each.Value) with { Count = 0 }),
        };

        static ColumnSums Blank(ColumnSums sums) =>
            new(Math.Sign(sums.Count), 0, 0, sums.Texts?.ToDictionary(text => text.Key, _ => 0L))
            {
                Weight = sums.Weight is null ? null : 0,
            };
    }

    /// <summary>The sites without rows, if fewer than three others have some: each of two could subtract its own share.</summary>
    public static IEnumerable<(string Site, string Why)> Misfits(IReadOnlyList<NodeShare<SiteRows>> shares) =>
        from share in shares.Where(share => share.Value.Rows > 0).DistinctBy(share => share.Site).Count() < 3 ? shares : []
        where share.Value.Rows == 0
        select (
            share.Site,
            $"the table of {share.Site}: found no complete row for a model, expected rows of at least 3 sites behind masks; "
                + "invite again without that model"
        );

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
        if (ColumnSums.Together(open.Select(rows => rows.Targets)) is { Count: > 0 } named)
            total = total with { Targets = await Add(own.Select(rows => rows.Targets!), [named], sum) };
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
        MaskedColumn[] columns = [.. open.SelectMany(node => node).GroupBy(column => column.Key, column => column.Value, MaskedColumn.Of)];
        ILookup<string, ColumnSums> mine = own.SelectMany(node => node).ToLookup(column => column.Key, column => column.Value);

        Queue<double> first = new(await sum([.. columns.SelectMany(column => column.CountsAndSum(mine[column.Name]))]));
        ColumnSums[] totals = [.. columns.Select(column => column.Take(first))];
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
                                Targets = k == 0 ? total.Targets : null,
                                Described = k == 0 ? total.Described : null,
                            },
                        }
                ),
        ];
    }

    private static double SquaresAround(double mean, IEnumerable<ColumnSums> nodes) =>
        nodes.Sum(sums => sums.Squares + sums.Size * Math.Pow(sums.Mean - mean, 2));

    /// <summary>What all sites know openly of a column, and so which numbers it has in the first masked sum.</summary>
    private sealed record MaskedColumn(string Name, string[]? Texts, bool IsWeighted)
    {
        public static MaskedColumn Of(string name, IEnumerable<ColumnSums> nodes) =>
            new(
                name,
                nodes.Any(sums => sums.Texts is not null) ? [.. nodes.SelectMany(sums => sums.Texts?.Keys ?? []).Distinct()] : null,
                nodes.Any(sums => sums.Weight is not null)
            );

        public double[] CountsAndSum(IEnumerable<ColumnSums> nodes)
        {
            IEnumerable<double> counts = (Texts ?? []).Select(text => (double)nodes.Sum(sums => sums.Texts?.GetValueOrDefault(text) ?? 0));
            IEnumerable<double> weights = (Texts ?? [])
                .Select(text => nodes.Sum(sums => sums.SizeOf(text)))
                .Prepend(nodes.Sum(sums => sums.Size));
            return [nodes.Sum(sums => sums.Count), nodes.Sum(sums => sums.Size * sums.Mean), .. counts, .. IsWeighted ? weights : []];
        }

        /// <summary>Reads the column from a total of <see cref="CountsAndSum"/>.</summary>
        public ColumnSums Take(Queue<double> total)
        {
            (long count, double sum) = ((long)total.Dequeue(), total.Dequeue());
            ColumnSums sums = new(count, 0, 0, Texts?.ToDictionary(text => text, _ => (long)total.Dequeue()));
            if (IsWeighted)
                sums = sums with { Weight = total.Dequeue(), TextWeights = Texts?.ToDictionary(text => text, _ => total.Dequeue()) };
            return sums with { Mean = sums.Size > 0 ? sum / sums.Size : 0 };
        }
    }
}
