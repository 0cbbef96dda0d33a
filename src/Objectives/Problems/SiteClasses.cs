using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Problems;

/// <summary>The values that a site tells of the outcome's column.</summary>
/// <param name="Values">The values; none for a column of measurements.</param>
/// <param name="Common">The values with so many rows that another site would hardly keep them back by chance.</param>
/// <param name="HasOthers">Whether the site keeps rare values back.</param>
internal sealed record Coding(IReadOnlyList<string> Values, IReadOnlyList<string> Common, bool HasOthers)
{
    /// <summary>The rows that a value needs to be told, where the site has chosen no count.</summary>
    private const int UsualRows = 5;

    /// <summary>A common value has so many times the rows that a value needs to be told.</summary>
    private const int CommonFactor = 3;

    /// <summary>
    /// The values of a column that a formula compares with a number; null for other outcomes. A value is told if it has enough rows, or is
    /// a class by itself. The column holds measurements if such values are very many, or have at most half of the rows.
    /// </summary>
    public static Coding? Of(Table table, ProblemOptions options)
    {
        if (table.Keys.OutcomeCodes?.Where(double.IsFinite).CountBy(code => code).ToArray() is not { } counts)
            return null;
        long least = options.Guards?.MinCount ?? UsualRows;
        bool areClasses = counts.Length == 2 && table.Targets.Contains(0) && table.Targets.Contains(1);
        KeyValuePair<double, int>[] told = [.. counts.Where(code => areClasses || code.Value >= least).OrderBy(code => code.Key)];
        if (told.Length > ColumnOptions.MostTexts || 2L * told.Sum(code => code.Value) <= counts.Sum(code => code.Value))
            told = [];
        return new(
            [.. told.Select(code => Key.Text(code.Key))],
            [.. told.Where(code => code.Value >= CommonFactor * least).Select(code => Key.Text(code.Key))],
            told.Length < counts.Length
        );
    }

    /// <summary>Whether another site lacks one of these values, and not only because it keeps rare ones back.</summary>
    public bool Exceeds(Coding other) => (HasOthers || other.HasOthers ? Common : Values).Except(other.Values).Any();

    /// <summary>The first values, for a reader.</summary>
    public string Words(int most) =>
        Values.Count == 0 ? "many or rare values" : WordList.Of(HasOthers ? [.. Values, "others"] : Values, most);
}

/// <summary>
/// The values of the outcome at one site, by which sites that code it differently are found. A site may lack classes. But if one has
/// 0 and 1, another 1 and 2, and none all three, then any choice of a positive class inverts the outcome somewhere.
/// </summary>
/// <param name="Labels">The classes that occur; empty for proportions.</param>
/// <param name="Codes">The values of the outcome's column, where a formula compares it with a number; else null.</param>
internal sealed record SiteClasses(IReadOnlyList<string> Labels, Coding? Codes)
{
    /// <summary>Beyond so many numbers, the nodes of a simulation may have shards of the classes, and no codings of one outcome.</summary>
    private const int FewClasses = 4;

    private const int MostSites = 10;

    /// <summary>The classes of a table's rows.</summary>
    public static SiteClasses Of(Table table, ProblemOptions options)
    {
        // Every fit comes here, and LINQ over doubles would have to be compiled first.
        HashSet<double> seen = [.. table.Targets];
        double[] labels = Array.FindAll([.. seen], double.IsFinite);
        Array.Sort(labels);
        string[] names = Array.TrueForAll(labels, double.IsInteger)
            ? Array.ConvertAll(labels, label => table.Texts?[(int)label] ?? Key.Text(label))
            : [];
        return new(names, Coding.Of(table, options));
    }

    /// <summary>The sites whose coding conflicts with the usual one, each with a message that has the classes of all.</summary>
    public static IEnumerable<(string Site, string Why)> Misfits(
        IReadOnlyList<NodeShare<SiteClasses>> sites,
        string column,
        ProblemOptions options
    )
    {
        string otherwise = options.Targets == Objectives.Labels.Signs ? "" : ", or set problem.classes if all these are classes";
        NodeShare<Coding>[] told = Told(sites);
        if (!MayConflict([.. told.Select(site => site.Value)], options))
            return [];
        Coding? usual = told.Select(site =>
                (Coding: site.Value, Conflicts: told.Count(other => Conflict(site.Value, other.Value, options)))
            )
            .Where(site => site.Conflicts > 0)
            .OrderBy(site => (site.Coding.Values.Count == 1, site.Conflicts))
            .Select(site => site.Coding)
            .FirstOrDefault();
        return from site in told
            where usual is not null && Conflict(usual, site.Value, options)
            select (
                site.Site,
                $"the table of {site.Site}: found other codes in column '{column}' ({Listed(told)}), "
                    + $"expected one coding at all sites; recode the column at {site.Site}{otherwise}"
            );
    }

