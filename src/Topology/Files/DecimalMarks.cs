using System.Globalization;
using Gossip.Core;
using Gossip.Core.Tables;

namespace Gossip.Topology.Files;

/// <summary>Gives the numbers of a table of links decimal points, and no separators of thousands.</summary>
internal static class DecimalMarks
{
    /// <summary>Stands for the column in the refusal of <see cref="UsePoints"/>, since the mark is that of all columns.</summary>
    private const string Doubt = "decimal";

    /// <summary>Whether a mistake is that refusal, which no other reader of the file would repeat.</summary>
    public static bool IsDoubt(InputException mistake) => mistake.Column == Doubt;

    /// <summary>Whether a line has a point that may separate thousands: the user says so, or semicolons suggest it.</summary>
    public static bool MayMislead(GraphReading reading, string line, char separator) =>
        (reading.Decimal == "comma" || separator == ';') && line.Split(separator).Any(cell => TextNumbers.IsGrouped(cell.Trim(), '.'));

    /// <summary>Rewrites the numbers in place.</summary>
    /// <param name="file">The table.</param>
    /// <param name="rows">Its cells.</param>
    /// <param name="separator">What stood between them.</param>
    /// <param name="hasNames">Whether the first row names the columns of links or places.</param>
    /// <param name="notes">Gets a guess that is not refused.</param>
    /// <exception cref="InputException">A measurement allows two readings, and no other number tells which.</exception>
    public static void UsePoints(GraphText file, string[][] rows, char separator, bool hasNames, List<string> notes)
    {
        GraphReading reading = file.Reading;
        IEnumerable<int> all = Enumerable.Range(0, rows[0].Length);
        // A point in any other column may be part of a node's name.
        int[] measured = [.. all.Where(k => hasNames ? LinkColumn.OfTable(rows[0][k], reading) is not null : k > 1)];
        int[] columns = [.. all.Where(k => rows.Any(row => row[k].Contains(',') && TableShape.IsNumber(row[k]))).Union(measured)];
        string[] numbers = [.. rows.SelectMany(row => columns.Select(k => CsvLines.Quote(row[k])))];
        bool? given = reading.Decimal is null ? null : reading.Decimal == "comma";
        bool hasComma = CsvDialect.Of(numbers, given, [], out string? doubt, separator).HasComma;
        if (doubt is not null && rows.SelectMany(row => measured.Select(k => row[k])).FirstOrDefault(HasTwoReadings) is { } cell)
            throw Refusal(file, cell);
        if (doubt is not null)
            notes.Add(doubt.Split(';')[0]);
        foreach (string[] row in rows)
        {
            foreach (int k in columns.Where(k => row[k].AsSpan().ContainsAny(',', '.')))
                row[k] = TextNumbers.TryRead(row[k], hasComma, out double number) ? number.ToString(CultureInfo.InvariantCulture) : row[k];
        }
    }

    private static bool HasTwoReadings(string cell) =>
        TextNumbers.TryRead(cell, hasComma: true, out double one)
        && TextNumbers.TryRead(cell, hasComma: false, out double other)
        && one != other;

    private static InputException Refusal(GraphText file, string cell)
    {
        return InputException
            .At(
                file.Name,
                $"'{cell}', which allows two readings",
                $"its decimal mark; --decimal point reads {Read(hasComma: false)}, "
                    + $"and --decimal comma {Read(hasComma: true)} (the key 'decimal')"
            )
            .In(Doubt);

        string Read(bool hasComma) => TextNumbers.TryRead(cell, hasComma, out double number) ? Key.Text(number) : cell;
    }
}
