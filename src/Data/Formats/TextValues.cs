using System.Globalization;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Texts of a table that somebody wants to be understood: dates as numbers, and numbers among texts as texts.</summary>
internal static class TextValues
{
    public static RawData Of(RawData data, ColumnOptions options)
    {
        if (data.Found.Count == 0) return data;
        Dictionary<int, string[]> words = data.Words.ToDictionary(), mixed = data.Mixed.ToDictionary();
        double[] values = data.Values;
        Dictionary<int, ColumnType> types = data.Types.ToDictionary();
        int[] levels = [.. data.Words.Keys.Where(column => data.Is(column, ColumnType.Category))];
        if (options.Dates == DateColumns.Days)
        {
            foreach ((int column, string[] texts) in data.Words)
            {
                if (column == data.Client || levels.Contains(column) || DateTexts.Days(texts) is not { } days) continue;
                for (int at = column; at < values.Length; at += data.Width)
                    if (!double.IsNaN(values[at])) values[at] = days[(int)values[at]];
                words.Remove(column);
                types[column] = types.GetValueOrDefault(column) | ColumnType.Days | DateTexts.OrderOf(texts);
            }
        }
        // among new rows, the model and not the file says which columns are categories
        if (!options.TakesTextsAsWritten && !data.HasComma && options.TextLimit is null)
            ReadQuotedNumbers(data, words, mixed, options.Needed is null ? [.. options.Codes, .. levels] : options.Codes);
        // whoever says how many texts a column may have knows that some of them look like numbers
        if (options.TextLimit is > 0 and var limit)
        {
            foreach ((int column, string[] texts) in data.Mixed)
            {
                HashSet<double> numbers = [];
                for (int at = column; at < values.Length && numbers.Count <= limit; at += data.Width)
                    if (!double.IsNaN(values[at])) numbers.Add(values[at]);
                if (numbers.Count + texts.Length > limit) continue;
                string[] all = [.. texts.Concat(numbers.Select(Text)).Order(StringComparer.Ordinal)];
                for (int at = column; at < values.Length; at += data.Width)
                    if (Cells.TextOf(values[at]) is { } text) values[at] = Array.BinarySearch(all, texts[text], StringComparer.Ordinal);
                    else if (!double.IsNaN(values[at])) values[at] = Array.BinarySearch(all, Text(values[at]), StringComparer.Ordinal);
                words[column] = all;
                mixed.Remove(column);
            }
        }
        data = data with { Words = words, Mixed = mixed, Types = types };
        return options is { PoolsRareTexts: true, Needed: null } ? StrayTexts.AmongNumbers(data, [.. options.Codes, .. levels]) : data;
    }

    /// <summary>The table with numbers in a column whose texts are all numbers, in place. A regression takes such a target.</summary>
    public static RawData AsAmounts(RawData data, int column)
    {
        if (!data.Words.TryGetValue(column, out string[]? texts) || !texts.All(text => double.IsFinite(Number(text)))) return data;
        double[] numbers = Array.ConvertAll(texts, Number);
        data = data.Owned();
        double[] values = data.Values;
        for (int at = column; at < values.Length; at += data.Width)
            if (!double.IsNaN(values[at])) values[at] = numbers[(int)values[at]];
        return data with { Words = data.Words.Where(each => each.Key != column).ToDictionary() };
    }

    /// <summary>Numbers that JSON or Parquet store as text. A few whole numbers in a column of their own stay categories: they are codes.</summary>
    private static void ReadQuotedNumbers(RawData data, Dictionary<int, string[]> words, Dictionary<int, string[]> mixed, int[] codes)
    {
        double[] values = data.Values;
        foreach ((int column, string[] texts) in words.Concat(mixed).Where(column => column.Key != data.Client && !codes.Contains(column.Key) && column.Value.All(text => double.IsFinite(Number(text)))).ToList())
        {
            double[] numbers = [.. texts.Select(Number)];
            bool isMixed = mixed.Remove(column);
            bool areCodes = numbers.All(double.IsInteger) && TextColumn.AreKinds(texts.Length, data.Rows) || numbers.Distinct().Count() < texts.Length || texts.Any(text => text.Length > 15 && !text.Contains('.'));
            if (!isMixed && areCodes) continue;
            words.Remove(column);
            for (int at = column; at < values.Length; at += data.Width)
                if (Cells.TextOf(values[at]) is { } text) values[at] = numbers[text];
                else if (!isMixed && !double.IsNaN(values[at])) values[at] = numbers[(int)values[at]];
        }
    }

    /// <summary>The number that a text is; else NaN.</summary>
    public static double Number(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number) ? number : double.NaN;

    private static string Text(double number) => number.ToString(CultureInfo.InvariantCulture);
}
