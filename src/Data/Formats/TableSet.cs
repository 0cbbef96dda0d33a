using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>The tables of files that belong together: the same texts and gaps mean the same in all of them.</summary>
/// <param name="Tables">The rows that are learnt from, a table for each file, or for each client of a file.</param>
/// <param name="Test">Rows that nobody learns from; null where there is no file of them.</param>
/// <param name="Categories">The texts of columns that became several features, by the columns' names and in the order of the features.</param>
/// <param name="Notes">What could have been meant otherwise, a sentence each.</param>
internal sealed record TableSet(
    IReadOnlyList<Table> Tables, Table? Test, IReadOnlyDictionary<string, IReadOnlyList<string>> Categories, IReadOnlyList<string> Notes)
{
    /// <summary>Whether the numbers in these tables follow from the texts and gaps of all files.</summary>
    internal bool NeedsAll { get; private init; }

    /// <summary>The index of the first feature in files that leave out what is 0; null for others.</summary>
    internal int? FirstIndex { get; private init; }

    /// <summary>The formula with what the files tell of its columns; null for none.</summary>
    internal ModelFormula? Formula { get; private init; }

    /// <summary>The columns of dates and of truth values; null where a model is to store none.</summary>
    internal IReadOnlyDictionary<string, CellKind>? Kinds { get; private init; }

    /// <inheritdoc cref="TableMaker.Unused"/>
    internal IReadOnlyList<string> Unused { get; private init; } = [];

    /// <summary>How the files write their labels.</summary>
    internal LabelSpelling Spelling { get; private init; } = LabelSpelling.None;

    /// <summary>Reads one file.</summary>
    public static TableSet Read(string path, ColumnOptions options, ReadOptions? reading = null) => Read(new([path], false, ""), null, options, reading);

    /// <summary>Reads some files, and others with rows that nobody learns from.</summary>
    internal static TableSet Read(DataSource source, DataSource? test, ColumnOptions options, ReadOptions? reading)
    {
        List<string> notes = [];
        RawData[] files = FileGroup.Read([.. source.Files, .. test?.Files ?? []], options, reading, notes, test?.Files.Count ?? 0);
        try
        {
            return Of(files, source.Files.Count, options, notes);
        }
        catch (InputException mistake) when (files[0].SheetChoice is { } choice)
        {
            throw mistake.WithSheets(choice);
        }
    }

    /// <summary>The tables of files, of which the first <paramref name="count"/> are learnt from.</summary>
    private static TableSet Of(RawData[] files, int count, ColumnOptions options, List<string> notes)
    {
        files = SparseFiles.Settle(files, count, options, notes);
        if (options.Levels is { } levels) files = Array.ConvertAll(files, file => PublicColumns.Respelt(file, levels));
        ModelFormula? formula = ModelFrame.WithTruths(options.Formula, files);
        TableMaker maker = new(files, options, notes, tests: files.Length - count);
        IReadOnlyList<Table>[] made = [.. files.Select(maker.Make)];
        int width = made.Take(count).Max(tables => tables[0].Width);
        for (int k = 0; k < files.Length; k++)
        {
            if (files[k].FirstIndex is not null && made[k][0].Width < width) made[k] = [.. made[k].Select(table => table.WidenedTo(width))];
            if (made[k][0].Width != made[0][0].Width) throw InputException.At(files[k].Source, $"{made[k][0].Width} features", $"{made[0][0].Width} as in {Path.GetFileName(files[0].Source)}");
            if (k > 0 && k < count && (made[k][0].Columns, made[0][0].Columns) is not (NumberedNames, NumberedNames) && !made[k][0].Columns.SequenceEqual(made[0][0].Columns)) throw InputException.At(files[k].Source, $"columns {string.Join(",", made[k][0].Columns)}", $"the columns of {Path.GetFileName(files[0].Source)}");
        }
        Table[] training = [.. made.Take(count).SelectMany(tables => tables)], tests = [.. made.Skip(count).SelectMany(tables => tables)];
        if (tests.Length > 0) notes.AddRange(SeenRows.Warnings(training, tests));
        // A text file shows the kinds of its columns and the spelling of its labels only by its rows.
        bool trustsRows = options.Levels is null;
        return new(training, tests.Length == 0 ? null : HeldOut.Joined(tests, made[0][0]), maker.Categories, notes)
        {
            Formula = formula,
            Unused = maker.Unused,
            FirstIndex = files[0].FirstIndex,
            NeedsAll = (trustsRows && maker.UsesWords) || files.Any(file => file.HasGaps && options.Missing > MissingValues.Drop),
            Kinds = trustsRows ? CellKinds.Of(files[..count], maker.Roles) : null,
            Spelling = trustsRows ? LabelSpelling.Of(files, maker.Roles, options) : LabelSpelling.None,
        };
    }
}
