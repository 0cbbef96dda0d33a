using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Problems;

/// <summary>What a site tells the others of its rows, so that all prepare their tables alike. A private run tells none of it.</summary>
/// <param name="Rows">The number of training rows.</param>
/// <param name="Columns">Counts, means and squares of the feature columns, or the counts of their categories.</param>
/// <param name="Labels">The classes that occur; empty for a regression.</param>
/// <param name="Gaps">The columns with a missing value in any row. Only a stored study may have some.</param>
internal sealed record SiteRows(
    long Rows,
    IReadOnlyDictionary<string, ColumnSums> Columns,
    IReadOnlyList<string> Labels,
    IReadOnlyList<string> Gaps
) : TableSums(Rows, Columns, Labels)
{
    /// <summary>Above so many categories, a column in which almost every row has its own text holds names of rows.</summary>
    private const int FewTexts = 10;

    /// <summary>The topic of the set-up in which sites tell this.</summary>
    public const string Topic = "rows";

    /// <summary>A hash of the table and its sums, which binds the totals to the table; a stored study may lack it.</summary>
    public string? Digest { get; init; }

    /// <inheritdoc cref="SiteClasses.Codes"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Coding? Codes { get; init; }

    /// <summary>In a total without masks, the notes on how the sites differ; else null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Notes { get; init; }

    /// <summary>The sums of the <see cref="FirstTable"/>; a stored study may lack them.</summary>
    public IReadOnlyDictionary<string, ColumnSums>? Described { get; init; }

    /// <summary>Describes a site's training rows. A column with more texts than <c>problem.categories</c> admits is refused.</summary>
    public static SiteRows Of(ProblemOptions options, string file, int node, ReadOptions? reading)
    {
        TableSet read = NodeRows.Read(options, file, reading);
        NodeRows rows = new(options, read, node);
        TableSums sums = rows.Sum();
        foreach ((string column, ColumnSums each) in sums.Columns)
            if (!options.Table.PoolsRareTexts && each.Texts is { Count: var texts } && AreNames(texts, sums.Rows, options.Table.TextLimit))
                throw InputException
                    .At(
                        file,
                        $"{texts} different texts in column {column}",
                        $"a few categories, since these leave the site; problem.drop: {column} removes the column"
                    )
                    .In(column);
        return new(
            sums.Rows,
            sums.Columns.ToDictionary(column => column.Key, column => Occurring(column.Value)),
            options.Targets is Objectives.Labels.Classes or Objectives.Labels.Signs ? sums.Labels : [],
            []
        )
        {
            Targets = sums.Targets,
            Described = FirstTable.Of(rows.WithGaps, read.Categories, options).Sums,
            Codes = Coding.Of(rows.Training, options),
        };
    }

    /// <summary>The same with its <see cref="Digest"/>.</summary>
    public SiteRows BoundTo(byte[] hashOfTable)
    {
        byte[] sums = Encoding.UTF8.GetBytes(
            string.Join('\n', Columns.Select(column => (column.Key, column.Value.Count, column.Value.Mean)))
        );
        return this with { Digest = Convert.ToHexStringLower(SHA256.HashData([.. hashOfTable, .. sums])) };
    }

    /// <summary>All that sites without masks store: the total first, as behind masks, and then their shares without any sums.</summary>
    public static IEnumerable<NodeShare<SiteRows>> Kept(IReadOnlyList<NodeShare<SiteRows>> shares)
    {
        NodeShare<FirstTable>[] tables = FirstTables(shares);
        TableSums all = Together(shares);
        SiteRows total = new(all.Rows, all.Columns, [], [])
        {
            Targets = all.Targets,
            Described = tables.Length == 0 ? null : FirstTable.Together(tables.Select(site => site.Value)).Sums,
            Notes = SiteDifferences.Notes(tables),
        };
        Dictionary<string, ColumnSums> none = [];
        return
        [
            new("", -1, total),
            .. shares.Select(share => share with { Value = share.Value with { Columns = none, Targets = null, Described = null } }),
        ];
    }

    /// <summary>The classes of each share.</summary>
    public static NodeShare<SiteClasses>[] ClassesOf(IEnumerable<NodeShare<SiteRows>> shares) =>
        [.. shares.Select(share => new NodeShare<SiteClasses>(share.Site, share.Node, new(share.Value.Labels, share.Value.Codes)))];

    /// <summary>Whether a share that a study has stored describes these rows. It may also name categories without rows.</summary>
    public bool AreDescribedBy(SiteRows stored) =>
        stored.Digest is not null
            ? Digest == stored.Digest
            : Rows == stored.Rows
                && Labels.SequenceEqual(stored.Labels)
                && Columns.Count == stored.Columns.Count
                && Columns.All(own => stored.Columns.TryGetValue(own.Key, out ColumnSums? then) && AreSame(own.Value, Occurring(then)));

    /// <summary>The sites that have text in a column where most sites have numbers, or the reverse.</summary>
    public static IEnumerable<(string Site, string Why)> Misfits(IReadOnlyList<NodeShare<SiteRows>> shares) =>
        from column in shares.SelectMany(share => share.Value.Columns.Keys).Distinct()
        let kinds = shares.Where(share => share.Value.KindOf(column) is not null).GroupBy(share => share.Value.KindOf(column))
        let usual = kinds.MaxBy(alike => alike.Count())
        from share in kinds.Where(alike => alike.Key != usual.Key).SelectMany(alike => alike)
        select (
            share.Site,
            $"the table of {share.Site}: found {share.Value.KindOf(column)} in column '{column}', "
                + $"expected {usual.Key} as at {usual.First().Site}; mend the column at {share.Site}, and start it again; "
                + $"if its numbers are codes, add --set problem.codes={column} where it has only numbers"
        );

    /// <summary>What is known of the rows of all these sites.</summary>
    public static TableSums Together(IReadOnlyList<NodeShare<SiteRows>> shares, bool omitsZeros = false) =>
        TableSums.Together([.. shares.Select(share => (share.Node, (TableSums)share.Value))]) with
        {
            OmitsZeros = omitsZeros,
            Gapped = [.. shares.SelectMany(share => share.Value.Gaps)],
            DroppedRows = FirstTables(shares) is [_, ..] told ? told.Sum(site => site.Value.DroppedRows) : null,
        };

    /// <summary>The first tables among some shares.</summary>
    public static NodeShare<FirstTable>[] FirstTables(IEnumerable<NodeShare<SiteRows>> shares) =>
        [
            .. shares
                .Where(share => share.Value.Described is not null)
                .Select(share => new NodeShare<FirstTable>(share.Site, share.Node, new(share.Value.Described!))),
        ];

    /// <summary>The sums without the categories that only dropped or held-out rows have.</summary>
    private static ColumnSums Occurring(ColumnSums sums) => sums with { Texts = sums.Texts?.Where(text => text.Value > 0).ToDictionary() };

    private static bool AreSame(ColumnSums a, ColumnSums b) =>
        a with { Texts = null } == b with { Texts = null } && (a.Texts?.ToHashSet() ?? []).SetEquals(b.Texts?.ToArray() ?? []);

    private static bool AreNames(int texts, long rows, int? limit) =>
        limit is { } most ? texts > most : texts > ColumnOptions.MostTexts || (texts > FewTexts && texts >= 0.9 * rows);
}
