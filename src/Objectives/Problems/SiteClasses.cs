using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Formulas;

namespace Gossip.Objectives.Shares;

/// <summary>
/// The values of the outcome at one site, by which sites that code it differently are found. A site may lack classes. But if one has
/// 0 and 1, another 1 and 2, and none all three, then any choice of a positive class inverts the outcome somewhere.
/// </summary>
/// <param name="Labels">The classes that occur; empty for proportions.</param>
/// <param name="Codes">
/// Where a formula compares the outcome's column with a number: the column's values, with <see cref="Others"/> in place of rare ones,
/// or none if it holds measurements. Null for other outcomes.
/// </param>
internal sealed record SiteClasses(IReadOnlyList<string> Labels, IReadOnlyList<string>? Codes)
{
    /// <summary>Beyond so many numbers, the nodes of a simulation have shards of the classes, and no codings of one outcome.</summary>
    private const int FewClasses = 4;

    private const int MostSites = 10;

    /// <summary>Stands for the codes that have too few rows to be told.</summary>
    private const string Others = "others";

    /// <summary>The classes of a table's rows.</summary>
    public static SiteClasses Of(Table table, ProblemOptions options)
    {
        double[] labels = [.. table.Targets.Distinct().Where(double.IsFinite).Order()];
        IEnumerable<string> names = labels.Select(label => table.Texts?[(int)label] ?? Key.Text(label));
        return new(Array.TrueForAll(labels, double.IsInteger) ? [.. names] : [], CodesOf(table, options));
    }

    /// <summary>The <see cref="Codes"/> of a table. Codes that share a class are told only where each has enough rows.</summary>
    public static string[]? CodesOf(Table table, ProblemOptions options)
    {
        if (table.Keys.OutcomeCodes?.Where(double.IsFinite).CountBy(code => code).ToArray() is not { } counts)
            return null;
        if (counts.Length > FirstTable.MostClasses || !Array.TrueForAll(counts, code => double.IsInteger(code.Key)))
            return [];
        int least = options.Guards?.MinCount ?? SiteGuards.UsualCount;
        if (counts.Length > 2)
        {
            double[] frequent = [.. counts.Where(code => code.Value >= least).Select(code => code.Key).Order()];
            return [.. frequent.Select(code => Key.Text(code)), .. frequent.Length < counts.Length ? [Others] : (string[])[]];
        }
        bool areClasses = table.Targets.Contains(0) && table.Targets.Contains(1);
        bool areTold = counts.Length == 2 && (areClasses || Array.TrueForAll(counts, code => code.Value >= least));
        return areTold ? [.. counts.Select(code => code.Key).Order().Select(code => Key.Text(code))] : null;
    }

    /// <summary>The sites whose coding is not the usual one, each with a message that has the classes of all.</summary>
    public static IEnumerable<(string Site, string Why)> Misfits(
        IReadOnlyList<NodeShare<SiteClasses>> sites,
        string column,
        ProblemOptions options
    )
    {
        // A stored run goes on as it began, with the note of Differences.
        if (options.Table is { Edition: < ModelFormula.EditionOfR } and ({ Positive: not null } or { Formula.Response.IsComparison: true }))
            return [];
        NodeShare<string[]>[] told = Told(sites);
        NodeShare<string[]>[] whole = [.. told.Where(site => !HasOthers(site.Value))];
        string[] all = [.. told.SelectMany(site => site.Value.Where(value => value != Others || !HasOthers(site.Value))).Distinct()];
        // A site with rare codes may have any, so it is never the misfit. Beside many codes, it suggests that the column is a count.
        if (told.Any(site => HasOthers(site.Value) && (all.Length > FewClasses || !all.Except(site.Value).Any())))
            return [];
        if (!AreCodedDifferently([.. whole.Select(site => site.Value)], options))
            return [];
        NodeShare<string[]> usual = whole.MaxBy(one => (one.Value.Length > 1, whole.Count(other => other.Value.SequenceEqual(one.Value))))!;
        return from site in whole
            where site.Value.Except(usual.Value).Any()
            select (
                site.Site,
                $"the table of {site.Site}: found other codes in column '{column}' ({Listed(told)}), "
                    + $"expected one coding at all sites; recode the column at {site.Site}"
            );

        bool HasOthers(string[] values) => values.Contains(Others) && sites.Any(site => site.Value.Codes is not null);
    }

