using System.Globalization;

namespace Gossip.Core.Tables;

/// <summary>The CSV files that runs write and read again, such as metrics.csv: commas, no quotes, and numbers that round-trip.</summary>
internal static class PlainCsv
{
    /// <summary>The line of some cells; null is an empty cell.</summary>
    public static string Line(params IEnumerable<object?> cells) =>
        string.Join(',', cells.Select(cell => Convert.ToString(cell, CultureInfo.InvariantCulture)));

    /// <summary>All rows of a file that a user names, and may have edited. The header is the first.</summary>
    public static IEnumerable<CsvRow> Read(string path, string expected) => RowsOf(InputFile.Lines(path, expected), path);

    /// <summary>The rows that a run has written whole; none without the file. A crash may have cut its end, or put zeros there.</summary>
    public static IEnumerable<CsvRow> ReadWhole(string path) =>
        File.Exists(path) ? RowsOf(DiskFile.ReadLines(path).Take(WholeLines(path)), path) : [];

    private static IEnumerable<CsvRow> RowsOf(IEnumerable<string> lines, string path) =>
        lines.Select((text, k) => new CsvRow(text, path, k + 1));

    private static int WholeLines(string path)
    {
        using FileStream file = DiskFile.OpenRead(path);
        int lines = 0;
        for (int next; (next = file.ReadByte()) > 0; )
            lines += next == '\n' ? 1 : 0;
        return lines;
    }
}

/// <summary>A line of such a file, with its number from 1 for messages.</summary>
internal sealed record CsvRow(string Text, string Path = "", int Line = 0)
{
    public string[] Cells { get; } = Text.Split(',');

    public string Place => $"{Path}, line {Line}";

    /// <summary>The number in a column; null where the row has none there.</summary>
    public double? Number(int column) =>
        double.TryParse(Cells.ElementAtOrDefault(column), CultureInfo.InvariantCulture, out double value) ? value : null;

    /// <summary>The numbers of a row of so many cells, with NaN for an empty one.</summary>
    /// <exception cref="InputException">The row has another width, or a text.</exception>
    public double[] Numbers(int width)
    {
        if (Cells.Length != width)
            throw InputException.At(Place, $"{Cells.Length} columns", $"{width}");
        return
        [
            .. Cells.Select((cell, k) => cell == "" ? double.NaN : Number(k) ?? throw InputException.At(Place, $"'{cell}'", "a number")),
        ];
    }
}
