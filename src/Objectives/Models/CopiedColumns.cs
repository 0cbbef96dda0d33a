using System.Globalization;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>Columns of new rows that stand beside their predictions, such as an id. They keep their spelling.</summary>
internal static class CopiedColumns
{
    /// <summary>The fields of some columns, for each row that <see cref="ModelRows.Read"/> finds.</summary>
    public static string[][] Read(string path, IReadOnlyList<string> names, ColumnOptions options)
    {
        ColumnOptions verbatim = options with { KeepsSpelling = true, KeepsEmptyRows = true, Needed = [] };
        return [.. ModelRows.FilesOf(path, options).SelectMany(file => OfFile(file, names, verbatim))];
    }

    private static IEnumerable<string[]> OfFile(string file, IReadOnlyList<string> names, ColumnOptions options)
    {
        RawData plain = DataFile.ReadRaw(file, options);
        int[] columns = [.. names.Select(name => plain.Column(name, "column of --keep"))];
        if (plain.Unreadable.Keys.Intersect(columns).Select(plain.NameOf).FirstOrDefault() is { } unreadable)
            throw InputException.At(file, $"no single values in column {unreadable}", $"{Cells.Expected} in the columns of --keep");
        RawData spelt = DataFile.ReadRaw(file, options with { Codes = columns });
        double[][] cells = [.. columns.Select(column => spelt.CellsOf(column).ToArray())];
        // A last row of totals is known by its numbers, so the second reading may have taken it for a row.
        return Enumerable.Range(0, plain.Rows).Select(row => columns.Select((column, k) => Field(column, cells[k][row])).ToArray());

        string Field(int column, double cell) =>
            spelt.TextOf(column, cell) ?? (double.IsNaN(cell) ? "" : cell.ToString(CultureInfo.InvariantCulture));
    }
}