    /// <summary>The note on sites that put different classes against the positive one.</summary>
    /// <exception cref="InputException">No class is positive yet. Whoever chooses one should see the classes of each site.</exception>
    public static string[] Differences(IReadOnlyList<NodeShare<SiteClasses>> sites, string column, ProblemOptions options)
    {
        NodeShare<Coding>[] told = Told(sites);
        int classes = told.SelectMany(site => site.Value.Values).Distinct().Count();
        // Two sets of classes that share none may be shards, or one outcome in two languages.
        if (
            options.Targets != Objectives.Labels.Signs
            && MayConflict([.. told.Select(site => site.Value)], options)
            && classes == 2 * told.Max(site => site.Value.Values.Count)
        )
            return
            [
                $"sites share no class in column '{column}' ({Listed(told)}); recode it if these mean the same, or set problem.classes",
            ];
        // Of two classes, a site may well have only one.
        bool areTwo = classes <= 2 && told.All(site => site.Value.Values.Count > 0);
        if (options.Targets != Objectives.Labels.Signs || areTwo || told.All(site => site.Value.Values.Count == classes))
            return [];
        // Many numbers differ in their rare values by chance.
        if (classes > FirstTable.MostClasses && !told.Any(site => told.Any(other => site.Value.Exceeds(other.Value))))
            return [];
        return options.Table is { Positive: not null } or { Formula.Response.IsComparison: true }
            ? [$"sites have different values in column '{column}' ({Listed(told)}); check that each means the same everywhere"]
            : throw InputException.At(
                "problem.data",
                $"{classes} classes in column '{column}' ({Listed(told)})",
                "two classes; if each means the same at all sites, problem.positive selects one against the rest"
            );
    }

    /// <summary>The coding of each site that has one. Labels get one spelling of true and false.</summary>
    private static NodeShare<Coding>[] Told(IReadOnlyList<NodeShare<SiteClasses>> sites)
    {
        return
        [
            .. from site in sites
            let coding = site.Value.Codes ?? new([.. site.Value.Labels.Select(Spelling).Order(StringComparer.Ordinal)], [], false)
            where coding.Values.Count > 0 || coding.HasOthers
            select new NodeShare<Coding>(site.Site, site.Node, coding),
        ];

        static string Spelling(string label) => SameText.Truth(label) is { } truth ? $"{truth}" : label;
    }

    /// <summary>False where a site has all classes, and where the sites seem to have shards of many.</summary>
    private static bool MayConflict(Coding[] sites, ProblemOptions options)
    {
        string[] all = [.. sites.SelectMany(site => site.Values).Distinct()];
        int most = sites.Select(site => site.Values.Count).DefaultIfEmpty().Max();
        if (all.Length <= 2 || most == all.Length)
            return false;
        if (options.Targets != Objectives.Labels.Signs)
            return options.Classes is null && most > 1 && CountWhole(sites) == 2;
        return options.Table.IsOfFit || all.Length <= Math.Max(FewClasses, most + 1) || !all.All(label => double.IsFinite(ValueOf(label)));
    }

    /// <summary>The number of different codings, without those that are only a part of another.</summary>
    private static int CountWhole(Coding[] sites)
    {
        Coding[] different = [.. sites.DistinctBy(site => string.Join('\n', site.Values))];
        return different.Count(site => !different.Any(other => other != site && !site.Values.Except(other.Values).Any()));
    }

    /// <summary>
    /// Each of two sites has classes that the other lacks. That may be chance where they share two classes or more, and among the classes
    /// of a softmax model.
    /// </summary>
    private static bool Conflict(Coding one, Coding other, ProblemOptions options)
    {
        (IReadOnlyList<string> a, IReadOnlyList<string> b) = (one.Values, other.Values);
        if (!a.Except(b).Any() || !b.Except(a).Any())
            return false;
        bool isShifted = IsShifted(a, b) || IsShifted(b, a);
        bool isRespelt = a.Count == b.Count && !a.Except(b, StringComparer.OrdinalIgnoreCase).Any();
        if (options.Targets != Objectives.Labels.Signs)
            return isRespelt || (a.Count == b.Count && (isShifted || Abbreviates(a, b) || Abbreviates(b, a)));
        return isShifted
            ? one.Exceeds(other) || other.Exceeds(one)
            : (isRespelt || a.Intersect(b).Count() < 2) && one.Exceeds(other) && other.Exceeds(one);
    }

    /// <summary>Whether each text begins another of the longer ones, as N and Y do of no and yes.</summary>
    private static bool Abbreviates(IReadOnlyList<string> texts, IReadOnlyList<string> longer)
    {
        string?[] begun =
        [
            .. texts.Select(text => longer.FirstOrDefault(each => each.StartsWith(text, StringComparison.OrdinalIgnoreCase))),
        ];
        bool areOtherWords = texts.All(text => double.IsNaN(ValueOf(text)) && !longer.Contains(text));
        return areOtherWords && begun.OfType<string>().Distinct().Count() == texts.Count;
    }

    /// <summary>
    /// Whether the least codes of a site, such as 0, 1 and 2, are each 1 more at another. Codes that stand apart, such as 9 for unknown,
    /// do not count.
    /// </summary>
    private static bool IsShifted(IReadOnlyList<string> lower, IReadOnlyList<string> upper)
    {
        (double[] a, double[] b) = ([.. lower.Select(ValueOf).Order()], [.. upper.Select(ValueOf).Order()]);
        if (b[0] - a[0] != 1)
            return false;
        double next = b[0];
        while (a.Contains(next) && b.Contains(next) && next + 1 > next)
            next++;
        return (next > b[0] && b.Contains(next)) || a.Select(code => code + 1).SequenceEqual(b);
    }

    private static double ValueOf(string label) =>
        double.TryParse(label, CultureInfo.InvariantCulture, out double value) ? value : double.NaN;

    private static string Listed(NodeShare<Coding>[] sites) =>
        string.Join(
            "; ",
            sites
                .GroupBy(site => site.Value.Words(FirstTable.MostClasses), site => site.Site)
                .Take(MostSites)
                .Select(same => $"{same.Key} at {WordList.Of([.. same.Distinct()], MostSites)}")
        );
}
