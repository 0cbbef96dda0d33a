using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>What is known of each row of a table beside its features and targets. None of it leaves a site.</summary>
internal sealed record RowKeys
{
    public static RowKeys None { get; } = new();

    /// <summary>A key that is the same within a cluster of one file; null without <see cref="ColumnOptions.Cluster"/>.</summary>
    public long[]? Clusters { get; init; }

    /// <summary>A number from 0 that is the same within a stratum of one file; null without strata.</summary>
    public int[]? Strata { get; init; }

    /// <summary>The column that is no feature, and whose missing value leaves the row out; null for other rows, and where there is none.</summary>
    public string?[]? Lacking { get; init; }

    /// <inheritdoc cref="RawData.OutcomeCodes"/>
    public double[]? OutcomeCodes { get; init; }

    /// <summary>The node from which each held-out row was taken; null for other rows.</summary>
    public int[]? Nodes { get; init; }

    /// <summary>The keys of the rows of several tables, which share no stratum. Such rows are only scored, so they need no other keys.</summary>
    public static RowKeys Joined(IReadOnlyList<(RowKeys Keys, int Rows)> parts)
    {
        List<int> strata = [];
        int first = 0;
        foreach (int[] own in parts.Select(part => part.Keys.Strata).OfType<int[]>())
        {
            strata.AddRange(own.Select(stratum => first + stratum));
            first += own.DefaultIfEmpty().Max() + 1;
        }
        bool isLacking = parts.Any(part => part.Keys.Lacking is not null);
        return new()
        {
            Strata = strata.Count == 0 ? null : [.. strata],
            Lacking = isLacking ? [.. parts.SelectMany(part => part.Keys.Lacking ?? new string?[part.Rows])] : null,
        };
    }

    /// <summary>The keys of some rows, in their order.</summary>
    public RowKeys Take(ReadOnlySpan<int> rows) =>
        new()
        {
            Clusters = Take(Clusters, rows),
            Strata = Take(Strata, rows),
            Lacking = Take(Lacking, rows),
            OutcomeCodes = Take(OutcomeCodes, rows),
            Nodes = Take(Nodes, rows),
        };

    private static T[]? Take<T>(T[]? all, ReadOnlySpan<int> rows) => all is null ? null : Array.ConvertAll(rows.ToArray(), row => all[row]);
}
