using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>A sheet of an Excel workbook, read as a table of text: a row is a line.</summary>
internal static class ExcelFile
{
    /// <summary>A mistake in the rows of a workbook, with the list of its other sheets; null for other mistakes.</summary>
    public static InputException? WithOtherSheets(InputException mistake, string path, ColumnOptions options)
    {
        bool isOfSheet = FileKind.OfName(path) == FileKind.Excel && mistake.Message.StartsWith(path, StringComparison.Ordinal) && !mistake.ListsSheets;
        // in a filter of exceptions, a workbook that fails again leaves the first mistake as it is
        return isOfSheet && DataFile.ReadRaw(path, options).SheetChoice is { } choice ? mistake.WithSheets(choice) : null;
    }

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        TableHints hints = CsvFile.HintsOf(options) with { Dialect = Workbook.Dialect };
        Workbook book = Workbook.Read(file, path, options.Sheet, hints);
        string? choice = book.Choice("problem.sheet");
        try
        {
            EmptyRows? empty = options.KeepsEmptyRows ? new() : null;
            RawData data = CsvFile.Read(path, empty?.Watch(book.Lines) ?? book.Lines, options, hints, empty: empty);
            return data with { SheetChoice = choice, Notes = choice is null || options.Sheet is not null ? data.Notes : [.. data.Notes, choice] };
        }
        catch (InputException mistake) when (choice is not null)
        {
            throw mistake.WithSheets(choice);
        }
    }
}
