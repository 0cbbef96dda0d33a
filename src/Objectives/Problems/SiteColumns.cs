using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Shares;

/// <summary>The names of the columns that a site uses: the first thing that it tells the others of its table.</summary>
/// <param name="Features">The feature columns, in the order of the site's file.</param>
/// <param name="Targets">The columns to predict.</param>
internal sealed record SiteColumns(IReadOnlyList<string> Features, IReadOnlyList<string> Targets)
{
    /// <summary>The topic of the set-up in which sites tell this.</summary>
    public const string Topic = "columns";

    private static readonly StringComparer s_names = StringComparer.OrdinalIgnoreCase;

    /// <summary>The size of a sparse file, which stands for the names of its columns; null for other files.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SparseShape? Shape { get; init; }

    /// <summary>The variables of a formula that are true and false here; null for none. Another site may write them as 1 and 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Truths { get; init; }

    /// <summary>The factors that keep their spelling here; null for none. Another site may have only numbers in them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Spelt { get; init; }

    [JsonIgnore]
    public IEnumerable<string> All => Features.Concat(Targets);

    public static SiteColumns Of(RawData file, ColumnOptions options)
    {
        if (SparseShape.Of(file) is { } shape)
            return new([], []) { Shape = shape };
        ColumnRoles roles = ColumnRoles.Of(file, options, []);
        return new([.. roles.Features.Select(file.FeatureOf)], [.. roles.Targets.Select(file.FeatureOf)])
        {
            Truths = ModelFrame.WithTruths(options.Formula, [file])?.Truths is [_, ..] truths ? truths : null,
            Spelt = ModelFrame.WithTruths(options.Formula, [file]) is { FollowsR: true, Codes: [_, ..] codes } ? codes : null,
        };
    }

    /// <summary>How all these sites read their files: in the first site's order, or in the width of all sparse files.</summary>
    public static ColumnOptions Agreed(IReadOnlyList<SiteColumns> sites, ColumnOptions options)
    {
        string[] truths = [.. sites.SelectMany(site => site.Truths ?? []).Distinct()];
        string[] spelt = [.. sites.SelectMany(site => site.Spelt ?? []).Distinct()];
        if (options.Formula is { } formula)
            options = options with { Formula = formula with { Truths = truths, Codes = spelt } };
        if (sites[0].Shape is null)
            return options with { Order = sites[0].Features };
        SparseShape all = SparseShape.Together([.. sites.Select(site => site.Shape!)]);
        return options with { Shape = all, FirstIndex = all.FirstIndex };
    }

    /// <summary>The sites whose columns are not those of most sites. In a tie, the first site's columns count.</summary>
    public static IEnumerable<(string Site, string Why)> Misfits(IReadOnlyList<NodeShare<SiteColumns>> shares)
    {
        NodeShare<SiteColumns> usual = shares.MaxBy(one => shares.Count(other => one.Value.Differences(other.Value) is []))!;
        foreach (NodeShare<SiteColumns> share in shares)
            if (share.Value.Differences(usual.Value) is [_, ..] found)
                yield return (
                    share.Site,
                    $"the table of {share.Site}: found {string.Join(" and ", found)}, expected the columns of {usual.Site}; "
                        + $"rename, add or remove columns at {share.Site}, and start it again"
                );
    }

    private string Kind() =>
        Shape is null ? "a table"
        : Shape.FirstIndex is null ? $"a sparse matrix of {Shape.Width} columns"
        : "a LIBSVM file";

    private string[] Differences(SiteColumns usual)
    {
        if (Kind() != usual.Kind())
            return [Kind()];
        if (All.Contains(Formulas.ModelFormula.SiteColumn) != usual.All.Contains(Formulas.ModelFormula.SiteColumn))
            return [All.Contains(Formulas.ModelFormula.Site) ? "a further column 'site'" : "no column 'site'"];
        string[] missing = [.. usual.All.Except(All, s_names).Select(name => $"'{name}'")];
        string[] extra = [.. All.Except(usual.All, s_names).Select(name => $"'{name}'")];
        return
        [
            .. missing.Length > 0 ? [$"no column {WordList.Of(missing)}"] : (string[])[],
            .. extra.Length > 0 ? [$"a further column {WordList.Of(extra)}"] : (string[])[],
        ];
    }
}
