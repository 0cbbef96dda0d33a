using Gossip.Core;

namespace Gossip.Objectives.Shares;

/// <summary>The names of the columns that a site uses: the first thing that it tells the others of its table.</summary>
/// <param name="Features">The feature columns, in the order of the site's file.</param>
/// <param name="Targets">The columns to predict.</param>
internal sealed record SiteColumns(IReadOnlyList<string> Features, IReadOnlyList<string> Targets)
{
    private static readonly StringComparer s_names = StringComparer.OrdinalIgnoreCase;

    private IEnumerable<string> All => Features.Concat(Targets);

    public static SiteColumns Of(RawData file, ColumnOptions options)
    {
        ColumnRoles roles = ColumnRoles.Of(file, options, []);
        return new([.. roles.Features.Select(file.FeatureOf)], [.. roles.Targets.Select(file.FeatureOf)]);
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

    private string[] Differences(SiteColumns usual)
    {
        string[] missing = [.. usual.All.Except(All, s_names).Select(name => $"'{name}'")];
        string[] extra = [.. All.Except(usual.All, s_names).Select(name => $"'{name}'")];
        return
        [
            .. missing.Length > 0 ? [$"no column {WordList.Of(missing)}"] : (string[])[],
            .. extra.Length > 0 ? [$"a further column {WordList.Of(extra)}"] : (string[])[],
        ];
    }
}
