using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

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

    /// <summary>The columns of dates and of truth values; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SortedDictionary<string, CellKind>? Kinds { get; init; }

    /// <summary>The type of the labels, without any label; null for plain whole numbers, and for a regression.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LabelSpelling? Labels { get; init; }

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
            Spelt = ModelFrame.WithTruths(options.Formula, [file])?.Codes is [_, ..] codes ? codes : null,
        };
    }

    /// <summary>The same with the types of the columns. A private run tells none, since a text file shows them only by its rows.</summary>
    public static SiteColumns WithTypes(RawData file, ProblemOptions options)
    {
        SiteColumns columns = Of(file, options.Table);
        if (options.IsPrivate || columns.Shape is not null)
            return columns;
        ColumnRoles[] roles = [ColumnRoles.Of(file, options.Table, [])];
        LabelSpelling labels = LabelSpelling.Of([file], roles, options.Table) with { Written = LabelSpelling.None.Written };
        return columns with
        {
            Kinds = CellKinds.Of([file], roles) is { Count: > 0 } kinds ? kinds : null,
            Labels = options.HasLabels && labels != LabelSpelling.None ? labels : null,
        };
    }

    /// <summary>The features with the types that all sites have told, so that each site writes the same model.</summary>
    public static FeatureMap WithTypes(FeatureMap features, IReadOnlyList<SiteColumns> sites, ProblemOptions options) =>
        options.IsPrivate
            ? features
            : features.With(sites[0].Labels ?? LabelSpelling.None) with
            {
                Kinds = CellKinds.Together(
                    sites[0].Features.SelectMany(name => sites.Select(site => (name, site.Kinds?.GetValueOrDefault(name) ?? default)))
                ),
            };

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
        if (All.Contains(ModelFormula.SiteColumn) != usual.All.Contains(ModelFormula.SiteColumn))
            return [All.Contains(ModelFormula.Site) ? "a further column 'site'" : "no column 'site'"];
        string[] missing = [.. usual.All.Except(All, s_names).Select(name => $"'{name}'")];
        string[] extra = [.. All.Except(usual.All, s_names).Select(name => $"'{name}'")];
        return
        [
            .. missing.Length > 0 ? [$"no column {WordList.Of(missing)}"] : (string[])[],
            .. extra.Length > 0 ? [$"a further column {WordList.Of(extra)}"] : (string[])[],
        ];
    }
}
