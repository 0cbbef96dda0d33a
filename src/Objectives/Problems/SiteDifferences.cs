using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Problems;

/// <summary>Notes on sites whose columns seem to mean something else: another unit, a code for gaps, or other words for the levels.</summary>
internal static class SiteDifferences
{
    /// <summary>A mean is far off beyond so many standard deviations of the rows at a typical site.</summary>
    private const double Deviations = 3;

    /// <summary>With fewer values a site is neither typical nor unusual.</summary>
    private const int LeastValues = 10;

    private const int MostNotes = 5;

    /// <param name="tables">The first table of each site. Behind masks, only their texts count.</param>
    /// <param name="hidden">Behind masks, the table of the own nodes and that of all sites; else null.</param>
    public static List<string> Notes(
        IReadOnlyList<NodeShare<FirstTable>> tables,
        (NodeShare<FirstTable> Own, FirstTable Total)? hidden = null
    )
    {
        if (tables.Count < 2)
            return [];
        NodeShare<Dictionary<string, ColumnSums>>[] sites =
        [
            .. tables.Select(site => new NodeShare<Dictionary<string, ColumnSums>>(site.Site, site.Node, site.Value.Columns)),
        ];
        List<string> notes = [];
        foreach (string column in sites[0].Value.Keys.Where(name => name is not (ModelFormula.Site or ModelFormula.SiteColumn)))
        {
            NodeShare<ColumnSums>[] all =
            [
                .. sites
                    .Where(site => site.Value.ContainsKey(column))
                    .Select(site => new NodeShare<ColumnSums>(site.Site, site.Node, site.Value[column])),
            ];
            if (Array.Exists(all, site => site.Value.Texts is not null))
                notes.AddRange(OfLevels(column, [.. all.Where(site => site.Value.Texts is { Count: > 0 })]));
            else if (hidden is not var (own, total))
                notes.AddRange(OfMeans(column, [.. all.Where(site => site.Value.Count >= LeastValues)]));
            else if (OfOwnMean(column, own.Site, own.Value.Columns[column], total.Columns[column]) is { } note)
                notes.Add(note);
        }
        notes.AddRange((hidden is var (mine, _) ? [mine] : tables).Select(OfDroppedRows).OfType<string>());
        return notes.Count <= MostNotes ? notes : [.. notes[..MostNotes], $"sites differ in {notes.Count - MostNotes} more such ways"];
    }

    /// <summary>The note on the sites, if any, that Cox's model learns nothing from.</summary>
    public static IEnumerable<string> WithoutEvents(IEnumerable<string> sites) =>
        sites.Distinct().ToArray() is [_, ..] names
            ? [$"there is no event at {WordList.Of(names, 5)}: these rows are counted, but add nothing to the estimates"]
            : [];

    /// <summary>The note on the sites, if any, that have no row with all columns of a model.</summary>
    public static IEnumerable<string> WithoutRows(IEnumerable<string> sites) =>
        sites.Distinct().ToArray() is [_, ..] names
            ? [$"there is no complete row at {WordList.Of(names, 5)}, so the model lacks these data"]
            : [];

    private static string? OfDroppedRows(NodeShare<FirstTable> site)
    {
        (Dictionary<string, ColumnSums> columns, long dropped) = (site.Value.Columns, site.Value.DroppedRows);
        if (columns.Count == 0 || columns.Values.Max(sums => sums.Count) is var kept && dropped <= kept)
            return null;
        // The gaps may also be in a column that is no feature, such as that of the strata.
        string worst = columns.Keys.MaxBy(site.Value.GapsOf)!;
        string cause = columns.Keys.Sum(site.Value.GapsOf) >= dropped ? $", most often for a gap in {worst}" : "";
        return $"site {site.Site} loses {dropped} of its {dropped + kept} rows{cause}";
    }

    /// <summary>A column in which each of three sites or more has its own levels, such as the ward, is meant that way.</summary>
    private static IEnumerable<string> OfLevels(string column, NodeShare<ColumnSums>[] sites)
    {
        Dictionary<string, int> having = sites.SelectMany(site => site.Value.Texts!.Keys).CountBy(text => text).ToDictionary();
        NodeShare<ColumnSums>[] alone = [.. sites.Where(site => site.Value.Texts!.Keys.All(text => having[text] == 1))];
        return from site in alone.Length < sites.Length ? alone
            : alone is [_, var second] ? [second]
            : []
            let own = site.Value.Texts!.Keys
            select $"no other site has a level of {column} that site {site.Site} has: {WordList.Of([.. own], 5)}, "
                + $"where others have {WordList.Of([.. having.Keys.Except(own)], 5)}; check the spelling";
    }

    /// <summary>Medians say what is typical, so that one odd site does not make the others look odd.</summary>
    private static IEnumerable<string> OfMeans(string column, NodeShare<ColumnSums>[] sites)
    {
        if (sites.Length < 2)
            return [];
        ColumnSums usual = Median(sites, sums => sums.Mean);
        double deviation = Median(sites, sums => sums.Deviation).Deviation;
        return sites.Select(site => Unlike(column, site.Site, site.Value, usual, deviation)).OfType<string>();
    }

    private static string? OfOwnMean(string column, string site, ColumnSums own, ColumnSums total)
    {
        (long count, double size) = (total.Count - own.Count, total.Size - own.Size);
        if (Math.Min(count, own.Count) < LeastValues)
            return null;
        double mean = total.Mean + (total.Mean - own.Mean) * own.Size / size;
        double between = Math.Pow(own.Mean - mean, 2) * own.Size * size / total.Size;
        ColumnSums others = new(count, mean, total.Squares - own.Squares - between, null) { Weight = size };
        return Unlike(column, site, own, others, others.Deviation);
    }

    private static string? Unlike(string column, string site, ColumnSums own, ColumnSums usual, double deviation)
    {
        if (LowerCode(own) is { } code && LowerCode(usual) is { } other && code != other)
            return FormattableString.Invariant(
                $"{column} is {code} or {code + 1} at site {site}, and {other} or {other + 1} elsewhere; check its codes"
            );
        double distance = Math.Abs(own.Mean - usual.Mean);
        // A smaller unit shrinks the mean and the deviation alike, and can hide within the deviation of a skewed column.
        double shrinkage = usual.Mean / own.Mean;
        bool isShrunk = shrinkage > Deviations && deviation / own.Deviation / shrinkage is > 0.5 and < 2;
        return deviation > 1e-6 * distance && distance > Deviations * (isShrunk ? own.Deviation : deviation)
            ? FormattableString.Invariant(
                $"the mean of {column} is {own.Mean:G4} at site {site}, and about {usual.Mean:G4} ± {deviation:G2} elsewhere; check its unit, and codes for gaps"
            )
            : null;
    }

    /// <summary>The whole number a, if the sums are those of a column of a and a + 1; else null.</summary>
    private static double? LowerCode(ColumnSums sums)
    {
        double code = Math.Floor(sums.Mean);
        double variance = (sums.Mean - code) * (code + 1 - sums.Mean);
        return variance * sums.Count > 0.5 && Math.Abs(sums.Squares / sums.Size - variance) < 1e-9 ? code : null;
    }

    private static ColumnSums Median(NodeShare<ColumnSums>[] sites, Func<ColumnSums, double> by) =>
        sites.Select(site => site.Value).OrderBy(by).ElementAt((sites.Length - 1) / 2);
}
