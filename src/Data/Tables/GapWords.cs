using Gossip.Core.Tables;
using Gossip.Core.Texts;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// Words such as None and NA, which mean a missing value among numbers and may be a category among texts. A gap remembers its word in
/// spare bits of its NaN, so the decision can wait until all files are read.
/// </summary>
internal static class GapWords
{
    /// <summary>How many different words of a file are remembered.</summary>
    public const int Most = 255;

    private const int Shift = 32;

    /// <summary>The word that is a category in every text column, as in "exercise: None".</summary>
    private const string Level = "None";

    /// <summary>The words that are categories in a text column where the user expects no gaps.</summary>
    private static readonly string[] s_ambiguous = [Level, "NA", "Na", "na"];

    /// <summary>The gap that stands for the word of an index in <see cref="RawData.GapWords"/>.</summary>
    public static double Gap(int index) =>
        BitConverter.Int64BitsToDouble(BitConverter.DoubleToInt64Bits(double.NaN) | (index + 1L) << Shift);

    /// <summary>The word that was taken for a gap; null for an empty cell and for values.</summary>
    public static string? WordOf(RawData data, double cell)
    {
        int index = (int)(BitConverter.DoubleToInt64Bits(cell) >> Shift & Most) - 1;
        return double.IsNaN(cell) && index >= 0 && index < data.GapWords.Count ? data.GapWords[index] : null;
    }

    /// <summary>A gap for a message: its word in quotes, or "nothing".</summary>
    public static string Describe(RawData data, double cell) => WordOf(data, cell) is { } word ? $"'{word}', a missing value," : "nothing";

    /// <summary>Decides for all files which words are categories, and notes each doubtful decision.</summary>
    public static void Settle(RawData[] files, ColumnOptions options, List<string> notes)
    {
        IReadOnlyList<string> doubtful = options.NotMissing?.Names ?? s_ambiguous;
        bool areTexts = options.NotMissing is not null || options.Missing == MissingValues.Refuse;
        for (int k = 0; k < files.Length; k++)
        {
            if (!files[k].GapWords.Any(doubtful.Contains))
                continue;
            foreach (int column in Enumerable.Range(0, files[k].Width))
            {
                string name = files[k].FeatureOf(column);
                string[] words = [.. WordsIn(files[k], column).Where(doubtful.Contains)];
                if (words.Length == 0 || options.Drop?.Names.Contains(name) == true || !HasCategories(files, name, options))
                    continue;
                string[] levels = areTexts ? words : [.. words.Intersect([Level])];
                files[k] = AsTexts(files[k], column, levels);
                if (options.NotMissing is null)
                    notes.AddRange(words.DistinctBy(word => word == Level).Select(word => Note(word, name, levels.Contains(word))));
            }
        }
    }

    /// <summary>The table with some words of a column as texts. A column with numbers stays as it is.</summary>
    public static RawData AsTexts(RawData data, int column, IEnumerable<string> wanted)
    {
        string[] words = data.GapWords.Count == 0 ? [] : [.. WordsIn(data, column).Intersect(wanted)];
        if (words.Length == 0)
            return data;
        string[] before = data.Words.GetValueOrDefault(column) ?? [];
        if (before.Length == 0 && data.CellsOf(column).Any(cell => !double.IsNaN(cell)))
            return data;
        data = data.Owned();
        double[] values = data.Values;
        string[] after = [.. before.Union(words).Order(StringComparer.Ordinal)];
        for (int at = column; at < values.Length; at += data.Width)
        {
            string? text = double.IsNaN(values[at]) ? WordOf(data, values[at]) : before[(int)values[at]];
            if (text is not null && Array.BinarySearch(after, text, StringComparer.Ordinal) is >= 0 and var place)
                values[at] = place;
        }
        Dictionary<int, string> found = data.Found.ToDictionary();
        found.TryAdd(column, $"{data.Source}: found '{words[0]}'");
        return data with
        {
            Words = new Dictionary<int, string[]>(data.Words) { [column] = after },
            Found = found,
            HasGaps = data.Content.HasGaps,
        };
    }

    private static string Note(string word, string column, bool isCategory) =>
        !isCategory ? $"'{word}' in column {column} is read as a missing value; problem.not-missing: {word} makes it a category"
        : word == Level ? $"'{word}' in column {column} is read as a category; with problem.not-missing: [], it is a missing value"
        : $"'{word}' in column {column} is read as a category; with problem.missing, it is a missing value";

    private static IEnumerable<string> WordsIn(RawData data, int column) =>
        data.CellsOf(column).Select(cell => WordOf(data, cell)).OfType<string>().Distinct();

    /// <summary>Among true and false, dates, and numbers that are factors, the words always mean a gap.</summary>
    private static bool HasCategories(RawData[] files, string name, ColumnOptions options)
    {
        if (options.Levels?.ContainsKey(name) == true)
            return true;
        string[] texts =
        [
            .. files.SelectMany(file => file.Words.Where(column => file.FeatureOf(column.Key) == name).SelectMany(column => column.Value)),
            .. options.All?.TextsOf(name) ?? [],
        ];
        return texts.Length == 0 || options.Factors.Contains(name) && texts.Any(text => TextNumbers.TryRead(text, false, out _))
            ? options.NotMissing is not null
            : !texts.All(text => SameText.Truth(text) is not null) && !DateTexts.IsDate(texts[0]);
    }
}
