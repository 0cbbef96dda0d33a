using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Preparation;

/// <summary>
/// Gives the sums of all nodes' training rows. It is the only stage that knows where the rows are: a process with all of them sums
/// them, and any other takes the total that the nodes have told. A private run tells nothing, and then only its own rows count.
/// </summary>
/// <param name="HasAllRows">Whether the rows of all nodes are here.</param>
/// <param name="Told">The total that the nodes have told; null for none.</param>
internal sealed record Merge(bool HasAllRows, TableSums? Told)
{
    /// <summary>The merge of a process that meets nobody.</summary>
    public static Merge Alone { get; } = new(HasAllRows: true, Told: null);

    /// <summary>Gets the total of a formula's terms, given the own tables. Nodes can make terms only once they know all levels.</summary>
    public Func<IReadOnlyList<Table>, TableSums>? AskForTerms { get; init; }

    /// <summary>Whether sums and labels are those of all nodes.</summary>
    public bool KnowsAll => HasAllRows || Told is not null;

    /// <summary>The counts and means of the features before their gaps are filled.</summary>
    /// <exception cref="InputException">A column has no value.</exception>
    public FeatureSums OfColumns(IReadOnlyList<Table> tables, FeatureMap map)
    {
        if (Told is not null)
            return NamedSums.OfFeatures(Told, map);
        FeatureSums sums = OfFirstPass(tables) ?? FeatureSums.AroundZero(tables, dense => dense.OfValues);
        foreach (int k in tables[0].FullColumns.Where(k => sums[k].Count == 0))
        {
            string name = map.Columns[k];
            string expected = $"at least one; problem.drop: {name} removes the column";
            throw InputException.At(tables[0].Source, $"no value in column {name}", expected).In(name);
        }
        return sums;
    }

    /// <summary>The features in which some node's training rows have gaps.</summary>
    public IEnumerable<int> WithGaps(IReadOnlyList<Table> tables, Lazy<FeatureSums> ofColumns) =>
        Told is not null ? tables[0].FullColumns.Where(k => Told.HasGaps(tables[0].Columns[k]))
        : tables.Any(table => table.HasGaps) ? tables[0].FullColumns.Where(k => ofColumns.Value.GapsOf(k) > 0)
        : [];

    /// <summary>The note on the training rows that were left out; null for none.</summary>
    /// <param name="before">The rows here, with those that were left out.</param>
    /// <param name="kept">The rows here without them.</param>
    /// <param name="lack">What these rows lack.</param>
    public string? NoteOfLeftOut(long before, long kept, string lack)
    {
        string whose = Told is null ? "" : " here";
        if (Told is { DroppedRows: { } dropped })
            (before, kept, whose) = (Told.Rows + dropped, Told.Rows, " of all sites");
        return before == kept
            ? null
            : FormattableString.Invariant($"{before - kept:N0} of {before:N0} rows{whose} are not used: they have no {lack}");
    }

    /// <summary>The merge that knows the sums of a formula's terms, which some tables have as their features.</summary>
    public Merge OfTerms(IReadOnlyList<Table> tables) => Told is null ? this : this with { Told = AskForTerms!(tables) };

    /// <summary>The sums of a map's features, after their gaps were filled and they were divided by a scale.</summary>
    public FeatureSums OfScaled(IReadOnlyList<Table> tables, FeatureMap map, double scale) =>
        Told is not null
            ? NamedSums.OfFeatures(Told, map).DividedBy(scale)
            : OfFirstPass(tables) ?? FeatureSums.AroundZero(tables, dense => dense.WithSquares());

    /// <summary>The sums of the features that a map has made of some tables.</summary>
    public FeatureSums OfPrepared(IReadOnlyList<Table> tables, FeatureMap map)
    {
        if (Told is null)
            return FeatureSums.Of(tables);
        FeatureSums sums = NamedSums.OfFeatures(Told, map);
        return new(sums.Rows, k => sums[k].Scaled(map.Shifts[k], map.Factors[k]));
    }

    /// <summary>Their means, for a fit that subtracts them from its rows, as standardising would.</summary>
    public FeatureSums ForCentring(IReadOnlyList<Table> tables, FeatureMap map) =>
        Told is null ? FeatureSums.AroundZero(tables, dense => dense.Means) : OfPrepared(tables, map);

    /// <summary>The <see cref="TargetSums"/>; null where they are not known.</summary>
    public IReadOnlyDictionary<string, ColumnSums>? OfTargets(IReadOnlyList<Table> tables, bool hasClasses) =>
        HasAllRows ? ColumnSums.Together(tables.Select(table => TargetSums.Of(table, hasClasses))) : Told?.Targets;

    /// <summary>The number of training rows.</summary>
    public long RowsOf(IReadOnlyList<Table> tables) => Told?.Rows ?? tables.Sum(table => (long)table.Rows);

    /// <summary>How many rows a node has on average.</summary>
    public double MeanRowsOf(IReadOnlyList<Table> nodes) => (double)RowsOf(nodes) / (Told?.RowsByNode?.Count ?? nodes.Count);

    /// <summary>The sums that the first pass has taken of rows that stay in their file or in lent memory; null for other rows.</summary>
    private static FeatureSums? OfFirstPass(IReadOnlyList<Table> tables) =>
        tables[0].InFile is { Sums: { } sums } rows ? new FeatureSums(sums[0].Count, k => sums[k]).DividedBy(rows.Divisor)
        : tables is [var only] ? only.KnownSums
        : null;
}
