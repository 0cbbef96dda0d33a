using System.Globalization;
using Gossip.Core.Tables;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>Whether the first line of a table names its columns, which the lines below tell.</summary>
internal static class CsvHeader
{
    /// <summary>Numbers that may be years.</summary>
    private const int FirstYear = 1500, LastYear = 2500;

    /// <summary>The answer, and a note where the line could be one of the rows.</summary>
    public static (bool IsHeader, string? Note) Of(string line, List<Range> fields, Cells below, CsvDialect dialect, bool? said)
    {
        if (said is { } sure) return (sure, null);
        if (below.Rows == 0) return (fields.TrueForAll(field => !TextNumbers.IsGap(line.AsSpan(field)) && !TextNumbers.TryRead(line.AsSpan(field), dialect.HasComma, out _)), null);
        int texts = 0, gaps = 0;
        bool isAbove = false, recurs = false;
        List<double> numbers = [];
        for (int k = 0; k < fields.Count; k++)
        {
            ReadOnlySpan<char> field = line.AsSpan(fields[k]);
            if (TextNumbers.IsGap(field)) gaps++;
            else if (TextNumbers.TryRead(field, dialect.HasComma, out double number)) numbers.Add(number);
            else
            {
                texts++;
                isAbove |= !below.HasTexts(k);
                recurs |= below.HasTexts(k) && below.HasText(k, field.ToString());
            }
        }
        if (numbers.Count == 0) return (texts > 0 && (isAbove || !recurs), null);
        if (recurs && !isAbove || !AreNames(numbers, texts + gaps, isAbove)) return (false, null);
        string some = string.Join(", ", numbers.Take(3).Select(number => number.ToString(CultureInfo.InvariantCulture)));
        return (true, $"the first line, with {some}{(numbers.Count > 3 ? ", …" : "")}, is read as column names; problem.header: false reads it as a row");
    }

    /// <summary>Whether numbers count columns from 0 on, or years, one after the other.</summary>
    private static bool AreNames(List<double> numbers, int others, bool isAboveNumbers)
    {
        for (int k = 0; k < numbers.Count; k++)
            if (!double.IsInteger(numbers[k]) || k > 0 && numbers[k] != numbers[k - 1] + 1) return false;
        bool areYears = numbers[0] >= FirstYear && numbers[^1] <= LastYear;
        return isAboveNumbers ? areYears || numbers.Count > 1 : (areYears || numbers[0] == 0) && numbers.Count + Math.Min(others, 1) > 2;
    }
}
