using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Data.Tables;

/// <summary>What is known of the rows of all nodes together, where each has only its own.</summary>
internal sealed class AllSums
{
    private readonly Dictionary<string, ColumnSums> _columns = [];

    /// <summary>From the sums of each node.</summary>
    public AllSums(IReadOnlyList<RowSums> nodes)
    {
        (Nodes, Rows) = (nodes.Count, nodes.Sum(node => node.Rows));
        Targets = [.. nodes.Select(node => node.Targets)];
        Labels = [.. nodes.SelectMany(node => node.Labels).Distinct().Order(StringComparer.Ordinal)];
        foreach ((int node, RowSums sums) in nodes.Index())
        {
            foreach ((string column, ColumnSums here) in sums.Columns)
            {
                if (!_columns.TryGetValue(column, out ColumnSums? before)) _columns[column] = here;
                else if (before.Count > 0 && here.Count > 0 && before.Texts is null != here.Texts is null)
                    throw InputException.At($"node {node}", $"{(here.Texts is null ? "numbers" : "text")} in column {column}", $"{(here.Texts is null ? "text" : "numbers")} as at nodes before");
                else _columns[column] = before.With(here);
            }
        }
    }

    /// <summary>How many nodes there are.</summary>
    public int Nodes { get; }

    /// <summary>How many rows they have.</summary>
    public long Rows { get; }

    /// <summary>The labels that occur, in ordinal order.</summary>
    public IReadOnlyList<string> Labels { get; }

    /// <summary>Columns with a gap in a row that is not counted here, such as a test row.</summary>
    internal HashSet<string> Gapped { get; init; } = [];

    /// <summary>The rows of each node that has told them; null where the nodes are not known by number.</summary>
    internal IReadOnlyDictionary<int, long>? RowsByNode { get; init; }

    /// <summary>The training rows that were left out for a missing value; null where the nodes have not told them.</summary>
    internal long? DroppedRows { get; init; }

    /// <summary>Whether the sums are of sparse files: a node leaves out the columns in which it has only zeros, and nothing is missing.</summary>
    internal bool OmitsZeros { get; init; }

    /// <summary>The sums that each node has told of its targets, if any.</summary>
    internal IReadOnlyList<IReadOnlyDictionary<string, ColumnSums>?> Targets { get; }

    /// <summary>Whether some column has texts.</summary>
    public bool HasTexts => _columns.Values.Any(column => column.Texts is not null) || Labels.Any(label => !double.TryParse(label, CultureInfo.InvariantCulture, out _));

    /// <summary>The texts of a column; empty for numbers.</summary>
    public IEnumerable<string> TextsOf(string column) => _columns.GetValueOrDefault(column)?.Texts?.Keys ?? [];

    /// <summary>Whether some row has no value in a column.</summary>
    public bool HasGaps(string column) => !OmitsZeros && _columns.TryGetValue(column, out ColumnSums? sums) && (sums.Count < Rows || Gapped.Contains(column));

    /// <summary>How many rows have no value in a column.</summary>
    internal long GapsOf(string column) => Rows - _columns[column].Count;

    /// <summary>The mean of a column of numbers.</summary>
    public double MeanOf(string column) => _columns[column].Mean;

    /// <summary>What gives features mean 0 and deviation 1 after gaps are filled with means and all are divided by <paramref name="scale"/>.</summary>
    internal Standardisation Standard(FeatureMap features, double scale)
    {
        (double Mean, double Deviation)[] moments = [.. features.Origins.Select(origin =>
        {
            ColumnSums column = OmitsZeros ? WithZeros(origin.Column) : _columns[origin.Column];
            if (origin.Text is null) return (column.Mean, Math.Sqrt(column.Squares / Rows));
            double share = (double)(origin.Text == FeatureMap.Gap ? Rows - column.Count : column.Texts!.GetValueOrDefault(origin.Text)) / Rows;
            return (share, Math.Sqrt(share * (1 - share)));
        })];
        double rounding = Standardisation.Rounding(Rows);
        double[] factors = [.. moments.Select(each => each.Deviation > rounding * Math.Abs(each.Mean) ? scale / each.Deviation : 0)];
        return new([.. moments.Select(each => each.Mean / scale)], factors, []);
    }

    private ColumnSums WithZeros(string column) =>
        _columns.TryGetValue(column, out ColumnSums? told) ? told.With(new(Rows - told.Count, 0, 0, null)) : new(Rows, 0, 0, null);
}