    /// <summary>The note on sites that put different classes against the positive one.</summary>
    /// <exception cref="InputException">No class is positive yet. Whoever chooses one should see the classes of each site.</exception>
    public static string[] Differences(IReadOnlyList<NodeShare<SiteClasses>> sites, string column, ProblemOptions options)
    {
        NodeShare<string[]>[] told = Told(sites);
        int classes = told.SelectMany(site => site.Value).Distinct().Count();
        if (options.Targets != Objectives.Labels.Signs || classes <= 2 || told.All(site => site.Value.Length == classes))
            return [];
        return options.Table is { Positive: not null } or { Formula.Response.IsComparison: true }
            ? [$"sites have different values in column '{column}' ({Listed(told)}); check that each means the same everywhere"]
            : throw InputException.At(
                "problem.data",
                $"{classes} classes in column '{column}' ({Listed(told)})",
                "two classes; if each means the same at all sites, problem.positive selects one against the rest"
            );
    }

    /// <summary>The values of each site that has told some, with one spelling of true and false. None, if a site has measurements.</summary>
    private static NodeShare<string[]>[] Told(IReadOnlyList<NodeShare<SiteClasses>> sites)
    {
        bool areCodes = sites.Any(site => site.Value.Codes is not null);
        return
        [
            .. from site in sites.Any(site => site.Value.Codes is []) ? [] : sites
            let values = areCodes ? site.Value.Codes ?? [] : site.Value.Labels
            where values.Count > 0
            select new NodeShare<string[]>(site.Site, site.Node, [.. values.Select(Spelling).Order(StringComparer.Ordinal)]),
        ];

        static string Spelling(string label) => SameText.Truth(label) is { } truth ? $"{truth}" : label;
    }

    private static bool AreCodedDifferently(string[][] sites, ProblemOptions options)
    {
        string[] all = [.. sites.SelectMany(site => site).Distinct()];
        if (all.Length <= 2 || sites.Any(site => site.Length == all.Length))
            return false;
        string[][] sets = [.. sites.DistinctBy(site => string.Join('\n', site))];
        if (options.Targets != Objectives.Labels.Signs)
            return options.Table.IsOfFit && sets is [{ Length: > 1 } one, var other] && AreRenamed(one, other);
        if (!options.Table.IsOfFit && all.Length > FewClasses && all.All(label => double.IsFinite(ValueOf(label))))
            return false;
        return sets.Any(one => sets.Any(other => Conflict(one, other)));
    }

    /// <summary>Each of two sites has classes that the other lacks. That may be chance where they share two classes or more.</summary>
    private static bool Conflict(string[] one, string[] other) =>
        one.Except(other).Any() && other.Except(one).Any() && (one.Intersect(other).Count() < 2 || AreRenamed(one, other));

    /// <summary>Whether the classes of two sites are counted from 0 and from 1, or differ only by letter case.</summary>
    private static bool AreRenamed(string[] one, string[] other)
    {
        double[] shifts = [.. one.Select(ValueOf).Order().Zip(other.Select(ValueOf).Order(), (a, b) => a - b).Distinct()];
        return one.Length == other.Length && (shifts is [1 or -1] || !one.Except(other, StringComparer.OrdinalIgnoreCase).Any());
    }

    private static double ValueOf(string label) =>
        double.TryParse(label, CultureInfo.InvariantCulture, out double value) ? value : double.NaN;

    private static string Listed(NodeShare<string[]>[] sites) =>
        string.Join(
            "; ",
            sites
                .GroupBy(site => WordList.Of(site.Value, FirstTable.MostClasses), site => site.Site)
                .Take(MostSites)
                .Select(same => $"{same.Key} at {WordList.Of([.. same.Distinct()], MostSites)}")
        );
}
