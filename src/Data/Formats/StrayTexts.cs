using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// One stray cell makes pandas store a whole column of measurements as texts. Such a column becomes what it was in its CSV file:
/// numbers with some texts among them, which training refuses.
/// </summary>
internal static class StrayTexts
{
    /// <summary>The table with such columns as mixed ones, in place. Those with <paramref name="codes"/> stay texts.</summary>
    public static RawData AmongNumbers(RawData data, int[] codes) =>
        data.Words.Keys.Except([data.Client, .. codes]).Where(k => AreMeasurements(data.Words[k])).ToArray().Aggregate(data, AsMixed);

    /// <summary>Few whole numbers are codes, as they are without a stray text.</summary>
    private static bool AreMeasurements(string[] texts)
    {
        double[] numbers = [.. texts.Select(TextValues.Number).Where(double.IsFinite)];
        int strays = texts.Length - numbers.Length;
        return strays > 0 && 4 * strays < numbers.Length && (numbers.Length > ColumnOptions.MostTexts || !numbers.All(double.IsInteger));
    }

    private static RawData AsMixed(RawData data, int column)
    {
        string[] texts = data.Words[column];
        double[] cells = Array.ConvertAll(texts, TextValues.Number);
        int[] strays = [.. Enumerable.Range(0, texts.Length).Where(k => !double.IsFinite(cells[k]))];
        foreach ((int place, int k) in strays.Index())
            cells[k] = Cells.CellOfText(place);
        (int row, double first) = data.CellsOf(column)
            .Index()
            .First(cell => double.IsFinite(cell.Item) && double.IsNaN(cells[(int)cell.Item]));
        double[] values = data.Values;
        for (int at = column; at < values.Length; at += data.Width)
            values[at] = double.IsNaN(values[at]) ? values[at] : cells[(int)values[at]];
        return data with
        {
            Words = data.Words.Where(each => each.Key != column).ToDictionary(),
            Mixed = new Dictionary<int, string[]>(data.Mixed) { [column] = Array.ConvertAll(strays, k => texts[k]) },
            Found = new Dictionary<int, string>(data.Found) { [column] = $"{data.Place(row)}: found '{texts[(int)first]}'" },
        };
    }
}
