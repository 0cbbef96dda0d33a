using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>What is read of data files, for people who want to see it before a run.</summary>
/// <param name="Columns">The columns of the first file.</param>
/// <param name="Rows">How many rows that has.</param>
/// <param name="Notes">What could have been meant otherwise, and why a run would refuse the files, a sentence each.</param>
internal sealed record FileFacts(IReadOnlyList<FileColumn> Columns, int Rows, IReadOnlyList<string> Notes)
{
    /// <summary>What the description of a column takes, in numbers.</summary>
    private const int NumbersEach = 128;

    private RawData[] Data { get; init; } = [];

    private ColumnOptions Options { get; init; } = new();

    /// <summary>Reads the files.</summary>
    public static FileFacts Of(DataSource source, ColumnOptions options, ReadOptions? reading = null)
    {
        List<string> notes = [];
        RawData[] data = FileGroup.Read(source.Files, options, reading, notes);
        if (data[0].Width > Capacity.Numbers / NumbersEach)
            throw InputException.At(data[0].Source, FormattableString.Invariant($"{data[0].Width:N0} columns"), FormattableString.Invariant($"at most {Capacity.Numbers / NumbersEach:N0}: this machine's memory holds descriptions of no more"));
        try
        {
            TableMaker maker = new(data, options, notes);
            for (int k = 0; k < data.Length; k++) _ = maker.Make(data[k], k);
        }
        catch (InputException refusal)
        {
            notes.Add($"a run would stop here: {refusal.Message}{(data[0].SheetChoice is { } choice ? $"; {choice}" : "")}");
        }
        return new(FileColumn.Of(data[0], ColumnRoles.Of(data[0], options, [])), data[0].Rows, notes) { Data = data, Options = options };
    }

    /// <summary>
    /// The rows that each node gets: of its file, of its name in the client column, or of one file that is split over so many. Null where nothing
    /// says how many nodes there are. Features do not matter here, so there are none of text, and gaps are kept.
    /// </summary>
    public PreparedTables? Over(int? nodes, Split split, ulong seed)
    {
        bool isWhole = Data.Length == 1 && Options.ClientColumn is null;
        if (isWhole && nodes is null) return null;
        TableMaker maker = new(Data, Options with { Missing = MissingValues.Mean, Categories = "none", Dates = DateColumns.Text }, []);
        IReadOnlyList<Table> tables = [.. Data.SelectMany(maker.Make).Select(Gaps.WithTargets)];
        double[] labels = [.. tables.SelectMany(table => table.Targets).Distinct().Take(Split.MaxClasses + 1)];
        bool areClasses = tables[0].Outputs == 1 && (tables[0].Texts is not null || labels.Length is > 1 and <= Split.MaxClasses && Array.TrueForAll(labels, double.IsInteger));
        FeatureFit fit = new(new(tables, null, maker.Categories, []), new(), Merge.Alone);
        LossTargets targets = LossTargets.Of(fit, areClasses ? Labels.Classes : Labels.Vectors);
        FeatureMap names = FeatureMap.Of(tables[0]) with { Classes = targets.Names };
        return new(isWhole ? split.Over(tables[0], nodes!.Value, seed) : tables, null, targets.Count, names, []);
    }
}
