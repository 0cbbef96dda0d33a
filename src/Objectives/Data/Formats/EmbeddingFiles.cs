using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Formats;

/// <summary>
/// Reads Parquet files whose features are one column of lists, and leaves those lists in the files (<see cref="RowFile"/>). The other
/// columns are read as usual, beside a short stand-in for the lists. Whatever is irregular is left to the usual reading of whole files.
/// </summary>
internal static class EmbeddingFiles
{
    /// <summary>The length of the stand-in. One number would be a plain column.</summary>
    public const int StandInLength = 2;

    /// <summary>Fewer numbers are read whole.</summary>
    private const long LeastNumbers = 1 << 19;

    /// <summary>The tables of a file and of its test file, without a pass over their lists; null where these must be read whole.</summary>
    public static TableSet? TryRead(DataSource source, DataSource? test, ColumnOptions options, ReadOptions? reading)
    {
        if (source is not { PerNode: false, Files: [var path] } || test is { Files.Count: not 1 } || options.Given is not null)
            return null;
        if (ParquetFile.LongestLists(path) is not { } lists || (long)lists.Rows * lists.Width < LeastNumbers || NamesPart(lists, options))
            return null;
        ParquetLists? ofTest = test is null ? null : ParquetFile.LongestLists(test.Files[0]);
        if (test is not null && (ofTest?.Name != lists.Name || ofTest.Width != lists.Width))
            return null;
        if (TryReadRest(source, test, options with { ListsInFile = lists.Name }, reading) is not { Tables: [var rows] } read)
            return null;
        bool hasOnlyLists = rows.Columns.SequenceEqual(NamesOf(lists, StandInLength));
        if (!hasOnlyLists || rows.HasGaps || read.Test?.HasGaps == true)
            return null;
        return read with { Tables = [With(rows, lists)], Test = ofTest is null ? null : With(read.Test!, ofTest) };

        Table With(Table table, ParquetLists own) =>
            table.With(NamesOf(own, own.Width), new RowsInFile(new(own, reading), [.. Enumerable.Range(0, own.Rows)]));
    }

    /// <summary>Makes the first pass over the files. Returns the warnings on test rows; null where some row is irregular.</summary>
    /// <param name="training">The training rows, which get their sums.</param>
    /// <param name="test">The test rows, if any.</param>
    /// <param name="kept">The tables whose rows this process will use.</param>
    /// <param name="options">The rules of reading.</param>
    public static IEnumerable<string>? Survey(Table training, Table? test, IReadOnlyList<Table> kept, ColumnOptions options)
    {
        RowsInFile rows = training.InFile!;
        if ((rows.Sums = rows.File.Survey(rows.Places, KeptOf(rows.File))) is null)
            return null;
        if (test?.InFile!.File is not { } other || other == rows.File)
            return [];
        if (other.Survey([], KeptOf(other)) is null)
            return null;
        return Path.GetFullPath(test.Source) == Path.GetFullPath(training.Source)
            ? []
            : SeenRows.Warnings([Marked(training)], [Marked(test)], options);

        int[] KeptOf(RowFile file) => [.. kept.Select(table => table.InFile!).Where(own => own.File == file).SelectMany(own => own.Places)];

        static Table Marked(Table table) =>
            table.With(["mark"], new Numbers<double>(Array.ConvertAll(table.InFile!.Places, row => table.InFile.File.Marks[row])));
    }

    private static string[] NamesOf(ParquetLists lists, int count) => [.. Enumerable.Range(1, count).Select(k => $"{lists.Name}{k}")];

    /// <summary>Whether a key names single numbers of the lists.</summary>
    private static bool NamesPart(ParquetLists lists, ColumnOptions options)
    {
        ListColumn column = new(lists.Name, 0, lists.Width);
        string[] keys = [.. options.Target?.Names ?? [], .. options.Columns?.Names ?? [], .. options.Drop?.Names ?? []];
        return options.CodeNames.Any(column.MatchesAnyPart) || keys.Any(key => key != lists.Name && column.MatchesAnyPart(key));
    }

    private static TableSet? TryReadRest(DataSource source, DataSource? test, ColumnOptions options, ReadOptions? reading)
    {
        try
        {
            return TableSet.Read(source, test, options, reading is null ? null : reading with { Cache = null, Admit = null });
        }
        catch (InputException)
        {
            // The usual reading names the mistake, with the true columns.
            return null;
        }
    }
}
