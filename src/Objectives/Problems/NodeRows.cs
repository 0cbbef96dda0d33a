using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>The rows of one node's file before it has met the others, and their sums.</summary>
internal sealed class NodeRows
{
    private readonly ProblemOptions _options;
    private readonly TableSet _read;

    public NodeRows(ProblemOptions options, TableSet read, int node)
    {
        (_options, _read, WithGaps) = (options, read, read.Tables[0]);
        if (options.TestShare is { } share && HeldOut.Of(read.Tables, share, options.Seed, [node]) is var (kept, test))
            (WithGaps, Test) = (kept[0], test);
        Training = Gaps.Weighted(Gaps.Usable(WithGaps, options.Table.Missing, options.Table.AdmitsNoRows), options.Table);
    }

    /// <summary>The rows that are not held out.</summary>
    public Table WithGaps { get; }

    /// <summary>Those of them that are learnt from.</summary>
    public Table Training { get; }

    /// <summary>The rows that are held out; null for none.</summary>
    public Table? Test { get; }

    /// <summary>Reads a node's file with its own texts alone.</summary>
    public static TableSet Read(ProblemOptions options, string file, ReadOptions? reading) =>
        TableSet.Read(file, options.Table with { IsPart = true, HasClasses = options.HasLabels, HasAmounts = !options.HasLabels }, reading);

    /// <summary>The sums of the training rows.</summary>
    public TableSums Sum() =>
        new(Training.Rows, SumColumns(), Labels()) { Targets = _options.SumsTargets ? TargetSums.Of(Training, _options.HasLabels) : null };

    private Dictionary<string, ColumnSums> SumColumns()
    {
        // A site with a sparse file tells only what standardising needs: the columns in which it has entries.
        bool isBrief = _options.Table.Shape is not null;
        if (isBrief && !_options.Standardise)
            return [];
        var features = FeatureMap.Of(Training, _read.Categories).Origins.Index();
        if (Training.Sparse is { } rows)
        {
            SparseMoments sparse = new([rows]);
            return NamedSums.OfColumns(features.Where(feature => !isBrief || sparse.EntriesOf(feature.Index) > 0), k => sparse[k]);
        }
        // Stored digests and files of sums have the bits of these very sums.
        DenseMoments dense = new([Training]);
        return NamedSums.OfColumns(features, k => dense[k]);
    }

    private string[] Labels()
    {
        double[] labels = Training.Outputs > 1 ? [] : [.. ValueCounts.Of(Training.Targets, most: ClassLabels.MostClasses).Keys.Order()];
        bool areClasses = labels.Length <= ClassLabels.MostClasses && Array.TrueForAll(labels, double.IsInteger);
        return areClasses ? Array.ConvertAll(labels, label => Training.Texts?[(int)label] ?? FormattableString.Invariant($"{label}")) : [];
    }
}
