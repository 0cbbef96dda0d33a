using System.Globalization;
using System.Text.Json.Serialization;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>The sums of the training rows of one node, or of all. Nodes tell them, so that all prepare their rows alike.</summary>
/// <param name="Rows">The number of training rows.</param>
/// <param name="Columns">Counts, means and squares of the feature columns, or the counts of their categories.</param>
/// <param name="Labels">The classes that occur.</param>
internal record TableSums(long Rows, IReadOnlyDictionary<string, ColumnSums> Columns, IReadOnlyList<string> Labels)
{
    /// <summary>The sums of the targets; null where no intercept needs them, and in stored sums that lack them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, ColumnSums>? Targets { get; init; }

    /// <summary>In a total, the rows of each node that has told them.</summary>
    internal IReadOnlyDictionary<int, long>? RowsByNode { get; private init; }

    /// <summary>The columns with a gap in a row that is not counted here, such as a test row.</summary>
    internal IReadOnlyList<string> Gapped { get; init; } = [];

    /// <summary>The training rows that were left out for a missing value; null where the nodes have not told them.</summary>
    internal long? DroppedRows { get; init; }

    /// <summary>Whether the sums are of sparse files: a node leaves out the columns with only zeros, and nothing is missing.</summary>
    internal bool OmitsZeros { get; init; }

    /// <summary>Whether some column has texts.</summary>
    internal bool HasTexts =>
        Columns.Values.Any(column => column.Texts is not null)
        || Labels.Any(label => !double.TryParse(label, CultureInfo.InvariantCulture, out _));

    /// <summary>The total of some nodes' sums. Its labels stand in ordinal order.</summary>
    public static TableSums Together(IReadOnlyList<(int Node, TableSums Sums)> nodes) =>
        new(
            nodes.Sum(node => node.Sums.Rows),
            ColumnSums.Together(nodes.Select(node => node.Sums.Columns)),
            [.. nodes.SelectMany(node => node.Sums.Labels).Distinct().Order(StringComparer.Ordinal)]
        )
        {
            Targets = ColumnSums.Together(nodes.Select(node => node.Sums.Targets)) is { Count: > 0 } targets ? targets : null,
            RowsByNode = nodes.ToDictionary(node => node.Node, node => node.Sums.Rows),
        };

    /// <summary>The texts of a column; empty for numbers.</summary>
    public IEnumerable<string> TextsOf(string column) => Columns.GetValueOrDefault(column)?.Texts?.Keys ?? [];

    /// <summary>Whether some row has no value in a column.</summary>
    public bool HasGaps(string column) =>
        !OmitsZeros && Columns.TryGetValue(column, out ColumnSums? sums) && (sums.Count < Rows || Gapped.Contains(column));

    /// <summary>Whether a column has "numbers" or "text"; null where it has no value.</summary>
    public string? KindOf(string column) =>
        Columns.GetValueOrDefault(column) is not { Count: > 0 } sums ? null
        : sums.Texts is null ? "numbers"
        : "text";
}
